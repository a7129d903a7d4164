/**
 * Finds the ranks that prove a goal. A fair run stays in one strongly connected component of a child's views in the end.
 * It cannot stay in one in which some action is owed in every view and always leads out.
 */
import { componentsOf } from '../model-checker/liveness/components.ts';
import type { Fixpoint } from './fixpoint.ts';
import type { Moves } from './moves.ts';
import type { Claim, Obstacle, Ranking, Rankings, View } from './problem.ts';

export function rankingsOf(moves: Moves, fixpoint: Fixpoint, goal: Claim): Rankings | Obstacle {
  const viewAt = (index: number): View => fixpoint.views[index] as View;
  const isStarted = (index: number): boolean => moves.isStarted(viewAt(index));
  const isOpen = (index: number): boolean => !goal.holds(...moves.remembered(viewAt(index)));

  function next(index: number): readonly number[] {
    const targets = new Set<number>();
    fixpoint.forEachMove(index, ({ isCalm }, to) => isCalm && targets.add(to));
    return [...targets];
  }

  function helpfulIn(component: readonly number[], ranks: Int32Array, owesStart: boolean): string | undefined {
    let candidates: readonly string[] | undefined;
    for (const index of component) {
      const [owed, inVain] = [new Set<string>(), new Set<string>()];
      fixpoint.forEachMove(index, (move, to, isOwn) => {
        if (!isOwn) return;
        const isOwed = move.owed === 'always' || (owesStart && move.owed === 'until started');
        if (isOwed && move.isCalm) owed.add(move.name);
        if (move.isCalm && ranks[to] === ranks[index]) for (const name of [move.name, ...move.armed]) inVain.add(name);
      });
      candidates = (candidates ?? [...owed]).filter((name) => owed.has(name) && !inVain.has(name));
    }
    return candidates?.[0];
  }

  function ranking(owesStart: boolean): Ranking | Obstacle {
    const components = componentsOf(
      fixpoint.views.length,
      next,
      (index) => !owesStart || moves.awaitsStart(viewAt(index)),
    );
    const ranks = new Int32Array(fixpoint.views.length).fill(-1);
    const helpful = new Map<number, string>();
    for (const [rank, component] of components.entries()) {
      for (const index of component) ranks[index] = rank;
      const open = component.find(isOpen);
      if (open === undefined || !(owesStart || component.some(isStarted))) continue;
      const action = helpfulIn(component, ranks, owesStart);
      if (action === undefined)
        return { ids: [goal.id], view: viewAt(open), why: 'no step that is owed leads out of this view for good' };
      helpful.set(rank, action);
    }
    return { ranks, helpful };
  }

  const always = ranking(false);
  if ('why' in always) return always;
  const unstarted = ranking(true);
  return 'why' in unstarted ? unstarted : { always, unstarted };
}
