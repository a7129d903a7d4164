/**
 * Finds the least set of views that contains the start and is closed under the moves of a view's own child, of its whole,
 * and of any other child of the same whole. Nothing here is trusted: `checker.ts` confirms the result.
 */
import { ABSENT, IntMap, Memo } from '../../properties/int-tables.ts';
import type { Slices } from '../model-checker/slices.ts';
import type { Move, Moves } from './moves.ts';
import type { Obstacle, View } from './problem.ts';

interface Node extends View {
  readonly index: number;
  readonly scene: Scene;
  toChild: number;
  toLeg: number;
  /** It is new or has more messages, so all its moves have to be made. */
  isDue: boolean;
  /** How many of its scene's changes it has undergone. */
  undergone: number;
}

/** A move that happens to a child. */
interface Change {
  readonly move: Move;
  readonly heads: number;
  readonly isOfAnotherChild: boolean;
  readonly admits?: (local: number) => boolean;
}

/** The views of one whole. */
interface Scene {
  readonly index: number;
  readonly nodes: Node[];
  readonly changes: Change[];
  /** The folds that its views do not allow so far. */
  waiting: { readonly changes: readonly Change[]; readonly isPossible: () => boolean }[] | undefined;
  isQueued: boolean;
}

/** Makes the view that a move leads to, or finds it. */
type Arrive = (move: Move, heads: number, shared: number, local: number, toChild: number, toLeg: number) => void;

const VIEWS_IN_A_SLICE = 20_000;

export class Fixpoint {
  readonly views: Node[] = [];
  /** One bit for each monitor that some move exercises. */
  exercised = 0;
  private readonly moves: Moves;
  private readonly numbers = new IntMap();
  private readonly scenes = new Memo<Scene>();
  private readonly interferences = new IntMap();
  private readonly stances = new Memo<{ readonly refutes: number; readonly forces: number }>();
  private queue: Scene[] = [];
  private obstacle: Obstacle | undefined;

  constructor(moves: Moves) {
    this.moves = moves;
    for (const { heads, shared, local } of moves.initial) this.add(heads, shared, local, 0, 0);
  }

  /** Stops at the first monitor or claim that fails. Yields the number of views. */
  *growing(mostViews: number): Slices<Obstacle | 'closed' | 'too many' | 'interrupted', number> {
    let work = 0;
    while (this.queue.length > 0) {
      const round = this.queue;
      this.queue = [];
      for (const scene of round) {
        this.close(scene);
        if (this.obstacle !== undefined) return this.obstacle;
        if (this.views.length > mostViews) return 'too many';
        work += scene.nodes.length;
        if (work < VIEWS_IN_A_SLICE) continue;
        work = 0;
        if ((yield this.views.length) === true) return 'interrupted';
      }
    }
    return 'closed';
  }

  /** The views, by whole. */
  get wholes(): readonly (readonly View[])[] {
    return this.views.filter(({ index, scene }) => scene.index === index).map(({ scene }) => scene.nodes);
  }

  /** Every move from a view of the closed set. `isOwn`: it is no move of another child. */
  forEachMove(index: number, visit: (move: Move, to: number, isOwn: boolean) => void): void {
    const node = this.views[index] as Node;
    let isOwn = true;
    const find: Arrive = (move, heads, shared, local) => visit(move, this.numbers.get(heads, shared, local), isOwn);
    this.act(node, find);
    for (const change of node.scene.changes) {
      isOwn = !change.isOfAnotherChild;
      this.undergo(node, change, find);
    }
  }

  private readonly grow: Arrive = (_, heads, shared, local, toChild, toLeg) =>
    this.add(heads, shared, local, toChild, toLeg);

  private close(scene: Scene): void {
    const { nodes, changes } = scene;
    scene.waiting ??= this.open(scene);
    do {
      for (const node of nodes) {
        if (!node.isDue) continue;
        node.isDue = false;
        node.undergone = 0;
        this.act(node, this.grow);
      }
    } while (nodes.some(({ isDue }) => isDue));
    scene.isQueued = false;
    const possible = scene.waiting.filter(({ isPossible }) => isPossible());
    scene.waiting = scene.waiting.filter((fold) => !possible.includes(fold));
    changes.push(...possible.flatMap((fold) => fold.changes));
    for (const node of nodes)
      while (node.undergone < changes.length) this.undergo(node, changes[node.undergone++] as Change, this.grow);
  }

