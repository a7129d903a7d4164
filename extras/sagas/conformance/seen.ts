/** Words what the harness saw when a property of sagas was violated, for the message of the failed check. */
import { childOf, type Observation } from '../../../model/observation.ts';

interface Broken {
  readonly property: string;
  readonly rule: string;
}

/** What is wrong with a call that violates the property. */
const CALLED: Readonly<Record<string, string>> = {
  'SAGA-KEY': 'under a key, or at a time, that does not protect it',
  'SAGA-ORDER': 'while an effect that builds on it stands',
  'SAGA-UNKNOWN': 'while the outcome of the step is unknown',
  JRN: 'without its intent in the journal',
};

/** `completing` is the observation that completes the violation. `applied` has the steps whose effect is applied in the end. */
export function describeViolation(
  completing: Observation,
  { property, rule }: Broken,
  applied: readonly string[],
): string {
  const step = childOf(completing) ?? 'the saga';
  const how = CALLED[property] ?? `against this rule: ${lowered(rule)}`;
  switch (completing.type) {
    case 'step.committed':
      return `${step} takes effect once more, or after the saga was closed without it`;
    case 'inverse.committed':
      return `${step} is undone, and there was nothing left to undo`;
    case 'step.called':
      return `${step} is called ${how}`;
    case 'inverse.called':
      return `the inverse of ${step} is called ${how}`;
    case 'journal.appended':
    case 'journal.lost':
      return `the entry about ${step} breaks this rule: ${lowered(rule)}`;
    case 'saga.closed':
      return applied.length === 0
        ? `it ends as ${completing.state}, against this rule: ${lowered(rule)}`
        : `it ends as ${completing.state}, and the effect of ${applied.join(' and ')} stands`;
    case 'saga.ended':
      return 'it makes no call any more, and the saga is neither closed nor with a person; if it is only slow, raise --call-timeout';
    default:
      return rule;
  }
}

const lowered = (rule: string): string => `${rule.slice(0, 1).toLowerCase()}${rule.slice(1)}`;
