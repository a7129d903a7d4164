/**
 * The generic engine's discrete-event simulator. `run` takes entries from a queue in virtual time, lets the parties react, injects faults and checks
 * the properties. A run depends only on the model, the scenario and the choices. Saved runs replay their choices, so do not add, remove or reorder a
 * draw. Party p draws at choice point `2 * p`, and the messages to it at `2 * p + 1`. This is hot code.
 *
 * The weight `mishap` is that of the faults which the model declares. The caller sets `recorder` to collect the trace, and `narrator` to be told of
 * each step in words.
 */
import { eventText } from '../../model/system/data.ts';
import type { Choices } from '../run/choices.ts';
import { Counters } from '../run/counters.ts';
import type { Recorder } from '../run/observations/recorder.ts';
import type { PartyState } from '../run/timeline/party-states.ts';
import type { RunOutcome, Simulation } from '../system.ts';
import type { CompiledModel } from './compiled.ts';
import { FaultCountdowns, NETWORK_FAULTS } from './faults.ts';
import { BY_FAULT, BY_ITSELF, BY_MESSAGE, BY_PERMANENT_CRASH, NO_TRACE_LINE } from './narration.ts';
import { RunClock } from './run-clock.ts';
import { DEFAULT_EVENT_DELAY_MS, drawCrashInStep, type RunEvent, runEventsOf } from './run-events.ts';
import { RunJudge } from './run-judge.ts';
import { RunNetwork } from './run-network.ts';
import { RunTimers } from './run-timers.ts';
import type { GenericScenario } from './scenario.ts';
import { ARM, CALL, CRASH, DISARM, type ModelTables, RESTART, SEND, START } from './tables.ts';

/** In a stored scenario without `whereEnabled`, a fault comes at one of eight times that are this many ms apart. */
const SPREAD = 15;

/** The kinds of entries in the queue. COMES_BACK is a restart, HEALS ends a partition, and ECHO is a redelivery. MESSAGE and EVENT must stay the lowest. */
const [MESSAGE, EVENT, TIMER, FAULT, COMES_BACK, HEALS, ECHO] = [0, 1, 2, 3, 4, 5, 6];

export class GenericSimulator implements Simulation {
  /** The names of the choice points: two for each party, one for crashes inside a step, and one for partitions if the model has them. */
  readonly choicePoints: readonly string[];
  readonly violatedAt: ArrayLike<number>;
  recorder: Recorder | undefined;
  narrator: Pick<Recorder, 'stimulus'> | undefined;
  counters: Counters;
  /** For each party, twice its state, plus 1 if it is down. */
  readonly packedStates: Int32Array;

  protected readonly compiled: CompiledModel;
  protected readonly tables: ModelTables;
  private readonly scenario: GenericScenario;
  protected readonly clock: RunClock;
  protected readonly judge: RunJudge;
  private readonly events: readonly RunEvent[];
  private readonly faults: readonly RunEvent[];
  private readonly countdowns: FaultCountdowns;
  private readonly partitions: readonly number[];
  /** For each internal event, the time at which it is due, or -1 unless it is queued. */
  private readonly eventsDue: Float64Array;
  /** How often each fault of the model has been injected. The last entry counts partitions. */
  private readonly faultCounts: Int32Array;
  private readonly timers: RunTimers;
  private readonly network: RunNetwork;
  /** The number of messages and internal events in the queue. */
  private underway = 0;
  /** The index of the trace line that causes the next line, or -1. */
  protected cause = -1;
  /** True once the run has left `within` or exceeded the capacity, which ends it. */
  protected isOutside = false;

