/** Lists the steps of a failure, and picks the few of them that a reader needs to see how the harm came about. */

import { type PrintedStep, timelineSteps } from '../../properties/results/timeline-steps.ts';
import type { Evidence } from '../check.ts';

/** Evidence without a timeline, as in older records, has only the plain lines of its `schedule`. */
export function stepsOf({ timeline, schedule }: Evidence): readonly PrintedStep[] {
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

interface Limits {
  /** The sizes of the picked steps may add up to this. */
  readonly room: number;
  readonly sizeOf: (step: PrintedStep) => number;
  /** The steps that the reason of the failure names as its evidence. */
  readonly cited: readonly PrintedStep[];
  /** So many essential steps are picked even if they do not fit into the room. */
  readonly maxEssential?: number | undefined;
}

/** Only a case with many rounds has more essential steps. */
const MAX_ESSENTIAL = 12;

/** Picks the heaviest steps that fit, and returns them in the order in which they happened. */
export function keySteps(
  steps: readonly PrintedStep[],
  { room, sizeOf, cited, maxEssential = MAX_ESSENTIAL }: Limits,
): readonly PrintedStep[] {
  if (steps.reduce((sum, step) => sum + sizeOf(step), 0) <= room) return steps;
  const violation = steps.findLast(({ isMarked }) => isMarked)?.number ?? steps.length;
  const weightOf = weigherOf(steps, cited, violation);
  const distance = ({ number }: PrintedStep): number => Math.abs(number - violation);
  const heaviestFirst = steps
    .map((step) => ({ step, weight: weightOf(step) }))
    .filter(({ weight }) => weight !== WEIGHT.neverShown)
    .sort((a, b) => b.weight - a.weight || distance(a.step) - distance(b.step));
  const picked: PrintedStep[] = [];
  let used = 0;
  for (const [place, { step, weight }] of heaviestFirst.entries()) {
    used += sizeOf(step);
    const isEssential = weight >= WEIGHT.essential && place < maxEssential;
    if (place === 0 || used <= room || isEssential) picked.push(step);
  }
  return picked.sort((a, b) => a.number - b.number);
}

/** Marked steps, cited steps and the faults before the violation are essential. All other steps weigh far less. */
const WEIGHT = { marked: 100, cited: 51, essential: 50, laterEffect: 3, filler: 0, neverShown: -1 };

/** An ordinary step before the violation weighs the sum of these three. */
const WEIGHT_OF_KIND: Readonly<Partial<Record<PrintedStep['kind'], number>>> = {
  effect: 3,
  timer: 3,
  log: 2,
  restart: 1,
};
const WEIGHT_OF_NAMING_SUBJECT = 3;
const WEIGHT_BY_DISTANCE: readonly number[] = [8, 8, 3, 1];

const FAULTS: readonly PrintedStep['kind'][] = ['crash', 'fault', 'outage'];

/** `violation` is the number of the step that completes the violation. Steps are numbered from 1. */
function weigherOf(
  steps: readonly PrintedStep[],
  cited: readonly PrintedStep[],
  violation: number,
): (step: PrintedStep) => number {
  const marked = steps.filter(({ isMarked }) => isMarked);
  const subject = subjectOf(steps, marked);
  const failedComposite = compositeOf(marked.at(-1));
  const lastWithText = new Map(steps.slice(0, violation).map(({ text, number }) => [text, number]));

  /** A trace with several composites reports one crash once for each of them. */
  function isEchoOfCrash({ kind, number, text }: PrintedStep): boolean {
    const previous = steps[number - 2];
    return kind === 'crash' && previous?.text === text;
  }

  /** Of steps with the same text, one is enough. An effect or a crash (`isReal`) counts each time that it happens. */
  function isRedundant({ isReal, number, text }: PrintedStep): boolean {
    const isLastWithText = (lastWithText.get(text) ?? number) === number;
    return !isReal && (!isLastWithText || cited.some((other) => other.text === text));
  }

  const isOfOtherComposite = (step: PrintedStep): boolean =>
    failedComposite !== undefined && (compositeOf(step) ?? failedComposite) !== failedComposite;

  return (step) => {
    if (step.isMarked) return WEIGHT.marked;
    if (isEchoOfCrash(step)) return WEIGHT.neverShown;
    if (cited.includes(step)) return WEIGHT.cited;
    if (isRedundant(step)) return WEIGHT.neverShown;
    if (isOfOtherComposite(step)) return WEIGHT.filler;
    const namesSubject = subject !== undefined && mentions(step, subject);
    if (step.number > violation) {
      /** What follows the violation is only a consequence. */
      if (step.isReal && step.kind === 'effect') return WEIGHT.laterEffect + Number(namesSubject);
      return step.number === violation + 1 ? WEIGHT.filler : WEIGHT.neverShown;
    }
    if (FAULTS.includes(step.kind)) return WEIGHT.essential;
    const ofDistance = WEIGHT_BY_DISTANCE[violation - step.number] ?? 0;
    return (WEIGHT_OF_KIND[step.kind] ?? 0) + (namesSubject ? WEIGHT_OF_NAMING_SUBJECT : 0) + ofDistance;
  };
}

/**
 * The subject of a violation is the party that the marked steps mention most often. In a tie it is the party that acts
 * least in them: `coordinator sends COMMIT to pay` is about `pay`.
 */
function subjectOf(steps: readonly PrintedStep[], marked: readonly PrintedStep[]): string | undefined {
  const timesMentioned = (party: string): number => marked.filter((step) => mentions(step, party)).length;
  const timesActing = (party: string): number => marked.filter(({ from }) => from === party).length;
  const [mostMentioned] = [...new Set(steps.map(({ from }) => from))]
    .filter((party) => timesMentioned(party) > 0)
    .sort((a, b) => timesMentioned(b) - timesMentioned(a) || timesActing(a) - timesActing(b));
  return mostMentioned ?? marked.at(-1)?.from;
}

const mentions = ({ text }: PrintedStep, party: string): boolean =>
  ` ${text} `.includes(` ${party} `) || text.startsWith(`${party}: `);

/** If a run has several composites (transactions), a party is named with its own, as in `pay in order-1`. */
const compositeOf = (step: PrintedStep | undefined): string | undefined => step?.from.split(' in ')[1];
