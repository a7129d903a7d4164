/**
 * This file finds the least set of views that contains the initial views and is closed under all moves. Nothing here is trusted, since
 * the checker confirms the result.
 *
 * It is a worklist algorithm over *buckets*, each of which has the views of one global state. A bucket collects its *external moves*,
 * which are those of the heads, of the log and of other children, and applies each to all its views. A bucket is queued again whenever it
 * gains a view, or one of its views gains a message.
 */
import { ABSENT, IntMap, Memo } from '../../../properties/int-tables.ts';
import type { InterruptibleWork } from '../../model-checker/slices.ts';
import { type MessageSet, NO_MESSAGES, withoutMessages } from '../../model-checker/state/channel.ts';
import type { Moves } from '../views/moves.ts';
import {
  type MonitorSet,
  type Move,
  monitorsIn,
  NO_BROADCAST,
  NO_MONITORS,
  type ProofFailure,
  type View,
} from '../views/view.ts';
import { KIND_WITH_MANY_CHILDREN } from '../views/view-states.ts';
import { type HandledFold, KnownFacts } from './known-facts.ts';

interface FoundView extends View {
  readonly index: number;
  readonly bucket: Bucket;
  toChild: MessageSet;
  toLeg: MessageSet;
  /** The view is new or has gained a message, so all moves must be applied to it again. */
  isDirty: boolean;
  /** So many of the bucket's external moves have been applied to the view. */
  appliedCount: number;
}

interface ExternalMove {
  readonly move: Move;
  /** These are the heads after the move. */
  readonly heads: number;
  readonly isOfAnotherChild: boolean;
  /** The move applies only to these local states: those that its fold admits, or those of another kind than its only child. */
  readonly admits?: (local: number) => boolean;
}

interface Bucket {
  /** The index of the bucket's first view identifies the bucket. */
  readonly firstIndex: number;
  readonly views: FoundView[];
  readonly externalMoves: ExternalMove[];
  /** The bucket's views do not make these folds possible yet. This is undefined until the bucket is first processed. */
  waitingFolds: readonly HandledFold[] | undefined;
  isQueued: boolean;
}

/** A visitor is given a move and the parts of the view that the move leads to. They are separate arguments so that nothing is allocated. */
type Visitor = (
  move: Move,
  heads: number,
  shared: number,
  local: number,
  toChild: MessageSet,
  toLeg: MessageSet,
) => void;

const VIEWS_BETWEEN_YIELDS = 20_000;

/** A guard lies between -64 and 63: its magnitude has five bits for a fact, and its sign says whether the fact must hold. */
const LOWEST_GUARD = -64;
const GUARD_VALUES = 128;

/** Two moves with the same next shared state and the same key do the same to another child. */
const interferenceKeyOf = ({ broadcast, guard, isFaultFree }: Move): number =>
  (broadcast * GUARD_VALUES + guard - LOWEST_GUARD) * 2 + Number(isFaultFree);

export class Fixpoint {
  readonly views: FoundView[] = [];
  exercised: MonitorSet = NO_MONITORS;
  private readonly moves: Moves;
  private readonly facts: KnownFacts;
  /** The key of a view is its heads, its shared state and its local state. For a key that it lacks, an `IntMap` gives `ABSENT`. */
  private readonly viewIndexes = new IntMap();
  /** The key of a bucket is its heads and its shared state. A `Memo` takes three integers, so the third is 0. */
  private readonly buckets = new Memo<Bucket>();
  /** This set has the children's moves that are already external moves of their buckets. Only its keys matter. */
  private readonly knownInterferences = new IntMap();
  private queue: Bucket[] = [];
  private obstacle: ProofFailure | undefined;

  constructor(moves: Moves) {
    this.moves = moves;
    this.facts = new KnownFacts(moves);
    for (const { heads, shared, local } of moves.initialViews) this.add(heads, shared, local, NO_MESSAGES, NO_MESSAGES);
  }