  constructor(
    compiled: CompiledModel,
    scenario: GenericScenario,
    clock = new RunClock(scenario, compiled.model.time),
    judge = new RunJudge(compiled),
  ) {
    const { model, tables } = compiled;
    this.compiled = compiled;
    this.tables = tables;
    this.scenario = scenario;
    this.clock = clock;
    this.timers = new RunTimers(tables);
    this.judge = judge;
    this.violatedAt = this.judge.violatedAt;
    this.counters = new Counters(compiled.properties.length);
    this.partitions = model.network.partitions > 0 ? compiled.partitions() : [];
    const network = this.partitions.length > 0 ? ['the network'] : [];
    this.choicePoints = [...tables.actors.flatMap(({ id }) => [id, `to ${id}`]), 'inside a step', ...network];
    this.packedStates = new Int32Array(model.parties.length);
    this.network = new RunNetwork(tables, this.packedStates, (entry, cause) =>
      this.push(
        this.clock.latency(tables.messages.at(entry).to * 2 + 1, () => clock.usualLatency),
        MESSAGE,
        entry,
        cause,
      ),
    );
    const possible = runEventsOf(compiled);
    this.events = possible.filter(({ fault }) => fault < 0);
    this.faults = possible.filter(({ fault }) => fault >= 0);
    this.eventsDue = new Float64Array(this.events.length);
    this.faultCounts = new Int32Array(model.faults.length + 1);
    const faultChoicePoints = [
      ...this.faults.map(({ party }) => party * 2),
      ...network.map(() => this.choicePoints.length - 1),
    ];
    this.countdowns = new FaultCountdowns(faultChoicePoints, scenario.faults.mishap);
  }

  run(choices: Choices): RunOutcome {
    const { clock, judge } = this;
    const { queue } = clock;
    this.begin(choices);
    let isCut = false;
    for (let slot = clock.pop(); slot >= 0 && !this.isOutside; slot = clock.pop()) {
      isCut = clock.stepsTaken >= this.scenario.maximumEvents || !(clock.isInFaultWindow || judge.isWaiting);
      if (isCut) break;
      if (this.tables.model.time !== undefined)
        judge.checkDeadlines(this.packedStates, clock.now, !clock.isInFaultWindow);
      const before = clock.stepsTaken;
      this.cause = queue.cause[slot] as number;
      this.dispatch(queue.kind[slot] as number, queue.firstArgument[slot] as number);
      if (clock.stepsTaken > before) this.checkAndInjectFaults();
      this.queueEnabledEvents();
    }
    this.narrator?.stimulus(clock.now, 'end of run');
    const how = this.isOutside
      ? 'outside'
      : isCut && this.compiled.monitorSetup.endsInRetries !== true
        ? 'cut'
        : 'quiet';
    judge.end(how, this.packedStates, clock.now, this.cause);
    return { violated: judge.violated, events: clock.stepsTaken, quiet: how === 'quiet', hash: judge.hash };
  }

  partyStates(): readonly PartyState[] {
    return this.tables.parties.flatMap(({ id, behaviour }, party) => {
      const state = this.tables.states[party]?.at((this.packedStates[party] as number) >> 1) as number;
      return behaviour.table === undefined ? [] : [{ party: id, table: behaviour.table, state }];
    });
  }

  protected begin(choices: Choices): void {
    const { clock, tables } = this;
    clock.reset(choices, this.counters);
    this.judge.reset(this.recorder, this.counters);
    for (const list of [this.packedStates, this.faultCounts]) list.fill(0);
    this.eventsDue.fill(-1);
    this.timers.reset();
    this.network.reset();
    this.underway = 0;
    this.cause = -1;
    this.isOutside = false;
    this.narrator?.stimulus(0, 'the protocol begins');
    for (const said of this.compiled.monitorSetup.prologue) this.writeLine(tables.lineNumberOf(said));
    if (this.scenario.whereEnabled) this.countdowns.reset(choices);
    /** Without `whereEnabled`, each fault comes at some time or not at all, whether or not it is possible then. */ else
      for (const [index, { party }] of this.faults.entries())
        if (clock.drawsFault(party * 2, 'mishap')) this.push(1 + choices.pick(party * 2, 8) * SPREAD, FAULT, index);
    const begun = this.cause;
    for (let party = 0; party < tables.actors.length; party++) {
      this.cause = begun;
      this.step(party, START, BY_ITSELF);
    }
    this.cause = begun;
    clock.stepsTaken = 0;
    this.checkAndInjectFaults();
    this.queueEnabledEvents();
  }

