/**
 * The discrete-event simulator for sagas. It runs an assembly in virtual time, with the same tables, facts and messages as the model checker. A run
 * depends only on the assembly, the scenario and the choices, so do not add, remove or reorder a draw: saved runs replay them.
 *
 * The parties are numbered: the head, a leg for each step, a child for each step, and the operator. Party p draws at choice point `2 * p`, and the
 * messages to it at `2 * p + 1`. A `place` is a step's index, or -1. A *fold* is an event that the head gets while a fact about all steps holds.
 */
import { MachineRefused, type MachineTable } from '../../../model/machine/table.ts';
import type { ObservationBody } from '../../../model/observation.ts';
import type { CompositeMessage, Output } from '../../../model/outputs.ts';
import type { ChildKind } from '../../../sims/model-checker/assembly.ts';
import type { ObservationSource } from '../../../sims/model-checker/observer.ts';
import { Facts } from '../../../sims/model-checker/state/facts.ts';
import { MAX_TRIGGERS_PER_STEP } from '../../../sims/model-checker/successors/triggers.ts';
import { type Choices, TOTAL_WEIGHT } from '../../../sims/run/choices.ts';
import { EventQueue } from '../../../sims/run/clock/event-queue.ts';
import { drawDuration, Timers } from '../../../sims/run/clock/timers.ts';
import { Counters } from '../../../sims/run/counters.ts';
import { OnlineMonitors } from '../../../sims/run/observations/online-monitors.ts';
import type { Recorder } from '../../../sims/run/observations/recorder.ts';
import type { PartyState } from '../../../sims/run/timeline/party-states.ts';
import type { RunOutcome, Simulation } from '../../../sims/system.ts';
import { MESSAGE_FAULTS, type TimedFaults, type TimedScenario } from './scenario.ts';
import type { SagaInternalEvent, SagaPart, SagaParty, SagaTables, SimulatorInput } from './timed.ts';

/** How long a message takes, and how soon something happens by itself by default, in ms. */
const LATENCY = 10;
const SOON = 20;
/** A planned fault comes at one of eight times that are this many ms apart. */
const SPREAD = 25;

/** The kinds of entries in the queue. */
const TO_CHILD = 0;
const TO_LEG = 1;
const INTERNAL_EVENT = 2;
const TIMER = 3;

const LOST: ObservationBody = { type: 'fault', fault: 'message lost' };
const REPEATED: ObservationBody = { type: 'fault', fault: 'message repeated' };

export class TimedSimulator implements Simulation {
  readonly choicePoints: readonly string[];
  readonly violatedAt: ArrayLike<number>;
  counters: Counters;
  recorder: Recorder | undefined;
  narrator: Pick<Recorder, 'stimulus'> | undefined;

  private readonly timed: SimulatorInput;
  private readonly scenario: TimedScenario;
  private readonly listener: OnlineMonitors;
  private readonly queue = new EventQueue();
  private readonly tables: SagaTables;
  private readonly kinds: readonly ChildKind[];
  private readonly parties: readonly SagaParty[];
  private readonly states: Int32Array;
  private readonly facts: Facts;
  private readonly folds: readonly { readonly bit: number; readonly event: number }[];
  /** The internal events, by party, and then in the order of the assembly. */
  private readonly internalEvents: readonly SagaInternalEvent[];
  /** For each internal event, 1 while it is queued. */
  private readonly coming: Uint8Array;
  /** The timers, with one slot for each party and timer. */
  private readonly timers: Timers;
  private readonly orders = new Map<string, { readonly event: number; readonly legs: readonly number[] }>();
  private readonly messages: CompositeMessage[] = [];
  private readonly messageNumbers = new Map<string, number>();
  /** For each step, the bits of the facts' tests that it passes. Index 0 is not used. */
  private readonly classes: number[];
  private readonly places: Int32Array;
  /** One bit for each fact that holds. */
  private holding = 0;
  private choices: Choices = { pick: () => 0 };
  private now = 0;
  private cause = -1;
  private taken = 0;

