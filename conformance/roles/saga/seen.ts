/** What was seen when a property of sagas was violated, in the words of the case. */
import { childOf, type Observation } from '../../../model/observation.ts';
import { type Reason, reason } from '../../../properties/results/reasons/index.ts';
import { callOf } from './reasons/history.ts';

/** The facts that a report names in its first line. */
export function harmAt(completing: Observation, standing: readonly string[]): Reason | undefined {
  if (completing.type === 'saga.closed')
    return standing.length === 0 ? undefined : reason('saga/effect-stands', { steps: standing.join(' and ') });
  const call = callOf(childOf(completing) ?? '', completing.type === 'inverse.committed');
  return completing.type.endsWith('.committed') ? reason('saga/second-effect', { call }) : undefined;
}

/** `standing`: steps whose effect stands in the end. */
export function seenAt(completing: Observation, rule: string, standing: readonly string[]): string {
  const step = childOf(completing) ?? 'the saga';
  switch (completing.type) {
    case 'step.committed':
      return `${step} takes effect once more, or after the saga was closed without it`;
    case 'inverse.committed':
      return `${step} is undone, and there was nothing left to undo`;
    case 'step.called':
      return `${step} is called against this rule: ${lowered(rule)}`;
    case 'inverse.called':
      return `the inverse of ${step} is called against this rule: ${lowered(rule)}`;
    case 'journal.appended':
    case 'journal.lost':
      return `the entry about ${step} breaks this rule: ${lowered(rule)}`;
    case 'saga.closed':
      return standing.length === 0
        ? `it ends as ${completing.state}, against this rule: ${lowered(rule)}`
        : `it ends as ${completing.state}, and the effect of ${standing.join(' and ')} stands`;
    case 'saga.ended':
      return 'it makes no call any more, and the saga is neither closed nor with a person; if it is only slow, raise --patience';
    default:
      return rule;
  }
}

const lowered = (rule: string): string => `${rule.slice(0, 1).toLowerCase()}${rule.slice(1)}`;
