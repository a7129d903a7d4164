/**
 * The reachable states of a system, with the steps of one role labelled, from which `suite.ts` chooses tests. It uses the generic engine's `Space`
 * without symmetry, which would hide the steps of all parties but one. A `partyState` is twice the number of a party's state, plus 1 if the party is
 * down.
 *
 * The model's `happenings` are its internal events, which no party sends. Their `what` is a string for a crash or a stop, and `ends` marks the end of
 * a promise. A `row` is a party's cached reaction, and `echoes` are delivered messages whose duplicates may still come.
 */

import { promiseEndedBy } from '../../../model/system/compiler/invocations.ts';
import type { GlobalStateView, InternalEvent, Model, PartyEvent, PartyView } from '../../../model/system/model.ts';
import { IntLists } from '../../../properties/int-tables.ts';
import { CompiledModel } from '../../../sims/generic/compiled.ts';
import { CUT, Space } from '../../../sims/generic/space.ts';
import type { GenericStep } from '../../../sims/generic/steps.ts';
import { NO_MONITORS } from '../../../sims/generic/system.ts';
import type { ModelTables } from '../../../sims/generic/tables.ts';
import { type HandlingOf, HeldBackEvents } from './held-events.ts';
import { type Stimulus, stimulusKey } from './stimulus.ts';

/** A party of the role, in one of its states, takes one stimulus. */
export interface Transition {
  /** The party's index in its role. */
  readonly party: number;
  /** Numbers of that party's states. `from` is -1 at its start. */
  readonly from: number;
  readonly to: number;
  readonly stimulus: Stimulus;
  /** The key of the stimulus. */
  readonly key: string;
}

/** Labels a step that no party of the role takes. */
export const NOT_OF_ROLE = -1;

export class StateGraph {
  /** The first transitions are the starts of the role's parties, in their order. */
  readonly transitions: Transition[] = [];
  /** For each expanded state, a flat list of pairs: a target state, and a transition's number or NOT_OF_ROLE. State 0 is the initial one. */
  readonly edges: (Int32Array | undefined)[] = [];
  readonly heldBackEvents: HeldBackEvents;
  private readonly space: Space;
  private readonly tables: ModelTables;
  /** The engine's numbers of the role's parties. */
  private readonly own: readonly number[];
  private readonly states: Int32Array[] = [];
  private readonly numbers = new IntLists();
  private readonly transitionNumbers = new Map<string, number>();
  /** Caches `labelOf`, by step and party state. */
  private readonly labels = new Map<GenericStep, Map<number, number>>();
  /** For each party, its internal events, other than crashes and the ends of promises. */
  private readonly internalEvents: readonly (readonly (InternalEvent & { readonly event: number })[])[];
  private readonly idleLabels = new Map<string, number>();
  /** By step and party state, whether the network has had room for that step in some state of the system. */
  private readonly hadRoom = new Map<GenericStep, Map<number, boolean>>();

  constructor(model: Model, role: string, capacity: number, handlingOf: HandlingOf) {
    const compiled = new CompiledModel(model, NO_MONITORS);
    const { tables } = compiled;
    this.tables = tables;
    this.space = new Space(compiled, { isExact: false, symmetry: false, capacity });
    this.heldBackEvents = new HeldBackEvents(this.space, handlingOf);
    this.own = model.parties.flatMap((each, party) => (each.role === role ? party : []));
    this.internalEvents = model.parties.map(({ id }) =>
      model.happenings.flatMap((each) =>
        each.party !== id || typeof each.what === 'string' || each.ends !== undefined
          ? []
          : { ...each, event: tables.event(each.what) },
      ),
    );
    for (const party of this.own) this.transition(party, -1, 0, { kind: 'start' });
    this.numberOf(this.space.start().state);
  }

  get size(): number {
    return this.states.length;
  }

  get capacity(): number {
    return this.space.capacity;
  }

  /** True if some party never takes one of its steps, because the network has no room for it. All that would follow is then missing. */
  get isLimitedByCapacity(): boolean {
    return [...this.hadRoom.values()].some((byPartyState) => [...byPartyState.values()].includes(false));
  }

  /** Returns the parties of a state by role, as conditions see them. */
  partiesByRoleIn(state: number): GlobalStateView {
    const partyStates = this.space.partyStatesOf(this.states[state] as Int32Array);
    const world: Record<string, PartyView[]> = {};
    for (const [party, { role }] of this.tables.parties.entries())
      world[role] = [...(world[role] ?? []), this.tables.view(party, partyStates[party] as number)];
    return world;
  }

  /** States with the same key are the same to every condition. */
  partyStatesKey(state: number): string {
    return this.space.partyStatesOf(this.states[state] as Int32Array).join();
  }

  /** `party` is an index in the role, and `state` a number of that party's states. */
  viewOf(party: number, state: number): PartyView {
    return this.tables.view(this.own[party] as number, state << 1);
  }

