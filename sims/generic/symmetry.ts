/**
 * Symmetry reduction for the search. Each state is replaced by one in which the interchangeable *members* (a party, or a group that moves together)
 * are sorted by a hash key. Sorting swaps neighbours, which also renames the ids inside contexts and messages. Equal keys only cost some reduction,
 * and never soundness. `sort` runs for every successor, so allocate nothing there.
 */
import { dataText, withPartiesRenamed } from '../../model/system/data.ts';
import type { SymmetryUnit } from '../../model/system/model.ts';
import { ABSENT, Memo } from '../../properties/int-tables.ts';
import { grownIntArray } from '../model-checker/state/int-arrays.ts';
import { hashOf } from '../run/observations/observation-ids.ts';
import type { Inboxes } from './inboxes.ts';
import type { Nodes } from './nodes.ts';
import { exchange, type Names, renamedState, Swap } from './renaming.ts';
import { SymmetryChecks } from './symmetry-checks.ts';
import type { ModelTables } from './tables.ts';

/** The *marks* of a state, message or timer: for each member, a hash of it that no renaming of the other members changes. */
type Marks = readonly number[];

const [STATE, MESSAGE, TIMER] = [0, 1, 2];

const mixed = (hash: number, more: number): number => {
  const product = Math.imul(hash ^ more, 0x9e3779b1);
  return product ^ (product >>> 15);
};

/** Caches marks by the number of a node or inbox. They lie side by side, since a search reads them for every successor. */
class MarkRows {
  /** A row is a 1 if it has been set, and then the marks. */
  data: Int32Array = new Int32Array(0);
  private readonly width: number;

  constructor(marks: number) {
    this.width = 1 + marks;
  }

  /** Returns the index of the first mark in `data`, or ABSENT. */
  placeOf(number: number): number {
    const at = number * this.width;
    return at < this.data.length && this.data[at] === 1 ? at + 1 : ABSENT;
  }

  set(number: number, marks: Marks): void {
    const at = number * this.width;
    if (at + this.width > this.data.length) this.data = grownIntArray(this.data, at + this.width);
    this.data.set([1, ...marks], at);
  }
}

export class Symmetry {
  readonly checks: SymmetryChecks;
  private readonly tables: ModelTables;
  private readonly nodes: Nodes;
  private readonly inboxes: Inboxes;
  private readonly parties: number;
  /** The index in a state of the monitors' memory of the first child, or -1. */
  private readonly children: number;
  private readonly members: readonly SymmetryUnit[];
  /** For each member, the swap with the next one, unless the member is the last of its list. */
  private readonly swaps: readonly (Swap | undefined)[];
  /** For each member, a renaming under which that member is "me", and all other members look alike. */
  private readonly masks: readonly Names[];
  private readonly marks = new Memo<Marks>();
  /** The cached marks of each party. The marks of a node are followed by a code for its status and side. */
  private readonly nodeMarks: readonly MarkRows[];
  private readonly inboxMarks: readonly MarkRows[];
  private readonly keys: Int32Array;
  /** These three describe the state that was sorted last: its nodes and inboxes, what each party adds to each member's key, and the sums of those terms. */
  private readonly lastFields: Int32Array;
  private readonly terms: Int32Array;
  private readonly sums: Int32Array;

  constructor(tables: ModelTables, nodes: Nodes, inboxes: Inboxes, children: number) {
    const { symmetric, parties } = tables.model;
    this.tables = tables;
    this.nodes = nodes;
    this.inboxes = inboxes;
    this.parties = parties.length;
    this.children = children;
    this.members = symmetric.flat();
    this.swaps = symmetric.flatMap((list) =>
      list.map((member, index) => {
        const next = list[index + 1];
        return next && new Swap(tables, nodes, inboxes, [member, next]);
      }),
    );
    const masked = (me: SymmetryUnit): readonly [string, string][] =>
      symmetric.flatMap((list, family) =>
        list.flatMap((member) =>
          member.parties.map((id, place): [string, string] => [
            id,
            `${member === me ? 'me' : 'other'} ${family} ${place}`,
          ]),
        ),
      );
    this.masks = this.members.map((me) => new Map(masked(me)));
    this.nodeMarks = parties.map(() => new MarkRows(this.members.length + 1));
    this.inboxMarks = parties.map(() => new MarkRows(this.members.length));
    this.keys = new Int32Array(this.members.length);
    this.lastFields = new Int32Array(2 * parties.length).fill(-1);
    this.terms = new Int32Array(parties.length * this.members.length);
    this.sums = new Int32Array(this.members.length);
    this.checks = new SymmetryChecks(
      tables,
      this.swaps.filter((swap) => swap !== undefined),
    );
  }

