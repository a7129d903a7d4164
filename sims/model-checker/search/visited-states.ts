/**
 * This file keeps every state that a search has reached, packed, with the state from which it was reached. A state is
 * known by its number, which counts the states in the order of their discovery.
 *
 * The store is much faster if it looks up many states at once. So a successor first waits in a batch. When the batch is
 * flushed, the states in it that are new get their numbers and go to the frontier.
 */
import { grownIntArray } from '../state/int-arrays.ts';
import { Layout, UNPACKED, type Widths, widthsFor } from '../state/layout.ts';
import { StateStore } from '../state/state-store.ts';
import { emptyVector, FIRST_CHILD_FIELD, GLOBAL_FIELD, type StateVector } from '../state/state-vector.ts';
import type { StateSpace } from '../successors/state-space.ts';
import { type Frontier, NO_STATE } from './frontier.ts';
import type { StateSearchOptions } from './options.ts';

export type StateNumber = number;

type OnNewState = (state: StateVector, number: StateNumber) => void;

const BATCH_SIZE = 1024;
/** A packed state begins with so many bits for the id of the global state, and for the id of each local state. */
const INITIAL_WIDTHS: Widths = { global: 6, local: 8 };

export class VisitedStates {
  private readonly space: StateSpace;
  private readonly options: StateSearchOptions;
  private readonly frontier: Frontier;
  private readonly onNewState: OnNewState | undefined;
  /** The order `registry steps` gives steps different lengths, so a state that is already known may be reached again by a shorter path. */
  private readonly findsShorterPaths: boolean;
  private layout: Layout;
  private store: StateStore;
  /** For each state, its predecessor on the best known path. */
  private parents = new Int32Array(1024);

  /** The batch has, for each waiting state: its packed words, its predecessor, and its distance from the initial state. */
  private batch: Int32Array;
  private readonly batchParents = new Int32Array(BATCH_SIZE);
  private readonly batchDistances = new Int32Array(BATCH_SIZE);
  private batchCount = 0;
  /** The store writes the numbers of a batch here. */
  private readonly batchNumbers = new Int32Array(BATCH_SIZE);
  /** A new state is unpacked into this vector for `onNewState`. */
  private readonly unpacked: StateVector;

  constructor(space: StateSpace, options: StateSearchOptions, frontier: Frontier, onNewState: OnNewState | undefined) {
    this.space = space;
    this.options = options;
    this.frontier = frontier;
    this.onNewState = onNewState;
    this.findsShorterPaths = options.order === 'registry steps';
    this.layout = this.layoutFor(INITIAL_WIDTHS);
    this.store = new StateStore(this.layout.words, this.findsShorterPaths);
    this.batch = new Int32Array(this.layout.words * BATCH_SIZE);
    this.unpacked = emptyVector(space.assembly.children);
  }

  /** The number of distinct states. Those that wait in the batch do not count yet. */
  get size(): number {
    return this.store.size;
  }

  get bytes(): number {
    return this.store.bytes + this.parents.byteLength;
  }

  read(number: StateNumber, into: StateVector): void {
    this.layout.decode(this.store.data, number * this.layout.words, into);
  }

  globalIdOf(number: StateNumber): number {
    return this.layout.decodeGlobalId(this.store.data, number * this.layout.words);
  }

  /** Returns the states on the best known path from the initial state to this one. */
  pathTo(last: StateNumber): readonly StateVector[] {
    const path: StateVector[] = [];
    for (let number = last; number !== NO_STATE; number = this.parents[number] as StateNumber) {
      const state = emptyVector(this.space.assembly.children);
      this.read(number, state);
      path.unshift(state);
    }
    return path;
  }

  addInitial(state: StateVector): void {
    this.add(state, NO_STATE, 0);
    this.flush();
  }

  /** Puts a successor into the batch. With symmetry, its children must be sorted. */
  add(state: StateVector, parent: StateNumber, distance: number): void {
    this.makeRoomForNewIds();
    this.layout.encode(state, this.batch, this.batchCount * this.layout.words);
    this.enqueue(parent, distance);
  }

