/**
 * The search's short cut for plain steps, in which one party changes and sends. Their successors are made by patching the
 * packed state, from moves that are laid out in one array. `space.ts` defines what a step does; a test holds both equal.
 */
import { grown } from '../explorer/state-store.ts';
import type { Space } from './space.ts';
import { SEND } from './tables.ts';
import type { Layout, Visited } from './visited.ts';

/** In place of the start of a node's moves. */
const [UNKNOWN, NOT_PLAIN] = [0, -1];

export class PackedSteps {
  /** The successors of a batch that differ from their source, packed, and for each its source. */
  packed: Int32Array = new Int32Array(0);
  sources: Int32Array = new Int32Array(0);
  count = 0;
  /** With those that change nothing. */
  edges = 0;
  private readonly space: Space;
  private readonly visited: Visited;
  private readonly vector: Int32Array;
  /**
   * Per node: its number of moves, and of the idle ones that are left out. Per move: next node, place and size of its
   * budget, number of sends, then each receiver and message.
   */
  private code: Int32Array = new Int32Array(1024);
  private used = 1;
  private readonly starts: Int32Array[];

  constructor(space: Space, visited: Visited) {
    this.space = space;
    this.visited = visited;
    this.vector = new Int32Array(space.width);
    this.starts = space.nodes.all.map(() => new Int32Array(64));
  }

  /** Expands states from `first` until there are enough successors, or one needs more than this. Returns the next state. */
  expand(first: number, end: number, enough: number): number {
    this.count = 0;
    this.edges = 0;
    let state = first;
    while (state < end && this.count < enough && this.expandOne(state)) state++;
    return state;
  }

  private expandOne(state: number): boolean {
    const { visited, vector, starts } = this;
    const { layout, data } = visited;
    const { words } = layout;
    const from = state * words;
    layout.unpack(data, from, vector);
    let { count, edges } = this;
    for (let party = 0; party < starts.length; party++) {
      const node = vector[party] as number;
      let at = node < (starts[party] as Int32Array).length ? ((starts[party] as Int32Array)[node] as number) : UNKNOWN;
      if (at === UNKNOWN) at = this.compile(party, node);
      if (at === NOT_PLAIN) return false;
      const { code } = this;
      let moves = code[at++] as number;
      edges += code[at++] as number;
      if ((count + moves) * words > this.packed.length || count + moves > this.sources.length)
        this.grow(count + moves, words);
      const { packed, sources } = this;
      for (; moves > 0; moves--, at += 4 + 2 * (code[at + 3] as number)) {
        const budget = code[at + 1] as number;
        if (budget >= 0 && vector[budget] === code[at + 2]) continue;
        const to = count * words;
        for (let word = 0; word < words; word++) packed[to + word] = data[from + word] as number;
        if (!layout.set(packed, to, party, code[at] as number)) return false;
        if (budget >= 0 && !layout.set(packed, to, budget, (vector[budget] as number) + 1)) return false;
        if (code[at + 3] !== 0 && !this.send(layout, to, at)) return false;
        let difference = 0;
        for (let word = 0; word < words; word++)
          difference |= (packed[to + word] as number) ^ (data[from + word] as number);
        edges++;
        if (difference !== 0) sources[count++] = state;
      }
    }
    this.count = count;
    this.edges = edges;
    return true;
  }

  private send(layout: Layout, to: number, move: number): boolean {
    const { code, packed } = this;
    const { nodes, isBounded } = this.space;
    for (let at = move + 4, end = at + 2 * (code[move + 3] as number); at < end; at += 2) {
      const receiver = code[at] as number;
      const message = code[at + 1] as number;
      const node = layout.get(packed, to, receiver);
      if (isBounded && nodes.isFull(node, message)) return false;
      if (!layout.set(packed, to, receiver, nodes.withMessage(node, message))) return false;
    }
    return true;
  }

  private grow(count: number, words: number): void {
    this.packed = grown(this.packed, count * words);
    this.sources = grown(this.sources, count);
  }

  private compile(party: number, node: number): number {
    const { moves, budgets, compiled } = this.space;
    const { messages, model } = compiled.tables;
    const code = [0, 0];
    let isPlain = true;
    for (const move of moves.of(party, node)) {
      isPlain &&= move.when === undefined;
      if (isPlain && move.outcome === undefined) move.outcome = move.compute();
      const { outcome, fault } = move;
      if (outcome === null || outcome === undefined) continue;
      isPlain &&= !outcome.crowd && outcome.before === undefined && outcome.ops.every(({ kind }) => kind === SEND);
      const budget = budgets[fault] ?? -1;
      const isIdle = outcome.node === node && budget < 0 && outcome.ops.length === 0;
      (code[Number(isIdle)] as number)++;
      if (isIdle) continue;
      code.push(outcome.node, budget, model.faults[fault]?.times ?? 0, outcome.ops.length);
      for (const { what } of isPlain ? outcome.ops : []) code.push(messages.at(what).to, what);
    }
    const start = isPlain ? this.used : NOT_PLAIN;
    if (isPlain) {
      if (this.used + code.length > this.code.length) this.code = grown(this.code, this.used + code.length);
      this.code.set(code, start);
      this.used += code.length;
    }
    const starts = this.starts[party] as Int32Array;
    const roomy = node < starts.length ? starts : grown(starts, node + 1);
    this.starts[party] = roomy;
    roomy[node] = start;
    return start;
  }
}
