/**
 * Checks over every schedule up to a bound that a composite always closes: from every state it can, and on every fair
 * path it does.
 */

import type { Tables } from '../../../model/composite/changed-transitions.ts';
import type { Property } from '../../../properties/property.ts';
import type { PropertyVerdict } from '../../../properties/results/verdict.ts';
import type { Assembly, Searchable } from '../assembly.ts';
import { type Path, pathOfSteps } from '../counterexamples/path.ts';
import { stepName } from '../counterexamples/step-words.ts';
import { counting, reporting, type Slices } from '../slices.ts';
import { StateSpace } from '../successors/state-space.ts';
import type { Successor } from '../successors/successors.ts';
import { type Fairness, Liveness } from './fair-cycles.ts';
import { buildingGraph } from './graph.ts';

/**
 * Where Theorem 2 is judged: in a few small composites, separately from the search; within the search's own bounds,
 * which costs more and shows why each assumption is needed; or not at all.
 */
export type ClosureScope =
  | { readonly kind: 'small' }
  | { readonly kind: 'within the bounds'; readonly fairness: Fairness }
  | { readonly kind: 'left out' };

export interface Closure {
  readonly verdict: PropertyVerdict;
  /** The setting that decides the verdict. */
  readonly setting: object;
  /** The machines' tables in each setting, which record the events that came up. */
  readonly tables: readonly Tables[];
  /** States of the graph, which distinguishes children. If there were too many, the number seen so far. */
  readonly states: number;
  /** A path to a state from which no repair leads to a closed state. */
  readonly stuck: Path | null;
  /** A fair path that never closes: its beginning, and the loop that repeats for ever. */
  readonly lasso: { readonly stem: Path; readonly loop: readonly string[] } | null;
}

/** Null if nothing was judged. */
export function closureWords(closure: Closure | undefined, where: string): string | null {
  return closure === undefined || closure.verdict === 'not judged' ? null : `${closure.states} states, ${where}`;
}

/** The counterexamples to Theorem 2, each with the observation at its end. */
export function openEnds({ stuck, lasso }: Closure): readonly (readonly [Path, readonly string[]])[] {
  if (lasso !== null) {
    const forEver = lasso.loop.length === 0 ? 'nothing happens any more' : lasso.loop.join('; ');
    return [[lasso.stem, [`then, for ever: ${forEver}`]]];
  }
  return stuck === null ? [] : [[stuck, ['then: no repair leads to a closed composite any more']]];
}

/** Parties come back, messages that are sent often enough arrive, and somebody decides. */
export const FAIR: Fairness = { A5: true, A6: true, A7: true };

const BY_URGENCY: readonly PropertyVerdict[] = ['violated', 'not judged', 'held', 'not exercised'];

/** Judges a liveness property in one setting after the other, up to the first that violates it. */
export function* checkingClosure(
  settings: readonly Searchable[],
  property: Property,
  mostStates: number,
  fairness = FAIR,
): Slices<Closure> {
  const done: Closure[] = [];
  let states = 0;
  for (const setting of settings) {
    const slices = reporting(closingIn(setting, property, mostStates, fairness), (more) => states + more);
    const closure = yield* counting('closure', slices);
    done.push(closure);
    states += closure.states;
    if (closure.verdict === 'violated') break;
  }
  const [decisive] = BY_URGENCY.flatMap((verdict) => done.filter((each) => each.verdict === verdict));
  if (decisive === undefined) throw new RangeError(`${property.id} has no setting to be judged in`);
  return { ...decisive, states, tables: done.flatMap(({ tables }) => tables) };
}

/**
 * Yields the number of states so far. In the first graph a message stays, so one that came too early can still arrive later.
 * If edited machines close only because messages arrive, a second graph shows whether they also do when each arrives once.
 */
function* closingIn(
  searched: Searchable,
  property: Property,
  mostStates: number,
  fairness: Fairness,
): Slices<Closure, number> {
  const assembly = searched.assembly([property]);
  const [closure, liveness] = yield* closingOf(searched, assembly, mostStates, fairness);
  const isEdited = (assembly.edited ?? []).length > 0;
  if (!isEdited || closure.verdict !== 'held' || liveness?.lasso({ ...fairness, owesNoMessage: true }) === undefined)
    return closure;
  const [once] = yield* closingOf(searched, { ...assembly, delivery: 'once' }, mostStates, fairness);
  return once.verdict === 'held' ? closure : { ...once, tables: [...closure.tables, ...once.tables] };
}

/** The assembly's observer knows which states are closed. Without `Liveness` if the graph was not finished. */
function* closingOf(
  { setting, nameOf }: Searchable,
  assembly: Assembly,
  mostStates: number,
  fairness: Fairness,
): Slices<readonly [Closure, Liveness?], number> {
  const rows = new StateSpace(assembly, { deadMessages: true });
  const unjudged = { verdict: 'not judged', setting, tables: [rows.reactions], stuck: null, lasso: null } as const;
  const slices = buildingGraph(rows, mostStates);
  let states = 0;
  let slice = slices.next();
  for (; slice.done !== true; slice = slices.next()) {
    states = slice.value;
    if ((yield states) === true) return [{ ...unjudged, states }];
  }
  if (slice.value === undefined) return [{ ...unjudged, states }];
  const wayOf = (steps: readonly Successor[]) => pathOfSteps(steps, rows, -1, nameOf);
  const liveness = new Liveness(slice.value);
  const stuck = liveness.stuck();
  const lasso = liveness.lasso(fairness);
  const isViolated = stuck !== undefined || lasso !== undefined;
  const closure: Closure = {
    ...unjudged,
    verdict: isViolated ? 'violated' : liveness.closedStates > 0 ? 'held' : 'not exercised',
    states: slice.value.states.length,
    stuck: stuck === undefined ? null : wayOf(stuck),
    lasso:
      lasso === undefined ? null : { stem: wayOf(lasso.stem), loop: lasso.loop.map((step) => stepName(step, nameOf)) },
  };
  return [closure, liveness];
}
