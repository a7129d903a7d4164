/**
 * Symmetry reduction. A state is replaced by one in which interchangeable parties are sorted, by swaps of neighbours that
 * also rename the ids inside contexts and messages. That is sound if every swap commutes with the machines and leaves the
 * conditions unchanged, which is tested on whatever the search computes.
 */
import { dataText, eventText, renamed } from '../../model/system/data.ts';
import { type Happening, type Member, PartlySymmetric, SystemRefused } from '../../model/system/model.ts';
import { ABSENT, IntMap, Memo } from '../../properties/int-tables.ts';
import { hashOf } from '../run/letters.ts';
import type { CachedCondition, Standings } from './conditions.ts';
import type { Nodes } from './nodes.ts';
import { ARM, CALL, DISARM, type Op, RESTART, type Row, SAY, START, type Tables } from './tables.ts';

type Names = ReadonlyMap<string, string>;

type Effect = Pick<Row, 'next' | 'ops'>;
type Deferral = Tables['deferrals'][number];

/** What a condition is asked about. */
interface Question {
  readonly standings: Standings;
  readonly party: number | undefined;
}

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
  /** The places in `swaps` that have one. */
  private readonly numbers: readonly number[];
  /** By member: names under which it is "me", and all other members are alike. */
  private readonly masks: readonly Names[];
  private readonly images = new IntMap();
  private readonly nodeImages = new IntMap();
  private readonly marks = new Memo<Int32Array>();
  private readonly nodeMarks: readonly (Int32Array | undefined)[][];
  private readonly keys: Int32Array;
  private readonly before: Int32Array;
  private testedRows = 0;
  private testedDeferrals = 0;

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
    this.numbers = this.swaps.flatMap((swap, number) => (swap === undefined ? [] : [number]));
    this.testHappenings();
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
    const { rows, deferrals } = this.tables;
    for (; this.testedDeferrals < deferrals.length; this.testedDeferrals++)
      for (const swap of this.numbers) this.testDeferral(swap, ...(deferrals[this.testedDeferrals] as Deferral));
    for (; this.testedRows < rows.length; this.testedRows++) {
      const row = rows[this.testedRows] as Row;
      if (row.event !== START) for (const swap of this.numbers) this.testRow(swap, row);
    }
  }

  private testRow(swap: number, row: Row): void {
    const { tables } = this;
    const { party, state, event } = row;
    const image = tables.row(
      this.partyImage(swap, party),
      this.stateImage(swap, party, state),
      this.eventImage(swap, event),
    );
    const renamedEffect = ({ next, ops }: Row): Effect => ({
      next: this.stateImage(swap, party, next),
      ops: ops.map((op) => this.opImage(swap, op)),
    });
    const expected = renamedEffect(row);
    if (image.isIgnored !== row.isIgnored || image.next !== expected.next || bagText(image) !== bagText(expected))
      throw new SystemRefused(this.refusal(swap, `${this.stepText(party, state, event)} does something else`));
    if (row.ops.length < 2 && row.torn.length + image.torn.length === 0) return;
    const textsOf = (whole: Effect, torn: readonly Effect[]): string =>
      [sequenceText(tables, whole), ...torn.map((each) => sequenceText(tables, each)).sort()].join('\n');
    if (textsOf(image, image.torn) !== textsOf(expected, row.torn.map(renamedEffect)))
      throw new PartlySymmetric(this.difference(swap, `${this.stepText(party, state, event)} acts in another order`));
  }

  private testDeferral(swap: number, party: number, state: number, event: number): void {
    const { tables } = this;
    const image = [
      this.partyImage(swap, party),
      this.stateImage(swap, party, state),
      this.eventImage(swap, event),
    ] as const;
    if (tables.defers(...image) !== tables.defers(party, state, event))
      throw new PartlySymmetric(this.difference(swap, `${this.stepText(party, state, event)} waits or does not`));
  }

  /** An event that names one of the parties must be able to happen for the other too. */
  private testHappenings(): void {
    const { happenings } = this.tables.model;
    for (const swap of this.numbers) {
      const { names } = this.swaps[swap] as Swap;
      for (const { name, party, what, when, fault } of happenings) {
        const image = dataText(renamed(what, names));
        const isImage = (other: Happening): boolean =>
          other.party === (names.get(party) ?? party) &&
          other.when === when &&
          (other.fault === undefined) === (fault === undefined) &&
          dataText(other.what) === image;
        if (image !== dataText(what) && !happenings.some(isImage))
          throw new PartlySymmetric(this.difference(swap, `${name} has no counterpart`));
      }
    }
  }

  testCondition(condition: CachedCondition, standings: Standings, answer: boolean): void {
    const { numbers } = this;
    const imageOf = (from: Question, swap: number): Question => {
      const image = new Int32Array(standings.length);
      for (const [party, standing] of from.standings.entries())
        image[this.partyImage(swap, party)] = this.stateImage(swap, party, standing >> 1) * 2 + (standing & 1);
      return { standings: image, party: from.party === undefined ? undefined : this.partyImage(swap, from.party) };
    };
    const keyOf = (each: Question): string => `${each.party} ${condition.read.map((party) => each.standings[party])}`;
    const asked: Question = { standings, party: condition.party };
    const seen = new Map([[keyOf(asked), asked]]);
    const test = (image: Question, swap: number): Question => {
      if (!seen.has(keyOf(image)) && condition.compute(image.standings, image.party) !== answer)
        throw new SystemRefused(this.refusal(swap, `${condition.name} has another answer`));
      seen.set(keyOf(image), image);
      return image;
    };
    for (const each of seen.values()) {
      if (seen.size > MAX_RENAMINGS) break;
      for (const swap of numbers) test(imageOf(each, swap), swap);
    }
    let turned = asked;
    for (const _ of seen.size > MAX_RENAMINGS ? numbers : [])
      for (const swap of numbers) turned = test(imageOf(turned, swap), swap);
  }

  private stepText(party: number, state: number, event: number): string {
    const { tables } = this;
    return `${tables.idOf(party)} in ${tables.stateText(party, state)}, on ${eventText(tables.events.at(event))},`;
  }

  private difference(swap: number, what: string): string {
    const [first, second] = (this.swaps[swap] as Swap).members;
    return `${first.parties[0]} and ${second.parties[0]} are declared symmetric, but ${what} when they change places`;
  }

  private refusal(swap: number, what: string): string {
    return `${this.difference(swap, what)}; keep ids in a Set, do not sort them or name one, or leave \`symmetric\` out`;
  }

  // ---- images under a swap ---------------------------------------------------------------------------------------------

  private image(swap: number, kind: number, value: number, make: (swap: Swap) => number): number {
    const known = this.images.get(swap, kind, value);
    return known === ABSENT ? this.images.set(swap, kind, value, make(this.swaps[swap] as Swap)) : known;
  }

  private partyImage(swap: number, party: number): number {
    return this.swaps[swap]?.parties[party] as number;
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
    const image = this.nodes.number(this.partyImage(swap, party), {
      ...rest,
      state: this.stateImage(swap, party, state),
      inbox: inbox.map((message) => this.messageImage(swap, message)),
      echoes: rest.echoes.map((message) => this.messageImage(swap, message)),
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

/** The outputs of a step, in whatever order. */
const bagText = ({ ops }: Effect): string =>
  ops
    .flatMap(({ kind, what }) => (kind === SAY ? [] : [`${kind} ${what}`]))
    .sort()
    .join();

/** A step with the order of its outputs where that counts: on one FIFO link, and for one timer. */
function sequenceText({ messages, timers, model }: Tables, { next, ops }: Effect): string {
  const queueOf = ({ kind, what }: Op): number => {
    if (kind === ARM || kind === DISARM) return -1 - timers.at(what).slot;
    return model.network.order === 'fifo' ? messages.at(what).to : what;
  };
  const queued = ops
    .filter(({ kind }) => kind !== SAY)
    .sort((a, b) => queueOf(a) - queueOf(b) || Number(a.kind === CALL) - Number(b.kind === CALL));
  return `${next}: ${queued.map(({ kind, what }) => `${kind} ${what}`)}`;
}
