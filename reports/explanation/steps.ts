/** The steps of a failure, numbered once for all formats, and the few of them that did the harm. */
import type { Timeline, TimelineEvent } from '../../properties/results/timeline.ts';
import type { Evidence } from '../check.ts';
import { mainEvents } from '../html/figure/shown.ts';

export interface Step {
  /** Counted from 1 over all steps, so a selection has gaps. */
  readonly number: number;
  readonly text: string;
  readonly from: string;
  readonly to: string | null;
  readonly kind: TimelineEvent['kind'];
  /** It shows the violation, alone or together with the other marked steps. */
  readonly isMarked: boolean;
  /** `seq` of its events. */
  readonly events: readonly number[];
}

/** The number of the step that each main event belongs to, by the index of the event. */
export function stepNumbers(timeline: Timeline): ReadonlyMap<number, number> {
  let number = 0;
  return new Map(
    mainEvents(timeline).flatMap((index) => {
      const event = timeline.events[index];
      if (event === undefined) return [];
      return [[index, event.isResult === true && number > 0 ? number : ++number]];
    }),
  );
}

export function stepsOf({ timeline, schedule }: Evidence): readonly Step[] {
  if (timeline === undefined || timeline.events.length === 0)
    return schedule.map(({ text, from, to, isWrong }, index) => {
      return { number: index + 1, text, from, to, kind: 'other', isMarked: isWrong === true, events: [] };
    });
  const nameOf = (party: number | undefined): string | null => timeline.parties[party ?? -1]?.name ?? null;
  const steps: Step[] = [];
  for (const [index, number] of stepNumbers(timeline)) {
    const { seq, party, text, kind, isOfAll, with: other } = timeline.events[index] as TimelineEvent;
    const from = nameOf(party) ?? '';
    const isMarked = timeline.witnesses.includes(index);
    const call = steps[number - 1];
    const whole = isOfAll === true || text.startsWith(`${from} `) ? text : `${from} ${text}`;
    steps[number - 1] =
      call === undefined
        ? { number, text: whole, from, to: nameOf(other), kind, isMarked, events: [seq] }
        : {
            ...call,
            text: text === '' ? call.text : `${call.text}: ${text}`,
            to: from,
            kind,
            isMarked,
            events: [...call.events, seq],
          };
  }
  return steps;
}

/** Saying so again changes nothing in the world. */
const CLAIM = /RELEASES: it says/;

const WEIGHTS: Readonly<Record<Step['kind'], number>> = {
  crash: 5,
  fault: 4,
  outage: 4,
  effect: 3,
  timer: 3,
  log: 2,
  restart: 1,
  message: 0,
  other: 0,
};

/** Among several composites, a child is named with its own. */
const compositeOf = (step: Step | undefined): string | undefined => step?.from.split(' in ')[1];

/** By the distance from the step that completes the violation. */
const NEAR: readonly number[] = [8, 8, 3, 1];

/**
 * The steps that fit into `room`, in order: the marked ones, those that the advice rests on (`named`), then what leads up to
 * the marked ones: the steps right before them, faults and effects, and what names the party that they are about. What comes
 * later is only a consequence. Of equal steps the last one is taken, unless each is an effect.
 */
export function keySteps(
  steps: readonly Step[],
  room: number,
  sizeOf: (step: Step) => number,
  named: readonly Step[] = [],
): readonly Step[] {
  if (steps.reduce((sum, step) => sum + sizeOf(step), 0) <= room) return steps;
  const marked = steps.filter(({ isMarked }) => isMarked);
  const mentions = (party: string, among: readonly Step[]): number =>
    among.filter(({ text }) => ` ${text} `.includes(` ${party} `)).length;
  const acts = (party: string): number => marked.filter(({ from }) => from === party).length;
  const [subject = marked.at(-1)?.from] = [...new Set(steps.map(({ from }) => from))]
    .filter((party) => mentions(party, marked) > 0)
    .sort((a, b) => mentions(b, marked) - mentions(a, marked) || acts(a) - acts(b));
  const end = marked.at(-1)?.number ?? steps.length;
  const lastOf = new Map(steps.slice(0, end).map(({ text, number }) => [text, number]));
  const composite = compositeOf(marked.at(-1));
  const isElsewhere = (step: Step): boolean =>
    composite !== undefined && (compositeOf(step) ?? composite) !== composite;
  const weight = (step: Step): number => {
    if (step.isMarked) return 100;
    const isReal = step.kind === 'effect' && !CLAIM.test(step.text);
    if (!isReal && (lastOf.get(step.text) ?? step.number) !== step.number) return -1;
    if (step.number <= end ? named.some(({ text }) => text === step.text) : named.includes(step)) return 50;
    if (isElsewhere(step)) return 0;
    const isAbout = subject !== undefined && mentions(subject, [step]) > 0;
    if (step.number > end) return isReal ? 3 + Number(isAbout) : end + 1 - step.number;
    return WEIGHTS[step.kind] + (isAbout ? 3 : 0) + (NEAR[end - step.number] ?? 0);
  };
  let left = room;
  return steps
    .map((step) => ({ step, weight: weight(step) }))
    .filter(({ weight }) => weight >= 0)
    .sort((a, b) => b.weight - a.weight || Math.abs(a.step.number - end) - Math.abs(b.step.number - end))
    .map(({ step }) => step)
    .filter((step, place) => {
      left -= sizeOf(step);
      return place === 0 || left >= 0;
    })
    .sort((a, b) => a.number - b.number);
}
