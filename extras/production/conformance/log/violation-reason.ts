/** Chooses the reason code for a violation that judge-history.ts has found, from the operations that show it. It returns undefined if no code fits. */
import type { Observation } from '../../../../model/observation.ts';
import { type Reason, reason } from '../../../../properties/results/reasons/index.ts';
import type { LogViolation } from './judge-history.ts';

/** `between` has the observations from the response to the first operation up to that to the second. */
export function logViolationReason(
  { shownBy: [one, other] }: LogViolation,
  between: readonly Observation[],
): Reason | undefined {
  if (other === undefined) return reason('log/value-never-written', {});
  const faults = between.filter(({ type }) => type === 'crashed' || type === 'fault' || type === 'log.down');
  if (faults.length > 0)
    return reason(
      'log/lost-after-fault',
      {},
      faults.slice(-3).map(({ seq }) => seq),
    );
  if (other.answer === 'EMPTY') return reason('log/read-missed-decision', {});
  if (other.kind !== 'write') return undefined;
  if (other.answer === other.value) return reason('log/told-own-value', {});
  if (other.answer !== 'won') return undefined;
  return one.ended < other.begun
    ? reason('log/later-write-won', { first: one.party, second: other.party })
    : reason('log/overlapping-writes-won', {});
}
