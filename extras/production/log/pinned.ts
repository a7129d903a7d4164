/**
 * Turns a store into a production `DecisionLog` that notices if the store is emptied or replaced, since an empty register would then wrongly permit a second
 * decision. The log's identity is a random name, stored as the writer of the reserved register `IDENTITY_REGISTER`.
 */
import { randomUUID } from 'node:crypto';
import type { DecisionLog, Held, Register } from '../../../conformance/kit/contract/decision-log.ts';
import { closingOnError, IDENTITY_REGISTER, type ProductionLogAccess, type ProductionStore } from './store.ts';

export const LOG_REPLACED_MESSAGE = 'the decision log was emptied or replaced since it was opened: bring its data back';

/** Refuses a name with a lone surrogate. UTF-8 cannot encode that, so two such names would be one register. */
function checked(register: Register): Register {
  if (!/\p{Surrogate}/u.test(`${register.compositeId} ${register.compositeDigest}`)) return register;
  throw new Error('the name of this register has half a character, which no store can keep');
}

/** Reads or creates the identity. Each later read and write checks it in the same atomic operation (CEF-TIM-07). */
export async function withIdentityCheck(store: ProductionStore): Promise<DecisionLog> {
  const { lasting, ...about } = store;
  const identity = await closingOnError(
    () => about.close?.(),
    () => identityIn(lasting),
  );
  async function read(register: Register): Promise<Held> {
    const found = await lasting.read(checked(register));
    if (found.identity === identity) return found.held;
    throw new Error(LOG_REPLACED_MESSAGE);
  }
  return {
    ...about,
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

async function identityIn(store: ProductionLogAccess): Promise<string> {
  const known = (await store.read(IDENTITY_REGISTER)).identity;
  if (known === undefined) await store.write(IDENTITY_REGISTER, { value: 'ABORT', writer: randomUUID() }, undefined);
  const identity = known ?? (await store.read(IDENTITY_REGISTER)).identity;
  if (identity === undefined) throw new Error('the decision log does not keep what is written to it');
  return identity;
}