  constructor(timed: SimulatorInput, scenario: TimedScenario) {
    const { assembly, names } = timed;
    const { children, kinds = [] } = assembly;
    this.timed = timed;
    this.scenario = scenario;
    this.listener = new OnlineMonitors(timed.jointMonitor, timed.observationIds, 1, children);
    this.violatedAt = this.listener.violatedAt;
    this.counters = new Counters(timed.jointMonitor.monitors.length);
    this.tables = timed.tables;
    this.kinds = kinds;
    this.parties = [
      { part: 'head', place: -1, name: names.head },
      ...names.children.map((name, place): SagaParty => ({ part: 'leg', place, name: `${names.head} for ${name}` })),
      ...names.children.map((name, place): SagaParty => ({ part: 'child', place, name })),
      ...(assembly.operator === undefined ? [] : [{ part: 'operator', place: -1, name: names.operator } as const]),
    ];
    this.choicePoints = [...this.parties.flatMap(({ name }) => [name, `to ${name}`]), 'further fates'];
    this.states = new Int32Array(this.parties.length);
    this.facts = new Facts(
      assembly.facts,
      kinds.map(({ group }) => group),
    );
    this.folds = assembly.triggers.map(({ fact, event }) => ({
      bit: 1 << this.facts.indexOf(fact),
      event: this.tableOf('head').event(event),
    }));
    this.internalEvents = [...this.parties.keys()].flatMap((party) => this.internalEventsOf(party));
    this.coming = new Uint8Array(this.internalEvents.length);
    this.timers = new Timers(this.parties.length * assembly.timers.length);
    this.classes = Array.from({ length: children + 1 }, () => 0);
    this.places = Int32Array.from({ length: children + 1 }, (_, place) => place);
  }

  run(choices: Choices): RunOutcome {
    this.reset(choices);
    let quiet = true;
    for (let slot = this.queue.pop(); slot >= 0; slot = this.queue.pop()) {
      if (this.taken >= this.scenario.maximumEvents) {
        quiet = false;
        break;
      }
      this.now = this.queue.time;
      this.cause = this.queue.cause[slot] as number;
      const kind = this.queue.kind[slot] as number;
      if (kind === TIMER)
        this.fire(this.queue.firstArgument[slot] as number, this.queue.secondArgument[slot] as number);
      else this.dispatch(kind, this.queue.firstArgument[slot] as number, this.queue.secondArgument[slot] as number);
      this.queueEnabledEvents();
    }
    this.narrator?.stimulus(this.now, 'end of run');
    if (quiet) this.feedMonitors(this.timed.end, -1);
    const { violated, hash } = this.listener;
    return { violated, events: this.taken, quiet, hash };
  }

  /** Returns the parties' states. A leg is no party of a report, and its changes are among the observations. */
  partyStates(): readonly PartyState[] {
    return this.parties.flatMap(({ part, name }, index) =>
      part === 'leg' ? [] : [{ party: name, table: this.tableOf(part), state: this.states[index] as number }],
    );
  }

  private reset(choices: Choices): void {
    this.choices = choices;
    this.listener.reset(this.recorder, this.counters);
    this.queue.clear();
    this.states.fill(0);
    this.coming.fill(0);
    this.timers.reset();
    this.now = 0;
    this.cause = -1;
    this.taken = 0;
    this.narrator?.stimulus(0, 'it begins');
    this.feedMonitors(this.timed.assembly.observer.prologue, -1);
    this.updateFacts();
    this.planFaults();
    this.queueEnabledEvents();
  }

  private internalEventsOf(party: number): readonly SagaInternalEvent[] {
    const { part, place } = this.parties[party] as SagaParty;
    const { assembly, after, ignorable } = this.timed;
    const faultNames = assembly.spontaneous.filter(({ budget }) => budget !== undefined).map(({ name }) => name);
    return assembly.spontaneous
      .filter(
        ({ at, of }) =>
          part === at && (of === undefined || place < 0 || of.includes((this.kinds[place] as ChildKind).group)),
      )
      .map(({ name, event, when, budget }) => ({
        party,
        event: event === undefined ? null : this.tableOf(part).event(event),
        when: when === undefined ? 0 : 1 << this.facts.indexOf(when),
        isFault: budget !== undefined,
        fault: MESSAGE_FAULTS.length + faultNames.indexOf(name),
        isIgnorable: budget !== undefined && ignorable.includes(budget),
        after: after[name] ?? SOON,
        name,
      }));
  }

  /** Queues each fault, such as a restart, for some moment or not at all. The scenario's `mishap` is the weight of that draw. */
  private planFaults(): void {
    for (const [index, { party, isFault }] of this.internalEvents.entries()) {
      if (!isFault || !this.drawsFault(party * 2, 'mishap')) continue;
      this.push(1 + this.choices.pick(party * 2, 8) * SPREAD + this.drawDelay(party * 2), INTERNAL_EVENT, party, index);
    }
  }

  /** Queues the internal events that have become possible. */
  private queueEnabledEvents(): void {
    for (let index = 0; index < this.internalEvents.length; index++) {
      const each = this.internalEvents[index] as SagaInternalEvent;
      if (each.isFault || this.coming[index] === 1 || !this.canHappen(each)) continue;
      this.coming[index] = 1;
      this.push(each.after + this.drawDelay(each.party * 2), INTERNAL_EVENT, each.party, index);
    }
  }

