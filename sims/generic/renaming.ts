/**
 * Implements the swaps of symmetry reduction. A `Swap` exchanges two neighbouring members of a symmetric list, such as "worker 1" and "worker 2". A
 * *member* is a group of parties that move together. The *image* of a state, event, message, timer, node or inbox is the same thing with those ids
 * exchanged. `symmetry.ts` applies swaps to every successor, so `rename` is hot code.
 */
import { withPartiesRenamed } from '../../model/system/data.ts';
import type { SymmetryUnit } from '../../model/system/model.ts';
import { ABSENT, IntMap } from '../../properties/int-tables.ts';
import { grownIntArray } from '../model-checker/state/int-arrays.ts';
import type { Inboxes } from './inboxes.ts';
import type { Nodes } from './nodes.ts';
import { ARM, DISARM, type ModelTables, type Op, RESTART, WRITE_LINE } from './tables.ts';

export type Names = ReadonlyMap<string, string>;

/** Returns the state of a party with the ids in it replaced. */
export function renamedState(tables: ModelTables, party: number, state: number, names: Names): unknown {
  const value = tables.states[party]?.at(state);
  return tables.parties[party]?.behaviour.renamed?.(value, names) ?? value;
}

const [EVENT, MESSAGE, TIMER] = [0, 1, 2];

/** Caches images by party and number. Sorting a state asks for the images of all parties, so they lie in arrays and not in a hash table. */
class Images {
  private readonly lists: Int32Array[];

  constructor(parties: number) {
    this.lists = Array.from({ length: parties }, () => new Int32Array(0));
  }

  get(party: number, number: number): number {
    const list = this.lists[party] as Int32Array;
    return number < list.length ? (list[number] as number) : ABSENT;
  }

  set(party: number, number: number, image: number): number {
    let list = this.lists[party] as Int32Array;
    if (number >= list.length) {
      list = grownIntArray(list, number + 1).fill(ABSENT, list.length);
      this.lists[party] = list;
    }
    list[number] = image;
    return image;
  }
}

/** A party that a swap leaves unchanged so far, and how many of its nodes and inboxes are known to be their own images. */
interface Bystander {
  readonly party: number;
  nodes: number;
  inboxes: number;
}

export function exchange(states: Int32Array, first: number, second: number): void {
  const value = states[first] as number;
  states[first] = states[second] as number;
  states[second] = value;
}

/** The methods `party`, `state`, `event` and `op` return the image of their argument. Each image is computed once. */
export class Swap {
  readonly members: readonly [SymmetryUnit, SymmetryUnit];
  readonly names: Names;
  /** The image of each party. */
  readonly parties: readonly number[];
  /** The parties of the first member. */
  private readonly exchanged: readonly number[];
  private readonly tables: ModelTables;
  private readonly nodes: Nodes;
  private readonly inboxes: Inboxes;
  private readonly images = new IntMap();
  private readonly ofStates: Images;
  private readonly ofNodes: Images;
  private readonly ofInboxes: Images;
  /** The parties of the two members, and those that name one of them in some node or inbox. The rest are bystanders. */
  private affected: readonly number[];
  private readonly bystanders: Set<Bystander>;
  /** The total of nodes and inboxes when `findAffected` last ran. */
  private seenParts = 0;

  constructor(tables: ModelTables, nodes: Nodes, inboxes: Inboxes, members: readonly [SymmetryUnit, SymmetryUnit]) {
    const [first, second] = members;
    const pairs = first.parties.map((id, place): [string, string] => [id, second.parties[place] as string]);
    const names = new Map([...pairs, ...pairs.map(([a, b]): [string, string] => [b, a])]);
    this.tables = tables;
    this.nodes = nodes;
    this.inboxes = inboxes;
    this.members = members;
    this.names = names;
    this.parties = tables.parties.map(({ id }) => tables.party(names.get(id) ?? id));
    this.exchanged = first.parties.map((id) => tables.party(id));
    const all = [...this.parties.keys()];
    this.affected = all.filter((party) => this.party(party) !== party);
    const others = all.filter((party) => this.party(party) === party);
    this.bystanders = new Set(others.map((party) => ({ party, nodes: 0, inboxes: 0 })));
    this.ofStates = new Images(tables.parties.length);
    this.ofNodes = new Images(tables.parties.length);
    this.ofInboxes = new Images(tables.parties.length);
  }

  party(party: number): number {
    return this.parties[party] as number;
  }

  state(party: number, state: number): number {
    const known = this.ofStates.get(party, state);
    return known === ABSENT ? this.renameState(party, state) : known;
  }

  private renameState(party: number, state: number): number {
    const image = this.tables.state(this.party(party), renamedState(this.tables, party, state, this.names));
    /** A swap is its own inverse. */
    this.ofStates.set(this.party(party), image, state);
    return this.ofStates.set(party, state, image);
  }