  /** Sorts the members of the state at `states[at]` in place, by insertion. The indexes of the swaps are appended to `made`. */
  sort(states: Int32Array, at: number, made?: number[]): void {
    const { keys, swaps } = this;
    this.computeKeys(states, at);
    for (let last = 1; last < keys.length; last++) {
      const key = keys[last] as number;
      for (let left = last - 1; left >= 0 && swaps[left] !== undefined && (keys[left] as number) > key; left--) {
        keys[left + 1] = keys[left] as number;
        keys[left] = key;
        this.swap(states, at, left);
        made?.push(left);
      }
    }
  }

  swap(states: Int32Array, at: number, number: number): void {
    const { children } = this;
    const swap = this.swaps[number] as Swap;
    swap.rename(states, at);
    if (children < 0) return;
    const [{ child: first }, { child: second }] = swap.members;
    if (first === undefined || second === undefined) return;
    exchange(states, at + children + first, at + children + second);
  }

  /** Successive states differ in few parties, so only the terms of those parties are replaced. */
  private computeKeys(states: Int32Array, at: number): void {
    const { keys, sums, lastFields, members, parties, children } = this;
    for (let party = 0; party < parties; party++) {
      const node = states[at + party] as number;
      const inbox = states[at + parties + party] as number;
      if (node !== lastFields[party] || inbox !== lastFields[parties + party]) this.replaceTerms(party, node, inbox);
    }
    for (let member = 0; member < keys.length; member++) {
      const child = children < 0 ? undefined : (members[member] as SymmetryUnit).child;
      const ofMonitors = child === undefined ? 0 : mixed(1, states[at + children + child] as number);
      keys[member] = (sums[member] as number) + ofMonitors;
    }
  }

  private replaceTerms(party: number, node: number, inbox: number): void {
    const { sums, terms } = this;
    const ofNodes = this.nodeMarks[party] as MarkRows;
    const ofInboxes = this.inboxMarks[party] as MarkRows;
    if (ofNodes.placeOf(node) === ABSENT) ofNodes.set(node, this.marksOfNode(party, node));
    if (ofInboxes.placeOf(inbox) === ABSENT) ofInboxes.set(inbox, this.marksOfInbox(party, inbox));
    const nodeAt = ofNodes.placeOf(node);
    const inboxAt = ofInboxes.placeOf(inbox);
    const status = ofNodes.data[nodeAt + sums.length] as number;
    const first = party * sums.length;
    for (let member = 0; member < sums.length; member++) {
      const mark = (ofNodes.data[nodeAt + member] as number) + (ofInboxes.data[inboxAt + member] as number);
      const term = mixed(mark, status);
      sums[member] = (sums[member] as number) + term - (terms[first + member] as number);
      terms[first + member] = term;
    }
    this.lastFields[party] = node;
    this.lastFields[this.parties + party] = inbox;
  }

  private marksOfNode(party: number, node: number): Marks {
    const { tables } = this;
    const { state, timers, status, side } = this.nodes.at(party, node);
    const textOfState = (mask: Names): string => {
      const key = tables.parties[party]?.behaviour.key(renamedState(tables, party, state, mask));
      return `${withPartiesRenamed(tables.idOf(party), mask)} ${key}`;
    };
    const marks = this.summed([
      this.marksOf(STATE, party, state, textOfState),
      ...timers.map((each) => this.marksOf(TIMER, 0, each, this.textOfEvent(party, tables.timers.at(each).event))),
    ]);
    return [...marks, status * 2 + side];
  }

  private marksOfInbox(party: number, inbox: number): Marks {
    const ofMessage = (message: number): Marks => {
      const { from, event } = this.tables.messages.at(message);
      return this.marksOf(MESSAGE, 0, message, this.textOfEvent(from, event));
    };
    return this.summed(this.inboxes.at(party, inbox).messages.map(ofMessage));
  }

  private textOfEvent(party: number, event: number): (mask: Names) => string {
    return (mask) => dataText(withPartiesRenamed([this.tables.idOf(party), this.tables.events.at(event)], mask));
  }

  private marksOf(kind: number, party: number, value: number, textOf: (mask: Names) => string): Marks {
    return this.marks.of(kind, party, value, () => this.masks.map((mask) => mixed(1, hashOf(textOf(mask)))));
  }

  private summed(parts: readonly Marks[]): Marks {
    return this.masks.map((_, member) => parts.reduce((sum, marks) => (sum + (marks[member] as number)) | 0, 0));
  }
}
