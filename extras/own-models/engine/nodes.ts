/**
 * A party without its inbox, as one number: its state, whether it is up, its side of a partition, and its timers. A global
 * state begins with a vector of these.
 */
import { ABSENT, IntLists, IntMap } from '../../../properties/int-tables.ts';
import { ARM, type Op, type Pair, type Tables } from './tables.ts';

export const [UP, DOWN, STOPPED] = [0, 1, 2];

export interface NodeParts {
  readonly state: number;
  readonly status: number;
  readonly side: number;
  readonly timers: readonly number[];
  /** Of running timers: the second does not fire before the first. */
  readonly order: readonly Pair[];
}

export class Nodes {
  /** By party and number. */
  readonly all: readonly NodeParts[][];
  /** By party and number: twice the state, plus 1 unless the party is up. */
  readonly standings: readonly number[][];
  /** Of all parties together. */
  size = 0;
  private readonly tables: Tables;
  private readonly lists: readonly IntLists[];
  private readonly timed = new IntMap();

  constructor(tables: Tables) {
    this.tables = tables;
    this.all = tables.parties.map(() => []);
    this.standings = tables.parties.map(() => []);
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

  /** After ARM or DISARM. */
  withTimer(node: number, { kind, what }: Op): number {
    const known = this.timed.get(node, what, kind);
    if (known !== ABSENT) return known;
    const { timers } = this.tables;
    const { party, slot, stacks } = timers.at(what);
    const parts = this.at(party, node);
    const stays = (each: number): boolean => stacks || timers.at(each).slot !== slot;
    const others = parts.timers.filter(stays);
    if (parts.timers.some((each) => timers.at(each).slot === slot)) this.tables.startsAgain(timers.at(what));
    const change = {
      timers: kind === ARM ? [...others, what] : others,
      order: parts.order.filter((pair) => pair.every(stays)),
    };
    return this.timed.set(node, what, kind, this.changed(party, node, change));
  }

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
      this.standings[party]?.push(state * 2 + Number(status !== UP));
    }
    return number;
  }
}

const ascending = (a: number, b: number): number => a - b;

const sorted = <Item>(items: readonly Item[], compare: (a: Item, b: Item) => number): readonly Item[] =>
  items.length < 2 ? items : items.toSorted(compare);