  /** Returns the edges of a state, and adds the new states. A step that leaves the model's bounds is left out. Throws `SystemRefused`. */
  expand(number: number): Int32Array {
    const known = this.edges[number];
    if (known !== undefined) return known;
    const { space } = this;
    const state = this.states[number] as Int32Array;
    space.successorCount = 0;
    space.expand(state);
    const partyStates = space.partyStatesOf(state).slice();
    this.heldBackEvents.noteConditions(partyStates);
    const taken: { readonly step: GenericStep; readonly target: number }[] = [];
    for (let index = 0; index < space.successorCount; index++) {
      const step = space.steps[index] as GenericStep;
      const successor = space.states.subarray(index * space.width, (index + 1) * space.width);
      const isCut = space.results[index] === CUT;
      if (isCut && space.conditions.within?.holds(space.partyStatesOf(successor)) === false) {
        this.heldBackEvents.noteBeyondWithin(step, partyStates);
        continue;
      }
      this.noteRoom(step, partyStates[step.party] as number, !isCut);
      if (!isCut) taken.push({ step, target: this.numberOf(successor) });
    }
    const edges: number[] = [];
    for (const { step, target } of taken) {
      const label = this.own.includes(step.party)
        ? this.labelOf(state, step, partyStates[step.party] as number)
        : NOT_OF_ROLE;
      if (label !== NOT_OF_ROLE || target !== number) edges.push(target, label);
    }
    for (const party of this.own)
      for (const label of this.idleTransitions(number, party, partyStates[party] as number)) edges.push(number, label);
    this.edges[number] = Int32Array.from(edges);
    return this.edges[number];
  }

  private noteRoom(step: GenericStep, partyState: number, hasRoom: boolean): void {
    let byPartyState = this.hadRoom.get(step);
    if (byPartyState === undefined) {
      byPartyState = new Map();
      this.hadRoom.set(step, byPartyState);
    }
    if (byPartyState.get(partyState) !== true) byPartyState.set(partyState, hasRoom);
  }

  private numberOf(state: Int32Array): number {
    for (const item of state) this.numbers.add(item);
    const number = this.numbers.number();
    if (number === this.states.length) {
      this.states.push(state.slice());
      this.edges.push(undefined);
    }
    return number;
  }

  /** Returns the transition of a step of the role. A step without a reaction, such as a loss, gets NOT_OF_ROLE. */
  private labelOf(state: Int32Array, step: GenericStep, partyState: number): number {
    const byPartyState = this.labels.get(step) ?? new Map<number, number>();
    this.labels.set(step, byPartyState);
    let label = byPartyState.get(partyState);
    if (label === undefined) {
      const [row] = this.space.effectsOf(state, step).rows;
      const stimulus = row && this.stimulusOf(step, this.tables.events.at(row.event));
      label = row && stimulus ? this.transition(row.party, row.state, row.next, stimulus) : NOT_OF_ROLE;
      byPartyState.set(partyState, label);
    }
    return label;
  }

  /** A crash is no stimulus of its own, since the restart stands for both. */
  private stimulusOf({ kind, what }: GenericStep, event: PartyEvent): Stimulus | undefined {
    if (kind === 'restart') return { kind };
    if (kind === 'deliver' || kind === 'repeat') return { kind: 'message', event };
    if (kind === 'timer') {
      const { name, ms, isNameless = false } = this.tables.timers.at(what);
      return { kind, timer: { name, ms, event, isNameless } };
    }
    if (kind !== 'happening' || typeof this.tables.model.happenings[what]?.what === 'string') return undefined;
    return { kind: promiseEndedBy(event) === undefined ? 'event' : 'promise', event };
  }

  /**
   * The engine takes no step for an event that a machine ignores or lets wait. A program may wrongly act on just such an event, so
   * each one that can reach the party here is a transition that stays in this state.
   */
  private idleTransitions(number: number, party: number, partyState: number): readonly number[] {
    if ((partyState & 1) === 1) return [];
    const { tables } = this;
    const state = partyState >> 1;
    const messages = this.arrivingAt(number, party).filter(
      (event) => tables.defers(party, state, event) || tables.row(party, state, event).isIgnored,
    );
    const events = (this.internalEvents[party] ?? [])
      .filter((each) => this.mayHappen(number, party, each) && tables.row(party, state, each.event).isIgnored)
      .map(({ event }) => event);
    const labelOf = (kind: 'message' | 'event', event: number): number => {
      const key = `${party} ${state} ${kind} ${event}`;
      const label =
        this.idleLabels.get(key) ?? this.transition(party, state, state, { kind, event: tables.events.at(event) });
      this.idleLabels.set(key, label);
      return label;
    };
    return [...messages.map((event) => labelOf('message', event)), ...events.map((event) => labelOf('event', event))];
  }

  /** Returns the events of the messages that can arrive and still be in the network afterwards. */
  private arrivingAt(number: number, party: number): readonly number[] {
    const { tables } = this;
    const { order, repeats } = tables.model.network;
    const globalState = this.states[number] as Int32Array;
    const { state } = this.space.nodes.at(party, globalState[party] as number);
    const { messages: inbox, echoes } = this.space.inboxOf(globalState, party);
    const messages = inbox.map((message) => tables.messages.at(message));
    const heads = messages.filter(({ from }, place) => order !== 'fifo' || messages[place - 1]?.from !== from);
    const staying = heads.filter(({ event }) => repeats || tables.defers(party, state, event));
    return [...staying, ...echoes.map((message) => tables.messages.at(message))].map(({ event }) => event);
  }

  private mayHappen(number: number, party: number, { when }: InternalEvent): boolean {
    if (when === undefined) return true;
    const world = this.partiesByRoleIn(number);
    const index = this.own.indexOf(party);
    const self = world[this.tables.parties[party]?.role ?? '']?.[index] as PartyView;
    return when(world, { ...self, index });
  }

  private transition(party: number, from: number, to: number, stimulus: Stimulus): number {
    const key = stimulusKey(stimulus);
    const name = `${party} ${from} ${key}`;
    const number =
      this.transitionNumbers.get(name) ??
      this.transitions.push({ party: this.own.indexOf(party), from, to, stimulus, key }) - 1;
    this.transitionNumbers.set(name, number);
    return number;
  }
}
