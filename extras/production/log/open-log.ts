/**
 * Implements `composite-finality/log`, which opens a store as the {@link DecisionLog} of a running system. It reads the URL (reach.ts), opens the store at one
 * endpoint or with failover among several, and wraps it in `withIdentityCheck`, which checks at each call that the store is still the same one.
 */
import { randomUUID } from 'node:crypto';
import { type Address, addressText } from '../../../conformance/io/address.ts';
import { within } from '../../../conformance/io/clock.ts';
import type { DecisionLog } from '../../../conformance/kit/contract/decision-log.ts';
import { Connector } from './connector.ts';
import { type Endpoint, Failover } from './failover.ts';
import { withIdentityCheck } from './pinned.ts';
import { parseLogUrl } from './reach.ts';
import { openProductionSqlite } from './sqlite-lasting.ts';
import { DEFAULT_STORE_TIMEOUT_MS, IDENTITY_REGISTER, type ProductionLogAccess } from './store.ts';

export type { DecisionLog, Held, Register, Writer, Written } from '../../../conformance/kit/contract/decision-log.ts';

/** This ends the name of the table `finality_log_decisions`, and of the keys `finality/decisions/*`. Changing it would hide users' decisions. */
const NAMESPACE = 'decisions';
/** `close` waits no longer than this, since a silent connection never confirms its end. */
const CLOSING_MS = 1_000;

export interface LogOptions {
  /** A call fails after this many ms without a response of a server. The default is 5,000. */
  readonly timeoutMs?: number;
}

/**
 * `url`: `postgres://…`, `etcd://HOST:PORT`, or `sqlite:FILE` for a file on a local disk. Every process that
 * opens the same URL has the same log. A call throws while the store is away, and later calls connect again, at any of its endpoints.
 * It also throws once the store is not the one that was opened.
 */
export async function openDecisionLog(
  url: string,
  { timeoutMs = DEFAULT_STORE_TIMEOUT_MS }: LogOptions = {},
): Promise<DecisionLog> {
  if (url.startsWith('sqlite:')) return withIdentityCheck(await openProductionSqlite(url.slice('sqlite:'.length)));
  const { store, url: read, transports } = parseLogUrl(url);
  const endpointAt = (at: Address): Endpoint => ({
    name: addressText(at),
    async open() {
      const connector = new Connector({ ...read, endpoints: [at] }, transports);
      const opened = await connector.connect((connection) =>
        store.open({ ...connection, timeoutMs }, NAMESPACE, undefined),
      );
      const lasting = opened.lasting as ProductionLogAccess;
      const settings = lasting.settings ?? opened.settings;
      return { name: store.title, version: opened.version, lasting, settings, close: () => opened.close() };
    },
  });
  const { endpoints } = read;
  const reached = await (endpoints.length === 1
    ? endpointAt(endpoints[0])
    : new Failover(endpoints.map(endpointAt))
  ).open();
  return withIdentityCheck({ ...reached, close: () => within(Promise.resolve(reached.close?.()), CLOSING_MS) });
}

/**
 * Returns the `registerId` of a log. The first caller writes a random name into a reserved register, so that another store, or one that has lost its data, has
 * another identity (CEF-TIM-07).
 */
export async function identityOf(log: DecisionLog): Promise<string | undefined> {
  if (log.identity !== undefined) return log.identity;
  await log.write(IDENTITY_REGISTER, 'ABORT', { name: randomUUID(), role: 'coordinator' });
  return (await log.read(IDENTITY_REGISTER)).writer;
}
