/** What the sink answers, and how it reads the answers to its own calls. */
import { ERROR_CODES } from '../../../contract/errors.ts';
import { Refusal, type TargetHost } from '../../../process/targets/in-process.ts';
import type { Entry } from './journal.ts';

export const SINK_ID = 'builtin-sink';

export interface Answer {
  readonly decision: string;
  readonly reasonCode?: string;
  readonly receipt?: object;
}

export const rejected = (reasonCode: string): Answer => ({ decision: 'REJECTED', reasonCode });

/** HOLD is the only state with a code (CEF-COD-05). */
export const codeOf = (state: string): Pick<Answer, 'reasonCode'> => (state === 'HOLD' ? { reasonCode: 'EF-048' } : {});

/** The receipt has no member of the act (CEF-SEC-09). */
export function withReceipt(entry: Entry, decision: string, at: number): Answer {
  const { compositeId, compositeDigest, childId, handleId, actDigest, effectId } = entry;
  const receipt = { sinkId: SINK_ID, compositeId, compositeDigest, childId, handleId, decision, actDigest, at };
  return { decision, ...codeOf(decision), receipt: effectId === null ? receipt : { ...receipt, effectId } };
}

/** The caller may try again. `isDefinite` promises that nothing has happened and nothing stays reserved. */
export function notNow(reasonCode: string, message: string, isDefinite: boolean): Refusal {
  const kind = isDefinite ? 'definite' : 'indefinite';
  return new Refusal({ code: ERROR_CODES[kind], message, data: { kind, reasonCode } });
}

export const noMethod = (method: string): Refusal =>
  new Refusal({ code: ERROR_CODES.methodNotFound, message: `no method ${method}` });

/** Calls the log or the provider. A refusal is returned, not thrown: it is one of the normal answers. */
export async function ask<T>(host: TargetHost, method: string, params: object): Promise<T | Refusal> {
  try {
    return (await host.call(method, params)) as T;
  } catch (error) {
    if (error instanceof Refusal) return error;
    throw error;
  }
}
