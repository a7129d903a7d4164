/**
 * Searches the states of an assembly. Every state is visited once and keeps the state from which it was first reached.
 * Breadth first, or in the order of registry steps, the path to each state is a shortest one.
 */

import { MachineRefused } from '../../../model/machine/table.ts';
import { hasProperty } from '../../../properties/property-set.ts';
import { type CoveredStates, coveredStatesOf } from '../reductions/covered-states.ts';
import { copy, isSame, sortTuples } from '../reductions/symmetry.ts';
import { finished, type Slices } from '../slices.ts';
import { Layout, type Widths, widthsFor } from '../state/layout.ts';
import { repacked } from '../state/repacked.ts';
import { grown, StateStore } from '../state/state-store.ts';
import {
  EFFECT,
  holds,
  NOT_ADDRESSED,
  ORDERS,
  STRIDE,
  type StateSpace,
  TUPLE,
  WHEN,
  WHOLE,
} from '../successors/state-space.ts';
import { Judged, NOTHING_YET, type Sum } from './findings.ts';
import { Frontier } from './frontier.ts';
import type { Ended, Found, Progress, SearchOptions, SearchResult } from './options.ts';
import { COMPLETE, END, ENTRIES, IDLE, NO_TUPLE, REPEATED, SearchRows } from './step-table.ts';

const WHOLE_ALONE = -1;
/** If a head reacts to folds more often than this, the draft has an endless loop. */
const MOST_REACTIONS = 64;
/** Numbers of states that are looked up together, and that are expanded between two progress reports. */
const BATCH = 1024;
const SLICE = 1 << 14;

export const exploring = (rows: StateSpace, options: SearchOptions): Slices<SearchResult> =>
  new Search(rows, options).slices();

/** Searches to the end without progress reports. */
export const explore = (rows: StateSpace, options: SearchOptions): SearchResult => finished(exploring(rows, options));

class Search {
  private readonly rows: StateSpace;
  private readonly kept: SearchRows;
  private readonly options: SearchOptions;
  private readonly never: readonly { readonly id: string; readonly mask: number }[];
  private readonly frontier: Frontier;
  private readonly byLength: boolean;
  private readonly symmetry: boolean;
  private readonly looks: boolean;
  private layout: Layout;
  private store: StateStore;
  private parents = new Int32Array(1024);
  private edges = 0;
  private changing = 0;
  /** The expanded state, and its number. */
  private readonly current: Int32Array;
  private currentNumber = -1;
  /** The facts that hold in it, per composite. */
  private readonly facts: Int32Array;
  /** The target of the current step. */
  private readonly next: Int32Array;
  /** Not `next`: new states are looked at while it waits for a wider layout. */
  private readonly looked: Int32Array;
  /** Reused by `finish`, per number of reactions so far. */
  private readonly scratch: Readonly<Record<'rest' | 'branch' | 'facts', Int32Array>>[] = [];
  /** States that were reached but not looked up yet, packed, each with its predecessor and distance. */
  private batch: Int32Array;
  private readonly batchParents = new Int32Array(BATCH);
  private readonly batchNumbers = new Int32Array(BATCH);
  private readonly batchDistances = new Int32Array(BATCH);
  private waiting = 0;
  /** Largest numbers of wholes and tuples that the layout can hold. */
  private mostWholes = 0;
  private mostTuples = 0;
  /** The first state in which each forbidden set of facts holds. */
  private readonly bad = new Map<string, number>();
  private readonly judged: Judged;
  private readonly covered: CoveredStates | undefined;
  private readonly ids: readonly string[];

  constructor(rows: StateSpace, options: SearchOptions) {
    this.rows = rows;
    this.kept = new SearchRows(rows);
    this.options = options;
    this.frontier = new Frontier(options.order);
    this.byLength = options.order === 'registry steps';
    this.symmetry = options.symmetry;
    this.judged = new Judged(rows, this.byLength);
    this.ids = rows.assembly.observer?.properties ?? [];
    this.looks = options.never.length > 0 || options.visit !== undefined;
    this.covered = options.skipsCovered === true ? coveredStatesOf(rows, options.symmetry) : undefined;
    const fields = rows.assembly.children + 1;
    this.current = new Int32Array(fields);
    this.next = new Int32Array(fields);
    this.looked = new Int32Array(fields);
    this.facts = new Int32Array(rows.reactions.composites);
    this.layout = this.layoutFor({ whole: 6, child: 8 });
    this.store = new StateStore(this.layout.words, this.byLength);
    this.batch = new Int32Array(this.layout.words * BATCH);
    this.noteRoom();
    this.never = options.never.map(({ id, facts }) => ({
      id,
      mask: facts.reduce((mask, fact) => mask | (1 << rows.facts.number(fact)), 0),
    }));
  }

