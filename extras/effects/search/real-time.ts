/**
 * Decides for `runner.ts` when a search cannot use the virtual clock, and runs in real time, and words the warnings about that. Each reason in this file
 * completes the sentence "It ran in real time, since …". The *fence* ignores the program's changes to the user's files while the clock is ahead of real time.
 * A provider's `upstream` is a real server in place of its mock, and `sandbox` is the command by which the harness starts one.
 */

import type { Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import { whyNatsIgnoresClock } from '../brokers/index.ts';
import { hasPassed, type RunSummary } from './run.ts';

export const REAL_TIME_FLAG_REASON = '--real-time was given';
export const POWER_LOSS_REASON = '--power-loss needs it';
const OWN_DATABASE = 'your own database server';
const FOR_FENCE = 'the run without faults fails behind the fence';
const FOR_ONE_SCHEDULE = 'a schedule works only in real time';

/** Returns a reason if the program relies on a server that does not follow the virtual clock, such as one that the harness does not start. */
export function whyClockCannotWork({ installed, server, services, allow = [] }: Spec): string | undefined {
  const nats = installed.find(({ kind }) => kind === 'nats');
  const whyOffClock = nats && whyNatsIgnoresClock();
  if (whyOffClock) return `${nats.name} does not follow the clock: ${whyOffClock}. The nats-server of Debian would`;
  const external = services.find(({ upstream, sandbox }) => upstream !== undefined && sandbox === undefined);
  const outsider =
    (installed.find((each) => each.server)?.server && OWN_DATABASE) ??
    (server?.url && 'a server that is running already') ??
    (external && `the upstream of ${external.name}`) ??
    (allow.length > 0 ? `the server at ${allow[0]} ("allow")` : undefined);
  return outsider && `${outsider} does not follow the clock: only what the harness starts does`;
}

/**
 * Whether this run may have gone wrong only because of the clock. A slow timer may have made a call that the file does not name. And a
 * program that waits for something outside may fail a request without faults, or miss an effect. That is no excuse for a double or a
 * broken invariant, which real time would only hide.
 */
export function mayWorkInRealTime({ harms, unjudged, blame, isProblemLate }: RunSummary, isRoot: boolean): boolean {
  if (unjudged !== null) return isProblemLate === true || (isRoot && blame === 'target');
  return isRoot && harms.length > 0 && !harms.some(({ rule }) => rule === 'SAGA-DOUBLE' || rule === 'EFFECT-INVARIANT');
}

/**
 * Chooses between two runs of one schedule. The run in real time counts if it has passed, or if only it has a verdict. A note then says what went wrong under
 * the clock.
 */
export function chooseVirtualOrRealTimeRun(
  underClock: RunSummary,
  real: RunSummary | undefined,
  isRoot: boolean,
): RunSummary {
  const { unjudged, harms } = underClock;
  const isBetter = hasPassed(real) || (unjudged !== null && real?.unjudged === null);
  if (real === undefined || !isBetter) return underClock;
  const subject = isRoot ? 'the run without faults' : 'a schedule';
  const gap = `under the clock, ${subject} went wrong: ${unjudged ?? `${harms[0]?.harm}: ${harms[0]?.cause}`}`;
  return {
    ...real,
    whyRealTime: isRoot ? `${subject} works only in real time` : FOR_ONE_SCHEDULE,
    warnings: [...real.warnings, remark('real-time', gap)],
  };
}

/**
 * Takes a run that has failed after the fence had ignored a change. In real time nothing is ignored, so the same failure there is the
 * program's own. Otherwise, and if the schedule cannot be run in real time, the failure becomes the `warning`.
 */
export function judgedWithoutFence(
  fenced: RunSummary,
  warning: Remark,
  real: RunSummary | undefined,
  isRoot: boolean,
): RunSummary {
  if (real?.broken.some((id) => fenced.broken.includes(id))) return real;
  const { behindFence: _, ...run } = fenced;
  const withoutFailure = { ...run, broken: [], alsoBroken: [], harms: [], story: [] };
  /** The search builds on the fault points of the run without faults, which must be those of a program that works. */
  const chosen = isRoot && real !== undefined && hasPassed(real) ? { ...real, whyRealTime: FOR_FENCE } : withoutFailure;
  return { ...chosen, warnings: [...chosen.warnings, warning] };
}

/** Returns the warning of a search in which no time could pass. A single schedule that needs real time raises none, since a busy machine can cause that. */
export function warningOfRealTime(runs: readonly RunSummary[]): readonly Remark[] {
  const why = runs
    .map(({ whyRealTime }) => whyRealTime)
    .find((each) => each !== undefined && each !== FOR_ONE_SCHEDULE);
  if (why === undefined) return [];
  const text = `the search ran in real time, so no release on a timeout was tested: ${why}`;
  return [remark('clock-not-moved', text, { subject: why.startsWith(OWN_DATABASE) ? 'store' : 'service' })];
}
