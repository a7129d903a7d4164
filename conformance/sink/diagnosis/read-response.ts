/**
 * Classifies what the log or the provider has responded to a sink, and words it for a report. `exchanges.ts` calls these functions when a call ends.
 * For example, `{ accepted: false, final: true }` gets the outcome 'refused permanently' and the text "a final refusal".
 */
import { ERROR_CODES, type RpcError } from '../../kit/contract/errors.ts';
import type { ExchangeFields, Outcomes } from './exchange.ts';

export interface ClassifiedResponse<Kind extends keyof Outcomes> {
  readonly outcome: Outcomes[Kind] | undefined;
  readonly text: string;
  /** True for a response that needs no note in the trace: a bare value of the log, a confirmation, or the result of a look-up. */
  readonly isOrdinary?: boolean;
}

/** Whether the error stands for a request or a reply that was lost. */
export const isNoReply = ({ code, data }: RpcError): boolean =>
  code === ERROR_CODES.noReply && data?.kind === 'indefinite';

export function describeError(error: RpcError): string {
  const { code, data } = error;
  if (code === ERROR_CODES.refusedWithoutValue) return `a refusal without a value (${code})`;
  if (isNoReply(error)) return 'no reply';
  if (data?.kind === undefined) return `the error ${code} without a kind`;
  if (data.kind === 'indefinite') return `the error ${code} of the kind "indefinite"`;
  return `a definite error (${data.reasonCode ?? code})`;
}

export function readProviderResult({ accepted, final, found }: ExchangeFields): ClassifiedResponse<'provider'> {
  if (found !== undefined) {
    const outcome = found ? 'found' : 'not found';
    return { outcome, text: `"${outcome}"`, isOrdinary: true };
  }
  if (accepted === true) return { outcome: 'accepted', text: 'a confirmation', isOrdinary: true };
  if (final === true) return { outcome: 'refused permanently', text: 'a final refusal' };
  return { outcome: 'refused for now', text: 'a refusal for now (accepted: false)' };
}

/** `firstRegisterId` is the identity that the log gave in its first result for this composite. Another one means that the log was replaced. */
export function readLogResult(
  method: string,
  result: ExchangeFields,
  firstRegisterId: string | undefined,
): ClassifiedResponse<'log'> {
  const { value, retiredValue, registerId, outcome } = result;
  const noValue = (text: string): ClassifiedResponse<'log'> => ({ outcome: 'no value', text });
  const isWrite = method === 'log.cas';
  if (registerId !== firstRegisterId) return { outcome: 'another register', text: `${value} from another register` };
  if (isWrite && outcome !== 'won' && outcome !== 'refused')
    return noValue(outcome === undefined ? 'an answer without an outcome' : `the unknown outcome "${outcome}"`);
  if (value === 'RETIRED')
    return retiredValue === undefined
      ? noValue('RETIRED without a value')
      : { outcome: retiredValue, text: `a retired ${retiredValue}` };
  if (value !== 'EMPTY' && value !== 'COMMIT' && value !== 'ABORT') return noValue(`the unknown value "${value}"`);
  if (isWrite && value === 'EMPTY') return noValue('a refusal that says EMPTY');
  return { outcome: value, text: value, isOrdinary: true };
}
