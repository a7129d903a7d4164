/**
 * Reduces the JSON-RPC response of a log to the `answer` of an operation in the history, and turns that answer into an observation for the trace. trial.ts
 * calls these functions after each read and write. `valueInLogResponse` reads the value of a result, also of a retired register.
 */

import type { ResultOf, RpcOutcome } from '../../../../conformance/kit/contract/contract.ts';
import { valueInLogResponse } from '../../../../conformance/kit/contract/decision-log.ts';
import { ERROR_CODES } from '../../../../conformance/kit/contract/errors.ts';
import type { Decision } from '../../../../model/names.ts';
import type { ObservationBody } from '../../../../model/observation.ts';
import type { LogMethods } from './contract/methods.ts';
import type { Read, Write } from './history.ts';

/** The response is undefined if the party has stopped waiting. */
type LogResponse<M extends keyof LogMethods> = RpcOutcome<ResultOf<LogMethods, M>> | undefined;

/** Returns `failed` if the write certainly did not happen, and the decision that the log holds if the write has lost to that. */
export function writeAnswer(response: LogResponse<'log.cas'>): Write['answer'] | 'failed' {
  if (response?.kind === 'answered') {
    if (response.result.outcome === 'won') return 'won';
    const value = valueInLogResponse(response.result);
    return value === undefined || value === 'EMPTY' ? 'refused' : value;
  }
  if (response?.kind !== 'error') return 'unknown';
  if (response.code === ERROR_CODES.refusedWithoutValue) return 'refused';
  return response.definite ? 'failed' : 'unknown';
}

export function readAnswer(response: LogResponse<'log.read'>): Read['answer'] {
  if (response?.kind !== 'answered') return 'unknown';
  return valueInLogResponse(response.result) ?? 'unknown';
}

export function observedWrite(value: Decision, answer: Write['answer'] | 'failed'): ObservationBody {
  const common = { type: 'log.answered', operation: 'cas' } as const;
  switch (answer) {
    case 'won':
      return { ...common, outcome: 'won', value };
    case 'COMMIT':
    case 'ABORT':
      return { ...common, outcome: 'refused', value: answer };
    case 'refused':
      return { ...common, outcome: 'refused_no_value' };
    case 'failed':
    case 'unknown':
      return { ...common, outcome: 'unknown' };
  }
}

export const observedRead = (answer: Read['answer']): ObservationBody =>
  answer === 'unknown'
    ? { type: 'log.answered', operation: 'read', outcome: 'unknown' }
    : { type: 'log.answered', operation: 'read', outcome: 'value', value: answer };
