/**
 * The part of a global state that belongs to one party, as one number: its state, whether it is up, its side of a
 * partition, the messages on their way to it, and its timers. A global state is mostly a vector of these.
 */
import { ABSENT, IntLists, IntMap } from '../../properties/int-tables.ts';
import { ARM, type Op, type Pair, type Tables } from './tables.ts';

export const [UP, DOWN, STOPPED] = [0, 1, 2];

export interface NodeParts {
  readonly state: number;
  readonly status: number;
  readonly side: number;
  /** Sorted; with FIFO order by sender only. */
  readonly inbox: readonly number[];
  readonly timers: readonly number[];
  /** Of running timers: the second does not fire before the first. */
  readonly order: readonly Pair[];
  /** Under `time` or `timely`, or if the network redelivers: messages that have arrived, and may do so again at any moment. */
  readonly echoes: readonly number[];
}

export class Nodes {
  /** By party and number. */
  readonly all: readonly NodeParts[][];
  /** By party and number: twice the state, plus 1 unless the party is up. */
  readonly standings: readonly number[][];
  private readonly tables: Tables;
  /** Equal messages count as one, which is exact where a message may be repeated and need not arrive. */
  private readonly isSet: boolean;
  private readonly capacity: number;
  private readonly lists: readonly IntLists[];
  private readonly sent = new IntMap();
  private readonly timed = new IntMap();

  constructor(tables: Tables, isSet: boolean, capacity: number) {
    this.capacity = capacity;
    this.tables = tables;
    this.isSet = isSet;
    this.all = tables.parties.map(() => []);
    this.standings = tables.parties.map(() => []);
    this.lists = tables.parties.map(() => new IntLists());
    for (const party of tables.parties.keys())
      this.number(party, { state: 0, status: UP, side: 0, inbox: [], timers: [], order: [], echoes: [] });
  }

  at(party: number, node: number): NodeParts {
    return (this.all[party] as NodeParts[])[node] as NodeParts;
  }

  changed(party: number, node: number, change: Partial<NodeParts>): number {
    return this.number(party, { ...this.at(party, node), ...change });
  }

  /** The node of the receiver once the message is on its way to it. */
  withMessage(node: number, message: number): number {
    const known = this.sent.get(node, message, 0);
    if (known !== ABSENT) return known;
    const { to } = this.tables.messages.at(message);
    const { inbox, status } = this.at(to, node);
    const isIdle = status === STOPPED || (this.isSet && inbox.includes(message));
    return this.sent.set(node, message, 0, isIdle ? node : this.changed(to, node, { inbox: [...inbox, message] }));
  }

  /** Whether a sender must wait. A lossy network without order drops the message instead. */
  isFull(node: number, message: number): boolean {
    const known = this.sent.get(node, message, 1);
    if (known !== ABSENT) return known === 1;
    const { messages, model } = this.tables;
    const { from, to } = messages.at(message);
    const isAlike = (each: number): boolean =>
      model.network.order === 'fifo' ? messages.at(each).from === from : each === message;
    const isFull = this.at(to, node).inbox.filter(isAlike).length >= this.capacity;
    return this.sent.set(node, message, 1, Number(isFull)) === 1;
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
    const { messages, model } = this.tables;
    const bySender = (a: number, b: number): number => messages.at(a).from - messages.at(b).from;
    const inbox = sorted(parts.inbox, model.network.order === 'fifo' ? bySender : ascending);
    const [timers, echoes] = [sorted(parts.timers, ascending), sorted(parts.echoes, ascending)];
    const order = sorted(parts.order, (a, b) => a[0] - b[0] || a[1] - b[1]);
    const { state, status, side } = parts;
    const lists = this.lists[party] as IntLists;
    lists
      .add(state)
      .add(status * 2 + side)
      .addAll(inbox)
      .addAll(timers)
      .addAll(echoes);
    for (const [first, second] of order) lists.add(first).add(second);
    const number = lists.number();
    const all = this.all[party] as NodeParts[];
    if (number === all.length) {
      all.push({ state, status, side, inbox, timers, order, echoes });
      this.standings[party]?.push(state * 2 + Number(status !== UP));
    }
    return number;
  }
}

const ascending = (a: number, b: number): number => a - b;

const sorted = <Item>(items: readonly Item[], compare: (a: Item, b: Item) => number): readonly Item[] =>
  items.length < 2 ? items : items.toSorted(compare);
