/**
 * Turns a model into integers, for the simulator and the search. States, events, messages, timers and trace lines are numbered as they are met. Each
 * reaction of a party is computed once, as a row, so it must depend on the state and the event alone. The numbers depend on the order of discovery,
 * so never store one.
 */
import { dataText, eventText } from '../../model/system/data.ts';
import {
  type BehaviourReaction,
  GrowsWithoutEnd,
  type Model,
  type ModelledParty,
  type PartyEvent,
  type PartyObservation,
  type PartyOutput,
  type PartyView,
  SystemRefused,
} from '../../model/system/model.ts';
import { ABSENT, IntMap } from '../../properties/int-tables.ts';

/** The first three events are the engine's own. */
export const [START, CRASH, RESTART] = [0, 1, 2];

/** The kinds of output: send a message, call a party within the same step, start a timer, cancel it, and write a line of the trace. */
export const [SEND, CALL, ARM, DISARM, WRITE_LINE] = [0, 1, 2, 3, 4];

/** An output. `what` is a message for SEND and CALL, a timer for ARM and DISARM, and a trace line for WRITE_LINE. */
export interface Op {
  readonly kind: number;
  readonly what: number;
}

export type Pair = readonly [first: number, second: number];

const NONE: readonly never[] = [];

export interface ReactionRow {
  readonly number: number;
  readonly party: number;
  readonly state: number;
  readonly event: number;
  readonly next: number;
  readonly isIgnored: boolean;
  readonly ops: readonly Op[];
  /** The timers that count from this step, even if they ran before. */
  readonly restartedTimers: readonly number[];
  /** Pairs of timers that the step starts, of which the first is shorter. */
  readonly order: readonly Pair[];
  /** True if the machine ends with an error, which stops its timers. */
  readonly fails: boolean;
  /** The invoked promises that the step gives up. */
  readonly abandonedPromises: readonly string[];
  /** What may be left of the step if the party crashes inside it. These rows have negative numbers. */
  readonly torn: readonly ReactionRow[];
  /** True for such a remainder if nothing of the step is left. */
  readonly leavesNoTrace: boolean;
}

export interface NumberedMessage {
  readonly from: number;
  readonly to: number;
  readonly event: number;
  /** The message's index among the messages to the same party. */
  readonly place: number;
}

/**
 * A timer as it is started. All timers with one name at one party share a `slot`, and at most one of them runs, unless it `stacks`. A timer that
 * `resumes` keeps its earlier due time.
 */
export interface NumberedTimer {
  readonly party: number;
  readonly name: string;
  readonly slot: number;
  readonly ms: number;
  readonly event: number;
  readonly resumes: boolean;
  readonly stacks: boolean;
  readonly isNameless?: boolean | undefined;
}

/** The limit on the states of one party, and on all events. More are taken for data that grows without end. */
const MAX_VALUES = 50_000;

/** Interns values: equal keys get the same number, counted from 0. */
export class Numbered<Value> {
  readonly all: Value[] = [];
  private readonly numbers = new Map<string, number>();

  number(key: string, make: () => Value): number {
    let number = this.numbers.get(key);
    if (number === undefined) {
      number = this.all.push(make()) - 1;
      this.numbers.set(key, number);
    }
    return number;
  }

  at(number: number): Value {
    return this.all[number] as Value;
  }
}

export class ModelTables {
  readonly model: Model;
  readonly parties: readonly ModelledParty[];
  /** The parties without the observers, under the same numbers. */
  readonly actors: readonly ModelledParty[];
  readonly events = new Numbered<PartyEvent>();
  readonly messages = new Numbered<NumberedMessage>();
  readonly timers = new Numbered<NumberedTimer>();
  readonly slots = new Numbered<string>();
  readonly lines = new Numbered<PartyObservation>();
  readonly states: readonly Numbered<unknown>[];
  /** The arguments of each new call of `defers` for a party that lets messages wait, in order. The test of symmetry reads them. */
  readonly deferrals: (readonly [party: number, state: number, event: number])[] = [];
  /** All rows, in the order in which they were computed. */
  readonly rows: ReactionRow[] = [];
  private readonly places = new IntMap();
  private readonly deferred = new IntMap();
  /** The slots of the timers that some step starts while they run, and of those that some step cancels. */
  private readonly doubled = new Set<number>();
  private readonly cancelled = new Set<number>();
  private tornRows = 0;
  /** Caches the last event's number, since a message to a role is the same object for each of its parties. */
  private lastEvent: { readonly event: PartyEvent; readonly number: number } | undefined;
  /** For each party, how many different messages were sent to it. */
  private readonly messagesTo: Int32Array;
  private readonly views: readonly (PartyView | undefined)[][];
  private readonly ids: ReadonlyMap<string, number>;

