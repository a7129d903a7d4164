/**
 * Says what one observation proves about the decision log. All monitors use these functions, so that "has read COMMIT"
 * means the same everywhere. A party has evidence of a decision if the log has returned that decision to a read or to
 * a CAS, or if the party has verified a certificate that the log has signed (AMB-01).
 */
import type { Decision } from '../../model/names.ts';
import type { Observation, ObservationOf, ObservationType } from '../../model/observation.ts';

export const LOG_ANSWER_OBSERVATIONS = [
  'log.answered',
  'certificate.accepted',
] as const satisfies readonly ObservationType[];

/** Returns the decision for which this observation gives its party evidence, if any. */
export function decisionProvenBy(observation: Observation): Decision | undefined {
  const isAboutAnotherComposite = 'foreign' in observation && observation.foreign === true;
  if (isAboutAnotherComposite) return undefined;
  switch (observation.type) {
    case 'certificate.accepted':
      return observation.value;
    case 'log.answered':
      return observation.value === 'COMMIT' || observation.value === 'ABORT' ? observation.value : undefined;
    default:
      return undefined;
  }
}

/** Returns whether the log has answered with a value, which may be EMPTY. */
export function isLogAnswerWithValue(observation: Observation): boolean {
  return (
    observation.type === 'certificate.accepted' ||
    (observation.type === 'log.answered' &&
      observation.outcome !== 'unknown' &&
      observation.outcome !== 'refused_no_value')
  );
}

/**
 * A correct log keeps one register for each composite. A faulty log may keep a second one, whose value is not the
 * decision. Only a change of such a second register names its register.
 */
export const isOfSecondRegister = ({ register }: ObservationOf<'log.effective'>): boolean => register !== undefined;
