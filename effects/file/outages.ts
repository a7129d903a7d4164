/** How long the faults `down` and `deaf` last. */
import type { FaultName } from '../../harness/search/faults.ts';
import { msOf } from './lengths.ts';
import { retryWindowOf } from './lifetimes.ts';
import type { Spec } from './spec.ts';

/** An outage ends at the first of the two. */
export interface OutageLimits {
  readonly tries: number;
  readonly ms: number;
}

const LONG_TRIES = 100;
/** Without a clock a long outage takes real time, so only a worker gets more of it than usual. */
const LONG_MS_OF_WORKER = 30_000;
/** The rest of the file's `clock` is left for a program that never gives up. */
const SHARE_OF_CLOCK = 0.75;

export const usualOutageOf = ({ limits }: Spec): OutageLimits => ({ tries: limits.outageTries, ms: limits.outageMs });

/** For a program whose retries have outlasted the usual outage. A limit that the file sets stays. */
export function longOutageOf(spec: Spec, fault: FaultName): OutageLimits {
  const { outageTries = LONG_TRIES, outageMs = longMsOf(spec, fault) } = spec.written?.limits ?? {};
  return { tries: outageTries, ms: outageMs };
}

function longMsOf(spec: Spec, fault: FaultName): number {
  const { clock, worker, limits } = spec;
  if (clock === undefined) return worker === undefined ? limits.outageMs : LONG_MS_OF_WORKER;
  /** Under `deaf` the first try has taken effect, so the provider must still know its key when the outage ends. */
  const mostMs = fault === 'deaf' ? retryWindowOf(spec) / 2 : Infinity;
  return Math.max(limits.outageMs, Math.min(SHARE_OF_CLOCK * msOf(clock), mostMs));
}
