/** What comes after the first breach may only follow from it, so a failed case has the reason of that one. */

import type { Violation } from '../../../../conformance/harness/runner/recorder.ts';
import { type Reason, reason } from '../../../../properties/results/reasons/index.ts';
import { stoppedReason } from './ends.ts';
import type { Followed } from './history.ts';
import { violationReason } from './violations.ts';

interface Found {
  readonly after?: number;
  readonly reason?: Reason | undefined;
}

export function firstReason(
  findings: readonly Found[],
  violations: readonly Violation[],
  sagas: readonly Followed[],
): Reason | undefined {
  const reasonOf = (violation: Violation | undefined): Reason | undefined => {
    const saga = sagas.find(({ label }) => label === violation?.composite);
    if (violation === undefined || saga === undefined) return undefined;
    return violation.property === 'SAGA-CLOSE' ? stoppedReason(saga, sagas) : violationReason(violation, saga);
  };
  const [violation] = violations;
  /** Calls that one saga lacks have gone to another one, and have broken its rules before. */
  const lacksCalls = (each: Violation) =>
    each.composite !== violation?.composite &&
    ['saga/step-not-called', 'saga/no-call-arrived'].includes(reasonOf(each)?.code ?? '');
  if (violation?.property !== 'SAGA-SUCCESS' && violations.some(lacksCalls)) return reason('saga/no-call-arrived', {});
  /** A call that is wrong in another way often comes without a pause too. */
  const others = findings.filter((each) => each.reason?.code !== 'saga/pause-too-short');
  const [finding] = others.length + violations.length > 0 ? others : findings;
  const isFoundFirst = (finding?.after ?? Number.POSITIVE_INFINITY) <= (violation?.seq ?? Number.POSITIVE_INFINITY);
  return isFoundFirst ? (finding?.reason ?? reasonOf(violation)) : (reasonOf(violation) ?? finding?.reason);
}
