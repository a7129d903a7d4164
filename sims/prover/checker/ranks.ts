/**
 * This file checks the ranks that prove a liveness goal. No fault-free move may raise a rank, so once faults have ended, a child's view
 * eventually stays in one rank for ever. That rank cannot have a *helpful action*, which is fair in all its views and always leaves it. Every
 * rank with a view that lacks the goal must have such an action. So each child reaches the goal permanently, and since a composite has
 * finitely many children, all of them do.
 *
 * There are two rankings. `started` covers the executions in which the transaction starts, and `unstarted` shows that it does start.
 */
import type { Move, Ranking, Rankings, View } from '../views/view.ts';
import type { ViewStates } from '../views/view-states.ts';
import { assertOfProof } from './wrong-proof.ts';

/** An edge is a move from the view that is being checked. `to` is the index of the view that the move leads to. */
export interface Edge {
  readonly move: Move;
  readonly to: number;
  readonly isOfAnotherChild: boolean;
}

/**
 * Returns a function that checks both rankings at the view with an index, given all edges from that view. A move's `fairness` is `weak` if the move
 * is always fair, `until started` for a coordinator's start or restart, and otherwise `none`.
 */
export function rankChecker(
  states: ViewStates,
  views: readonly View[],
  rankings: Rankings,
): (index: number, edges: readonly Edge[]) => void {
  const isStarted = views.map((view) => states.isStarted(view));
  const ranksWithStartedView = new Set(rankings.started.ranks.filter((_, index) => isStarted[index]));
  return (index, edges) => {
    const view = views[index] as View;
    const lacksGoal = states.problem.goal?.holds(...states.ghostStateOf(view)) !== true;
    assertOfProof(lacksGoal || isStarted[index] === true, 'the goal holds before the start');
    const faultFree = edges.filter(({ move }) => move.isFaultFree);

    /** An execution that stays in a rank without a started view never starts, so the second ranking covers it. */
    const needsHelp = lacksGoal && ranksWithStartedView.has(rankings.started.ranks[index] as number);
    const isFair = ({ fairness }: Move): boolean => fairness === 'weak';
    checkRank(rankings.started, index, { edges, remaining: faultFree, needsHelp, isFair });

    if (!states.needsRankBeforeStart(view)) return;
    /** A move to a started view leaves the executions that the second ranking is about. */
    const unstarted = faultFree.filter(({ to }) => !isStarted[to]);
    const isFairBeforeStart = ({ fairness }: Move): boolean => fairness !== 'none';
    checkRank(rankings.unstarted, index, {
      edges,
      remaining: unstarted,
      needsHelp: lacksGoal,
      isFair: isFairBeforeStart,
    });
  };
}

interface Obligation {
  readonly edges: readonly Edge[];
  /** These are the edges that an execution which this ranking covers can still take in the end. */
  readonly remaining: readonly Edge[];
  /** The view's rank must have a helpful action. */
  readonly needsHelp: boolean;
  readonly isFair: (move: Move) => boolean;
}

function checkRank(
  { ranks, helpfulActions }: Ranking,
  index: number,
  { edges, remaining, needsHelp, isFair }: Obligation,
): void {
  const rank = ranks[index] as number;
  const keepsOrLowersRank = ({ to }: Edge): boolean => (ranks[to] as number) <= rank;
  assertOfProof(remaining.every(keepsOrLowersRank), 'a move raises a rank');
  const helpful = helpfulActions.get(rank);
  if (helpful === undefined) {
    assertOfProof(!needsHelp, 'an open view has no helpful action');
    return;
  }
  /** Another child may not exist, so its moves never help. */
  const isHelpful = ({ move, isOfAnotherChild }: Edge): boolean =>
    !isOfAnotherChild && move.name === helpful && isFair(move);
  const isHelpfulWithoutFault = (edge: Edge): boolean => isHelpful(edge) && edge.move.isFaultFree;
  /** Within the rank, the helpful action must be neither taken nor postponed, as it is if its timer is started anew. */
  const defeatsHelp = ({ move, to, isOfAnotherChild }: Edge): boolean =>
    !isOfAnotherChild && ranks[to] === rank && (move.name === helpful || move.restartedTimers.includes(helpful));
  assertOfProof(edges.some(isHelpful), 'a helpful action is not owed');
  assertOfProof(edges.some(isHelpfulWithoutFault), 'a helpful action can only end in a fault');
  assertOfProof(!remaining.some(defeatsHelp), 'a helpful action keeps the rank');
}
