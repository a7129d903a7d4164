/**
 * Confirms a proof in one pass, and searches for nothing: the views contain the start, are closed under every move, and imply
 * the properties. It shares only the model (`moves.ts`) with the code that finds proofs.
 */
import type { Move, Moves } from './moves.ts';
import type { Condition, Rankings, View } from './problem.ts';

export class WrongProof extends Error {}

function demand(holds: boolean, flaw: string): asserts holds {
  if (!holds) throw new WrongProof(`the checker rejects the proof: ${flaw}`);
}

interface Edge {
  readonly move: Move;
  readonly to: number;
  readonly isOfAnotherChild: boolean;
}

/** Throws `WrongProof`. Yields the number of views that it has checked. */
export function* checking(moves: Moves, views: readonly View[], rankings?: Rankings): Generator<number, void, unknown> {
  const { conditions, claims, exclusions = [], goal, isAlone } = moves.problem;
  demand(goal === undefined || rankings !== undefined, 'the goal has no ranks');
  /** By heads, shared part and local part: the index of the view. */
  const table: Map<number, number>[][] = [];
  for (const [index, { heads, shared, local }] of views.entries()) {
    const row = table[heads] ?? [];
    demand(row[shared]?.has(local) !== true, 'a view is listed twice');
    row[shared] = (row[shared] ?? new Map()).set(local, index);
    table[heads] = row;
  }
  const find = (heads: number, shared: number, local: number, toChild: number, toLeg: number): number => {
    const index = table[heads]?.[shared]?.get(local) ?? -1;
    const view = views[index];
    demand(view !== undefined, 'a view is missing');
    demand((view.toChild | toChild) === view.toChild && (view.toLeg | toLeg) === view.toLeg, 'a message is missing');
    return index;
  };
  for (const { heads, shared, local } of moves.initial) find(heads, shared, local, 0, 0);

  const mayHappen = ({ when }: Move, { local }: View): boolean =>
    when <= 0 || !(conditions[when - 1] as Condition).none.some((carrier) => moves.is(local, 0, carrier));
  const checkRanks = rankings === undefined ? undefined : rankChecker(moves, views, rankings);
  let [checked, reported] = [0, 0];
  for (const whole of table.flat()) {
    const indexes = [...whole.values()];
    const members = indexes.map((index) => views[index] as View);
    const own = members.map((view) =>
      ([] as Move[]).concat(...moves.ofChild(view)).filter((move) => mayHappen(move, view)),
    );
    const others = new Map<string, Move>();
    for (const list of isAlone ? [] : own)
      for (const move of list)
        if (move.shared !== members[0]?.shared || move.orders !== 0)
          others.set(`${move.shared} ${move.orders} ${move.when} ${move.isCalm}`, move);
    const folds = foldsAmong(moves, members);
    for (const { id, excluded } of exclusions)
      demand(moves.witnessAmong(members, excluded) === undefined, `the views of a whole break ${id}`);
    for (const [place, view] of members.entries()) {
      for (const { id, holds } of claims) demand(holds(...moves.remembered(view)), `a view breaks ${id}`);
      const edges: Edge[] = [];
      /** `child`: this view's child before the orders. */
      const follow = (move: Move, heads: number, child: View, isOfAnotherChild = false): void => {
        if (!mayHappen(move, view)) return;
        const told = move.orders === 0 ? undefined : moves.carryOut(move.orders, move.shared, child.local);
        demand(move.broken === 0 && (told?.broken ?? 0) === 0, 'a move violates a monitor');
        const { local, toChild, toLeg } = told ?? child;
        const to = find(
          heads,
          (told ?? move).shared,
          local,
          view.toChild | child.toChild | toChild,
          view.toLeg | child.toLeg | toLeg,
        );
        edges.push({ move, to, isOfAnotherChild });
      };
      for (const move of own[place] ?? []) follow(move, view.heads, move);
      for (const move of others.values()) follow(move, view.heads, view, true);
      for (const move of moves.ofWhole(view)) follow(move, move.heads, view);
      for (const [move, among] of folds) if (among.has(view)) follow(move, move.heads, view);
      checkRanks?.(indexes[place] as number, edges);
    }
    checked += members.length;
    if (checked - reported < 20_000) continue;
    reported = checked;
    yield checked;
  }
}

/** The moves by which a head of this whole may react to a fold, each with the views that its children may have then. */
function foldsAmong(moves: Moves, members: readonly View[]): readonly (readonly [Move, ReadonlySet<View>])[] {
  const found: (readonly [Move, ReadonlySet<View>])[] = [];
  for (let head = 0; head < moves.machines.assembly.heads; head++) {
    let left = members;
    for (const [fold, { fact }] of moves.folds.entries()) {
      const reactions = moves.ofFold(members[0] as View, head, fold);
      if (reactions.length === 0) continue;
      const { none, some, isExact } = moves.problem.conditions[fact] as Condition;
      const fitting = left.filter(({ local }) => !none.some((carrier) => moves.is(local, head, carrier)));
      const among = new Set(fitting);
      if (some.every((carrier) => fitting.some(({ local }) => moves.is(local, head, carrier))))
        for (const move of reactions) found.push([move, among]);
      /** A child that makes this fold hold keeps the head from all later ones. */
      if (isExact && none.length === 0)
        left = left.filter(({ local }) => !some.every((carrier) => moves.is(local, head, carrier)));
    }
  }
  return found;
}

/** Checks the ranks at one view. A rank needs no helpful action if its views all have the goal, or are all left to `unstarted`. */
function rankChecker(
  moves: Moves,
  views: readonly View[],
  { always, unstarted }: Rankings,
): (index: number, edges: readonly Edge[]) => void {
  const started = views.map((view) => moves.isStarted(view));
  const startedRanks = new Set(always.ranks.filter((_, index) => started[index]));
  return (index, edges) => {
    const isOpen = moves.problem.goal?.holds(...moves.remembered(views[index] as View)) !== true;
    demand(isOpen || started[index] === true, 'the goal holds before the start');
    for (const owesStart of moves.awaitsStart(views[index] as View) ? [false, true] : [false]) {
      const { ranks, helpful } = owesStart ? unstarted : always;
      const rank = ranks[index] as number;
      const calm = edges.filter(({ move, to }) => move.isCalm && !(owesStart && started[to]));
      demand(
        calm.every(({ to }) => (ranks[to] as number) <= rank),
        'a move raises a rank',
      );
      const action = helpful.get(rank);
      if (action === undefined) {
        demand(!isOpen || !(owesStart || startedRanks.has(rank)), 'an open view has no helpful action');
        continue;
      }
      const isOwed = ({ move: { name, owed }, isOfAnotherChild }: Edge): boolean =>
        !isOfAnotherChild && name === action && (owesStart ? owed !== 'never' : owed === 'always');
      const isInVain = ({ move: { name, armed }, to, isOfAnotherChild }: Edge): boolean =>
        !isOfAnotherChild && ranks[to] === rank && (name === action || armed.includes(action));
      demand(edges.some(isOwed), 'a helpful action is not owed');
      demand(
        edges.some((edge) => isOwed(edge) && edge.move.isCalm),
        'a helpful action can only end in a fault',
      );
      demand(!calm.some(isInVain), 'a helpful action keeps the rank');
    }
  };
}