  constructor(model: Model) {
    this.model = model;
    this.parties = model.parties;
    this.actors = model.parties.filter(({ isObserver }) => isObserver !== true);
    this.ids = new Map(model.parties.map(({ id }, party) => [id, party]));
    this.states = model.parties.map(() => new Numbered());
    this.views = model.parties.map(() => []);
    this.messagesTo = new Int32Array(model.parties.length);
    for (const type of ['its start', 'a crash', 'a restart']) this.events.number(type, () => ({ type }));
    /** The start is computed first, so that each party begins in its state 0. */
    for (const party of model.parties.keys()) this.row(party, 0, START);
  }

  party(id: string): number {
    const party = this.ids.get(id);
    if (party === undefined) throw new SystemRefused(`there is no party "${id}"`);
    return party;
  }

  idOf(party: number): string {
    return (this.parties[party] as ModelledParty).id;
  }

  isObserver(party: number): boolean {
    return party >= this.actors.length;
  }

  isCallToObserver({ kind, what }: Op): boolean {
    return kind === CALL && this.isObserver(this.messages.at(what).to);
  }

  /** Returns the events that the reactions so far send to a party. */
  eventsTo(party: number): readonly PartyEvent[] {
    return this.messages.all.filter(({ to }) => to === party).map(({ event }) => this.events.at(event));
  }

  event(event: PartyEvent): number {
    if (event !== this.lastEvent?.event)
      this.lastEvent = { event, number: this.events.number(dataText(event), () => event) };
    return this.lastEvent.number;
  }

  message(from: number, to: number, event: number): number {
    const make = (): NumberedMessage => ({ from, to, event, place: (this.messagesTo[to] as number)++ });
    return this.messages.number(`${from} ${to} ${event}`, make);
  }

  timer({ party, name, ms, event, resumes, stacks, isNameless }: Omit<NumberedTimer, 'slot'>): number {
    const slot = this.slots.number(`${party} ${isNameless === true} ${name}`, () => name);
    return this.timers.number(`${slot} ${ms} ${event} ${resumes}`, () => ({
      party,
      name,
      slot,
      ms,
      event,
      resumes,
      stacks,
      isNameless,
    }));
  }

  state(party: number, state: unknown): number {
    const key = (this.parties[party] as ModelledParty).behaviour.key(state);
    return (this.states[party] as Numbered<unknown>).number(key, () => state);
  }

  row(party: number, state: number, event: number): ReactionRow {
    const place = this.places.get(party, state, event);
    return place === ABSENT ? this.fill(party, state, event) : (this.rows[place] as ReactionRow);
  }

  /** Says whether the party lets a message wait for a later state. */
  defers(party: number, state: number, event: number): boolean {
    const known = this.deferred.get(party, state, event);
    if (known !== ABSENT) return known === 1;
    if (this.parties[party]?.letsMessagesWait === true) this.deferrals.push([party, state, event]);
    const waits = this.parties[party]?.behaviour.defers?.(this.states[party]?.at(state), this.events.at(event));
    return this.deferred.set(party, state, event, Number(waits === true)) === 1;
  }

  /** Must be called when a timer is started while it runs. It refuses a model that also cancels that timer. */
  noteStartWhileRunning(timer: NumberedTimer): void {
    if (!timer.stacks) return;
    this.doubled.add(timer.slot);
    this.refuseCancelOfDoubled(timer);
  }

  private refuseCancelOfDoubled({ party, name, slot }: NumberedTimer): void {
    if (!this.doubled.has(slot) || !this.cancelled.has(slot)) return;
    throw new SystemRefused(
      `${this.idOf(party)} starts the timer "${name}" while it runs. XState then fires both, and cancel() stops only the last: cancel it first, or leave its state`,
    );
  }

  /** Returns what conditions see of a party. `partyState` is twice the state, plus 1 if the party is down. */
  view(party: number, partyState: number): PartyView {
    const views = this.views[party] as (PartyView | undefined)[];
    const { id, behaviour } = this.parties[party] as ModelledParty;
    if (views[partyState] === undefined) {
      const view = behaviour.view(this.states[party]?.at(partyState >> 1));
      views[partyState] = { ...view, id, isUp: (partyState & 1) === 0 && view.isDown !== true };
    }
    return views[partyState];
  }

