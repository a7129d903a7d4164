/**
 * A reduction under which monitors add their states, and do not multiply them.
 *
 * No machine reads a monitor, and no monitor reads another. So what a monitor finds from a state on depends only on the machines and
 * on that monitor's own memory. A state is *covered* if, for each monitor, an expanded state had the same machines and the same memory
 * of that monitor. A covered state need not be expanded. The states that cover it were expanded earlier, so no shortest path is lost.
 */
import { ABSENT, IntLists, IntMap } from '../../../properties/int-tables.ts';
import type { MonitorMemories } from '../observer.ts';
import { keyOfGlobalState, keyOfLocalState } from '../state/state.ts';
import { grown } from '../state/state-store.ts';
import type { StateSpace } from '../successors/state-space.ts';

/** For each whole, or for each tuple, by its number. */
interface Parts {
  /** Equal for parts that differ only in their memory. */
  readonly machines: number[];
  readonly memories: number[];
}

const END_OF_LIST = 0;

/** For an assembly of one composite. */
export class CoveredStates {
  private readonly rows: StateSpace;
  private readonly monitors: MonitorMemories;
  private readonly symmetry: boolean;
  private readonly wholes: Parts = { machines: [], memories: [] };
  private readonly tuples: Parts = { machines: [], memories: [] };
  private readonly partNumbers = new IntLists();
  private readonly machineStateNumbers = new IntLists();
  /** The two halves of the state in question, field by field. */
  private readonly machines: Int32Array;
  private readonly memories: Int32Array;
  /** The expanded states, as one linked list for each state of the machines. An entry is the next entry's place, then the memories. */
  private entries = new Int32Array(1024);
  private readonly firstEntries: number[] = [];
  private freePlace = END_OF_LIST + 1;
  private readonly knownDifferences = new IntMap();

  constructor(rows: StateSpace, monitors: MonitorMemories, symmetry: boolean) {
    this.rows = rows;
    this.monitors = monitors;
    this.symmetry = symmetry;
    this.machines = new Int32Array(rows.assembly.children + 1);
    this.memories = new Int32Array(rows.assembly.children + 1);
  }

  /** False if the state is covered. Otherwise the caller must expand the state, which covers later ones. */
  admit(state: Int32Array): boolean {
    this.splitNewParts();
    this.split(state);
    for (const part of this.machines) this.machineStateNumbers.add(part);
    const machineState = this.machineStateNumbers.number();
    const firstEntry = this.firstEntries[machineState] ?? END_OF_LIST;
    if (this.isCoveredBy(firstEntry)) return false;
    this.firstEntries[machineState] = this.addEntryBefore(firstEntry);
    return true;
  }

  /** Under symmetry, the children are sorted by their machines alone, and each takes its memory along. */
  private split(state: Int32Array): void {
    const { machines, memories } = this;
    for (let field = 0; field < state.length; field++) {
      const parts = field === 0 ? this.wholes : this.tuples;
      const part = state[field] as number;
      const machine = parts.machines[part] as number;
      let place = field;
      for (; this.symmetry && place > 1 && (machines[place - 1] as number) > machine; place--) {
        machines[place] = machines[place - 1] as number;
        memories[place] = memories[place - 1] as number;
      }
      machines[place] = machine;
      memories[place] = parts.memories[part] as number;
    }
  }

  private isCoveredBy(firstEntry: number): boolean {
    const { entries, memories } = this;
    let uncoveredMonitors = this.monitors.unviolatedIn(memories[0] as number);
    for (let entry = firstEntry; entry !== END_OF_LIST; entry = entries[entry] as number) {
      let differingMonitors = 0;
      for (let field = 0; field < memories.length; field++)
        differingMonitors |= this.differingIn(
          memories[field] as number,
          entries[entry + 1 + field] as number,
          field > 0,
        );
      uncoveredMonitors &= differingMonitors;
      if (uncoveredMonitors === 0) return true;
    }
    return false;
  }

  private addEntryBefore(nextEntry: number): number {
    const entry = this.freePlace;
    this.freePlace += 1 + this.memories.length;
    if (this.freePlace > this.entries.length) this.entries = grown(this.entries, this.freePlace);
    this.entries[entry] = nextEntry;
    this.entries.set(this.memories, entry + 1);
    return entry;
  }

  private differingIn(memory: number, other: number, ofChild: boolean): number {
    if (memory === other) return 0;
    const known = this.knownDifferences.get(memory, other, Number(ofChild));
    if (known !== ABSENT) return known;
    return this.knownDifferences.set(memory, other, Number(ofChild), this.monitors.differingIn(memory, other, ofChild));
  }

  /** The objects are written out, since a spread would give them another shape, and slow down the search's own keys. */
  private splitNewParts(): void {
    const { rows, wholes, tuples, partNumbers } = this;
    for (let whole = wholes.machines.length; whole < rows.wholeCount; whole++) {
      const { heads, composites, operator, strays, used, logDown } = rows.wholeOf(whole);
      const withoutMemory = composites.map(({ log, revoked }) => ({ log, revoked, memory: 0 }));
      keyOfGlobalState({ heads, composites: withoutMemory, operator, strays, used, logDown }, partNumbers);
      wholes.machines.push(partNumbers.number());
      wholes.memories.push(composites[0]?.memory as number);
    }
    for (let tuple = tuples.machines.length; tuple < rows.tupleCount; tuple++) {
      const { kind, legs, child, toChild, toLeg, timers, pending, down, revoked, memory } = rows.tupleOf(tuple);
      keyOfLocalState({ kind, legs, child, toChild, toLeg, timers, pending, down, revoked, memory: 0 }, partNumbers);
      tuples.machines.push(partNumbers.number());
      tuples.memories.push(memory);
    }
  }
}

/** Undefined where the reduction does not apply, or cannot gain anything. */
export function coveredStatesOf(rows: StateSpace, symmetry: boolean): CoveredStates | undefined {
  const { memories, properties = [] } = rows.assembly.observer ?? {};
  const applies = memories !== undefined && properties.length > 1 && rows.reactions.composites === 1;
  return applies ? new CoveredStates(rows, memories, symmetry) : undefined;
}
