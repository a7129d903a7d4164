/**
 * This is the main loop of the model checker. It takes a state from the frontier, expands it, and adds the successors that
 * are new to the frontier, until no state is left or a limit is reached. The monitors check each step on the way.
 */
import { hasProperty, type PropertySet } from '../../../properties/property-set.ts';
import { hasTooManyBusyChildren } from '../reductions/busy-children.ts';
import { coveredStatesOf } from '../reductions/covered-states.ts';
import { SpentFaults } from '../reductions/spent-faults.ts';
import { representativeOf, usesSymmetry } from '../reductions/symmetry.ts';
import { type InterruptibleWork, runToCompletion } from '../slices.ts';
import { hasFact } from '../state/facts.ts';
import { emptyVector, type StateVector } from '../state/state-vector.ts';
import type { StateSpace } from '../successors/state-space.ts';
import { Expansion } from './expansion.ts';
import { StepFindings } from './findings.ts';
import { BreadthFirst, frontierFor, NO_STATE } from './frontier.ts';
import type { StateSearchOptions } from './options.ts';
import type { SearchEndReason, SearchViolation, StateSearchResult } from './result.ts';
import { StepSummaries } from './step-summaries.ts';
import { type StateNumber, VisitedStates } from './visited-states.ts';

const STATES_BETWEEN_REPORTS = 1 << 14;

/** Searches to the end, without reports of progress. */
export const explore = (space: StateSpace, options: StateSearchOptions): StateSearchResult =>
  runToCompletion(searchingStates(space, options));

/** Yields its progress now and then. A caller that sends `true` back interrupts the search, and gets what was found so far. */
export function* searchingStates(space: StateSpace, asked: StateSearchOptions): InterruptibleWork<StateSearchResult> {
  const options = { ...asked, symmetry: usesSymmetry(space.assembly, asked.symmetry) };
  const { symmetry, until, stopIfViolated, statesIfViolatedElsewhere = Infinity } = options;
  const properties = space.assembly.observer?.properties ?? [];
  const invariants = invariantsOf(space, options);
  const frontier = frontierFor(options.order);
  const visited = new VisitedStates(space, options, frontier, invariants.check);
  const findings = new StepFindings(new StepSummaries(space.assembly.observer), options.order === 'registry steps');
  const expansion = new Expansion(space, options, visited, findings);
  const covered = options.skipsCovered === true ? coveredStatesOf(space, symmetry) : undefined;
  const spent = options.skipsSpentFaults === true ? new SpentFaults(space) : undefined;
  const isBeyondBound = hasTooManyBusyChildren(space);

  const bytes = (): number => visited.bytes + frontier.bytes;
  const hasFoundAll = (): boolean =>
    until?.every((id) => findings.hasShortestViolation(properties.indexOf(id), frontier.currentDistance)) ?? false;
  const hasSeenEnough = (): boolean =>
    stopIfViolated !== undefined &&
    visited.size > stopIfViolated.afterStates &&
    stopIfViolated.properties.some((id) => findings.violations.has(properties.indexOf(id)));
  /** States with one global state use the same rows of the step table, which then stay in the processor's cache. */
  const groupLargeLevel = (): void => {
    if (frontier instanceof BreadthFirst && frontier.waiting >= (options.groupedFrom ?? Infinity))
      frontier.groupLevel(space.globals.size, (number) => visited.globalIdOf(number));
  };

  visited.addInitial(symmetry ? representativeOf(space.initial) : space.initial);
  const state = emptyVector(space.assembly.children);
  let ended: SearchEndReason | undefined;
  let expanded = 0;
  while (ended === undefined) {
    const number = frontier.take();
    if (number === NO_STATE) {
      // The current level is done. Its last successors are still in the batch, and must reach the frontier first.
      visited.flush();
      if (!frontier.advance()) ended = 'complete';
      else if (hasFoundAll()) ended = 'found';
      else groupLargeLevel();
      continue;
    }
    visited.read(number, state);
    // Each `shouldExpand` belongs to a reduction, and returns false if an expanded state makes this one redundant.
    const isSkipped =
      isBeyondBound(state) || spent?.shouldExpand(state) === false || covered?.shouldExpand(state) === false;
    if (!isSkipped) expansion.expand(number, state, frontier.currentDistance);
    expanded++;
    if (visited.size > options.mostStates) ended = 'states';
    else if (expanded % STATES_BETWEEN_REPORTS === 0) {
      const progress = { states: visited.size, waiting: frontier.waiting, depth: frontier.depth, bytes: bytes() };
      if (progress.bytes > options.mostBytes) ended = 'memory';
      else if (hasSeenEnough() || visited.size > statesIfViolatedElsewhere) ended = 'violated';
      else if ((yield progress) === true) ended = 'interrupted';
    }
  }
  visited.flush();

  const idsIn = (set: PropertySet) => properties.filter((_, index) => hasProperty(set, index));
  const violation = (id: string, kind: SearchViolation['kind'], last: StateNumber): SearchViolation => ({
    id,
    kind,
    states: visited.pathTo(last),
  });
  return {
    ended,
    symmetry,
    states: visited.size,
    edges: expansion.edges,
    changingEdges: expansion.changingEdges,
    depth: frontier.depth,
    bytes: bytes(),
    violated: [
      ...[...invariants.firstViolations].map(([id, number]) => violation(id, 'state', number)),
      ...[...findings.violations].map(([index, { from }]) => violation(properties[index] ?? '', 'step', from)),
    ],
    exercised: idsIn(findings.exercised),
    unjudged: idsIn(findings.unjudged),
    transitions: findings.transitions,
  };
}

interface Invariants {
  /** Must be called for each new state. It is undefined if there is nothing to check, which saves unpacking the state. */
  readonly check: ((state: StateVector, number: StateNumber) => void) | undefined;
  /** By the id of an invariant, the first state that violates it. */
  readonly firstViolations: ReadonlyMap<string, StateNumber>;
}

/** Serves the two options that look at single states: `never` lists facts that must not hold together, and `visit` is called for each state. */
function invariantsOf({ machines, triggers }: StateSpace, { never, visit }: StateSearchOptions): Invariants {
  const forbidden = never.map(({ id, facts }) => ({ id, facts: facts.map((name) => machines.facts.indexOf(name)) }));
  const firstViolations = new Map<string, StateNumber>();
  const check = (state: StateVector, number: StateNumber): void => {
    visit?.(state);
    const holding = triggers.factsIn(state);
    for (const { id, facts } of forbidden) {
      if (facts.every((fact) => hasFact(holding, fact)) && !firstViolations.has(id)) firstViolations.set(id, number);
    }
  };
  return { check: never.length > 0 || visit !== undefined ? check : undefined, firstViolations };
}