  *slices(): Slices<SearchResult> {
    const { rows, frontier, options } = this;
    this.next[0] = rows.initialWhole;
    for (const [index, tuple] of rows.initialTuples.entries()) this.next[index + 1] = tuple;
    if (options.symmetry) sortTuples(this.next);
    this.add(0);
    this.flush();
    let ended: Ended | undefined;
    for (let expanded = 0; ended === undefined; ) {
      const number = frontier.take();
      if (number < 0) {
        this.flush();
        if (!frontier.goesOn()) ended = 'complete';
        else if (this.hasFoundAll()) ended = 'found';
        else this.groupLevel();
      } else {
        this.expand(number);
        expanded++;
        if (this.store.size > options.mostStates) ended = 'states';
        else if (expanded % SLICE === 0) {
          if (this.bytes() > options.mostBytes) ended = 'memory';
          else if (this.hasSeenAmple()) ended = 'ample';
          else if ((yield this.progress()) === true) ended = 'interrupted';
        }
      }
    }
    this.flush();
    return this.result(ended);
  }

  /** States with one whole use the same rows and lead to the same states, so both stay in the processor's cache. */
  private groupLevel(): void {
    const { layout, store, frontier, options } = this;
    if (options.order !== 'breadth first' || frontier.waiting < (options.groupedFrom ?? Infinity)) return;
    frontier.group(this.rows.wholeCount, (state) => layout.wholeIn(store.data, state * layout.words));
  }

  private hasFoundAll(): boolean {
    const { until } = this.options;
    return until?.every((id) => this.judged.isFound(this.ids.indexOf(id), this.frontier.nearest)) ?? false;
  }

  private hasSeenAmple(): boolean {
    const { ample } = this.options;
    if (ample === undefined || this.store.size <= ample.states) return false;
    return ample.violated.some((id) => this.judged.breaches.has(this.ids.indexOf(id)));
  }

  private progress(): Progress {
    const { frontier, store } = this;
    return { states: store.size, waiting: frontier.waiting, depth: frontier.depth, bytes: this.bytes() };
  }

  private bytes(): number {
    return this.store.bytes + this.parents.byteLength + this.frontier.bytes;
  }

  private result(ended: Ended): SearchResult {
    return {
      ended,
      states: this.store.size,
      edges: this.edges,
      changingEdges: this.changing,
      depth: this.frontier.depth,
      bytes: this.bytes(),
      violated: [
        ...[...this.bad].map(([id, state]): Found => ({ id, kind: 'state', chain: this.chainTo(state) })),
        ...[...this.judged.breaches].map(
          ([bit, { from }]): Found => ({ id: this.ids[bit] ?? '', kind: 'breach', chain: this.chainTo(from) }),
        ),
      ],
      exercised: this.ids.filter((_, bit) => hasProperty(this.judged.exercised, bit)),
      unjudged: this.ids.filter((_, bit) => hasProperty(this.judged.unjudged, bit)),
      took: this.judged.took,
    };
  }

  private chainTo(state: number): readonly Int32Array[] {
    const chain: Int32Array[] = [];
    for (let at = state; at >= 0; at = this.parents[at] as number) {
      const decoded = new Int32Array(this.current.length);
      this.read(at, decoded);
      chain.unshift(decoded);
    }
    return chain;
  }

  /** Takes every step that is enabled in a state. */
  private expand(number: number): void {
    const { rows, current } = this;
    this.read(number, current);
    if (this.covered?.admit(current) === false) return;
    this.currentNumber = number;
    this.judged.from(number, this.byLength ? this.frontier.distanceOf(number) : 0);
    rows.factsPerComposite(current, this.facts);
    this.take(WHOLE_ALONE, NO_TUPLE);
    for (let child = 1; child < current.length; child++) this.take(child, current[child] as number);
  }