  /** Adds views until the set is closed, or until a monitor or a claim fails. It yields the number of views so far. */
  *growingUntilClosed(
    maxViews: number,
  ): InterruptibleWork<ProofFailure | 'closed' | 'too many' | 'interrupted', number> {
    let viewsSinceYield = 0;
    while (this.queue.length > 0) {
      const round = this.queue;
      this.queue = [];
      for (const bucket of round) {
        this.process(bucket);
        if (this.obstacle !== undefined) return this.obstacle;
        if (this.views.length > maxViews) return 'too many';
        viewsSinceYield += bucket.views.length;
        if (viewsSinceYield < VIEWS_BETWEEN_YIELDS) continue;
        viewsSinceYield = 0;
        if ((yield this.views.length) === true) return 'interrupted';
      }
    }
    return 'closed';
  }

  get viewsByGlobalState(): readonly (readonly View[])[] {
    return this.views.filter(({ index, bucket }) => bucket.firstIndex === index).map(({ bucket }) => bucket.views);
  }

  /** Visits every move from a view of the closed set. `to` is the index of the view that the move leads to. */
  forEachMove(index: number, visit: (move: Move, to: number, isOfAnotherChild: boolean) => void): void {
    const view = this.views[index] as FoundView;
    let isOfAnotherChild = false;
    const visitor: Visitor = (move, heads, shared, local) =>
      visit(move, this.viewIndexes.get(heads, shared, local), isOfAnotherChild);
    this.applyOwnMoves(view, visitor);
    for (const external of view.bucket.externalMoves) {
      isOfAnotherChild = external.isOfAnotherChild;
      this.applyExternalMove(view, external, visitor);
    }
  }

  private readonly addSuccessor: Visitor = (_move, heads, shared, local, toChild, toLeg) =>
    this.add(heads, shared, local, toChild, toLeg);

  private process(bucket: Bucket): void {
    const { views, externalMoves } = bucket;
    if (bucket.waitingFolds === undefined) {
      const first = views[0] as FoundView;
      for (const move of this.moves.ofGlobalState(first))
        externalMoves.push({ move, heads: move.heads, isOfAnotherChild: false });
      bucket.waitingFolds = this.facts.handledFoldsIn(first);
    }
    /** Most moves of a child stay within the bucket, so they are repeated until they find nothing new. */
    do {
      for (const view of views) {
        if (!view.isDirty) continue;
        view.isDirty = false;
        view.appliedCount = 0;
        this.applyOwnMoves(view, this.addSuccessor);
      }
    } while (views.some(({ isDirty }) => isDirty));
    bucket.isQueued = false;

    const possibleFolds = bucket.waitingFolds.filter((fold) => fold.isPossibleAmong(views));
    bucket.waitingFolds = bucket.waitingFolds.filter((fold) => !possibleFolds.includes(fold));
    for (const { moves, admits } of possibleFolds)
      for (const move of moves) externalMoves.push({ move, heads: move.heads, isOfAnotherChild: false, admits });
    for (const view of views)
      while (view.appliedCount < externalMoves.length)
        this.applyExternalMove(view, externalMoves[view.appliedCount++] as ExternalMove, this.addSuccessor);
  }

