/** The run that shows a difference of two drafts, whichever engine has found it. Its steps are those that `sim` prints. */
import { REFERENCE_SWITCHES } from '../../model/composite/switches.ts';
import type { Observation } from '../../model/observation.ts';
import { judgementFor } from '../../properties/property.ts';
import type { ScheduleStep, TellingSchedule } from '../../properties/results/result.ts';
import type { Timeline } from '../../properties/results/timeline.ts';
import { timelineSteps } from '../../properties/results/timeline-steps.ts';
import { violationTimeline } from '../../properties/timeline.ts';

interface Violating {
  readonly timeline: Timeline;
  /** Up to the violation, of all composites. */
  readonly trace: readonly Observation[];
  /** What follows the last event, if the violation is that something never happens. */
  readonly endless?: readonly string[];
}

/** The same schedule under the other draft. */
export interface Replayed {
  readonly trace: readonly Observation[];
  /** What the engine can say of how that draft goes on. */
  readonly ending?: string;
}

const contentOf = (observation: Observation | undefined): string =>
  JSON.stringify({ ...observation, seq: 0, at: 0, cause: 0 });

const WITHOUT_VERDICTS = {
  property: undefined,
  properties: [],
  judgement: judgementFor(REFERENCE_SWITCHES),
  clock: 'steps',
} as const;

function stepsFrom(first: number, trace: readonly Observation[]): readonly string[] {
  const renumbered = trace.map(({ cause, ...observation }, seq) => {
    const causeAt = trace.findIndex((each) => each.seq === cause);
    return { ...observation, seq, ...(causeAt >= 0 && { cause: causeAt }) } as Observation;
  });
  return timelineSteps(violationTimeline(renumbered, WITHOUT_VERDICTS))
    .filter(({ events }) => events.some((seq) => seq >= first))
    .map(({ text }) => text);
}

export function sideBySide(
  { timeline, trace, endless = [] }: Violating,
  other: Replayed,
): Pick<TellingSchedule, 'schedule' | 'parting' | 'timeline' | 'composite'> {
  const composite = trace.at(-1)?.composite ?? '';
  const here = trace.filter((each) => each.composite === composite);
  const there = other.trace.filter((each) => each.composite === composite);
  const firstDifference = here.findIndex((each, index) => contentOf(each) !== contentOf(there[index]));
  const sharedEvents = firstDifference < 0 ? here.length : firstDifference;
  const firstOwnSeq = here[sharedEvents]?.seq ?? Number.POSITIVE_INFINITY;
  const steps = timelineSteps(timeline);
  const schedule: readonly ScheduleStep[] = [
    ...steps.map(({ text, from, to }) => ({ text, from, to })),
    ...endless.map((text) => ({ text, from: 'engine', to: null })),
  ];
  const common = steps.filter(({ events }) => events.every((seq) => seq < firstOwnSeq)).length;
  const instead = [...stepsFrom(sharedEvents, there), ...(other.ending === undefined ? [] : [other.ending])];
  return {
    schedule,
    parting: common === schedule.length ? null : { common, instead },
    timeline: endless.length === 0 ? timeline : { ...timeline, goesOn: true },
    ...(here.length < trace.length && { composite }),
  };
}
