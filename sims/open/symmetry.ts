/**
 * Symmetry reduction. A state is replaced by one in which interchangeable parties are sorted, by swaps of neighbours that
 * also rename the ids inside contexts and messages. That is sound if every swap commutes with the machines and leaves the
 * conditions unchanged, which is tested on whatever the search computes.
 */
import { dataText, eventText, renamed } from '../../model/system/data.ts';
import { type Member, SystemRefused } from '../../model/system/model.ts';
import { ABSENT, IntMap, Memo } from '../../properties/int-tables.ts';
import { hashOf } from '../run/letters.ts';
import type { CachedCondition, Standings } from './conditions.ts';
import type { Nodes } from './nodes.ts';
import { ARM, DISARM, type Op, RESTART, type Row, SAY, START, type Tables } from './tables.ts';

type Names = ReadonlyMap<string, string>;

/** Exchanges two neighbouring members. */
interface Swap {
  readonly members: readonly [Member, Member];
  readonly names: Names;
  /** By party: its image. */
  readonly parties: readonly number[];
}

/** A condition is tried on all renamings of a state if they are at most so many, and else with each party in each place. */
const MAX_RENAMINGS = 120;
const [STATE, EVENT, MESSAGE, TIMER] = [0, 1, 2, 3];

const mixed = (hash: number, more: number): number => {
  const product = Math.imul(hash ^ more, 0x9e3779b1);
  return product ^ (product >>> 15);
};

export class Symmetry {
  private readonly tables: Tables;
  private readonly nodes: Nodes;
  /** The place in a state of the monitors' memory of the first child, or -1. */
  private readonly children: number;
  private readonly members: readonly Member[];
  /** By member: the swap with the next one, unless it is the last of its list. */
  private readonly swaps: readonly (Swap | undefined)[];
  /** By member: names under which it is "me", and all other members are alike. */
  private readonly masks: readonly Names[];
  private readonly images = new IntMap();
  private readonly nodeImages = new IntMap();
  private readonly marks = new Memo<Int32Array>();
  private readonly nodeMarks: readonly (Int32Array | undefined)[][];
  private readonly keys: Int32Array;
  private readonly before: Int32Array;
  private tested = 0;

