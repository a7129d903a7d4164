/**
 * Connects to a store: it tries each endpoint of the URL, and at each the transports in order (null is without TLS), until `open` succeeds. Later connections
 * keep that choice. The suite passes a `routeTo` that leads through its proxy.
 */
import { type Address, addressText, isListening } from '../../../conformance/io/address.ts';
import { MissingLibrary } from '../../../conformance/io/libraries/optional.ts';
import { type Connection, messageOf, type Route } from './store.ts';
import { isTlsParameter, type Tls, tlsRemedy } from './tls.ts';
import type { StoreUrl } from './url.ts';

/** Servers and their clients give these errors when the other transport, TLS or clear text, may work. */
const WRONG_TRANSPORT = /does not support (SSL|secure|'tls')|pg_hba\.conf|insecure transport/i;

/** The error for a failure that no retry would mend. */
export class CannotConnect extends Error {}

type RouteTo = (endpoint: Address) => Promise<Route>;

const straightTo: RouteTo = async (endpoint) => ({ via: endpoint, server: () => endpoint });

export class Connector {
  private readonly url: StoreUrl;
  private readonly transports: readonly (Tls | null)[];
  private readonly routeTo: RouteTo;
  private chosen: { readonly at: Address; readonly tls: Tls | null } | undefined;

  constructor(url: StoreUrl, transports: readonly (Tls | null)[], routeTo = straightTo) {
    this.url = url;
    this.transports = transports;
    this.routeTo = routeTo;
  }

  /** The chosen endpoint, or all of the URL's before one is chosen. */
  get endpoints(): readonly Address[] {
    return this.chosen === undefined ? this.url.endpoints : [this.chosen.at];
  }

  async connect<T>(open: (connection: Connection) => Promise<T>): Promise<T> {
    if (this.chosen !== undefined) return open(await this.connection(this.chosen.at, this.chosen.tls));
    const reasons: string[] = [];
    for (const at of this.url.endpoints) {
      if (!(await isListening(at))) {
        reasons.push(`nothing listens at ${addressText(at)}: start the store`);
        continue;
      }
      /** As in libpq, a socket in the file system has no TLS. */
      for (const tls of 'path' in at ? [null] : this.transports) {
        try {
          const opened = await open(await this.connection(at, tls));
          this.chosen = { at, tls };
          return opened;
        } catch (error) {
          if (error instanceof MissingLibrary) throw new CannotConnect(error.message);
          const message = messageOf(error).trim();
          reasons.push(this.url.endpoints.length > 1 ? `${addressText(at)}: ${message}` : message);
          if (!WRONG_TRANSPORT.test(message)) break;
          if (tls !== this.transports.at(-1) && /does not support/.test(message)) reasons.pop();
        }
      }
    }
    const reason = reasons.join('; ');
    const remedy = tlsRemedy(reason);
    throw remedy === undefined ? new Error(reason) : new CannotConnect(`${reason}: ${remedy}`);
  }

  private async connection(at: Address, tls: Tls | null): Promise<Connection> {
    const { user, password, database } = this.url;
    const params = new Map([...this.url.params].filter(([name]) => !isTlsParameter(name)));
    return { user, password, database, params, tls, ...(await this.routeTo(at)) };
  }
}
