/** `composite-finality/log`: a store as the lasting {@link DecisionLog} of a running system. */
import type { DecisionLog } from '../../../contract/decision-log.ts';
import { TcpProxy } from '../../../process/targets/tcp-proxy.ts';
import { Connector } from './connector.ts';
import { ETCD } from './etcd.ts';
import { POSTGRES } from './postgres.ts';
import { openSqlite } from './sqlite.ts';
import { readTls } from './tls.ts';
import { readUrl } from './url.ts';

export type { DecisionLog, Held, Register, Writer, Written } from '../../../contract/decision-log.ts';

/** Ends the name of the table `finality_log_decisions`, and of the keys `finality/decisions/*`. */
const NAMESPACE = 'decisions';

/**
 * `url`: `postgres://…`, `etcd://HOST:PORT`, or `sqlite:FILE` for a file that no other process opens. Every process that
 * opens the same URL has the same log. A call throws while the store is away, and later calls connect again.
 */
export async function openDecisionLog(url: string): Promise<DecisionLog> {
  if (url.startsWith('sqlite:')) return openSqlite(url.slice('sqlite:'.length), undefined);
  const store = [POSTGRES, ETCD].find(({ schemes }) => schemes.some((scheme) => url.startsWith(`${scheme}://`)));
  if (store === undefined) throw new Error('a decision log is postgres://…, etcd://HOST:PORT or sqlite:FILE');
  const read = readUrl(url, store, process.env);
  const transports = read.ok ? readTls(read.value, store, process.env) : read;
  if (!transports.ok || !read.ok) {
    const [problem] = transports.ok ? [] : transports.problems;
    throw new Error(`the URL of the decision log: ${problem?.reason}; ${problem?.remedy}`);
  }
  const proxy = new TcpProxy(read.value.endpoints[0]);
  const opened = await new Connector(read.value, transports.value, proxy)
    .connect((connection) => store.open(connection, NAMESPACE, undefined))
    .catch((error: unknown) => {
      proxy.close();
      throw error;
    });
  const { write, read: held, settings, version } = opened;
  return {
    name: store.title,
    version,
    write,
    read: held,
    settings,
    close: () => opened.close().finally(() => proxy.close()),
  };
}