  constructor(tables: Tables, nodes: Nodes, children: number) {
    const { symmetric, parties } = tables.model;
    this.tables = tables;
    this.nodes = nodes;
    this.children = children;
    this.members = symmetric.flat();
    this.swaps = symmetric.flatMap((list) =>
      list.map((member, index): Swap | undefined => {
        const next = list[index + 1];
        if (next === undefined) return undefined;
        const pairs = member.parties.map((id, place): [string, string] => [id, next.parties[place] as string]);
        const names = new Map([...pairs, ...pairs.map(([a, b]): [string, string] => [b, a])]);
        return { members: [member, next], names, parties: parties.map(({ id }) => tables.party(names.get(id) ?? id)) };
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
    this.keys = new Int32Array(this.members.length);
    this.before = new Int32Array(parties.length);
  }

  /** Sorts the members by a hash of all that concerns each. `made` receives the swaps. */
  sort(states: Int32Array, at: number, made?: number[]): void {
    const { keys, members, swaps } = this;
    for (let member = 0; member < keys.length; member++) {
      const child = (members[member] as Member).child;
      keys[member] =
        child === undefined || this.children < 0 ? 0 : mixed(1, states[at + this.children + child] as number);
    }
    for (let party = 0; party < this.before.length; party++) {
      const marks = this.marksOfNode(party, states[at + party] as number);
      for (let member = 0; member < keys.length; member++) (keys[member] as number) += marks[member] as number;
    }
    for (let last = 1; last < keys.length; last++)
      for (
        let left = last - 1;
        swaps[left] !== undefined && (keys[left] as number) > (keys[left + 1] as number);
        left--
      ) {
        [keys[left], keys[left + 1]] = [keys[left + 1] as number, keys[left] as number];
        this.swap(states, at, left);
        made?.push(left);
      }
  }

  swap(states: Int32Array, at: number, swap: number): void {
    const { before, children } = this;
    const { parties, members } = this.swaps[swap] as Swap;
    for (let party = 0; party < before.length; party++) before[party] = states[at + party] as number;
    for (let party = 0; party < before.length; party++)
      states[at + (parties[party] as number)] = this.nodeImage(swap, party, before[party] as number);
    const [{ child: first }, { child: second }] = members;
    if (children < 0 || first === undefined || second === undefined) return;
    const [a, b] = [at + children + first, at + children + second];
    [states[a], states[b]] = [states[b] as number, states[a] as number];
  }

  /** Tests the rows that are new. Their images are rows too, so each is tested under every renaming. */
  testRows(): void {
    const { tables } = this;
    for (; this.tested < tables.rows.length; this.tested++) {
      const row = tables.rows[this.tested] as Row;
      if (row.event === START) continue;
      for (const [number, swap] of this.swaps.entries()) {
        if (swap === undefined) continue;
        const { party, state, event, next, ops, isIgnored } = row;
        const image = tables.row(
          swap.parties[party] as number,
          this.stateImage(number, party, state),
          this.eventImage(number, event),
        );
        const isSame =
          image.isIgnored === isIgnored &&
          image.next === this.stateImage(number, party, next) &&
          textOf(image.ops) === textOf(ops.map((op) => this.opImage(number, op)));
        if (!isSame)
          this.refuse(
            swap,
            `${tables.idOf(party)} in ${tables.stateText(party, state)}, on ${eventText(tables.events.at(event))}, does something else`,
          );
      }
    }
  }

  testCondition(condition: CachedCondition, standings: Standings, answer: boolean): void {
    const swaps = this.swaps.flatMap((swap, number) => (swap === undefined ? [] : [number]));
    const imageOf = (from: Standings, number: number): Standings => {
      const swap = this.swaps[number] as Swap;
      const image = new Int32Array(from.length);
      for (const [party, standing] of from.entries())
        image[swap.parties[party] as number] = this.stateImage(number, party, standing >> 1) * 2 + (standing & 1);
      return image;
    };
    const keyOf = (each: Standings): string => condition.read.map((party) => each[party]).join();
    const seen = new Map([[keyOf(standings), standings]]);
    const test = (image: Standings, number: number): Standings => {
      if (!seen.has(keyOf(image)) && condition.compute(image) !== answer)
        this.refuse(this.swaps[number] as Swap, `${condition.name} has another answer`);
      seen.set(keyOf(image), image);
      return image;
    };
    for (const each of seen.values()) {
      if (seen.size > MAX_RENAMINGS) break;
      for (const number of swaps) test(imageOf(each, number), number);
    }
    let turned = standings;
    for (const _ of seen.size > MAX_RENAMINGS ? swaps : [])
      for (const number of swaps) turned = test(imageOf(turned, number), number);
  }

  private refuse({ members: [first, second] }: Swap, what: string): never {
    throw new SystemRefused(
      `${first.parties[0]} and ${second.parties[0]} are declared symmetric, but ${what} when they change places; keep ids in a Set, do not sort them or name one, or leave \`symmetric\` out`,
    );
  }

  // ---- images under a swap ---------------------------------------------------------------------------------------------

  private image(swap: number, kind: number, value: number, make: (swap: Swap) => number): number {
    const known = this.images.get(swap, kind, value);
    return known === ABSENT ? this.images.set(swap, kind, value, make(this.swaps[swap] as Swap)) : known;
  }

  private renamedState(party: number, state: number, names: Names): unknown {
    const value = this.tables.states[party]?.at(state);
    return this.tables.parties[party]?.behaviour.renamed?.(value, names) ?? value;
  }

  private stateImage(swap: number, party: number, state: number): number {
    return this.image(swap, STATE + party * 4, state, ({ parties, names }) =>
      this.tables.state(parties[party] as number, this.renamedState(party, state, names)),
    );
  }

  private eventImage(swap: number, event: number): number {
    if (event <= RESTART) return event;
    return this.image(swap, EVENT, event, ({ names }) =>
      this.tables.event(renamed(this.tables.events.at(event), names)),
    );
  }

  private messageImage(swap: number, message: number): number {
    return this.image(swap, MESSAGE, message, ({ parties }) => {
      const { from, to, event } = this.tables.messages.at(message);
      return this.tables.message(parties[from] as number, parties[to] as number, this.eventImage(swap, event));
    });
  }

  private timerImage(swap: number, timer: number): number {
    return this.image(swap, TIMER, timer, ({ parties, names }) => {
      const { party, event, name, ...rest } = this.tables.timers.at(timer);
      /** A timer without an id is called by its event, and an id may be made of that of a party. */
      const image = name.replace(/[\w-]+ \d+/g, (id) => names.get(id) ?? id);
      return this.tables.timer({
        ...rest,
        name: image,
        party: parties[party] as number,
        event: this.eventImage(swap, event),
      });
    });
  }

  private opImage(swap: number, { kind, what }: Op): Op {
    if (kind === SAY) return { kind, what };
    return {
      kind,
      what: kind === ARM || kind === DISARM ? this.timerImage(swap, what) : this.messageImage(swap, what),
    };
  }

  private nodeImage(swap: number, party: number, node: number): number {
    const known = this.nodeImages.get(swap, party, node);
    if (known !== ABSENT) return known;
    const { state, inbox, timers, ...rest } = this.nodes.at(party, node);
    const image = this.nodes.number(this.swaps[swap]?.parties[party] as number, {
      ...rest,
      state: this.stateImage(swap, party, state),
      inbox: inbox.map((message) => this.messageImage(swap, message)),
      timers: timers.map((timer) => this.timerImage(swap, timer)),
      order: rest.order.map(([first, second]) => [this.timerImage(swap, first), this.timerImage(swap, second)]),
    });
    return this.nodeImages.set(swap, party, node, image);
  }

  // ---- marks: for each member, a hash that no renaming of the other members changes ------------------------------------

  private marksOf(kind: number, party: number, value: number, textOf: (mask: Names) => string): Int32Array {
    return this.marks.of(kind, party, value, () => Int32Array.from(this.masks, (mask) => hashOf(textOf(mask))));
  }

  private marksOfNode(party: number, node: number): Int32Array {
    const known = this.nodeMarks[party] as (Int32Array | undefined)[];
    while (known.length <= node) known.push(undefined);
    known[node] ??= this.computeMarks(party, node);
    return known[node];
  }

  private computeMarks(party: number, node: number): Int32Array {
    const { tables } = this;
    const { state, status, side, inbox, timers } = this.nodes.at(party, node);
    const about = (id: number, event: number) => (mask: Names) =>
      dataText(renamed([tables.idOf(id), tables.events.at(event)], mask));
    const own = (mask: Names): string =>
      `${renamed(tables.idOf(party), mask)} ${tables.parties[party]?.behaviour.key(this.renamedState(party, state, mask))}`;
    const parts = [
      this.marksOf(STATE, party, state, own),
      ...inbox.map((each) =>
        this.marksOf(MESSAGE, 0, each, about(tables.messages.at(each).from, tables.messages.at(each).event)),
      ),
      ...timers.map((each) => this.marksOf(TIMER, 0, each, about(party, tables.timers.at(each).event))),
    ];
    return Int32Array.from(this.masks, (_, member) =>
      mixed(
        parts.reduce((sum, marks) => (sum + mixed(1, marks[member] as number)) | 0, 0),
        status * 2 + side,
      ),
    );
  }
}

const textOf = (ops: readonly Op[]): string =>
  ops
    .flatMap(({ kind, what }) => (kind === SAY ? [] : [`${kind} ${what}`]))
    .sort()
    .join();
