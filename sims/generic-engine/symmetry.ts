/**
 * Symmetry reduction. A state is replaced by one in which interchangeable parties are sorted, by swaps of neighbours that
 * also rename the ids inside contexts and messages.
 */
import { dataText, renamed } from '../../model/system/data.ts';
import type { Member } from '../../model/system/model.ts';
import { Memo } from '../../properties/int-tables.ts';
import { hashOf } from '../run/letters.ts';
import type { Inboxes } from './inboxes.ts';
import type { Nodes } from './nodes.ts';
import { type Names, renamedState, Swap } from './renaming.ts';
import { SymmetryChecks } from './symmetry-checks.ts';
import type { Tables } from './tables.ts';

/** For each member, a hash of something that no renaming of the other members changes. */
type Marks = readonly number[];

const [STATE, MESSAGE, TIMER] = [0, 1, 2];

const mixed = (hash: number, more: number): number => {
  const product = Math.imul(hash ^ more, 0x9e3779b1);
  return product ^ (product >>> 15);
};

export class Symmetry {
  readonly checks: SymmetryChecks;
  private readonly tables: Tables;
  private readonly nodes: Nodes;
  private readonly inboxes: Inboxes;
  private readonly parties: number;
  /** The place in a state of the monitors' memory of the first child, or -1. */
  private readonly children: number;
  private readonly members: readonly Member[];
  /** By member: the swap with the next one, unless it is the last of its list. */
  private readonly swaps: readonly (Swap | undefined)[];
  /** By member: names under which it is "me", and all other members are alike. */
  private readonly masks: readonly Names[];
  private readonly marks = new Memo<Marks>();
  /** By party and number. */
  private readonly nodeMarks: readonly Marks[][];
  private readonly inboxMarks: readonly Marks[][];
  private readonly keys: Int32Array;
  private readonly before: Int32Array;

  constructor(tables: Tables, nodes: Nodes, inboxes: Inboxes, children: number) {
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
    const masked = (me: Member): readonly [string, string][] =>
      symmetric.flatMap((list, family) =>
        list.flatMap((member) =>
          member.parties.map((id, place): [string, string] => [
            id,
            `${member === me ? 'me' : 'other'} ${family} ${place}`,
          ]),
        ),
      );
    this.masks = this.members.map((me) => new Map(masked(me)));
    this.nodeMarks = parties.map(() => []);
    this.inboxMarks = parties.map(() => []);
    this.keys = new Int32Array(this.members.length);
    this.before = new Int32Array(2 * parties.length);
    this.checks = new SymmetryChecks(
      tables,
      this.swaps.filter((swap) => swap !== undefined),
    );
  }

  /** Sorts the members by a hash of all that concerns each. `made` receives the swaps. */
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
    const { before, children, parties } = this;
    const swap = this.swaps[number] as Swap;
    for (let field = 0; field < before.length; field++) before[field] = states[at + field] as number;
    for (let party = 0; party < parties; party++) {
      const image = at + swap.party(party);
      states[image] = swap.node(party, before[party] as number);
      states[image + parties] = swap.inbox(party, before[parties + party] as number);
    }
    if (children < 0) return;
    const [{ child: first }, { child: second }] = swap.members;
    if (first === undefined || second === undefined) return;
    const [a, b] = [at + children + first, at + children + second];
    [states[a], states[b]] = [states[b] as number, states[a] as number];
  }

  private computeKeys(states: Int32Array, at: number): void {
    const { keys, members, parties, children } = this;
    for (let member = 0; member < keys.length; member++) {
      const { child } = members[member] as Member;
      keys[member] = child === undefined || children < 0 ? 0 : mixed(1, states[at + children + child] as number);
    }
    for (let party = 0; party < parties; party++) {
      const node = states[at + party] as number;
      const inbox = states[at + parties + party] as number;
      const ofNode = (this.nodeMarks[party] as Marks[])[node] ?? this.marksOfNode(party, node);
      const ofInbox = (this.inboxMarks[party] as Marks[])[inbox] ?? this.marksOfInbox(party, inbox);
      const { status, side } = this.nodes.at(party, node);
      for (let member = 0; member < keys.length; member++)
        (keys[member] as number) += mixed((ofNode[member] as number) + (ofInbox[member] as number), status * 2 + side);
    }
  }

  private marksOfNode(party: number, node: number): Marks {
    const { tables } = this;
    const { state, timers } = this.nodes.at(party, node);
    const textOfState = (mask: Names): string => {
      const key = tables.parties[party]?.behaviour.key(renamedState(tables, party, state, mask));
      return `${renamed(tables.idOf(party), mask)} ${key}`;
    };
    const marks = this.summed([
      this.marksOf(STATE, party, state, textOfState),
      ...timers.map((each) => this.marksOf(TIMER, 0, each, this.textOfEvent(party, tables.timers.at(each).event))),
    ]);
    return remembered(this.nodeMarks[party] as Marks[], node, marks);
  }

  private marksOfInbox(party: number, inbox: number): Marks {
    const ofMessage = (message: number): Marks => {
      const { from, event } = this.tables.messages.at(message);
      return this.marksOf(MESSAGE, 0, message, this.textOfEvent(from, event));
    };
    const marks = this.summed(this.inboxes.at(party, inbox).messages.map(ofMessage));
    return remembered(this.inboxMarks[party] as Marks[], inbox, marks);
  }

  private textOfEvent(party: number, event: number): (mask: Names) => string {
    return (mask) => dataText(renamed([this.tables.idOf(party), this.tables.events.at(event)], mask));
  }

  private marksOf(kind: number, party: number, value: number, textOf: (mask: Names) => string): Marks {
    return this.marks.of(kind, party, value, () => this.masks.map((mask) => mixed(1, hashOf(textOf(mask)))));
  }

  private summed(parts: readonly Marks[]): Marks {
    return this.masks.map((_, member) => parts.reduce((sum, marks) => (sum + (marks[member] as number)) | 0, 0));
  }
}

/** Keeps the list free of holes, which would make reading it slow. */
function remembered(list: (Marks | undefined)[], place: number, marks: Marks): Marks {
  while (list.length <= place) list.push(undefined);
  list[place] = marks;
  return marks;
}