  event(event: number): number {
    const known = event <= RESTART ? event : this.images.get(EVENT, 0, event);
    if (known !== ABSENT) return known;
    return this.images.set(
      EVENT,
      0,
      event,
      this.tables.event(withPartiesRenamed(this.tables.events.at(event), this.names)),
    );
  }

  op({ kind, what }: Op): Op {
    if (kind === WRITE_LINE) return { kind, what };
    return { kind, what: kind === ARM || kind === DISARM ? this.timer(what) : this.message(what) };
  }

  /** Replaces the states of all parties by their images, in place. An entry is twice the state, plus 1 if the party is down. */
  renamePartyStates(partyStates: Int32Array): void {
    for (let party = 0; party < partyStates.length; party++) {
      const partyState = partyStates[party] as number;
      partyStates[party] = this.state(party, partyState >> 1) * 2 + (partyState & 1);
    }
    this.exchangeParties(partyStates, 0);
  }

  /** Replaces the nodes and inboxes of the global state at `states[at]` by their images, in place. */
  rename(states: Int32Array, at: number): void {
    if (this.seenParts !== this.nodes.size + this.inboxes.size) this.findAffected();
    const { affected } = this;
    const inboxesAt = at + this.parties.length;
    for (let index = 0; index < affected.length; index++) {
      const party = affected[index] as number;
      states[at + party] = this.node(party, states[at + party] as number);
      states[inboxesAt + party] = this.inbox(party, states[inboxesAt + party] as number);
    }
    this.exchangeParties(states, at);
    this.exchangeParties(states, inboxesAt);
  }

  private exchangeParties(fields: Int32Array, at: number): void {
    const { exchanged } = this;
    for (let index = 0; index < exchanged.length; index++) {
      const party = exchanged[index] as number;
      exchange(fields, at + party, at + this.party(party));
    }
  }

  /** Moves a bystander to `affected` if the swap changes one of its new nodes or inboxes. */
  private findAffected(): void {
    for (const bystander of this.bystanders) {
      if (!this.changesSomePartOf(bystander)) continue;
      this.bystanders.delete(bystander);
      this.affected = [...this.affected, bystander.party].sort((a, b) => a - b);
    }
    this.seenParts = this.nodes.size + this.inboxes.size;
  }

  private changesSomePartOf(bystander: Bystander): boolean {
    const { party } = bystander;
    for (; bystander.nodes < (this.nodes.all[party]?.length ?? 0); bystander.nodes++)
      if (this.node(party, bystander.nodes) !== bystander.nodes) return true;
    for (; bystander.inboxes < (this.inboxes.all[party]?.length ?? 0); bystander.inboxes++)
      if (this.inbox(party, bystander.inboxes) !== bystander.inboxes) return true;
    return false;
  }

  private node(party: number, node: number): number {
    const known = this.ofNodes.get(party, node);
    return known === ABSENT ? this.renameNode(party, node) : known;
  }

  private inbox(party: number, inbox: number): number {
    const known = this.ofInboxes.get(party, inbox);
    return known === ABSENT ? this.renameInbox(party, inbox) : known;
  }

  private renameNode(party: number, node: number): number {
    const parts = this.nodes.at(party, node);
    const image = this.nodes.number(this.party(party), {
      ...parts,
      state: this.state(party, parts.state),
      timers: parts.timers.map((timer) => this.timer(timer)),
      order: parts.order.map(([first, second]) => [this.timer(first), this.timer(second)]),
    });
    return this.ofNodes.set(party, node, image);
  }

  private renameInbox(party: number, inbox: number): number {
    const { messages, echoes } = this.inboxes.at(party, inbox);
    const image = this.inboxes.number(this.party(party), {
      messages: messages.map((message) => this.message(message)),
      echoes: echoes.map((message) => this.message(message)),
    });
    return this.ofInboxes.set(party, inbox, image);
  }

  private message(message: number): number {
    const known = this.images.get(MESSAGE, 0, message);
    if (known !== ABSENT) return known;
    const { from, to, event } = this.tables.messages.at(message);
    const image = this.tables.message(this.party(from), this.party(to), this.event(event));
    return this.images.set(MESSAGE, 0, message, image);
  }

  private timer(timer: number): number {
    const known = this.images.get(TIMER, 0, timer);
    if (known !== ABSENT) return known;
    const { party, event, name, ...rest } = this.tables.timers.at(timer);
    const image = this.tables.timer({
      ...rest,
      /** A timer's name may contain a party's id, such as "worker 1": a timer without an id is named after its event, and an id may be built from a party's. */
      name: name.replace(/[\w-]+ \d+/g, (id) => this.names.get(id) ?? id),
      party: this.party(party),
      event: this.event(event),
    });
    return this.images.set(TIMER, 0, timer, image);
  }
}
