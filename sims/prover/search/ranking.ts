/**
 * This file finds the ranks that prove a liveness goal. The rank of a view is the index of its strongly connected component in the graph
 * of fault-free moves. Components are numbered so that no move leads to a higher one. Each component with a view that lacks the goal then
 * needs a helpful action, which is fair in all its views and always leaves the component. Nothing here is trusted.
 */
import { componentsOf } from '../../model-checker/liveness/components.ts';
import type { ViewClaim } from '../problem.ts';
import type { Moves } from '../views/moves.ts';
import type { ProofFailure, Ranking, Rankings, View } from '../views/view.ts';
import type { Fixpoint } from './fixpoint.ts';

/** A view that a ranking does not cover keeps this value, which is below every rank. */
const NO_RANK = -1;

/**
 * Returns both rankings, or the view for which there is no helpful action. `started` covers the executions in which the transaction starts,
 * and `unstarted` shows that it does start. Views are given by their indexes in the fixpoint throughout.
 */
export function rankingsOf({ states }: Moves, fixpoint: Fixpoint, goal: ViewClaim): Rankings | ProofFailure {
  const viewAt = (index: number): View => fixpoint.views[index] as View;
  const isStarted = (index: number): boolean => states.isStarted(viewAt(index));
  const lacksGoal = (index: number): boolean => !goal.holds(...states.ghostStateOf(viewAt(index)));

  function faultFreeSuccessors(index: number): readonly number[] {
    const successors = new Set<number>();
    fixpoint.forEachMove(index, ({ isFaultFree }, to) => isFaultFree && successors.add(to));
    return [...successors];
  }

  function helpfulActionIn(component: readonly number[], ranks: Int32Array, which: keyof Rankings): string | undefined {
    let candidates: readonly string[] | undefined;
    for (const index of component) {
      const fair = new Set<string>();
      /**
       * A move's `fairness` is `weak` if it is always fair, and `until started` for a coordinator's start or restart. An action does not help if it
       * can be taken within the component, or if its timer can be started anew there.
       */
      const unhelpful = new Set<string>();
      fixpoint.forEachMove(index, ({ name, fairness, isFaultFree, restartedTimers }, to, isOfAnotherChild) => {
        if (isOfAnotherChild || !isFaultFree) return;
        if (fairness === 'weak' || (which === 'unstarted' && fairness === 'until started')) fair.add(name);
        if (ranks[to] === ranks[index]) for (const action of [name, ...restartedTimers]) unhelpful.add(action);
      });
      candidates = (candidates ?? [...fair]).filter((name) => fair.has(name) && !unhelpful.has(name));
    }
    return candidates?.[0];
  }

  function rankingOf(which: keyof Rankings): Ranking | ProofFailure {
    const needsRank = (index: number): boolean => which === 'started' || states.needsRankBeforeStart(viewAt(index));
    const components = componentsOf(fixpoint.views.length, faultFreeSuccessors, needsRank);
    const ranks = new Int32Array(fixpoint.views.length).fill(NO_RANK);
    const helpfulActions = new Map<number, string>();
    for (const [rank, component] of components.entries()) {
      for (const index of component) ranks[index] = rank;
      const withoutGoal = component.find(lacksGoal);
      if (withoutGoal === undefined) continue;
      const isLeftToOtherRanking = which === 'started' && !component.some(isStarted);
      if (isLeftToOtherRanking) continue;
      const action = helpfulActionIn(component, ranks, which);
      if (action === undefined)
        return {
          ids: [goal.id],
          view: viewAt(withoutGoal),
          why: 'no step that is owed leads out of this view permanently',
        };
      helpfulActions.set(rank, action);
    }
    return { ranks, helpfulActions };
  }

  const started = rankingOf('started');
  if ('why' in started) return started;
  const unstarted = rankingOf('unstarted');
  return 'why' in unstarted ? unstarted : { started, unstarted };
}
