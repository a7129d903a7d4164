/** The steps of a failure, and the few of them that did the harm. */

import { type Step, timelineSteps } from '../../properties/results/timeline-steps.ts';
import type { Evidence } from '../check.ts';

export function stepsOf({ timeline, schedule }: Evidence): readonly Step[] {
  if (timeline === undefined || timeline.events.length === 0)
    return schedule.map(({ text, from, to, isWrong }, index) => {
      return {
        number: index + 1,
        text,
        from,
        to,
        kind: 'other',
        isMarked: isWrong === true,
        isReal: false,
        events: [],
      };
    });
  return timelineSteps(timeline);
}

const WEIGHTS: Readonly<Partial<Record<Step['kind'], number>>> = {
  effect: 3,
  timer: 3,
  log: 2,
  restart: 1,
};

/** Among several composites, a child is named with its own. */
const compositeOf = (step: Step | undefined): string | undefined => step?.from.split(' in ')[1];

/** By the distance from the step that completes the violation. */
const NEAR: readonly number[] = [8, 8, 3, 1];

const FAULTS: readonly Step['kind'][] = ['crash', 'fault', 'outage'];
/** Steps of this weight are shown also if they do not fit, up to a number that only a case with many rounds exceeds. */
const NEEDED = 50;
const MAX_NEEDED = 12;

/**
 * In order: the marked steps, those that a reason names (`needed`), and the faults before the violation. What is left of
 * `room` goes to what leads up to it: the steps right before it, effects, and what names the party that it is about. What
 * comes later is only a consequence. Of equal steps the last one is taken, unless each is an effect or a crash.
 */
export function keySteps(
  steps: readonly Step[],
  room: number,
  sizeOf: (step: Step) => number,
  needed: readonly Step[] = [],
  maxNeeded = MAX_NEEDED,
): readonly Step[] {
  if (steps.reduce((sum, step) => sum + sizeOf(step), 0) <= room) return steps;
  const marked = steps.filter(({ isMarked }) => isMarked);
  const mentions = (party: string, among: readonly Step[]): number =>
    among.filter(({ text }) => ` ${text} `.includes(` ${party} `) || text.startsWith(`${party}: `)).length;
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
    /** A trace tells one crash to each composite. */
    if (step.kind === 'crash' && steps[step.number - 2]?.text === step.text) return -1;
    if (needed.includes(step)) return NEEDED + 1;
    const { isReal } = step;
    const isTold = needed.some(({ text }) => text === step.text);
    if (!isReal && (isTold || (lastOf.get(step.text) ?? step.number) !== step.number)) return -1;
    if (isElsewhere(step)) return 0;
    if (step.number <= end && FAULTS.includes(step.kind)) return NEEDED;
    const isAbout = subject !== undefined && mentions(subject, [step]) > 0;
    if (step.number > end) return isReal && step.kind === 'effect' ? 3 + Number(isAbout) : end + 1 - step.number;
    return (WEIGHTS[step.kind] ?? 0) + (isAbout ? 3 : 0) + (NEAR[end - step.number] ?? 0);
  };
  let left = room;
  return steps
    .map((step) => ({ step, weight: weight(step) }))
    .filter(({ weight }) => weight >= 0)
    .sort((a, b) => b.weight - a.weight || Math.abs(a.step.number - end) - Math.abs(b.step.number - end))
    .filter(({ step, weight }, place) => {
      left -= sizeOf(step);
      return place === 0 || left >= 0 || (weight >= NEEDED && place < maxNeeded);
    })
    .map(({ step }) => step)
    .sort((a, b) => a.number - b.number);
}
