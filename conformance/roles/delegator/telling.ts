/** What is told of a delegation: what arrives at the agent, what it answers, and when the budget is free. */
import type { Observation } from '../../../model/observation.ts';
import { describeStep } from '../../../properties/registry-steps.ts';
import type { Telling } from '../../runner/schedule-lines.ts';

/** What is recorded as a fault, and how it is told; what comes after a colon follows. */
const UNUSUAL = {
  answer: 'answers with',
  'answer to the cancel': 'answers the cancel with',
  'another cancel': 'cancels the task again',
  'cancel of the new task': 'cancels the new task',
  'cached card': 'gets the first card from a cache, since its request allows that',
  card: 'has a card',
  distrust: 'is told at its next start to trust no card key of the organization',
  gone: 'is gone',
  pause: 'waits for',
  request: 'sends',
  state: 'has the task in the state',
} as const;
export type Unusual = keyof typeof UNUSUAL;

function unusual(fault: string): string {
  const [what = '', which] = fault.split(': ');
  const told = Object.entries(UNUSUAL).find(([name]) => name === what)?.[1] ?? what;
  return which === undefined ? told : `${told} ${which}`;
}

function sentenceOf(each: Observation): string {
  switch (each.type) {
    case 'fault':
      return unusual(each.fault);
    case 'task.delegated':
      return `delegates a task of the class ${each.taskClass}`;
    case 'writeoff.decided':
      return 'writes the compensation off';
    default:
      return describeStep(each);
  }
}

export const DELEGATOR_TELLING: Telling = {
  isShown: ({ type }) => type !== 'obligation',
  sentenceOf,
};
