/**
 * Interns a party's *node* as one number: its machine's state, whether it is up, its side of a partition, and its running timers. A global state of
 * the search begins with one node for each party. Node 0 is a party before its start.
 */
import { ABSENT, IntLists, IntMap } from '../../properties/int-tables.ts';
import { ARM, type ModelTables, type Op, type Pair } from './tables.ts';

/** A party that is DOWN may restart. A party that is STOPPED never does. */
export const [UP, DOWN, STOPPED] = [0, 1, 2];

export interface NodeParts {
  readonly state: number;
  readonly status: number;
  /** The party's side of the current partition, 0 or 1. It is 0 without a partition. */
  readonly side: number;
  readonly timers: readonly number[];
  /** Pairs of running timers, of which the second does not fire before the first. */
  readonly order: readonly Pair[];
}

export class Nodes {
  /** All nodes so far, by party and number. */
  readonly all: readonly NodeParts[][];
  /** For each party and node, what conditions read: twice the machine's state, plus 1 unless the party is up. */
  readonly partyStates: readonly number[][];
  /** The number of nodes of all parties together. */
  size = 0;
  private readonly tables: ModelTables;
  private readonly lists: readonly IntLists[];
  private readonly timed = new IntMap();

  constructor(tables: ModelTables) {
    this.tables = tables;
    this.all = tables.parties.map(() => []);
    this.partyStates = tables.parties.map(() => []);
    this.lists = tables.parties.map(() => new IntLists());
    for (const party of tables.parties.keys())
      this.number(party, { state: 0, status: UP, side: 0, timers: [], order: [] });
  }

  at(party: number, node: number): NodeParts {
    return (this.all[party] as NodeParts[])[node] as NodeParts;
  }

  changed(party: number, node: number, change: Partial<NodeParts>): number {
    return this.number(party, { ...this.at(party, node), ...change });
  }

  /** Returns the node after a timer is started (ARM) or cancelled (DISARM). Other timers of the same name (`slot`) stop, unless a start `stacks` on them. */
  withTimer(node: number, { kind, what }: Op): number {
    const known = this.timed.get(node, what, kind);
    if (known !== ABSENT) return known;
    const { timers } = this.tables;
    const { party, slot, stacks } = timers.at(what);
    const parts = this.at(party, node);
    const stays = (each: number): boolean => stacks || timers.at(each).slot !== slot;
    const others = parts.timers.filter(stays);
    if (parts.timers.some((each) => timers.at(each).slot === slot)) this.tables.noteStartWhileRunning(timers.at(what));
    const change = {
      timers: kind === ARM ? [...others, what] : others,
      order: parts.order.filter((pair) => pair.every(stays)),
    };
    return this.timed.set(node, what, kind, this.changed(party, node, change));
  }

  /** Returns the number of the node with these parts, and adds the node if it is new. */
  number(party: number, parts: NodeParts): number {
    const timers = sorted(parts.timers, ascending);
    const order = sorted(parts.order, (a, b) => a[0] - b[0] || a[1] - b[1]);
    const { state, status, side } = parts;
    const lists = this.lists[party] as IntLists;
    lists
      .add(state)
      .add(status * 2 + side)
      .addAll(timers);
    for (const [first, second] of order) lists.add(first).add(second);
    const number = lists.number();
    const all = this.all[party] as NodeParts[];
    if (number === all.length) {
      this.size++;
      all.push({ state, status, side, timers, order });
      this.partyStates[party]?.push(state * 2 + Number(status !== UP));
    }
    return number;
  }
}

const ascending = (a: number, b: number): number => a - b;

const sorted = <Item>(items: readonly Item[], compare: (a: Item, b: Item) => number): readonly Item[] =>
  items.length < 2 ? items : items.toSorted(compare);
