/** What the sink answers. */
import { ERROR_CODES, Refusal } from '../contract/errors.ts';
import type { Entry } from './journal.ts';

export interface Answer {
  readonly decision: string;
  readonly reasonCode?: string;
  readonly receipt?: object;
  /** Of a promise: the identity of the log that it obeys. */
  readonly registerId?: string;
  /** Of a promise: the name of its reservation at the provider, for the coordinator's alerts. */
  readonly key?: string;
}

export const rejected = (reasonCode: string): Answer => ({ decision: 'REJECTED', reasonCode });

/** HOLD is the only state with a code (CEF-COD-05). */
export const codeOf = (state: string): Pick<Answer, 'reasonCode'> => (state === 'HOLD' ? { reasonCode: 'EF-048' } : {});

type Signer = { readonly outside: { readonly sinkId: string }; readonly clock: { now(): number } };

/** The receipt has no member of the act (CEF-SEC-09). */
export function withReceipt({ outside, clock }: Signer, entry: Entry, decision: string): Answer {
  const { compositeId, compositeDigest, childId, handleId, actDigest, effectId } = entry;
  const [{ sinkId }, at] = [outside, clock.now()];
  const receipt = { sinkId, compositeId, compositeDigest, childId, handleId, decision, actDigest, at };
  return { decision, ...codeOf(decision), receipt: effectId ? { ...receipt, effectId } : receipt };
}

/** The caller may try again. `isDefinite` promises that nothing has happened and nothing stays reserved. */
export function notNow(reasonCode: string, message: string, isDefinite: boolean): Refusal {
  const kind = isDefinite ? 'definite' : 'indefinite';
  return new Refusal({ code: ERROR_CODES[kind], message, data: { kind, reasonCode } });
}

export const noMethod = (method: string): Refusal =>
  new Refusal({ code: ERROR_CODES.methodNotFound, message: `no method ${method}` });
