/** `composite-finality/log`: a store as the lasting {@link DecisionLog} of a running system. */
import { randomUUID } from 'node:crypto';
import { within } from '../../io/clock.ts';
import type { DecisionLog } from '../contract/decision-log.ts';
import { pinned } from './pinned.ts';
import { wayToLog } from './reach.ts';
import { openLastingSqlite } from './sqlite-lasting.ts';
import { IDENTITY, type Lasting } from './store.ts';

export type { DecisionLog, Held, Register, Writer, Written } from '../contract/decision-log.ts';

/** Ends the name of the table `finality_log_decisions`, and of the keys `finality/decisions/*`. */
const NAMESPACE = 'decisions';
/** A silent connection never confirms its end. */
const CLOSING_MS = 1_000;

/**
 * `url`: `postgres://…`, `etcd://HOST:PORT`, or `sqlite:FILE` for a file on a local disk. Every process that
 * opens the same URL has the same log. A call throws while the store is away, and later calls connect again.
 * It also throws once the store is not the one that was opened.
 */
export async function openDecisionLog(url: string): Promise<DecisionLog> {
  if (url.startsWith('sqlite:')) return pinned(await openLastingSqlite(url.slice('sqlite:'.length)));
  const { store, connector } = wayToLog(url);
  const opened = await connector.connect((connection) => store.open(connection, NAMESPACE, undefined));
  const { lasting, settings, version } = opened;
  const close = () => within(opened.close(), CLOSING_MS);
  return pinned({ name: store.title, version, settings, close, lasting: lasting as Lasting });
}

/**
 * The `registerId` of a log. The first who asks writes a random name into it, so that another store, or one that has
 * lost its data, is another register (CEF-TIM-07).
 */
export async function identityOf(log: DecisionLog): Promise<string | undefined> {
  if (log.identity !== undefined) return log.identity;
  await log.write(IDENTITY, 'ABORT', { name: randomUUID(), role: 'coordinator' });
  return (await log.read(IDENTITY)).writer;
}
