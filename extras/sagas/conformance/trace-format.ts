/**
 * Words the trace of a saga for reports: calls, effects, faults, crashes and the end. Each sentence follows the name of its party, and a service has
 * the name of its step.
 */

import {
  repeatsCrashOrRestart,
  type TraceFormat,
  withoutTrialName,
} from '../../../conformance/harness/runner/schedule-lines.ts';
import type { Observation } from '../../../model/observation.ts';
import { phraseOfObservation } from '../../../properties/event-words.ts';

const HIDDEN: readonly Observation['type'][] = ['saga.started', 'saga.reconciled', 'saga.ended'];

const ANSWERS = {
  ok: 'done',
  failed: 'refused',
  'in part': 'done in part',
  throttled: 'not now',
  busy: 'the key is in use',
  error: 'the outcome is unknown',
} as const;

const withStatus = ({ outcome, httpStatus }: { outcome: string; httpStatus?: number | undefined }): string =>
  outcome === 'ok' || httpStatus === 409 ? '' : ` with ${httpStatus}`;

function sentenceOf(each: Observation): string {
  switch (each.type) {
    case 'step.committed':
      return 'TAKES EFFECT';
    case 'inverse.committed':
      return 'is REVERSED';
    case 'step.answered':
      return `answers${withStatus(each)}: ${ANSWERS[each.outcome]}`;
    case 'inverse.answered':
      if (each.bounced === true) return 'has its inverse BOUNCE: the effect stands again';
      if (each.outcome === 'ok') return 'accepts its inverse';
      if (each.httpStatus === 409 && each.outcome === 'failed') return 'refuses its inverse';
      return `answers its inverse${withStatus(each)}: ${each.outcome === 'failed' ? 'not now' : ANSWERS[each.outcome]}`;
    case 'step.resolved':
      return `is read: ${each.status}`;
    case 'fault':
      return each.fault;
    default:
      return withoutTrialName(phraseOfObservation(each));
  }
}

export const SAGA_TRACE_FORMAT: TraceFormat = {
  isShown: ({ type }, trace, index) => !HIDDEN.includes(type) && !repeatsCrashOrRestart(trace, index),
  sentenceOf,
};
