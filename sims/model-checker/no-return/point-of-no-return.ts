/**
 * The point of no return of a schedule that failed: its last step before which a good end could still be reached. The
 * trace is followed through the states of an assembly, and each state on the way is asked.
 */
import type { Observation } from '../../../model/observation.ts';
import { eventWords } from '../../../properties/event-words.ts';
import type { NoReturn } from '../../run/timeline/no-return.ts';
import { stepWords } from '../counterexamples/step-words.ts';
import { type Successor, Successors } from '../successors/successors.ts';
import type { ExplorationContext } from './context.ts';
import { GoodEnds } from './good-ends.ts';
import { type FollowedStep, matchTrace } from './trace-matching.ts';

/** Both are numbers of steps that are looked at, so the answer does not depend on the machine. */
export interface NoReturnLimits {
  readonly mostFollowed: number;
  readonly mostSearched: number;
}

const TOO_MANY = 'it would take too long to find it';

/** `trace`: what an exploration can show of the schedule, up to the violation. */
export function noReturnIn(scene: ExplorationContext, trace: readonly Observation[], limits: NoReturnLimits): NoReturn {
  const successors = new Successors(scene.rows);
  const followed = matchTrace(scene, successors, trace, limits.mostFollowed);
  if (followed === undefined) return { unknown: TOO_MANY };
  const stray = trace[followed.upTo];
  if (stray !== undefined) {
    const said = `${stray.party}: ${eventWords(stray)}`;
    return { unknown: `an exploration of this act alone, without a clock, does not show "${said}" there` };
  }
  const ends = new GoodEnds(scene, successors, limits.mostSearched);
  return lostAlong(followed.steps, trace, { scene, successors, ends });
}

interface Searched {
  readonly scene: ExplorationContext;
  readonly successors: Successors;
  readonly ends: GoodEnds;
}

/** The same for steps that are known. `trace`: what they show. */
export function lostAlong(steps: readonly FollowedStep[], trace: readonly Observation[], searched: Searched): NoReturn {
  const { ends } = searched;
  for (const [index, taken] of steps.entries()) {
    const isOpen = ends.isOpen(taken.before);
    if (isOpen === false && index === 0)
      return { unknown: 'there is none: no schedule of this act ends well under this draft' };
    const isKept = isOpen === undefined ? undefined : ends.isKeptBy(taken.step);
    if (isKept === undefined) return { unknown: TOO_MANY };
    if (!isKept) return { seq: seqOf(taken, trace), instead: insteadOf(taken, searched) };
  }
  return { unknown: 'there is none: a good end could still be reached when the run ended' };
}

/** A step that says nothing is noticed at the next observation. */
const seqOf = ({ from }: FollowedStep, trace: readonly Observation[]): number =>
  (trace[Math.min(from, trace.length - 1)] as Observation).seq;

/**
 * The first steps of the shortest ways to a state in which the fatal step is impossible or does no harm. If that takes
 * too many states: all steps that keep a good end reachable. Another answer to the same request is another step.
 */
function insteadOf({ step: fatal, before }: FollowedStep, { scene, successors, ends }: Searched): readonly string[] {
  const words = stepWords(scene, fatal);
  const isFatal = (step: Successor) =>
    step.name === fatal.name && step.child === fatal.child && stepWords(scene, step) === words;
  const others = (state: Int32Array) =>
    successors.of(state).filter((step) => !isFatal(step) && ends.isAllowed(step) && ends.isKeptBy(step) === true);
  const isAverted = (state: Int32Array) =>
    successors.of(state).every((step) => !isFatal(step) || ends.isKeptBy(step) === true);
  const seen = new Set([before.join()]);
  const first = others(before);
  let ways = first.map((step) => ({ first: step, state: step.next }));
  while (ways.length > 0 && ends.hasStepsLeft) {
    const averting = ways.filter(({ state }) => isAverted(state)).map((way) => way.first);
    if (averting.length > 0) return wordsFor(scene, averting);
    ways = ways.flatMap((way) =>
      others(way.state).flatMap(({ next }) => {
        const key = next.join();
        if (seen.has(key)) return [];
        seen.add(key);
        return [{ first: way.first, state: next }];
      }),
    );
  }
  return wordsFor(scene, first);
}

const wordsFor = (scene: ExplorationContext, steps: readonly Successor[]): readonly string[] => [
  ...new Set(steps.map((step) => stepWords(scene, step))),
];