  private take(child: number, tuple: number): void {
    const { kept, judged } = this;
    const whole = this.current[0] as number;
    const start = kept.find(whole, tuple);
    if (kept.isNew && !this.hasRoom()) this.widen();
    const { data } = kept;
    /** Under symmetry, the complete steps of a child lead to the same states as those of an equal child. */
    const isTwin = this.symmetry && child > 1 && this.current[child - 1] === tuple;
    let edges = data[start + IDLE] as number;
    let changing = data[start + REPEATED] as number;
    for (let entry = start + ENTRIES, end = data[start + END] as number; entry < end; entry += STRIDE) {
      const when = data[entry + WHEN] as number;
      if (when !== 0 && !holds(when, this.facts)) continue;
      const nextWhole = data[entry + WHOLE] as number;
      const nextTuple = data[entry + TUPLE] as number;
      const effect = data[entry + EFFECT] as number;
      const orders = data[entry + ORDERS] as number;
      if (orders !== COMPLETE) {
        const { next } = this;
        copy(this.current, next);
        next[0] = nextWhole;
        if (child !== WHOLE_ALONE) next[child] = nextTuple;
        this.finish(next, orders, 0, judged.plus(NOTHING_YET, effect));
        continue;
      }
      edges++;
      if (judged.known[effect] !== 1) judged.hear(effect);
      if (nextWhole === whole && nextTuple === tuple) continue;
      changing++;
      if (!isTwin) this.addNear(child, nextWhole, nextTuple, effect);
    }
    this.edges += edges;
    this.changing += changing;
    if (kept.isNew) kept.dropIdle(start, whole, tuple, judged.known, this.byLength);
  }

  /** Carries out a head's orders, then the heads' reactions. Each outcome of a log access is a separate step. */
  private finish(state: Int32Array, program: number, reactions: number, before: Sum): void {
    const { rows } = this;
    const sum = program === 0 ? before : this.carryOut(state, program, before);
    const row = this.settle(state);
    if (row === undefined) {
      if (reactions > 0) copy(state, this.next);
      this.arrive(sum);
      return;
    }
    if (reactions === MOST_REACTIONS)
      throw new MachineRefused(`coordinator-head: it never comes to rest in ${rows.describeWhole(state[0] as number)}`);
    this.scratch[reactions] ??= { rest: state.slice(), branch: state.slice(), facts: this.facts.slice() };
    const { rest, branch, facts } = this.scratch[reactions];
    copy(state, rest);
    rows.factsPerComposite(rest, facts);
    for (let entry = 0; entry < row.length; entry += STRIDE) {
      const when = row[entry + WHEN] as number;
      if (when !== 0 && !holds(when, facts)) continue;
      copy(rest, branch);
      branch[0] = row[entry + WHOLE] as number;
      const longer = this.judged.plus(sum, row[entry + EFFECT] as number);
      this.finish(branch, row[entry + ORDERS] as number, reactions + 1, longer);
    }
  }

  private carryOut(state: Int32Array, program: number, before: Sum): Sum {
    const { rows } = this;
    let sum = before;
    const items = rows.itemsOf(program);
    for (let index = 0; index < items.length; index++) {
      const item = items[index] as number;
      /** A waiting observation is not about a child, so it is applied once. */
      const last = item >= 0 ? state.length : 2;
      for (let each = 1; each < last; each++) {
        const after = rows.afterItem(item, state[0] as number, state[each] as number);
        if (after === NOT_ADDRESSED) continue;
        const { itemResults } = rows;
        state[0] = itemResults[after] as number;
        state[each] = itemResults[after + 1] as number;
        sum = this.judged.plus(sum, itemResults[after + 2] as number);
      }
    }
    return sum;
  }

  /** The reaction of the first head that is not at rest. */
  private settle(state: Int32Array): readonly number[] | undefined {
    const { rows } = this;
    const whole = state[0] as number;
    const listening = rows.listens[whole] as number;
    for (let head = 0; listening >> head > 0; head++) {
      if ((listening & (1 << head)) === 0) continue;
      const row = rows.settle(whole, rows.factsOf(state, head), head);
      if (row !== undefined) return row;
    }
    return undefined;
  }

