/**
 * This file confirms a proof in one pass, and searches for nothing. It checks that the views contain the initial views, that they are
 * closed under the four rules of the README, and that they imply the safety properties. By induction over the steps of an execution,
 * every view of every reachable state is then among them, however many children that state has.
 */
import type { Moves } from '../views/moves.ts';
import { viewInSituation } from '../views/situations.ts';
import { type ChildMove, type Move, NO_BROADCAST, NO_MONITORS, type Rankings, type View } from '../views/view.ts';
import { KIND_WITH_MANY_CHILDREN } from '../views/view-states.ts';
import { possibleFoldMoves } from './folds.ts';
import { type Edge, rankChecker } from './ranks.ts';
import { assertOfProof } from './wrong-proof.ts';

const VIEWS_BETWEEN_YIELDS = 20_000;
const OF_ANOTHER_CHILD = true;

/** `table[heads][shared]` maps each local state to the index of its view. So each map has the views of one global state. */
type ViewTable = readonly (readonly ReadonlyMap<number, number>[])[];

/** Throws `WrongProof` unless the proof is right. It yields the number of views that it has checked so far. */
export function* checkingProof(
  moves: Moves,
  views: readonly View[],
  rankings?: Rankings,
): Generator<number, void, unknown> {
  const { states, problem } = moves;
  assertOfProof(problem.goal === undefined || rankings !== undefined, 'the goal has no ranks');
  const table = tableOf(views);
  const checkRanks = rankings === undefined ? undefined : rankChecker(states, views, rankings);

  /** Demands that some view covers this state and these messages, and returns the index of that view. */
  function demandView(heads: number, shared: number, local: number, toChild: number, toLeg: number): number {
    const index = table[heads]?.[shared]?.get(local) ?? -1;
    const view = views[index];
    assertOfProof(view !== undefined, 'a view is missing');
    assertOfProof(isSubset(toChild, view.toChild) && isSubset(toLeg, view.toLeg), 'a message is missing');
    return index;
  }

  /** `heads` and `child` are the heads and the view's child after the move, and before the child receives the move's broadcast. */
  function demandSuccessor(view: View, move: Move, heads: number, child: View | ChildMove): number {
    const received =
      move.broadcast === NO_BROADCAST ? undefined : moves.applyBroadcast(move.broadcast, move.shared, child.local);
    assertOfProof((move.violated | (received?.violated ?? NO_MONITORS)) === NO_MONITORS, 'a move violates a monitor');
    const { local, toChild, toLeg } = received ?? child;
    /** A message that was in flight stays in flight, since it may arrive again. */
    const allToChild = view.toChild | child.toChild | toChild;
    const allToLeg = view.toLeg | child.toLeg | toLeg;
    return demandView(heads, (received ?? move).shared, local, allToChild, allToLeg);
  }

  const mayHappenIn = (view: View, move: Move): boolean => !states.childRefutesFact(view.local, move.requiredFact);

  function checkGlobalState(indexes: readonly number[]): void {
    const peers = indexes.map((index) => views[index] as View);
    const ownMoves = peers.map((view) =>
      ([] as ChildMove[]).concat(...moves.ofChild(view)).filter((move) => mayHappenIn(view, move)),
    );
    // A kind is `KIND_WITH_MANY_CHILDREN` unless only one child can be of it, such as the last child. Such a child never meets its own kind.
    const kinds = peers.map(({ local }) => states.singleKindOf(local));
    const movesBeside = (kind: number): readonly Move[] => {
      const ofOthers = ownMoves.filter((_, position) => kind === KIND_WITH_MANY_CHILDREN || kinds[position] !== kind);
      return problem.hasOneChild ? [] : interferingMoves(ofOthers, (peers[0] as View).shared);
    };
    const movesOfOthers = new Map([...new Set(kinds)].map((kind) => [kind, movesBeside(kind)]));
    const foldMoves = possibleFoldMoves(moves, peers);
    for (const { id, excluded } of problem.exclusions ?? [])
      assertOfProof(viewInSituation(moves, peers, excluded) === undefined, `the views of a whole break ${id}`);

    for (const [position, view] of peers.entries()) {
      for (const { id, holds } of problem.claims)
        assertOfProof(holds(...states.ghostStateOf(view)), `a view breaks ${id}`);
      const edges: Edge[] = [];
      const follow = (move: Move, heads: number, child: View | ChildMove, isOfAnotherChild = false): void => {
        if (mayHappenIn(view, move))
          edges.push({ move, to: demandSuccessor(view, move, heads, child), isOfAnotherChild });
      };
      // Rule 1: the view's own child moves.
      for (const move of ownMoves[position] ?? []) follow(move, view.heads, move);
      // Rule 2: a head or the log moves.
      for (const move of moves.ofGlobalState(view)) follow(move, move.heads, view);
      // Rule 3: another child moves. It may have any view of this global state, even the same one, unless there is only one such child.
      for (const move of movesOfOthers.get(kinds[position] as number) as readonly Move[])
        follow(move, view.heads, view, OF_ANOTHER_CHILD);
      // Rule 4: a head reacts to a fold.
      for (const { move, possibleIn } of foldMoves) if (possibleIn.has(view)) follow(move, move.heads, view);
      checkRanks?.(indexes[position] as number, edges);
    }
  }

  for (const { heads, shared, local, toChild, toLeg } of moves.initialViews)
    demandView(heads, shared, local, toChild, toLeg);
  let checked = 0;
  let reported = 0;
  for (const viewsOfGlobalState of table.flat()) {
    checkGlobalState([...viewsOfGlobalState.values()]);
    checked += viewsOfGlobalState.size;
    if (checked - reported < VIEWS_BETWEEN_YIELDS) continue;
    reported = checked;
    yield checked;
  }
}

/** A set of messages has one bit for each message. */
const isSubset = (messages: number, all: number): boolean => (all | messages) === all;

function tableOf(views: readonly View[]): ViewTable {
  const table: Map<number, number>[][] = [];
  for (const [index, { heads, shared, local }] of views.entries()) {
    const row = table[heads] ?? [];
    assertOfProof(row[shared]?.has(local) !== true, 'a view is listed twice');
    row[shared] = (row[shared] ?? new Map()).set(local, index);
    table[heads] = row;
  }
  return table;
}

/** Another child notices a move only if it changes the shared state or broadcasts. Of the moves that look the same to it, one is kept. */
function interferingMoves(movesByView: readonly (readonly ChildMove[])[], shared: number): readonly Move[] {
  const distinct = new Map<string, Move>();
  for (const list of movesByView)
    for (const move of list)
      if (move.shared !== shared || move.broadcast !== NO_BROADCAST)
        distinct.set(`${move.shared} ${move.broadcast} ${move.requiredFact} ${move.isFaultFree}`, move);
  return [...distinct.values()];
}
