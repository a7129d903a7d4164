/**
 * The fields that both a step's forward action and its compensation must have. `forward` and `inverse` say what goes wrong without the field, and end
 * the lint's message.
 */
import type { WorkflowStep } from '../../../model/saga/workflow-document.ts';
import type { ClauseOrAmbiguityId } from '../../../properties/lint/finding.ts';

type Contract = NonNullable<WorkflowStep['compensation']>;

export const CONTRACT_FIELDS: readonly {
  readonly field: keyof Contract & keyof WorkflowStep['forward'];
  readonly clauses: readonly ClauseOrAmbiguityId[];
  readonly forward: string;
  readonly inverse: string;
}[] = [
  {
    field: 'business_key',
    clauses: ['SAGA-31'],
    forward: 'nothing says later which effect was meant',
    inverse: 'it may undo the wrong effect',
  },
  {
    field: 'precondition',
    clauses: ['SAGA-32', 'SAGA-20'],
    forward: 'it acts on a target that has changed',
    inverse: 'it is sent in states in which it does not apply, such as a cancel after settlement',
  },
  {
    field: 'idempotency_key',
    clauses: ['SAGA-33'],
    forward: 'a retry may act twice',
    inverse: 'a retry may reverse twice',
  },
  {
    field: 'result',
    clauses: ['SAGA-34'],
    forward: 'there is no id that a compensation could name',
    inverse: 'its target would have to be searched for',
  },
  {
    field: 'deadline_ms',
    clauses: ['SAGA-35', 'SAGA-20'],
    forward: 'an unknown outcome stays unknown for ever',
    inverse: 'nobody hears of it before it is too late',
  },
  {
    field: 'evidence',
    clauses: ['SAGA-36'],
    forward: 'it cannot be reconciled',
    inverse: 'its outcome cannot be shown',
  },
  { field: 'owner', clauses: ['SAGA-37'], forward: 'nobody completes it', inverse: 'nobody has it if it fails' },
];
