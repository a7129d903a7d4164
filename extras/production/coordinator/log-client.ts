/**
 * Implements a {@link DecisionLog} on top of the JSON-RPC calls `log.read`, `log.cas` and `log.settings`, for a coordinator whose log is a remote server. A
 * call throws whenever its outcome is not known, and the coordinator then retries. `registerId` is the identity of the log that has responded.
 */
import {
  type DecisionLog,
  type FromLog,
  type Held,
  valueInLogResponse,
} from '../../../conformance/kit/contract/decision-log.ts';
import { ERROR_CODES } from '../../../conformance/kit/contract/errors.ts';
import { settingsInLogResponse } from '../../../conformance/kit/settings-watch.ts';

type RpcResult = Readonly<Record<string, unknown>>;

/** Returns the register's value, also of a retired one, and throws if the response has no valid value. */
function registerValueIn(answer: RpcResult): Held['value'] {
  const value = valueInLogResponse(answer);
  if (value === undefined) throw new Error(`the log says ${answer.value}`);
  return value;
}

const originOf = ({ registerId }: RpcResult): FromLog => (typeof registerId === 'string' ? { registerId } : {});

/** `call` must reject with an error that has the `code` of JSON-RPC. */
export const logOver = (call: (method: string, params: object) => Promise<RpcResult>): DecisionLog => ({
  settings: () => settingsInLogResponse(call('log.settings', {})),
  async read(register) {
    const answer = await call('log.read', register);
    return { value: registerValueIn(answer), ...originOf(answer) };
  },
  async write(register, wanted, { name, role }) {
    try {
      const answer = await call('log.cas', { ...register, value: wanted, writer: name, role });
      const value = registerValueIn(answer);
      if (answer.outcome === 'won' && value === wanted) return { outcome: 'won', ...originOf(answer) };
      return value === 'EMPTY' ? { outcome: 'refused' } : { outcome: 'refused', value, ...originOf(answer) };
    } catch (error) {
      if (Object(error).code === ERROR_CODES.refusedWithoutValue) return { outcome: 'refused' };
      throw error;
    }
  },
});