  /**
   * This is a faster `add` for a successor that differs from its parent only in the global state and in one field. It
   * copies the parent's packed words and patches them. The caller must have called `makeRoomForNewIds` for these ids.
   */
  addPatched(
    parent: StateNumber,
    parentState: StateVector,
    globalId: number,
    field: number,
    localId: number,
    distance: number,
  ): void {
    const { layout, batch } = this;
    const { words } = layout;
    const { data } = this.store;
    const offset = this.batchCount * words;
    for (let word = 0; word < words; word++) batch[offset + word] = data[parent * words + word] as number;
    const oldGlobalId = parentState[GLOBAL_FIELD] as number;
    if (globalId !== oldGlobalId) layout.change(batch, GLOBAL_FIELD, oldGlobalId, globalId, offset);
    if (field !== GLOBAL_FIELD) {
      // With symmetry the children must stay sorted, so the new id moves left or right, and its neighbours shift past it.
      let target = field;
      if (this.options.symmetry) {
        for (; target > FIRST_CHILD_FIELD && (parentState[target - 1] as number) > localId; target--)
          layout.change(batch, target, parentState[target] as number, parentState[target - 1] as number, offset);
        const lastField = parentState.length - 1;
        for (; target >= field && target < lastField && (parentState[target + 1] as number) < localId; target++)
          layout.change(batch, target, parentState[target] as number, parentState[target + 1] as number, offset);
      }
      layout.change(batch, target, parentState[target] as number, localId, offset);
    }
    this.enqueue(parent, distance);
  }

  /** Looks up the states of the batch, and empties it. */
  flush(): void {
    const { store, batchCount, batchNumbers, batchParents, batchDistances, frontier, onNewState } = this;
    let nextNewNumber = store.size;
    store.insertAll(this.batch, batchCount, batchNumbers);
    this.batchCount = 0;
    if (store.size > this.parents.length) this.parents = grownIntArray(this.parents, store.size);
    for (let index = 0; index < batchCount; index++) {
      const number = batchNumbers[index] as StateNumber;
      if (number === nextNewNumber) {
        nextNewNumber++;
        this.parents[number] = batchParents[index] as StateNumber;
        frontier.add(number, batchDistances[index] as number);
        if (onNewState === undefined) continue;
        this.read(number, this.unpacked);
        onNewState(this.unpacked, number);
      } else if (this.findsShorterPaths && frontier.shorten(number, batchDistances[index] as number)) {
        this.parents[number] = batchParents[index] as StateNumber;
      }
    }
  }

  /** The ids of global and local states grow during a search. If they no longer fit the layout, this widens it. */
  makeRoomForNewIds(): void {
    const { globals, locals } = this.space;
    if (globals.size > this.layout.globalCapacity || locals.size > this.layout.localCapacity) this.widen();
  }

  private enqueue(parent: StateNumber, distance: number): void {
    const index = this.batchCount++;
    this.batchParents[index] = parent;
    this.batchDistances[index] = distance;
    if (this.batchCount === BATCH_SIZE) this.flush();
  }

  /** Packs all states again, with room for twice as many ids. They are inserted in their old order, so they keep their numbers. */
  private widen(): void {
    this.flush();
    const { globals, locals } = this.space;
    const layout = this.layoutFor(widthsFor(globals.size * 2, locals.size * 2));
    const store = new StateStore(layout.words, this.findsShorterPaths, Math.max(1024, this.size));
    const packed = new Int32Array(layout.words);
    for (let number = 0; number < this.size; number++) {
      this.read(number, this.unpacked);
      layout.encode(this.unpacked, packed);
      store.insertAll(packed, 1, this.batchNumbers);
    }
    this.layout = layout;
    this.store = store;
    this.batch = new Int32Array(layout.words * BATCH_SIZE);
  }

  private layoutFor(widths: Widths): Layout {
    return new Layout(this.space.assembly.children, this.options.packed ? widths : UNPACKED);
  }
}
