/** The draft's time bounds (CEF-BND). The simulator tells the monitors when one has passed, since they have no clock. */
import { BOUNDS } from '../../model/names.ts';
import { BOUND } from './entries.ts';
import type { RunState } from './run-state.ts';

export const T_PREPARE: number = BOUNDS.indexOf('T_prepare');
export const T_ABORT: number = BOUNDS.indexOf('T_abort');
export const T_HOLD: number = BOUNDS.indexOf('T_hold');
export const T_CLOSE: number = BOUNDS.indexOf('T_close');
export const T_COLLECT: number = BOUNDS.indexOf('T_collect');

/** Watches a bound of an instance, unless it is watched already. */
export function watchBound(run: RunState, bound: number, instance: number, dueAt: number): void {
  const slot = instance * BOUNDS.length + bound;
  if (run.isWatched[slot] === 1) return;
  run.isWatched[slot] = 1;
  run.schedule(dueAt, BOUND, instance, bound);
}

/**
 * A bound that is due has passed only if nothing has excused the party for as long as it may take (AMB-26, AMB-27).
 * Otherwise it is due again later. Every bound passes once in a run, but T_hold passes once for each HOLD.
 */
export function hasBoundPassed(run: RunState, instance: number, bound: number): boolean {
  if (run.hasSlowClock) return false;
  /** AMB-28 decides what a restarted coordinator does about an empty log. */
  if (bound === T_COLLECT && (run.crashes[run.roster.partyOf(instance)] as number) > 0) return false;
  if (bound === T_CLOSE ? isSomeChildExcused(run, instance) : isExcused(run, instance, bound)) {
    run.schedule(run.now + run.timing.retry, BOUND, instance, bound);
    return false;
  }
  if (bound === T_HOLD) run.isWatched[instance * BOUNDS.length + bound] = 0;
  return true;
}

function isSomeChildExcused(run: RunState, head: number): boolean {
  const { roster } = run;
  const first = roster.firstChild + roster.compositeOf(head) * roster.children;
  for (let child = first; child < first + roster.preparing; child++) {
    if (isExcused(run, child, T_CLOSE)) return true;
  }
  return false;
}

function isExcused(run: RunState, instance: number, bound: number): boolean {
  const party = run.roster.partyOf(instance);
  if (run.isDown[party] === 1 || run.awaitsLog[instance] === 1) return true;
  /** Answering a prepare does not need the log, so an outage is no excuse. */
  if (bound === T_PREPARE) return false;
  const sinceLastExcuse = run.now - (run.lastExcuseAt[party] as number);
  return (run.noLogUntil[party] as number) > run.now || sinceLastExcuse < run.timing.delta + run.timing.retry;
}
