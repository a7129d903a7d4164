/** How long the worker takes for a job when nothing disturbs it. A race gives it that long. All times are on the program's clock. */
import type { Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { type CallEvent, type Event, PROGRAM } from '../../../conformance/harness/events/events.ts';
import { firstJobCallIn } from './jobs.ts';
import { countedEffectsOf, writersOf } from './writers.ts';

export interface JobTimes {
  /** From a request, or from the end of a script, to the first call of its job. */
  readonly pickupMs: number;
  /** From that call until the job has made its effects. */
  readonly workMs: number;
}

const mayQueueJob = (event: Event): boolean =>
  event.type === 'call' ? event.to === PROGRAM : event.type === 'note' && event.party === PROGRAM;

const msBetween = (first: Event, second: Event): number => Math.max(0, (second.clockMs ?? 0) - (first.clockMs ?? 0));

/** The longest times of all jobs in these events. */
export function jobTimesIn(events: readonly Event[], spec: Spec, isPoll: (call: CallEvent) => boolean): JobTimes {
  const writersByEffect = countedEffectsOf(spec).map((effect) => writersOf(effect, events, isPoll));
  const origins = events.filter(mayQueueJob);
  let [pickupMs, workMs] = [0, 0];
  for (const [index, origin] of origins.entries()) {
    const next = origins[index + 1];
    const untilNext = events.slice(0, next && events.indexOf(next));
    const firstCall = firstJobCallIn(untilNext, events.indexOf(origin));
    if (firstCall === undefined) continue;
    const job = untilNext.slice(events.indexOf(firstCall));
    const firstWriters = writersByEffect.flatMap((writers) => writers.find((each) => job.includes(each)) ?? []);
    pickupMs = Math.max(pickupMs, msBetween(origin, firstCall));
    workMs = Math.max(workMs, ...firstWriters.map((writer) => msBetween(firstCall, writer)));
  }
  return { pickupMs, workMs };
}
