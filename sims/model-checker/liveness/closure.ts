/**
 * Closure is the liveness property that every act ends: Theorem 2 for a composite, and its counterparts for other systems.
 * This file checks it on the full graph of states, in two ways. From every state a closed state must be reachable
 * (`stuck-states.ts`), and every fair path must reach one (`fair-cycles.ts`).
 */

import type { TablesAfterRun } from '../../../model/composite/changed-transitions.ts';
import type { Property } from '../../../properties/property.ts';
import type { PropertyVerdict } from '../../../properties/results/verdict.ts';
import type { Assembly, ModelWithinBounds } from '../assembly.ts';
import { pathOfSteps, type TracedPath } from '../counterexamples/path.ts';
import { stepName } from '../counterexamples/step-words.ts';
import { hasTooManyBusyChildren } from '../reductions/busy-children.ts';
import { type InterruptibleWork, withCountAsProgress, withReportsConverted } from '../slices.ts';
import type { StateVector } from '../state/state-vector.ts';
import { NO_ANSWER } from '../successors/outcome-faults.ts';
import { StateSpace } from '../successors/state-space.ts';
import type { Successor } from '../successors/successors.ts';
import { findFairLasso } from './fair-cycles.ts';
import { ALL_FAIRNESS_ASSUMPTIONS, type Fairness } from './fairness.ts';
import { buildingGraph, stepsTo } from './graph.ts';
import { nearestStuckNode } from './stuck-states.ts';

/**
 * Where `finality verify` checks closure: in a few small settings of its own, within the bounds of the main search (which
 * costs more, and lets the user drop assumptions), or not at all.
 */
export type ClosureScope =
  | { readonly kind: 'small' }
  | { readonly kind: 'within the bounds'; readonly fairness: Fairness }
  | { readonly kind: 'left out' };

export interface ClosureCheckResult {
  readonly verdict: PropertyVerdict;
  /** The act and the bounds that have decided the verdict. */
  readonly searchable: ModelWithinBounds;
  /** The machines' tables from each graph. They record which events have come up. */
  readonly tables: readonly TablesAfterRun[];
  /** The number of states in all graphs, or as many as were found before the limit. */
  readonly states: number;
  /** A path to a state from which no closed state can be reached. */
  readonly stuck: TracedPath | null;
  /** A fair path that never closes: its beginning, and the names of the steps that then repeat for ever. */
  readonly lasso: { readonly stem: TracedPath; readonly loop: readonly string[] } | null;
}

/** The verdict on several settings is the first of these that any of them has. */
const VERDICTS_BY_WEIGHT: readonly PropertyVerdict[] = ['violated', 'not judged', 'held', 'not exercised'];

/** Returns the steps with which every checked run begins. A replay passes its saved steps, and other callers pass none. */
type Beginning = (space: StateSpace) => readonly Successor[];

/**
 * Checks a property in one setting after the other, and stops at the first violation. `mostStates` limits each graph. The generator yields its
 * progress, and a caller that sends `true` back interrupts it.
 */
export function* checkingClosure(
  settings: readonly ModelWithinBounds[],
  property: Property,
  mostStates: number,
  fairness = ALL_FAIRNESS_ASSUMPTIONS,
  beginning: Beginning = () => [],
): InterruptibleWork<ClosureCheckResult> {
  const results: ClosureCheckResult[] = [];
  let states = 0;
  for (const setting of settings) {
    const slices = withReportsConverted(
      checkingSetting(setting, property, mostStates, fairness, beginning),
      (more) => states + more,
    );
    const closure = yield* withCountAsProgress('closure', slices);
    results.push(closure);
    states += closure.states;
    if (closure.verdict === 'violated') break;
  }
  const [decisive] = VERDICTS_BY_WEIGHT.flatMap((verdict) => results.filter((result) => result.verdict === verdict));
  if (decisive === undefined) throw new RangeError(`${property.id} has no setting to be judged in`);
  return { ...decisive, states, tables: results.flatMap(({ tables }) => tables) };
}

/**
 * In the usual network a message stays, so one that arrives too early and is ignored can arrive again later. An edited
 * machine might close only thanks to that. So if edited machines rely on messages at all, a second graph checks them with
 * a network in which each message arrives once.
 */
function* checkingSetting(
  searchable: ModelWithinBounds,
  property: Property,
  mostStates: number,
  fairness: Fairness,
  beginning: Beginning,
): InterruptibleWork<ClosureCheckResult, number> {
  const assembly = searchable.assembly([property]);
  const { closure, reliesOnMessages } = yield* checkingGraph(searchable, assembly, mostStates, fairness, beginning);
  const hasEdits = (assembly.edited ?? []).length > 0;
  if (!hasEdits || closure.verdict !== 'held' || !reliesOnMessages()) return closure;
  const { closure: once } = yield* checkingGraph(
    searchable,
    { ...assembly, delivery: 'once' },
    mostStates,
    fairness,
    beginning,
  );
  return once.verdict === 'held' ? closure : { ...once, tables: [...closure.tables, ...once.tables] };
}

