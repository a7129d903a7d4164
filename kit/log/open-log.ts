/** `composite-finality/log`: a store as the lasting {@link DecisionLog} of a running system. */
import { randomUUID } from 'node:crypto';
import { within } from '../../io/clock.ts';
import type { DecisionLog, Held, Register } from '../contract/decision-log.ts';
import { wayToLog } from './reach.ts';
import { openSqlite } from './sqlite.ts';
import { closingOnError, IDENTITY, type Lasting } from './store.ts';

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
  if (url.startsWith('sqlite:')) return pinned(await openSqlite(url.slice('sqlite:'.length), undefined));
  const { store, proxy, connector } = wayToLog(url);
  const opened = await connector
    .connect((connection) => store.open(connection, NAMESPACE, undefined))
    .catch((error: unknown) => {
      proxy.close();
      throw error;
    });
  const { lasting, settings, version } = opened;
  const close = () => within(opened.close(), CLOSING_MS).finally(() => proxy.close());
  return pinned({ name: store.title, version, settings, close, lasting: lasting as Lasting });
}

/** UTF-8 has no half characters, so two such names would be one register. */
function checked(register: Register): Register {
  if (!/\p{Surrogate}/u.test(`${register.compositeId} ${register.compositeDigest}`)) return register;
  throw new Error('the name of this register has half a character, which no store can keep');
}

/** Each read and write proves, in the same operation, that the store has the identity that it has now (CEF-TIM-07). */
async function pinned(
  store: Omit<DecisionLog, 'read' | 'write'> & { readonly lasting: Lasting },
): Promise<DecisionLog> {
  const { lasting, ...about } = store;
  const identity = await closingOnError(
    () => about.close?.(),
    () => identityIn(lasting),
  );
  async function read(register: Register): Promise<Held> {
    const found = await lasting.read(checked(register));
    if (found.identity === identity) return found.held;
    throw new Error('the decision log was emptied or replaced since it was opened: bring its data back');
  }
  return {
    ...about,
    ...(lasting.settings && { settings: lasting.settings }),
    identity,
    read,
    async write(register, wanted, { name }) {
      if (await lasting.write(checked(register), { value: wanted, writer: name }, identity)) return { outcome: 'won' };
      const { value } = await read(register);
      if (value === 'EMPTY') throw new Error('the decision log has refused a write to an empty register');
      return { outcome: 'refused', value };
    },
  };
}

async function identityIn(store: Lasting): Promise<string> {
  const known = (await store.read(IDENTITY)).identity;
  if (known === undefined) await store.write(IDENTITY, { value: 'ABORT', writer: randomUUID() }, undefined);
  const identity = known ?? (await store.read(IDENTITY)).identity;
  if (identity === undefined) throw new Error('the decision log does not keep what is written to it');
  return identity;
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
