/**
 * Measures how long the worker takes for a background job in a run without faults, so that a race can give the worker as long. All times are on the
 * program's clock.
 */
import type { Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { type CallEvent, type Event, PROGRAM } from '../../../conformance/harness/events/events.ts';
import { firstJobCallIn } from './jobs.ts';
import { callsThatMadeEffect, checkedEffectsOf } from './writers.ts';

export interface JobTimes {
  /** The time from a request, or from the end of a script, to the first call of the job that it queued. */
  readonly pickupMs: number;
  /** The time from the job's first call until the job has made its effects. */
  readonly workMs: number;
}

const mayQueueJob = (event: Event): boolean =>
  event.type === 'call' ? event.to === PROGRAM : event.type === 'note' && event.party === PROGRAM;

const msBetween = (first: Event, second: Event): number => Math.max(0, (second.clockMs ?? 0) - (first.clockMs ?? 0));

/** Returns the longest times of all jobs in these events. `isPoll` says whether the program repeats a call even while it is idle. */
export function jobTimesIn(events: readonly Event[], spec: Spec, isPoll: (call: CallEvent) => boolean): JobTimes {
  /** For each effect that the checker counts, these are the calls and statements that made it. */
  const writersByEffect = checkedEffectsOf(spec).map((effect) => callsThatMadeEffect(effect, events, isPoll));
  const triggers = events.filter(mayQueueJob);
  let [pickupMs, workMs] = [0, 0];
  for (const [index, trigger] of triggers.entries()) {
    const next = triggers[index + 1];
    const untilNext = events.slice(0, next && events.indexOf(next));
    const firstCall = firstJobCallIn(untilNext, events.indexOf(trigger));
    if (firstCall === undefined) continue;
    const job = untilNext.slice(events.indexOf(firstCall));
    const firstWriters = writersByEffect.flatMap((writers) => writers.find((each) => job.includes(each)) ?? []);
    pickupMs = Math.max(pickupMs, msBetween(trigger, firstCall));
    workMs = Math.max(workMs, ...firstWriters.map((writer) => msBetween(firstCall, writer)));
  }
  return { pickupMs, workMs };
}