  /** Checks the current state. Then each enabled fault may be injected, which is a step too. */
  protected checkAndInjectFaults(): void {
    const { countdowns, faults, clock } = this;
    if (!this.isOutside && this.compiled.conditions.within?.holds(this.packedStates) === false) this.leaveWithin();
    if (this.isOutside) return;
    this.judge.checkState(this.packedStates, clock.now);
    if (!this.scenario.whereEnabled || !clock.isInFaultWindow) return;
    for (let slot = 0; slot < faults.length; slot++) {
      const fault = faults[slot] as RunEvent;
      if (!countdowns.isPlanned(slot) || !this.canHappen(fault) || !countdowns.shouldInject(slot)) continue;
      this.cause = this.isNarrated(fault.party) ? -1 : this.judge.observationCount - 1;
      this.takeInternalEvent(fault);
      this.checkAndInjectFaults();
      return;
    }
    const hasRoom =
      (this.faultCounts.at(-1) as number) < this.tables.model.network.partitions && this.network.cutOffParties === 0;
    if (hasRoom && countdowns.isPlanned(faults.length) && countdowns.shouldInject(faults.length)) this.beginPartition();
  }

  /** Queues the waiting messages that their receivers can take by now, and the internal events that have become enabled. */
  protected queueEnabledEvents(): void {
    const { clock, events, eventsDue } = this;
    this.network.requeueDeferred();
    for (let index = 0; index < events.length && !this.isOutside; index++) {
      const event = events[index] as RunEvent;
      if (eventsDue[index] !== -1 || !this.canHappen(event)) continue;
      const { after, party, settlesPromise: isEnding } = event;
      const isTimed = this.tables.model.time !== undefined;
      eventsDue[index] = isTimed ? 0 : clock.now + after;
      const wait = isTimed
        ? clock.drawArbitraryWait(party * 2)
        : (after > DEFAULT_EVENT_DELAY_MS && clock.drawsClockJump(party * 2, after) ? 0 : after) +
          clock.drawExtraDelay(party * 2);
      /** A small random delay lets the possible outcomes of a promise race with each other. */
      this.push(wait + (isEnding ? clock.choices.pick(party * 2, 8) : 0), EVENT, index);
    }
  }

  private canHappen({ party, event, when, fault }: RunEvent): boolean {
    const partyState = this.packedStates[party] as number;
    if ((partyState & 1) === 1) return false;
    if (fault >= 0 && this.faultCounts[fault] === this.tables.model.faults[fault]?.times) return false;
    return (
      (when === undefined || when.holds(this.packedStates)) && !this.tables.row(party, partyState >> 1, event).isIgnored
    );
  }

  private push(after: number, kind: number, a: number, cause = this.judge.observationCount - 1): void {
    if (kind <= EVENT) this.underway++;
    this.clock.push(after, kind, a, 0, cause);
  }

  protected dispatch(kind: number, a: number): void {
    if (kind <= EVENT) this.underway--;
    if (kind === MESSAGE) this.arrive(a);
    else if (kind === TIMER) this.fire(a);
    else if (kind === HEALS) this.heal();
    else if (kind === ECHO) this.redeliver(a);
    else if (kind === COMES_BACK) this.restart(a);
    else {
      const possible = (kind === EVENT ? this.events : this.faults)[a] as RunEvent;
      const due = kind === EVENT ? (this.eventsDue[a] as number) : 0;
      if (kind === EVENT) this.eventsDue[a] = -1;
      if (!this.canHappen(possible)) return;
      if (this.isNarrated(possible.party)) this.cause = -1;
      this.clock.waitUntil(due);
      this.takeInternalEvent(possible);
    }
  }

  // ---- parties ---------------------------------------------------------------------------------------------------------

  private takeInternalEvent({ name, what, party, event, fault }: RunEvent): void {
    if (fault >= 0) this.countFault(fault, NETWORK_FAULTS.length + fault);
    this.narrator?.stimulus(this.clock.now, `${name}: ${this.tables.idOf(party)}`);
    this.step(party, event, what === 'stop' ? BY_PERMANENT_CRASH : fault < 0 ? BY_ITSELF : BY_FAULT);
    if (event === CRASH) this.goDown(party, what);
  }

  private goDown(party: number, what: RunEvent['what']): void {
    (this.packedStates[party] as number) |= 1;
    this.timers.stopAll(party);
    if (what === 'crash') this.push(this.clock.drawOutageLength(party * 2), COMES_BACK, party);
  }

  private restart(party: number): void {
    (this.packedStates[party] as number) &= ~1;
    this.narrator?.stimulus(this.clock.now, `restart: ${this.tables.idOf(party)}`);
    this.step(party, RESTART, BY_ITSELF);
    this.network.release();
  }

