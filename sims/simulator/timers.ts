/** The timers of the parties, whose clocks may be skewed. */
import { TIMER } from './entries.ts';
import { BENIGN, SKEW, SKEWS } from './menus.ts';
import { observeAbout } from './observations.ts';
import type { RunState } from './run-state.ts';

/** Sets a timer. One that `resumes` keeps the deadline that it had before. */
export function arm(run: RunState, instance: number, timer: number, resumes: boolean): void {
  const slot = instance * run.timersPerInstance + timer;
  const duration = run.timing.durations[run.roster.partyOf(instance) * run.timersPerInstance + timer] as number;
  if (duration === Number.POSITIVE_INFINITY) return;
  const dueAt = resumes
    ? Math.max(run.now, run.timerDeadlines[slot] as number)
    : run.now + byOwnClock(run, instance, timer, duration);
  const generation = (run.timerGenerations[slot] as number) + 1;
  run.timerDeadlines[slot] = dueAt;
  run.timerGenerations[slot] = generation;
  run.isArmed[slot] = 1;
  run.schedule(dueAt, TIMER, slot, generation);
}

export function disarm(run: RunState, instance: number, timer: number): void {
  run.isArmed[instance * run.timersPerInstance + timer] = 0;
}

/** A timer that is due fires unless it has been stopped or set again. */
export function fires(run: RunState, slot: number, generation: number): boolean {
  if (run.timerGenerations[slot] !== generation || run.isArmed[slot] === 0) return false;
  run.isArmed[slot] = 0;
  return true;
}

function byOwnClock(run: RunState, instance: number, timer: number, duration: number): number {
  const party = run.roster.partyOf(instance);
  const fault = run.drawFault(run.menus.clock, run.sites.clock + party, run.faultClasses, run.compiled.timers[timer]);
  if (fault === BENIGN) return duration;
  const tenths = SKEWS[fault - SKEW] as number;
  if (tenths > 10) run.hasSlowClock = true;
  observeAbout(run, party, run.roster.compositeOf(instance), run.letters.skewed);
  return Math.max(1, Math.round((duration * tenths) / 10));
}
