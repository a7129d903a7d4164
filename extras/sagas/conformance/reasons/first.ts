/**
 * Picks the one diagnosis of a failed case. Later violations may only follow from the first, so the earliest one decides. `findings` are broken rules
 * of the contract, each with the length of the trace when it was found (`after`), and `violations` come from the monitors.
 */

import type { PropertyViolation } from '../../../../conformance/harness/runner/recorder.ts';
import { type Reason, reason } from '../../../../properties/results/reasons/index.ts';
import { diagnoseStall } from './ends.ts';
import type { DiagnosedSaga } from './history.ts';
import { violationReason } from './violations.ts';

interface Found {
  readonly after?: number;
  readonly reason?: Reason | undefined;
}

export function diagnoseFirstViolation(
  findings: readonly Found[],
  violations: readonly PropertyViolation[],
  sagas: readonly DiagnosedSaga[],
): Reason | undefined {
  const reasonOf = (violation: PropertyViolation | undefined): Reason | undefined => {
    const saga = sagas.find(({ label }) => label === violation?.composite);
    if (violation === undefined || saga === undefined) return undefined;
    return violation.property === 'SAGA-CLOSE' ? diagnoseStall(saga, sagas) : violationReason(violation, saga);
  };
  const [violation] = violations;
  /** If another saga lacks calls, they have gone to this saga by mistake, and that is the real cause. */
  const lacksCalls = (each: PropertyViolation) =>
    each.composite !== violation?.composite &&
    ['saga/step-not-called', 'saga/no-call-arrived'].includes(reasonOf(each)?.code ?? '');
  if (violation?.property !== 'SAGA-SUCCESS' && violations.some(lacksCalls)) return reason('saga/no-call-arrived', {});
  /** A call that is wrong in another way often comes without a pause too, so a short pause is the last choice. */
  const others = findings.filter((each) => each.reason?.code !== 'saga/pause-too-short');
  const [finding] = others.length + violations.length > 0 ? others : findings;
  const isFoundFirst = (finding?.after ?? Number.POSITIVE_INFINITY) <= (violation?.seq ?? Number.POSITIVE_INFINITY);
  return isFoundFirst ? (finding?.reason ?? reasonOf(violation)) : (reasonOf(violation) ?? finding?.reason);
}