  private canHappen({ party, event, when }: SagaInternalEvent): boolean {
    return event !== null && (when === 0 || (this.holding & when) !== 0) && !this.ignores(party, event);
  }

  private tableOf(part: SagaPart): MachineTable {
    const table = this.tables[part];
    if (table === undefined) throw new RangeError(`no machine is the ${part}`);
    return table;
  }

  private ignores(party: number, event: number): boolean {
    const table = this.tableOf((this.parties[party] as SagaParty).part);
    return table.ignored[table.row(this.states[party] as number, event)] === 1;
  }

  // ---- choices and the queue -------------------------------------------------------------------------------------------

  /** Draws whether a fault happens. The highest choices mean a fault, so that shrinking, which lowers choices, removes faults. */
  private drawsFault(choicePoint: number, fault: keyof TimedFaults): boolean {
    const weight = this.scenario.faults[fault];
    const isDrawn = weight > 0 && this.choices.pick(choicePoint, TOTAL_WEIGHT) >= TOTAL_WEIGHT - weight;
    /** A fault with a budget is only planned here, and is counted when it comes. */
    if (isDrawn && fault !== 'mishap') this.counters.countInjection(MESSAGE_FAULTS.indexOf(fault));
    return isDrawn;
  }

  private drawDelay(choicePoint: number): number {
    const { delays } = this.scenario;
    return this.drawsFault(choicePoint, 'delay')
      ? (delays[this.choices.pick(choicePoint, delays.length)] as number)
      : 0;
  }

  private push(after: number, kind: number, party: number, what: number): void {
    this.queue.push(this.now + after, kind, party, what, this.listener.observationCount - 1);
  }

  private dispatch(kind: number, party: number, what: number): void {
    const { assembly } = this.timed;
    const { name, part, place } = this.parties[party] as SagaParty;
    if (kind === INTERNAL_EVENT) {
      const each = this.internalEvents[what] as SagaInternalEvent;
      if (!each.isFault) this.coming[what] = 0;
      const isTaken = this.canHappen(each);
      if (each.isFault && (isTaken || each.isIgnorable)) this.counters.countInjection(each.fault);
      if (each.event === null || !isTaken) return;
      this.narrator?.stimulus(this.now, `${each.name} (${name})`);
      this.step(party, each.event);
      return;
    }
    const message = this.messages[what] as CompositeMessage;
    const outcomes =
      kind === TO_LEG
        ? assembly.eventsAtLeg(message)
        : assembly.eventsAtChild(message, this.kinds[place] as ChildKind, false);
    const event = this.fateAmong(outcomes, party * 2 + 1);
    if (event === undefined) return;
    this.narrator?.stimulus(this.now, `${message.type} reaches ${name}`);
    this.step(party, this.tableOf(part).event(event));
  }

  /** Draws the event as which a message arrives. The first is the usual one, and the scenario's `fate` is the weight of any other. */
  private fateAmong<Event extends object>(all: readonly Event[], choicePoint: number): Event | undefined {
    if (all.length < 2 || !this.drawsFault(choicePoint, 'fate')) return all[0];
    const apart = all.filter(this.timed.hasOwnChoicePoint);
    const others = all.slice(1).filter((each) => !apart.includes(each));
    const place = apart.length === 0 ? 0 : this.choices.pick(this.choicePoints.length - 1, all.length - 1);
    return apart[place - others.length] ?? others[this.choices.pick(choicePoint, others.length)];
  }

  private fire(slot: number, start: number): void {
    if (!this.timers.fire(slot, start)) return;
    const { timers, observer } = this.timed.assembly;
    const [party, timer] = [Math.floor(slot / timers.length), slot % timers.length];
    const { name, part, place } = this.parties[party] as SagaParty;
    this.narrator?.stimulus(this.now, `timer ${timers[timer]} fires at ${name}`);
    this.observeForStep(observer.fired(place < 0 ? 'head' : 'child', timer), place);
    this.step(party, this.tableOf(part).event({ type: `TIMER.${timers[timer]}` }));
  }

  private setTimer(party: number, output: Extract<Output, { readonly type: 'arm' | 'disarm' }>): void {
    const { assembly, durations } = this.timed;
    const slot = party * assembly.timers.length + assembly.timers.indexOf(output.timer);
    if (output.type === 'disarm') {
      this.timers.disarm(slot);
      return;
    }
    const resumed = output.mode === 'resume' ? this.timers.resumedAt(slot, this.now) : undefined;
    const at = resumed ?? this.now + (durations.get(output.timer) ?? drawDuration(this.choices, party * 2));
    this.push(at - this.now, TIMER, slot, this.timers.arm(slot, at));
  }

