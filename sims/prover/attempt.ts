/**
 * This file proves as many properties as it can. For each problem it searches for an invariant, and has the checker confirm it. If the
 * search fails for some properties, it removes them from the problem and starts again with the others.
 */
import type { TablesAfterRun } from '../../model/composite/changed-transitions.ts';
import { MachineRefused } from '../../model/machine/machine-refused.ts';
import { type InterruptibleWork, withCountAsProgress } from '../model-checker/slices.ts';
import { checkingProof } from './checker/invariant.ts';
import { type Problem, propertyIdsOf, type StateInvariant, type ViewClaim, type ViewSituation } from './problem.ts';
import { Fixpoint } from './search/fixpoint.ts';
import { rankingsOf } from './search/ranking.ts';
import { Moves, NotProvableByViews } from './views/moves.ts';
import { viewInSituation } from './views/situations.ts';
import { monitorsIn, type ProofFailure, type View } from './views/view.ts';
import type { ViewStates } from './views/view-states.ts';
import { viewText } from './views/view-words.ts';

/** A setting is one set of faults. Its properties are divided among several problems, because monitors multiply each other's states. */
export interface ProofSetting {
  readonly name: string;
  readonly problems: readonly Problem[];
}

export interface Unproved {
  readonly why: string;
  /** This is the view in which the proof has failed, in words. */
  readonly view: string | null;
}

/** A report sums an invariant up as the states that a child can have under each circumstance, such as "log ABORT". */
export type ViewSummarizer = (states: ViewStates, view: View) => readonly [circumstance: string, childState: string];

export interface Attempt {
  /** Every wanted property of the problems that is not in this map is proved. */
  readonly unproved: Map<string, Unproved>;
  /** These properties could have failed in some view, so their proofs are not vacuous. */
  readonly exercised: Set<string>;
  /** This is the number of confirmed views, by the name of the setting. */
  readonly viewCounts: Map<string, number>;
  /** These are the child's states by circumstance, from the first problem of each setting. */
  readonly summary: Map<string, Set<string>>;
  /** These are the machines' tables of each confirmed invariant. A table records which of its transitions were taken. */
  readonly tables: TablesAfterRun[];
}

/** Tries to prove the properties whose ids are `wanted`. A caller that sends `true` back interrupts it, and the rest stays unproved. */
export function* attemptingProofs(
  settings: readonly ProofSetting[],
  wanted: readonly string[],
  maxViews: number,
  summarize?: ViewSummarizer,
): InterruptibleWork<Attempt> {
  const attempt: Attempt = {
    unproved: new Map(),
    exercised: new Set(),
    viewCounts: new Map(),
    summary: new Map(),
    tables: [],
  };
  const isOpen = ({ id }: { readonly id: string }): boolean => wanted.includes(id) && !attempt.unproved.has(id);
  let isInterrupted = false;
  // `open` has the properties of the problem that have not failed yet. Each failure removes at least one, so the loop ends.
  for (const { name, problems } of settings)
    for (const [index, problem] of problems.entries())
      for (let open = restricted(problem, isOpen); propertyIdsOf(open).length > 0; open = restricted(problem, isOpen)) {
        const moves = new Moves(open);
        const outcome: Solution = isInterrupted
          ? 'interrupted'
          : yield* withCountAsProgress(name, solvingProblem(moves, maxViews));
        if (outcome instanceof Fixpoint) {
          attempt.viewCounts.set(name, (attempt.viewCounts.get(name) ?? 0) + outcome.views.length);
          attempt.tables.push(moves.states.machines);
          for (const id of exercisedIn(moves, outcome)) attempt.exercised.add(id);
          if (index === 0 && summarize !== undefined)
            addToSummary(attempt.summary, moves.states, outcome.views, summarize);
          break;
        }
        isInterrupted = outcome === 'interrupted';
        const { ids, view, why }: ProofFailure =
          outcome === 'interrupted' ? { ids: propertyIdsOf(open), why: 'the proof was interrupted' } : outcome;
        const unproved = {
          why: `with ${name}, ${why}`,
          view: view === undefined ? null : viewText(moves.states, view),
        };
        for (const id of ids) attempt.unproved.set(id, unproved);
      }
  return attempt;
}