  /** Adds the moves of the whole, and returns its folds. A head gets the first one that holds and that it handles. */
  private open({ nodes, changes }: Scene): NonNullable<Scene['waiting']> {
    const { moves } = this;
    const view = nodes[0] as Node;
    const changeOf = (move: Move): Change => ({ move, heads: move.heads, isOfAnotherChild: false });
    changes.push(...moves.ofWhole(view).map(changeOf));
    return moves.heads.get(view.heads).flatMap((_, head) => {
      let handled = 0;
      return moves.folds.flatMap(({ fact }, fold) => {
        const results = moves.ofFold(view, head, fold);
        if (results.length === 0) return [];
        const earlier = handled;
        handled |= 1 << fact;
        const admits = (local: number): boolean => {
          const { refutes, forces } = this.stanceOf(local, head);
          return (refutes & (1 << fact)) === 0 && (forces & earlier) === 0;
        };
        const isPossible = (): boolean =>
          (moves.problem.conditions[fact]?.some ?? []).every((carrier) =>
            nodes.some(({ local }) => admits(local) && moves.is(local, head, carrier)),
          );
        return [{ changes: results.map((move) => ({ ...changeOf(move), admits })), isPossible }];
      });
    });
  }

  /** The facts that this child alone makes false, and those that it alone makes true. */
  private stanceOf(local: number, head: number): { readonly refutes: number; readonly forces: number } {
    return this.stances.of(local, head, 0, () => {
      let [refutes, forces] = [0, 0];
      for (const [fact, { none, some, isExact }] of this.moves.problem.conditions.entries()) {
        if (none.some((carrier) => this.moves.is(local, head, carrier))) refutes |= 1 << fact;
        if (isExact && none.length === 0 && some.every((carrier) => this.moves.is(local, head, carrier)))
          forces |= 1 << fact;
      }
      return { refutes, forces };
    });
  }

  private allows({ when }: Move, local: number): boolean {
    return when <= 0 || (this.stanceOf(local, 0).refutes & (1 << (when - 1))) === 0;
  }

  private act(node: Node, arrive: Arrive): void {
    const { scene, heads, shared, local } = node;
    for (const moves of this.moves.ofChild(node))
      for (const move of moves) {
        if (!this.allows(move, local)) continue;
        this.finish(node, move, heads, move.local, node.toChild | move.toChild, node.toLeg | move.toLeg, arrive);
        if ((move.shared === shared && move.orders === 0) || this.moves.problem.isAlone) continue;
        const kind = (move.orders * 128 + move.when + 64) * 2 + Number(move.isCalm);
        if (this.interferences.get(scene.index, move.shared, kind) !== ABSENT) continue;
        this.interferences.set(scene.index, move.shared, kind, 1);
        scene.changes.push({ move, heads, isOfAnotherChild: true });
      }
  }

  private undergo(node: Node, { move, heads, admits }: Change, arrive: Arrive): void {
    if (this.allows(move, node.local) && admits?.(node.local) !== false)
      this.finish(node, move, heads, node.local, node.toChild, node.toLeg, arrive);
  }

  private finish(
    from: Node,
    move: Move,
    heads: number,
    local: number,
    toChild: number,
    toLeg: number,
    arrive: Arrive,
  ): void {
    const end = move.orders === 0 ? move : this.moves.carryOut(move.orders, move.shared, local);
    const broken = move.broken | end.broken;
    this.exercised |= move.exercised | end.exercised;
    if (broken !== 0) {
      const ids = this.moves.problem.monitors.filter((_, bit) => (broken >> bit) & 1).map(({ id }) => id);
      this.obstacle ??= { ids, view: from, why: `the step "${move.name}" would break it in this view` };
    } else if (end === move) arrive(move, heads, move.shared, local, toChild, toLeg);
    else arrive(move, heads, end.shared, end.local, toChild | end.toChild, toLeg | end.toLeg);
  }

  private add(heads: number, shared: number, local: number, toChild: number, toLeg: number): void {
    const known = this.numbers.get(heads, shared, local);
    const node = known === ABSENT ? this.made(heads, shared, local) : (this.views[known] as Node);
    if (known !== ABSENT && (toChild & ~node.toChild) === 0 && (toLeg & ~node.toLeg) === 0) return;
    node.toChild |= toChild;
    node.toLeg |= toLeg;
    node.isDue = true;
    if (!node.scene.isQueued) this.queue.push(node.scene);
    node.scene.isQueued = true;
  }

  private made(heads: number, shared: number, local: number): Node {
    const index = this.numbers.set(heads, shared, local, this.views.length);
    const scene = this.scenes.of(heads, shared, 0, () => ({
      index,
      nodes: [],
      changes: [],
      waiting: undefined,
      isQueued: false,
    }));
    const view: Node = { heads, shared, local, toChild: 0, toLeg: 0, index, scene, isDue: true, undergone: 0 };
    this.views.push(view);
    scene.nodes.push(view);
    const failed = this.moves.problem.claims.filter(({ holds }) => !holds(...this.moves.remembered(view)));
    if (failed.length > 0)
      this.obstacle ??= { ids: failed.map(({ id }) => id), view, why: 'it would not hold in this view' };
    return view;
  }
}