  /** Lets a party react to an event, and carries out its outputs. `by` is the cause for the trace: a timer's number, or a constant such as `BY_MESSAGE`. */
  protected step(party: number, event: number, by: number): void {
    const { tables, packedStates: partyStates } = this;
    const fullStep = tables.row(party, (partyStates[party] as number) >> 1, event);
    const crashInStep =
      fullStep.torn.length === 0
        ? undefined
        : drawCrashInStep(fullStep, this.crashesOf(party), this.clock, tables.actors.length * 2);
    const row = crashInStep?.row ?? fullStep;
    this.writeLine(this.compiled.narration.step(row, by, partyStates));
    if (row.isIgnored) return;
    this.clock.stepsTaken++;
    partyStates[party] = row.next << 1;
    for (const { kind, what } of row.ops) {
      if (kind === SEND) this.send(what);
      else if (kind === ARM) this.arm(what);
      else if (kind === DISARM) this.timers.stop(tables.timers.at(what).slot);
      else if (kind !== CALL) this.writeLine(what);
      else {
        const call = tables.messages.at(what);
        if (tables.isObserver(call.to)) this.notifyObserver(call.to, call.event);
        else if (((partyStates[call.to] as number) & 1) === 0) this.step(call.to, call.event, BY_MESSAGE);
      }
    }
    if (row.fails) this.timers.stopAll(party);
    if (row.order.length > 0) this.timers.keepOrder(row.order);
    if (crashInStep === undefined) return;
    this.countFault(crashInStep.crash.fault, NETWORK_FAULTS.length + crashInStep.crash.fault);
    this.goDown(party, crashInStep.crash.what);
  }

  /** Passes an event to an observer. That is no step of the run, so a seed gives the same run with and without observers. */
  private notifyObserver(observer: number, event: number): void {
    const { packedStates: partyStates } = this;
    partyStates[observer] = this.tables.row(observer, (partyStates[observer] as number) >> 1, event).next << 1;
    this.judge.noteObserverEvent(observer);
  }

  private leaveWithin(): void {
    const { outside } = this.counters;
    this.isOutside = true;
    outside.runs++;
    for (const { id, propertyIndex: place } of this.compiled.conditions.violatedOutside(this.packedStates))
      if (this.violatedAt[place] === -1) outside.violations.set(id, (outside.violations.get(id) ?? 0) + 1);
  }

  private crashesOf(party: number): readonly RunEvent[] {
    return this.faults.filter((each) => each.party === party && each.event === CRASH && this.canHappen(each));
  }

  private arm(timer: number): void {
    const { clock } = this;
    const { party, ms } = this.tables.timers.at(timer);
    const cause = this.isNarrated(party) ? this.cause : this.judge.observationCount - 1;
    const { due, number } = this.timers.start(timer, clock.now + clock.drawTimerLength(party * 2, ms), cause);
    const { capacity } = this.scenario;
    if (capacity !== undefined && this.timers.running(timer) > capacity) this.isOutside = true;
    const wait = Math.max(0, due - clock.now);
    this.push(clock.drawsClockJump(party * 2, wait) ? clock.drawExtraDelay(party * 2) : wait, TIMER, number, cause);
  }

  /** Under `timely`, a timer is put off while a message or event is under way. It is also queued again if another timer has to fire first. */
  private fire(start: number): void {
    const { tables, clock } = this;
    const { network, faults, countedTimers, time } = tables.model;
    const started = this.timers.next(start);
    if (started === undefined) return;
    const isHeld = network.timely && this.underway > 0;
    if (isHeld || started.number !== start) this.push(isHeld ? clock.usualLatency : 0, TIMER, start, this.cause);
    if (isHeld) return;
    const { timer } = started;
    const { party, name, event } = tables.timers.at(timer);
    started.isRunning = false;
    this.cause = started.cause;
    const counted = countedTimers?.indexOf(name) ?? -1;
    if (counted >= 0 && !tables.row(party, (this.packedStates[party] as number) >> 1, event).isIgnored)
      this.counters.countInjection(NETWORK_FAULTS.length + faults.length + counted);
    if (time === undefined) clock.waitUntil(started.due);
    this.narrator?.stimulus(clock.now, `timer ${name} fires at ${tables.idOf(party)}`);
    this.step(party, event, timer);
  }

  // ---- the network -----------------------------------------------------------------------------------------------------