/** Builds one graph and checks it. Yields the number of states so far. */
function* checkingGraph(
  searchable: ModelWithinBounds,
  assembly: Assembly,
  mostStates: number,
  fairness: Fairness,
  beginning: Beginning,
): InterruptibleWork<{ readonly closure: ClosureCheckResult; readonly reliesOnMessages: () => boolean }, number> {
  const { nameOf, onlyActingChild } = searchable;
  // The reduction `deadMessages` drops the messages to which no machine can react any more.
  const space = new StateSpace(assembly, { deadMessages: true });
  const begun = beginning(space);
  const tables = [space.machines];
  const bounds = [hasAnotherChildActed(space, onlyActingChild), hasTooManyBusyChildren(space)];
  const isBeyondSearch = (state: StateVector): boolean => bounds.some((isBeyond) => isBeyond(state));
  const building = buildingGraph(space, mostStates, isBeyondSearch, begun.at(-1)?.next);
  let statesSoFar = 0;
  let slice = building.next();
  for (; slice.done !== true; slice = building.next()) {
    statesSoFar = slice.value;
    const isInterrupted = (yield statesSoFar) === true;
    if (isInterrupted) break;
  }
  const graph = slice.done === true ? slice.value : undefined;
  if (graph === undefined) {
    const closure: ClosureCheckResult = {
      verdict: 'not judged',
      searchable,
      tables,
      stuck: null,
      lasso: null,
      states: statesSoFar,
    };
    return { closure, reliesOnMessages: () => false };
  }

  // A state is beyond the search if one of the two `bounds` has kept it from being expanded. It is taken to end well, so that every counterexample is
  // a run of the whole system.
  const isClosed = graph.states.map((state) => isBeyondSearch(state) || space.isClosed(state));
  const stuck = nearestStuckNode(graph, isClosed);
  const lasso = findFairLasso(graph, isClosed, fairness);
  const verdictWithoutViolation = isClosed.includes(true) ? 'held' : 'not exercised';
  const closure: ClosureCheckResult = {
    verdict: stuck !== undefined || lasso !== undefined ? 'violated' : verdictWithoutViolation,
    searchable,
    tables,
    stuck: stuck === undefined ? null : pathOfSteps(space, [...begun, ...stepsTo(graph, stuck)], nameOf),
    lasso:
      lasso === undefined
        ? null
        : {
            stem: pathOfSteps(space, [...begun, ...lasso.stem], nameOf),
            loop: lasso.loop.map(
              (step) =>
                `${stepName(step, nameOf)}${step.outcomeFaults === NO_ANSWER ? ', and the log does not answer' : ''}`,
            ),
          },
    states: graph.states.length,
  };
  // The machines rely on messages if some run stays open for ever once fairness does not require any delivery.
  const reliesOnMessages = () => findFairLasso(graph, isClosed, { ...fairness, owesNoMessage: true }) !== undefined;
  return { closure, reliesOnMessages };
}

/** Returns a test of whether a child other than the one with the index `acting` has left its initial state, or is down. */
function hasAnotherChildActed(space: StateSpace, acting: number | undefined): (state: StateVector) => boolean {
  if (acting === undefined) return () => false;
  const atStart = space.localStatesIn(space.initial);
  return (state) =>
    space
      .localStatesIn(state)
      .some(({ child, down }, index) => index !== acting && (down || child !== atStart[index]?.child));
}

/** Describes the check for a report, or returns null if it has no verdict. `where` describes the settings. */
export function closureText(closure: ClosureCheckResult | undefined, where: string): string | null {
  return closure === undefined || closure.verdict === 'not judged' ? null : `${closure.states} states, ${where}`;
}

/** Returns the counterexample, if there is one, as a finite path with a line that says what happens after it. */
export function closureCounterexamples({
  stuck,
  lasso,
}: ClosureCheckResult): readonly { readonly path: TracedPath; readonly afterwards: string }[] {
  if (lasso !== null) {
    const forEver = lasso.loop.length === 0 ? 'nothing happens any more' : lasso.loop.join('; ');
    return [{ path: lasso.stem, afterwards: `then, for ever: ${forEver}` }];
  }
  return stuck === null ? [] : [{ path: stuck, afterwards: 'then: no repair leads to a closed composite any more' }];
}
