/** How long the faults `down` and `deaf` last. */

import { horizonOf } from '../../../conformance/harness/effects-file/horizon.ts';
import { retryWindowOf } from '../../../conformance/harness/effects-file/lifetimes.ts';
import type { Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { hasWorker } from '../../../conformance/harness/effects-file/spec.ts';
import type { FaultName } from '../../../conformance/harness/search/faults.ts';

/** An outage ends at the first of the two. */
export interface OutageLimits {
  readonly tries: number;
  readonly ms: number;
}

const LONG_TRIES = 100;
/** Real time is dear, so only a worker gets more of it than usual. */
const LONG_MS_OF_WORKER = 30_000;
/** The rest of the horizon is left for a program that never gives up. */
const SHARE_OF_HORIZON = 0.75;

export const usualOutageOf = ({ limits }: Spec): OutageLimits => ({ tries: limits.outageTries, ms: limits.outageMs });

/** For a program whose retries have outlasted the usual outage. A limit that the file sets stays. */
export function longOutageOf(spec: Spec, fault: FaultName, isVirtual: boolean): OutageLimits {
  const { outageTries = LONG_TRIES, outageMs = longMsOf(spec, fault, isVirtual) } = spec.written.limits ?? {};
  return { tries: outageTries, ms: outageMs };
}

function longMsOf(spec: Spec, fault: FaultName, isVirtual: boolean): number {
  const { limits } = spec;
  if (!isVirtual) return hasWorker(spec) ? LONG_MS_OF_WORKER : limits.outageMs;
  /** Under `deaf` the first try has taken effect, so the provider must still know its key when the outage ends. */
  const mostMs = fault === 'deaf' ? retryWindowOf(spec) / 2 : Infinity;
  return Math.max(limits.outageMs, Math.min(SHARE_OF_HORIZON * horizonOf(spec), mostMs));
}
