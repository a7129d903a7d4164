/** What an answer of a log says, and the same as an observation. */

import type { RpcOutcome, ResultOf } from '../../../../conformance/kit/contract/contract.ts';
import { valueIn } from '../../../../conformance/kit/contract/decision-log.ts';
import { ERROR_CODES } from '../../../../conformance/kit/contract/errors.ts';
import type { Decision } from '../../../../model/names.ts';
import type { ObservationBody } from '../../../../model/observation.ts';
import type { LogMethods } from './contract/methods.ts';
import type { Read, Write } from './history.ts';

/** No answer: the party has stopped waiting. */
type Heard<M extends keyof LogMethods> = RpcOutcome<ResultOf<LogMethods, M>> | undefined;

/** `failed`: it certainly did not happen. */
export function writeAnswer(heard: Heard<'log.cas'>): Write['answer'] | 'failed' {
  if (heard?.kind === 'answered') {
    if (heard.result.outcome === 'won') return 'won';
    const value = valueIn(heard.result);
    return value === undefined || value === 'EMPTY' ? 'refused' : value;
  }
  if (heard?.kind !== 'error') return 'unknown';
  if (heard.code === ERROR_CODES.refusedWithoutValue) return 'refused';
  return heard.definite ? 'failed' : 'unknown';
}

export function readAnswer(heard: Heard<'log.read'>): Read['answer'] {
  if (heard?.kind !== 'answered') return 'unknown';
  return valueIn(heard.result) ?? 'unknown';
}

export function observedWrite(value: Decision, answer: Write['answer'] | 'failed'): ObservationBody {
  const learned = { type: 'log.answered', operation: 'cas' } as const;
  switch (answer) {
    case 'won':
      return { ...learned, outcome: 'won', value };
    case 'COMMIT':
    case 'ABORT':
      return { ...learned, outcome: 'refused', value: answer };
    case 'refused':
      return { ...learned, outcome: 'refused_no_value' };
    case 'failed':
    case 'unknown':
      return { ...learned, outcome: 'unknown' };
  }
}

export const observedRead = (answer: Read['answer']): ObservationBody =>
  answer === 'unknown'
    ? { type: 'log.answered', operation: 'read', outcome: 'unknown' }
    : { type: 'log.answered', operation: 'read', outcome: 'value', value: answer };
