/** `composite-finality/log`: a store as the lasting {@link DecisionLog} of a running system. */
import { randomUUID } from 'node:crypto';
import type { DecisionLog } from '../../../contract/decision-log.ts';
import { wayToLog } from './reach.ts';
import { openSqlite } from './sqlite.ts';

export type { DecisionLog, Held, Register, Writer, Written } from '../../../contract/decision-log.ts';

/** Ends the name of the table `finality_log_decisions`, and of the keys `finality/decisions/*`. */
const NAMESPACE = 'decisions';

/**
 * `url`: `postgres://…`, `etcd://HOST:PORT`, or `sqlite:FILE` for a file on a local disk. Every process that
 * opens the same URL has the same log. A call throws while the store is away, and later calls connect again.
 */
export async function openDecisionLog(url: string): Promise<DecisionLog> {
  if (url.startsWith('sqlite:')) return openSqlite(url.slice('sqlite:'.length), undefined);
  const { store, proxy, connector } = wayToLog(url);
  const opened = await connector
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

const IDENTITY = { compositeId: 'the identity of this log', compositeDigest: 'none' };

/**
 * The `registerId` of a log. The first who asks writes a random name into it, so that another store, or one that has
 * lost its data, is another register (CEF-TIM-07).
 */
export async function identityOf(log: DecisionLog): Promise<string | undefined> {
  await log.write(IDENTITY, 'ABORT', { name: randomUUID(), role: 'coordinator' });
  return (await log.read(IDENTITY)).writer;
}
