/**
 * This file has the checker's rule for folds. A fold is a fact about all children to which a head reacts, and a view shows only one child.
 * So the rule must allow a fold whenever the fold could hold for some children with views of the same global state. It may allow a fold
 * that cannot really hold, since more moves only make the invariant larger.
 */
import type { FactCondition } from '../problem.ts';
import type { Moves } from '../views/moves.ts';
import type { GlobalMove, View } from '../views/view.ts';

export interface FoldMove {
  readonly move: GlobalMove;
  /** When the head makes this move, every child has one of these views. */
  readonly possibleIn: ReadonlySet<View>;
}

/** `views` are all views of one global state. */
export function possibleFoldMoves(moves: Moves, views: readonly View[]): readonly FoldMove[] {
  const { states, problem } = moves;
  const found: FoldMove[] = [];
  // If the shared state remembers a child's message, its sender must exist too. Each element tests a local state for one such sender.
  const senders = states.sendersIn((views[0] as View).shared);
  for (let head = 0; head < states.machines.assembly.heads; head++) {
    /** A head takes the first fold that holds. These are the views whose child does not make an earlier fold hold. */
    let remaining = views;
    for (const [fold, { fact }] of moves.folds.entries()) {
      const reactions = moves.ofFold(views[0] as View, head, fold);
      if (reactions.length === 0) continue;
      const possible = remaining.filter(({ local }) => !states.childRefutesFact(local, fact, head));
      // Each pattern in `some` describes a child that must exist for the fact to hold.
      const hasAllNeededChildren = (problem.conditions[fact] as FactCondition).some.every((pattern) =>
        possible.some(({ local }) => states.matches(local, pattern, head)),
      );
      const hasAllSenders = senders.every((isSender) => possible.some(({ local }) => isSender(local)));
      const possibleIn = new Set(possible);
      if (hasAllNeededChildren && hasAllSenders) for (const move of reactions) found.push({ move, possibleIn });
      remaining = remaining.filter(({ local }) => !states.childEstablishesFact(local, fact, head));
    }
  }
  return found;
}
