/** What is told of a saga: calls, effects, mishaps, crashes and how it ends. A service is called after its step. */
import type { Observation } from '../../../model/observation.ts';
import { describeStep } from '../../../properties/registry-steps.ts';
import { type Telling, withoutTrial } from '../../runner/schedule-lines.ts';

const HIDDEN: readonly Observation['type'][] = ['saga.started', 'saga.reconciled', 'saga.ended'];

function sentenceOf(each: Observation): string {
  switch (each.type) {
    case 'step.committed':
      return 'TAKES EFFECT';
    case 'inverse.committed':
      return 'is REVERSED';
    case 'step.answered':
      return each.outcome === 'ok' ? 'answers: done' : 'answers: refused';
    case 'inverse.answered':
      return each.outcome === 'ok' ? 'accepts its inverse' : 'refuses its inverse';
    case 'step.resolved':
      return `is read: ${each.status}`;
    default:
      return withoutTrial(describeStep(each));
  }
}

export const SAGA_TELLING: Telling = {
  isShown: ({ type }) => !HIDDEN.includes(type),
  sentenceOf,
};
