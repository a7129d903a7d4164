/** Builds the sink's responses to a prepare, a commit, an abort or a compensation: the child's state, or an error that invites a retry. */
import { ERROR_CODES, Refusal } from '../contract/errors.ts';
import type { ChildEntry } from './journal.ts';

export interface StateResponse {
  /** The state of the child, such as PREPARED or REJECTED. */
  readonly decision: string;
  readonly reasonCode?: string;
  readonly receipt?: object;
  /** With PREPARED: the identity of the log that the promise obeys. */
  readonly registerId?: string;
  /** With PREPARED: the name of the reservation at the provider, for the coordinator's alerts. */
  readonly key?: string;
}

/** The draft's code for a handle that is forged, used up, or not that of this child. */
export const INVALID_HANDLE = 'EF-040';
/** The draft's code for a handle that has expired or was revoked. */
export const STALE_HANDLE = 'EF-041';
/** The draft's code for a handle whose act is not the staged one. */
export const ACT_DIGEST_MISMATCH = 'EF-023';
/** The draft's code for an outage of the store of consumed handles. */
export const CONSUME_STORE_DOWN = 'EF-081';

export const rejected = (reasonCode: string): StateResponse => ({ decision: 'REJECTED', reasonCode });

/** Returns the reason code of a state. HOLD is the only state that has one (CEF-COD-05). */
export const reasonCodeOfState = (state: string): Pick<StateResponse, 'reasonCode'> =>
  state === 'HOLD' ? { reasonCode: 'EF-048' } : {};

type ReceiptIssuer = { readonly outside: { readonly sinkId: string }; readonly clock: { now(): number } };

/** Builds a response with a receipt. The receipt has no field of the act (CEF-SEC-09). */
export function withReceipt({ outside, clock }: ReceiptIssuer, entry: ChildEntry, decision: string): StateResponse {
  const { compositeId, compositeDigest, childId, handleId, actDigest, effectId } = entry;
  const [{ sinkId }, at] = [outside, clock.now()];
  const receipt = { sinkId, compositeId, compositeDigest, childId, handleId, decision, actDigest, at };
  return { decision, ...reasonCodeOfState(decision), receipt: effectId ? { ...receipt, effectId } : receipt };
}

/** Builds an error after which the caller may try again. `isDefinite` promises that nothing has happened and nothing stays reserved. */
export function retryableError(reasonCode: string, message: string, { isDefinite }: { isDefinite: boolean }): Refusal {
  const kind = isDefinite ? 'definite' : 'indefinite';
  return new Refusal({ code: ERROR_CODES[kind], message, data: { kind, reasonCode } });
}

export const methodNotFoundError = (method: string): Refusal =>
  new Refusal({ code: ERROR_CODES.methodNotFound, message: `no method ${method}` });
