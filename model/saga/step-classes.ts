/** The six classes of a step, and the record that the source asks for in each of them (SAGA-12 to SAGA-18). */
import type { ClauseId } from '../registry/clauses.ts';

export const STEP_CLASSES = [
  'read-only',
  'tentative', // The step places a hold, which expires or is released.
  'idempotent write', // The step may be retried under the same key.
  'compensatable write', // The step has a defined cancellation.
  'irreversible', // The step cannot be undone, so an owner deals with its consequences.
  'human commitment', // The step is the decision of a person, which only a formal revocation or amendment changes.
] as const;
export type StepClass = (typeof STEP_CLASSES)[number];

interface ClassRow {
  /** The fields that the journal must keep for such a step, as keys of its `record` in the workflow document. */
  readonly record: readonly string[];
  readonly clause: ClauseId;
  /** Whether a defined inverse belongs to the step. A hold may also expire, and a person amends a commitment. */
  readonly hasInverse: boolean;
}

export const STEP_CLASS_REQUIREMENTS: Readonly<Record<StepClass, ClassRow>> = {
  'read-only': { record: ['source', 'observed_version'], clause: 'SAGA-13', hasInverse: false },
  tentative: { record: ['hold_id', 'hold_deadline'], clause: 'SAGA-14', hasInverse: true },
  'idempotent write': { record: ['key', 'resulting_version'], clause: 'SAGA-15', hasInverse: true },
  'compensatable write': { record: ['forward_id', 'compensation_id'], clause: 'SAGA-16', hasInverse: true },
  irreversible: { record: ['evidence', 'affected_party', 'owner'], clause: 'SAGA-17', hasInverse: false },
  'human commitment': { record: ['decision_version', 'authority'], clause: 'SAGA-18', hasInverse: true },
};