  /** Applies the moves of the view's own child. A move that other children notice also becomes an external move of the bucket. */
  private applyOwnMoves(view: FoundView, visitor: Visitor): void {
    const { bucket, heads, shared, local } = view;
    for (const moves of this.moves.ofChild(view))
      for (const move of moves) {
        if (!this.facts.allows(move, local)) continue;
        this.complete(view, move, heads, move.local, view.toChild | move.toChild, view.toLeg | move.toLeg, visitor);
        const interferes = move.shared !== shared || move.broadcast !== NO_BROADCAST;
        if (!interferes || this.moves.problem.hasOneChild) continue;
        const { states } = this.moves;
        const kind = states.singleKindOf(local);
        // The key also has the child's kind if only one child is of that kind. `KIND_WITH_MANY_CHILDREN` is -1, so `kind - KIND_WITH_MANY_CHILDREN`
        // counts from 0.
        const key = interferenceKeyOf(move) * (states.machines.kinds.length + 1) + kind - KIND_WITH_MANY_CHILDREN;
        if (this.knownInterferences.get(bucket.firstIndex, move.shared, key) !== ABSENT) continue;
        this.knownInterferences.set(bucket.firstIndex, move.shared, key, 1);
        const external: ExternalMove = { move, heads, isOfAnotherChild: true };
        const isOfOtherKind = (other: number): boolean => states.singleKindOf(other) !== kind;
        bucket.externalMoves.push(kind === KIND_WITH_MANY_CHILDREN ? external : { ...external, admits: isOfOtherKind });
      }
  }

  private applyExternalMove(view: FoundView, { move, heads, admits }: ExternalMove, visitor: Visitor): void {
    if (this.facts.allows(move, view.local) && admits?.(view.local) !== false)
      this.complete(view, move, heads, view.local, view.toChild, view.toLeg, visitor);
  }

  /** Lets the child receive the move's broadcast, if there is one. Then it either notes a violation, or visits the resulting view. */
  private complete(
    from: View,
    move: Move,
    heads: number,
    local: number,
    toChild: MessageSet,
    toLeg: MessageSet,
    visitor: Visitor,
  ): void {
    const received =
      move.broadcast === NO_BROADCAST ? undefined : this.moves.applyBroadcast(move.broadcast, move.shared, local);
    const violated = move.violated | (received ?? move).violated;
    this.exercised |= move.exercised | (received ?? move).exercised;
    if (violated !== NO_MONITORS) {
      const ids = monitorsIn(violated, this.moves.problem.monitors).map(({ id }) => id);
      this.obstacle ??= { ids, view: from, why: `the step "${move.name}" would break it in this view` };
    } else if (received === undefined) visitor(move, heads, move.shared, local, toChild, toLeg);
    else visitor(move, heads, received.shared, received.local, toChild | received.toChild, toLeg | received.toLeg);
  }

  /** Views that differ only in their messages are merged into one view, which has the messages of both. */
  private add(heads: number, shared: number, local: number, toChild: MessageSet, toLeg: MessageSet): void {
    const index = this.viewIndexes.get(heads, shared, local);
    const view = index === ABSENT ? this.newView(heads, shared, local) : (this.views[index] as FoundView);
    const newMessages = withoutMessages(toChild, view.toChild) | withoutMessages(toLeg, view.toLeg);
    if (index !== ABSENT && newMessages === NO_MESSAGES) return;
    view.toChild |= toChild;
    view.toLeg |= toLeg;
    view.isDirty = true;
    if (!view.bucket.isQueued) this.queue.push(view.bucket);
    view.bucket.isQueued = true;
  }

  private newView(heads: number, shared: number, local: number): FoundView {
    const index = this.viewIndexes.set(heads, shared, local, this.views.length);
    const bucket = this.buckets.of(heads, shared, 0, () => ({
      firstIndex: index,
      views: [],
      externalMoves: [],
      waitingFolds: undefined,
      isQueued: false,
    }));
    const view: FoundView = {
      heads,
      shared,
      local,
      toChild: NO_MESSAGES,
      toLeg: NO_MESSAGES,
      index,
      bucket,
      isDirty: true,
      appliedCount: 0,
    };
    this.views.push(view);
    bucket.views.push(view);
    const failed = this.moves.problem.claims.filter(({ holds }) => !holds(...this.moves.states.ghostStateOf(view)));
    if (failed.length > 0)
      this.obstacle ??= { ids: failed.map(({ id }) => id), view, why: 'it would not hold in this view' };
    return view;
  }
}