  private send(message: number): void {
    const { from, to } = this.tables.messages.at(message);
    const sent = this.isNarrated(from) ? this.cause : undefined;
    const transits = this.clock.drawTransitTimes(to * 2 + 1, this.tables.model.network);
    if (transits.length === 0) this.writeLine(this.compiled.narration.networkFault(message, 'lost'));
    for (let copy = 0; copy < transits.length; copy++) {
      if (copy > 0) this.writeLine(this.compiled.narration.networkFault(message, 'repeated'));
      this.enqueueMessage(message, transits[copy] as number, sent);
    }
    this.cause = sent ?? this.cause;
  }

  private enqueueMessage(message: number, after: number, cause = this.judge.observationCount - 1): void {
    const { capacity } = this.scenario;
    if (capacity !== undefined && this.network.count(message, 1) > capacity) this.isOutside = true;
    this.network.linkOf(message)?.push(message, cause);
    this.push(after, MESSAGE, message, cause);
  }

  private arrive(entry: number): void {
    const { tables, clock } = this;
    const { to } = tables.messages.at(entry);
    const isBlocked = this.network.isBlocked(entry);
    if (isBlocked && !(tables.model.network.loses && clock.choices.pick(to * 2 + 1, 2) === 1)) {
      this.network.hold(entry, this.cause);
      return;
    }
    if (!isBlocked && this.network.defers(entry, this.cause)) return;
    const link = this.network.linkOf(entry);
    const message = link?.shift() ?? entry;
    this.cause = link?.shift() ?? this.cause;
    if (this.scenario.capacity !== undefined) this.network.count(message, -1);
    this.reportArrival(message);
    if (isBlocked) this.writeLine(this.compiled.narration.networkFault(message, 'lost'));
    else this.deliver(message);
  }

  private reportArrival(message: number): void {
    const { tables } = this;
    const { to, event } = tables.messages.at(message);
    this.narrator?.stimulus(this.clock.now, `${eventText(tables.events.at(event))} reaches ${tables.idOf(to)}`);
  }

  protected deliver(message: number): void {
    const { tables, clock, cause } = this;
    const { to, event } = tables.messages.at(message);
    const choicePoint = to * 2 + 1;
    this.step(to, event, BY_MESSAGE);
    if (tables.model.network.redelivers === true && clock.drawsFault(choicePoint, 'duplication'))
      this.push(clock.drawOutageLength(choicePoint), ECHO, message, cause);
  }

  /** A duplicate that cannot arrive now is dropped, as if it had never been made. */
  private redeliver(message: number): void {
    const { to, event } = this.tables.messages.at(message);
    if (this.network.isBlocked(message) || this.tables.defers(to, (this.packedStates[to] as number) >> 1, event))
      return;
    this.reportArrival(message);
    this.writeLine(this.compiled.narration.networkFault(message, 'repeated'));
    this.deliver(message);
  }

  private beginPartition(): void {
    const { clock, partitions } = this;
    const { faults, countedTimers = [] } = this.tables.model;
    const choicePoint = this.choicePoints.length - 1;
    this.network.cutOffParties = partitions[clock.choices.pick(choicePoint, partitions.length)] as number;
    this.countFault(faults.length, NETWORK_FAULTS.length + faults.length + countedTimers.length);
    this.reportPartition();
    this.push(clock.drawOutageLength(choicePoint), HEALS, 0);
  }

  private heal(): void {
    this.network.cutOffParties = 0;
    this.reportPartition();
    this.network.release();
  }

  private reportPartition(): void {
    this.narrator?.stimulus(
      this.clock.now,
      this.network.cutOffParties === 0 ? 'the partition heals' : 'a partition begins',
    );
    this.cause = -1;
    this.writeLine(this.compiled.narration.partition(this.network.cutOffParties));
  }

  protected countFault(budget: number, counter: number): void {
    (this.faultCounts[budget] as number)++;
    this.counters.countInjection(counter);
  }

  /** Says whether the engine writes the party's lines of the trace. A party with `speaks` writes its own. */
  private isNarrated(party: number): boolean {
    return this.tables.parties[party]?.speaks !== true;
  }

  private writeLine(line: number): void {
    if (line === NO_TRACE_LINE) return;
    this.judge.checkLine(line, this.clock.now, this.cause);
    this.cause = this.judge.observationCount - 1;
  }
}