  /** Called when a step has ended in `next`. */
  private arrive(sum: Sum): void {
    const { next } = this;
    this.judged.arrives(sum);
    if (this.symmetry) sortTuples(next);
    this.edges++;
    if (isSame(next, this.current)) return;
    this.changing++;
    this.add(sum.length);
  }

  /** Adds `next` to the batch. */
  private add(length: number): void {
    if (!this.hasRoom()) this.widen();
    this.layout.encode(this.next, this.batch, this.waiting * this.layout.words);
    this.wait(length);
  }

  /** Like `add`, but faster, for a state that differs from `current` only in the whole and one tuple. */
  private addNear(child: number, whole: number, tuple: number, effect: number): void {
    const { current, layout, batch } = this;
    const { words } = layout;
    const { data } = this.store;
    const from = this.currentNumber * words;
    const at = this.waiting * words;
    for (let word = 0; word < words; word++) batch[at + word] = data[from + word] as number;
    if (whole !== current[0]) layout.change(batch, 0, current[0] as number, whole, at);
    if (child !== WHOLE_ALONE) {
      let place = child;
      if (this.symmetry) {
        for (; place > 1 && (current[place - 1] as number) > tuple; place--)
          layout.change(batch, place, current[place] as number, current[place - 1] as number, at);
        for (; place >= child && place < current.length - 1 && (current[place + 1] as number) < tuple; place++)
          layout.change(batch, place, current[place] as number, current[place + 1] as number, at);
      }
      layout.change(batch, place, current[place] as number, tuple, at);
    }
    this.wait(this.byLength ? this.rows.effects.value(effect).length : 0);
  }

  private wait(length: number): void {
    const { waiting } = this;
    this.batchParents[waiting] = this.currentNumber;
    if (this.byLength)
      this.batchDistances[waiting] = this.currentNumber < 0 ? 0 : this.frontier.distanceOf(this.currentNumber) + length;
    this.waiting = waiting + 1;
    if (this.waiting === BATCH) this.flush();
  }

  /** Looks up the waiting states. New states keep their predecessor and are evaluated once. */
  private flush(): void {
    const { store, waiting, batchNumbers, batchParents, batchDistances, frontier } = this;
    const before = store.size;
    store.insertAll(this.batch, waiting, batchNumbers);
    this.waiting = 0;
    if (store.size > this.parents.length) this.parents = grown(this.parents, store.size);
    let seen = before;
    for (let each = 0; each < waiting; each++) {
      const number = batchNumbers[each] as number;
      if (number === seen) {
        seen++;
        this.parents[number] = batchParents[each] as number;
        frontier.add(number, batchDistances[each] as number);
        if (this.looks) this.look(number);
      } else if (this.byLength && frontier.isNearer(number, batchDistances[each] as number)) {
        this.parents[number] = batchParents[each] as number;
      }
    }
  }

  private look(number: number): void {
    this.read(number, this.looked);
    this.options.visit?.(this.looked);
    const facts = this.rows.factsOf(this.looked);
    for (const { id, mask } of this.never) {
      if ((facts & mask) === mask && !this.bad.has(id)) this.bad.set(id, number);
    }
  }

  private read(number: number, into: Int32Array): void {
    this.layout.decode(this.store.data, number * this.layout.words, into);
  }

  private hasRoom(): boolean {
    return this.rows.wholeCount <= this.mostWholes && this.rows.tupleCount <= this.mostTuples;
  }

  private noteRoom(): void {
    this.mostWholes = 2 ** this.layout.widths.whole;
    this.mostTuples = 2 ** this.layout.widths.child;
  }

  private layoutFor(widths: Widths): Layout {
    return new Layout(this.rows.assembly.children, this.options.packed ? widths : { whole: 32, child: 32 });
  }

  /** Packs every state again, under its old number, with room for more wholes and tuples. */
  private widen(): void {
    this.flush();
    const layout = this.layoutFor(widthsFor(this.rows.wholeCount * 2, this.rows.tupleCount * 2));
    this.store = repacked(this.store, this.layout, layout, this.byLength);
    this.layout = layout;
    this.batch = new Int32Array(layout.words * BATCH);
    this.noteRoom();
  }
}
