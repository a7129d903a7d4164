/**
 * Says how long an outage lasts. An outage is a fault that also hits the retries of a call: under `down` they never take effect, and under `deaf`
 * their responses are lost. If the program's retries outlast the usual outage, the search tries a long one, so that the program gives up.
 */

import { horizonOf } from '../../../conformance/harness/effects-file/horizon.ts';
import { retryWindowOf } from '../../../conformance/harness/effects-file/lifetimes.ts';
import { hasWorker, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import type { FaultName } from '../../../conformance/harness/search/faults.ts';

/** An outage ends after this many tries or this many ms, whichever comes first. */
export interface OutageLimits {
  readonly tries: number;
  readonly ms: number;
}

const LONG_TRIES = 100;
/** Without a virtual clock a long outage slows the search, so only a program with a background worker gets one of this length. */
const LONG_MS_OF_WORKER = 30_000;
/**
 * The *horizon* is the time that passes at the end of a run. An outage takes only this share of it, so that a program that never gives up can still
 * succeed.
 */
const SHARE_OF_HORIZON = 0.75;

export const usualOutageOf = ({ limits }: Spec): OutageLimits => ({ tries: limits.outageTries, ms: limits.outageMs });

/** Returns the limits of the long outage. A limit that the file sets stays. `isVirtual` says whether the program runs on the virtual clock. */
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