  /** Describes a state, as in `waiting {votes: 2}`. */
  stateText(party: number, state: number): string {
    const { name, context } = this.view(party, state << 1);
    return Object.keys(context).length === 0 ? name : `${name} ${dataText(context)}`;
  }

  private fill(party: number, state: number, event: number): ReactionRow {
    const row = this.rowOf(this.rows.length, party, state, event, this.reaction(party, state, event));
    this.places.set(party, state, event, this.rows.push(row) - 1);
    return row;
  }

  private rowOf(
    number: number,
    party: number,
    state: number,
    event: number,
    reaction: BehaviourReaction<unknown> | undefined,
  ): ReactionRow {
    const next = reaction === undefined ? state : this.state(party, reaction.state);
    const ops = reaction?.outputs.length ? reaction.outputs.map((output) => this.opOf(party, output)) : NONE;
    if (next >= MAX_VALUES || this.events.all.length >= MAX_VALUES) {
      const what = next >= MAX_VALUES ? 'states' : 'different messages';
      throw new GrowsWithoutEnd(
        `${this.idOf(party)} in ${this.stateText(party, state)}, on ${eventText(this.events.at(event))}: there are more than ${MAX_VALUES} ${what}, and they still grow; bound them with a guard, or with \`within\``,
      );
    }
    const [restarts, order] = ops.some(({ kind }) => kind === ARM) ? this.startedBy(ops) : [NONE, NONE];
    const torn = reaction?.torn?.map((each) => this.rowOf(-++this.tornRows, party, state, event, each)) ?? NONE;
    const abandons = reaction?.abandons?.length ? reaction.abandons : NONE;
    return {
      number,
      party,
      state,
      event,
      next,
      isIgnored: reaction === undefined,
      ops,
      restartedTimers: restarts,
      order,
      abandonedPromises: abandons,
      torn,
      fails: reaction?.fails === true,
      leavesNoTrace: reaction?.leavesNoTrace === true,
    };
  }

  /** Computes a row's `restartedTimers` and `order` from its outputs. */
  private startedBy(ops: readonly Op[]): readonly [ReactionRow['restartedTimers'], ReactionRow['order']] {
    const timer = (number: number): NumberedTimer => this.timers.at(number);
    const started = [...new Set(ops.flatMap(({ kind, what }) => (kind === ARM ? what : [])))];
    const stopped = ops.flatMap(({ kind, what }) => (kind === DISARM ? timer(what).slot : []));
    const replacesEarlierStart = ({ stacks, slot }: NumberedTimer): boolean => !stacks || stopped.includes(slot);
    const ordered = started.filter((each) => timer(each).stacks);
    return [
      started.filter((each) => !timer(each).resumes && replacesEarlierStart(timer(each))),
      ordered.flatMap((first) =>
        ordered.flatMap((second): Pair[] => (timer(first).ms < timer(second).ms ? [[first, second]] : [])),
      ),
    ];
  }

  private reaction(party: number, number: number, event: number): BehaviourReaction<unknown> | undefined {
    const { behaviour } = this.parties[party] as ModelledParty;
    if (event === START) return behaviour.start();
    const state = this.states[party]?.at(number);
    if (event > RESTART) return behaviour.react(state, this.events.at(event));
    return behaviour[event === CRASH ? 'crash' : 'restart']?.(state) ?? { state, outputs: [] };
  }

  private opOf(party: number, output: PartyOutput): Op {
    switch (output.type) {
      case 'send':
        return {
          kind: output.isCall === true ? CALL : SEND,
          what: this.message(party, this.party(output.to), this.event(output.event)),
        };
      case 'arm': {
        const { timer: name, ms, event, resumes = false, stacks = false, isNameless } = output;
        return {
          kind: ARM,
          what: this.timer({ party, name, ms, event: this.event(event), resumes, stacks, isNameless }),
        };
      }
      case 'disarm': {
        const what = this.timer({ party, name: output.timer, ms: 0, event: START, resumes: false, stacks: false });
        this.cancelled.add(this.timers.at(what).slot);
        this.refuseCancelOfDoubled(this.timers.at(what));
        return { kind: DISARM, what };
      }
      case 'observe': {
        const { type: _, ...said } = output;
        return { kind: WRITE_LINE, what: this.lineNumberOf(said) };
      }
    }
  }

  lineNumberOf(said: PartyObservation): number {
    return this.lines.number(JSON.stringify(said), () => said);
  }
}
