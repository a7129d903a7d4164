/**
 * The specification limits how long a party may take (CEF-BND). Monitors have no clock, so the simulator schedules an event for the end of
 * each time bound, and makes an observation when the bound has passed. The monitors then check that the party has done its work.
 *
 * - `T_prepare`: a child answers a prepare.
 * - `T_abort`: a child that has promised ends its reservation after its TTL, unless it cannot reach the log.
 * - `T_hold`: a child leaves HOLD once it reaches the log again.
 * - `T_collect`: the coordinator decides by its deadline.
 * - `T_close`: all children have posted after a COMMIT.
 */
import { TIMERS } from '../../../../model/names.ts';
import type { BoundBits, Composite, Instance, TimeBoundName } from './parties.ts';
import type { CompositeRun } from './run.ts';

const RESERVATION = TIMERS.indexOf('reservation');
const DEADLINE = TIMERS.indexOf('deadline');

/** Returns the bound's bit in `Instance.watchedBounds`. A switch is faster here than a lookup by the name. */
function bitOf(bound: TimeBoundName): BoundBits {
  switch (bound) {
    case 'T_prepare':
      return 1;
    case 'T_abort':
      return 2;
    case 'T_hold':
      return 4;
    case 'T_close':
      return 8;
    case 'T_collect':
      return 16;
  }
}

const isWatched = ({ watchedBounds }: Instance, bound: TimeBoundName): boolean => (watchedBounds & bitOf(bound)) !== 0;

/** Begins to watch a bound of a child, or of the whole composite, unless it is watched already. */
export function startTimeBound(run: CompositeRun, bound: TimeBoundName, composite: Composite, child: number): void {
  const isOfCoordinator = bound === 'T_close' || bound === 'T_collect';
  /** CEF-BND-03 assumes a coordinator that follows its rules: a rogue COMMIT may name children that never prepared. */
  if (isOfCoordinator && run.rules.coordinator !== 'honest') return;
  const instance = isOfCoordinator ? composite.instanceAt(run.coordinator) : composite.children[child];
  if (instance === undefined || isWatched(instance, bound)) return;
  if (bound === 'T_abort' && run.groups[child] === 'optional') return;
  instance.watchedBounds |= bitOf(bound);
  run.world.schedule(endOf(run, bound, instance), { kind: 'bound is due', instance, bound });
}

/** Whether a required child has ever promised. Its promise has started T_abort, which is watched for the rest of the run. */
export const hasEverPromised = (child: Instance): boolean => isWatched(child, 'T_abort');

function endOf({ world: { now }, timing }: CompositeRun, bound: TimeBoundName, { party }: Instance): number {
  const { responseTime, retry, faultsEndAt, longestTtl } = timing;
  switch (bound) {
    case 'T_prepare':
      return now + responseTime;
    case 'T_hold':
      return now + responseTime + retry;
    case 'T_abort':
      return now + (party.durations[RESERVATION] as number) + responseTime + retry;
    case 'T_collect':
      return now + (party.durations[DEADLINE] as number) + responseTime + retry;
    case 'T_close':
      return Math.max(now, faultsEndAt) + longestTtl + 2 * retry + responseTime;
  }
}

/**
 * A bound that is due has passed only if nothing has hindered the party, such as a crash or a wait for the log, for as long as it may take (AMB-26, AMB-27).
 * Otherwise it is due again later. Every bound passes once in a run, but T_hold passes once for each HOLD.
 */
export function hasBoundPassed(run: CompositeRun, instance: Instance, bound: TimeBoundName): boolean {
  if (run.hasSlowClock) return false;
  /** What a restarted coordinator does about an empty log depends on the draft (AMB-28), so its deadline is not checked after a crash. */
  if (bound === 'T_collect' && instance.party.crashes > 0) return false;
  if (isExcused(run, instance, bound)) {
    run.world.schedule(run.world.now + run.timing.retry, { kind: 'bound is due', instance, bound });
    return false;
  }
  if (bound === 'T_hold') instance.watchedBounds &= ~bitOf(bound);
  return true;
}

function isExcused(run: CompositeRun, instance: Instance, bound: TimeBoundName): boolean {
  /** Answering a prepare does not need the log, so an outage is no excuse. */
  if (bound === 'T_prepare') return isBlocked(instance);
  if (bound === 'T_close') return instance.composite.preparing.some((child) => isOrWasHindered(run, child));
  return isOrWasHindered(run, instance);
}

/** A party can do nothing while it is down or waits for the log. */
const isBlocked = ({ party, awaitedCall }: Instance): boolean => party.isDown || awaitedCall !== undefined;

/** A party is also excused while it cannot reach the log, and for one response time and one retry after it has restarted, regained the log or got its reply. */
function isOrWasHindered({ world: { now }, timing }: CompositeRun, instance: Instance): boolean {
  const { logUnreachableUntil: noLogUntil, lastUnblockedAt: lastExcuseAt } = instance.party;
  return isBlocked(instance) || now < noLogUntil || now - lastExcuseAt < timing.responseTime + timing.retry;
}