  // ---- machines --------------------------------------------------------------------------------------------------------

  /** Lets one party react. Then the head reacts to the facts about all steps, until it has nothing more to do. */
  private step(party: number, event: number): void {
    if (!this.react(party, event)) return;
    this.taken++;
    for (let fold = this.fold(), folds = 0; fold >= 0; fold = this.fold(), folds++) {
      if (folds === MAX_TRIGGERS_PER_STEP) throw this.endlessReaction(fold);
      this.taken++;
      this.react(0, fold);
    }
  }

  private endlessReaction(event: number): MachineRefused {
    const head = this.tableOf('head');
    const reaction = head.rowName(head.row(this.states[0] as number, event));
    return new MachineRefused(
      `${head.role}: it never comes to rest in ${reaction}; that reaction, or the order that it gives, must change a state`,
    );
  }

  private fold(): number {
    this.updateFacts();
    return this.folds.find(({ bit, event }) => (this.holding & bit) !== 0 && !this.ignores(0, event))?.event ?? -1;
  }

  /** Computes anew which facts hold. */
  private updateFacts(): void {
    const { children } = this.timed.assembly;
    for (let place = 0; place < children; place++) {
      const leg = this.tableOf('leg').tags[this.states[1 + place] as number];
      const child = this.tableOf('child').tags[this.states[1 + children + place] as number];
      const has = (tag: string) => leg?.has(tag) === true || child?.has(tag) === true;
      this.classes[place + 1] = this.facts.testsPassedBy(has, this.kinds[place]?.group);
    }
    this.holding = this.facts.holdingIn(this.places, this.classes);
  }

  private react(party: number, event: number): boolean {
    const table = this.tableOf((this.parties[party] as SagaParty).part);
    const row = table.receive(this.states[party] as number, event);
    if (table.ignored[row] === 1) return false;
    this.states[party] = table.next[row] as number;
    for (const output of table.outputs[row] as readonly Output[]) this.carryOut(party, output);
    return true;
  }

  private carryOut(party: number, output: Output): void {
    const { part, place } = this.parties[party] as SagaParty;
    switch (output.type) {
      case 'observe':
        this.observe(part, output.observation, place);
        return;
      case 'tell': {
        const { event, legs } = this.orderOf(output.order);
        for (const leg of legs) this.react(leg, event);
        return;
      }
      case 'send':
        this.send(part === 'leg' ? TO_CHILD : TO_LEG, place, output.message);
        return;
      case 'arm':
      case 'disarm':
        this.setTimer(party, output);
        return;
      default:
        throw new TypeError(`the plain loop has no output ${output.type}`);
    }
  }

  private orderOf(order: string): { readonly event: number; readonly legs: readonly number[] } {
    const known = this.orders.get(order);
    if (known !== undefined) return known;
    const groups = this.timed.assembly.recipientsOf(order);
    const legs = this.kinds.flatMap(({ group }, place) => (groups.includes(group) ? [1 + place] : []));
    const found = { event: this.tableOf('leg').event({ type: order }), legs };
    this.orders.set(order, found);
    return found;
  }

  private send(kind: number, place: number, message: CompositeMessage): void {
    const to = 1 + place + (kind === TO_CHILD ? this.timed.assembly.children : 0);
    const choicePoint = to * 2 + 1;
    if (this.drawsFault(choicePoint, 'loss')) {
      this.observe('engine', LOST, place);
      return;
    }
    const number = this.numberOf(message);
    this.push(LATENCY + this.drawDelay(choicePoint), kind, to, number);
    if (!this.drawsFault(choicePoint, 'duplication')) return;
    this.observe('engine', REPEATED, place);
    this.push(LATENCY * 2 + this.drawDelay(choicePoint), kind, to, number);
  }

  private numberOf(message: CompositeMessage): number {
    const key = JSON.stringify(message);
    const known = this.messageNumbers.get(key) ?? this.messages.push(message) - 1;
    this.messageNumbers.set(key, known);
    return known;
  }

  // ---- observations ----------------------------------------------------------------------------------------------------

  private observe(speaker: ObservationSource, body: ObservationBody, place: number): void {
    this.observeForStep(this.timed.assembly.observer.emitted(speaker, 0, body, place >= 0), place);
  }

  private observeForStep(observationId: number, place: number): void {
    const { observer } = this.timed.assembly;
    this.feedMonitors(
      place < 0 ? observationId : observer.forGroup(observationId, (this.kinds[place] as ChildKind).group),
      place,
    );
  }

  private feedMonitors(observationId: number, place: number): void {
    this.listener.observe(observationId, 0, place, this.now, this.cause);
    this.cause = this.listener.observationCount - 1;
  }
}