/** Returns the problem with only the properties that pass `isKept`. A property is a monitor, a claim, an exclusion, an invariant, or the `goal` of liveness. */
function restricted(problem: Problem, isKept: (property: { readonly id: string }) => boolean): Problem {
  const { monitors, claims, exclusions = [], invariants = [], goal, ...model } = problem;
  return {
    ...model,
    monitors: monitors.filter(isKept),
    claims: claims.filter(isKept),
    exclusions: exclusions.filter(isKept),
    invariants: invariants.filter(isKept),
    ...(goal !== undefined && isKept(goal) && { goal }),
  };
}

type Solution = Fixpoint | ProofFailure | 'interrupted';

/**
 * Solves one problem. It returns an invariant (`Fixpoint`) only after the checker has confirmed it. A `ProofFailure` says which properties have
 * failed, why, and in which view. The generator yields a count of views.
 */
function* solvingProblem(moves: Moves, maxViews: number): InterruptibleWork<Solution, number> {
  const ids = propertyIdsOf(moves.problem);
  const { exclusions = [], invariants = [], goal } = moves.problem;
  if ((yield 0) === true) return 'interrupted';
  try {
    const fixpoint = new Fixpoint(moves);
    const end = yield* fixpoint.growingUntilClosed(maxViews);
    if (end === 'too many')
      return { ids, why: `there are more than ${maxViews} views: give prove a higher --max-views, or fewer faults` };
    if (end !== 'closed') return end;
    for (const { id, excluded } of exclusions) {
      const view = viewWhereArising(excluded, moves, fixpoint);
      if (view !== undefined) return { ids: [id], view, why: 'what it excludes may arise with this view' };
    }
    const [failure] = invariants.flatMap((invariant) => failureOf(invariant, moves, fixpoint) ?? []);
    if (failure !== undefined) return failure;
    const rankings = goal === undefined ? undefined : rankingsOf(moves, fixpoint, goal);
    if (rankings !== undefined && 'why' in rankings) return rankings;
    for (const checked of checkingProof(moves, fixpoint.views, rankings))
      if ((yield checked) === true) return 'interrupted';
    return fixpoint;
  } catch (error) {
    // A view may be unreachable, so a machine that fails in one has no mistake yet.
    if (error instanceof NotProvableByViews || error instanceof MachineRefused) return { ids, why: error.message };
    throw error;
  }
}

function failureOf(
  { id, holdsAmong }: StateInvariant,
  { states }: Moves,
  { viewsByGlobalState }: Fixpoint,
): ProofFailure | undefined {
  try {
    const holds = viewsByGlobalState.every((views) => holdsAmong(states, views));
    return holds ? undefined : { ids: [id], why: 'the views allow children for which it is false' };
  } catch (error) {
    if (error instanceof NotProvableByViews) return { ids: [id], why: error.message };
    throw error;
  }
}

function viewWhereArising(situation: ViewSituation, moves: Moves, { viewsByGlobalState }: Fixpoint): View | undefined {
  return viewsByGlobalState.map((views) => viewInSituation(moves, views, situation)).find((view) => view !== undefined);
}

/** Returns the ids of the properties whose proof is not vacuous. An exclusion is exercised if its situation `occasion` may arise. */
function exercisedIn(moves: Moves, fixpoint: Fixpoint): readonly string[] {
  const { monitors, claims, exclusions = [], invariants = [], goal } = moves.problem;
  const isExercised = (claim: ViewClaim): boolean =>
    fixpoint.views.some((view) => claim.isExercised?.(...moves.states.ghostStateOf(view)) !== false);
  return [
    ...monitorsIn(fixpoint.exercised, monitors),
    ...invariants,
    ...[...claims, ...(goal === undefined ? [] : [goal])].filter(isExercised),
    ...exclusions.filter(({ occasion }) => viewWhereArising(occasion, moves, fixpoint) !== undefined),
  ].map(({ id }) => id);
}

/**
 * A summary reads the local state, and also the ghost in the shared state, or the heads if there is no ghost. So only one view is put into
 * words for each pair of those.
 */
function addToSummary(
  summary: Attempt['summary'],
  states: ViewStates,
  views: readonly View[],
  summarize: ViewSummarizer,
): void {
  const pairOf = ({ heads, shared, local }: View): number =>
    (states.problem.ghost === undefined ? heads : shared) * states.locals.values.length + local;
  for (const view of new Map(views.map((each) => [pairOf(each), each])).values()) {
    const [circumstance, childState] = summarize(states, view);
    summary.set(circumstance, (summary.get(circumstance) ?? new Set<string>()).add(childState));
  }
}
