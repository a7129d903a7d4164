/**
 * With many monitors, a search meets the same machine states with many combinations of the monitors' memories. This
 * reduction skips a state whose combination is new although no single memory in it is.
 *
 * No machine reads a monitor, and no monitor reads another. So what a monitor can still find depends only on the machines
 * and on that monitor's own memory. A state is *covered* if, for each monitor, some expanded state had the same machine
 * states and the same memory of that monitor. The covering states were expanded earlier, so no shortest path is lost.
 */
import { ABSENT, IntLists, IntMap } from '../../../properties/int-tables.ts';
import type { MonitorMemories } from '../observer.ts';
import { grownIntArray } from '../state/int-arrays.ts';
import { keyOfGlobalState, keyOfLocalState } from '../state/state.ts';
import { emptyVector, FIRST_CHILD_FIELD, GLOBAL_FIELD, type StateVector } from '../state/state-vector.ts';
import type { StateSpace } from '../successors/state-space.ts';

/** Splits each global state, or each local state, into two halves. Both lists are indexed by the id of that state. */
interface Halves {
  /** An id for everything but the monitors' memory. */
  readonly machines: number[];
  readonly memories: number[];
}

/** Returns undefined where the reduction does not apply (two composites), or cannot gain anything (one monitor). */
export function coveredStatesOf(space: StateSpace, symmetry: boolean): CoveredStates | undefined {
  const { memories, properties = [] } = space.assembly.observer ?? {};
  const applies = memories !== undefined && properties.length > 1 && space.machines.compositeCount === 1;
  return applies ? new CoveredStates(space, memories, symmetry) : undefined;
}

export class CoveredStates {
  private readonly space: StateSpace;
  private readonly monitors: MonitorMemories;
  private readonly symmetry: boolean;
  private readonly globalHalves: Halves = { machines: [], memories: [] };
  private readonly localHalves: Halves = { machines: [], memories: [] };
  private readonly machineHalfIds = new IntLists();
  /** The two halves of the state that `shouldExpand` is looking at, with the fields of a state vector. */
  private readonly machines: Int32Array;
  private readonly memories: Int32Array;
  /** Numbers the values of `machines`. `add` appends an integer to a list, and `number` ends the list and gives equal lists the same number. */
  private readonly machineVectorIds = new IntLists();
  /** For each value of `machines`, the values of `memories` with which it has been expanded. */
  private readonly expanded = new VectorLists();
  /** This caches `differingIn`. An `IntMap` has a key of three integers. */
  private readonly knownDifferences = new IntMap();

  constructor(space: StateSpace, monitors: MonitorMemories, symmetry: boolean) {
    this.space = space;
    this.monitors = monitors;
    this.symmetry = symmetry;
    this.machines = emptyVector(space.assembly.children);
    this.memories = emptyVector(space.assembly.children);
  }

  /** Returns false if the state is covered. Otherwise the caller must expand the state, which from now on covers others. */
  shouldExpand(state: StateVector): boolean {
    this.splitNewGlobalsAndLocals();
    this.split(state);
    for (const half of this.machines) this.machineVectorIds.add(half);
    const machinesId = this.machineVectorIds.number();
    if (this.isCovered(machinesId)) return false;
    this.expanded.add(machinesId, this.memories);
    return true;
  }

  /** Fills `machines` and `memories`. With symmetry, the children are sorted by their machines, and take their memories along. */
  private split(state: StateVector): void {
    const { machines, memories } = this;
    for (let field = 0; field < state.length; field++) {
      const halves = field === GLOBAL_FIELD ? this.globalHalves : this.localHalves;
      const id = state[field] as number;
      const machine = halves.machines[id] as number;
      let target = field;
      for (; this.symmetry && target > FIRST_CHILD_FIELD && (machines[target - 1] as number) > machine; target--) {
        machines[target] = machines[target - 1] as number;
        memories[target] = memories[target - 1] as number;
      }
      machines[target] = machine;
      memories[target] = halves.memories[id] as number;
    }
  }

  /** A monitor that has already found its violation has nothing left to find, so it needs no cover. */
  private isCovered(machinesId: number): boolean {
    const { expanded, memories } = this;
    let uncoveredMonitors = this.monitors.unviolatedIn(memories[GLOBAL_FIELD] as number);
    for (let entry = expanded.first(machinesId); entry !== END_OF_LIST; entry = expanded.next(entry)) {
      let differingMonitors = 0;
      for (let field = 0; field < memories.length; field++) {
        const earlier = expanded.fieldOf(entry, field);
        differingMonitors |= this.differingIn(memories[field] as number, earlier, field !== GLOBAL_FIELD);
      }
      uncoveredMonitors &= differingMonitors;
      if (uncoveredMonitors === 0) return true;
    }
    return false;
  }

  /** Returns one bit for each monitor that remembers different things in the two memories. */
  private differingIn(memory: number, other: number, isLocal: boolean): number {
    if (memory === other) return 0;
    const known = this.knownDifferences.get(memory, other, Number(isLocal));
    if (known !== ABSENT) return known;
    return this.knownDifferences.set(memory, other, Number(isLocal), this.monitors.differingIn(memory, other, isLocal));
  }

  /**
   * Splits the global and local states that the space has interned since the last call. The copies list every field, because a spread would
   * give them another shape, and slow down the key functions for the search too.
   */
  private splitNewGlobalsAndLocals(): void {
    const { space, globalHalves, localHalves, machineHalfIds } = this;
    for (let id = globalHalves.machines.length; id < space.globals.size; id++) {
      const { heads, composites, operator, orphanedWrites, budgetsUsed, logDown, roles, history } =
        space.globals.get(id);
      const compositesWithoutMemory = composites.map(({ log, revoked }) => ({ log, revoked, memory: 0 }));
      const withoutMemory = {
        heads,
        composites: compositesWithoutMemory,
        operator,
        orphanedWrites,
        budgetsUsed,
        logDown,
        roles,
        history,
      };
      globalHalves.machines.push(keyOfGlobalState(withoutMemory, machineHalfIds).number());
      globalHalves.memories.push(composites[0]?.memory as number);
    }
    for (let id = localHalves.machines.length; id < space.locals.size; id++) {
      const { kind, legs, child, toChild, toLeg, timers, pending, down, revoked, memory } = space.locals.get(id);
      const withoutMemory = { kind, legs, child, toChild, toLeg, timers, pending, down, revoked, memory: 0 };
      localHalves.machines.push(keyOfLocalState(withoutMemory, machineHalfIds).number());
      localHalves.memories.push(memory);
    }
  }
}

const END_OF_LIST = 0;

/** Holds many linked lists of vectors in one typed array. An entry is the offset of the next entry, followed by its vector. */
class VectorLists {
  private data = new Int32Array(1024);
  private used = END_OF_LIST + 1;
  private readonly firstEntries: number[] = [];

  first(list: number): number {
    return this.firstEntries[list] ?? END_OF_LIST;
  }

  next(entry: number): number {
    return this.data[entry] as number;
  }

  fieldOf(entry: number, field: number): number {
    return this.data[entry + 1 + field] as number;
  }

  /** Copies a vector to the front of a list. */
  add(list: number, vector: Int32Array): void {
    const entry = this.used;
    this.used += 1 + vector.length;
    if (this.used > this.data.length) this.data = grownIntArray(this.data, this.used);
    this.data[entry] = this.first(list);
    this.data.set(vector, entry + 1);
    this.firstEntries[list] = entry;
  }
}
