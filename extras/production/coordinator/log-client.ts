/** A {@link DecisionLog} behind the calls `log.read`, `log.cas` and `log.settings`. */
import { type DecisionLog, type FromLog, type Held, valueIn } from '../../../conformance/kit/contract/decision-log.ts';
import { ERROR_CODES } from '../../../conformance/kit/contract/errors.ts';
import { settingsOver } from '../../../conformance/kit/settings-watch.ts';

type Members = Readonly<Record<string, unknown>>;

/** A word that is no value is no answer. */
function heldIn(answer: Members): Held['value'] {
  const value = valueIn(answer);
  if (value === undefined) throw new Error(`the log says ${answer.value}`);
  return value;
}

const originOf = ({ registerId }: Members): FromLog => (typeof registerId === 'string' ? { registerId } : {});

/** `call` rejects with an error that has the `code` of JSON-RPC. */
export const logOver = (call: (method: string, params: object) => Promise<Members>): DecisionLog => ({
  settings: () => settingsOver(call('log.settings', {})),
  async read(register) {
    const answer = await call('log.read', register);
    return { value: heldIn(answer), ...originOf(answer) };
  },
  async write(register, wanted, { name, role }) {
    try {
      const answer = await call('log.cas', { ...register, value: wanted, writer: name, role });
      const value = heldIn(answer);
      if (answer.outcome === 'won' && value === wanted) return { outcome: 'won', ...originOf(answer) };
      return value === 'EMPTY' ? { outcome: 'refused' } : { outcome: 'refused', value, ...originOf(answer) };
    } catch (error) {
      if (Object(error).code === ERROR_CODES.refusedWithoutValue) return { outcome: 'refused' };
      throw error;
    }
  },
});
