/**
 * A world is the deterministic core of a simulation: a virtual clock, one agenda of future events, a network, timers and crashes. It knows no
 * protocol, and calls a `Protocol` for each event. It has no randomness of its own: wherever something may go wrong, it asks `Faults` what is
 * due.
 */
import { Agenda } from './agenda.ts';
import { type FaultPoint, type Faults, type NetworkFault, PlannedFaults } from './faults.ts';
import type { Actor, Link, MachineEvent, SimulatedTimer } from './parties.ts';

/** The cause of an event to which no observation has led. */
export const NO_CAUSE = -1;

type WorldEvent<Machine extends Actor, OwnEvent> = Readonly<
  | { kind: 'message'; to: Machine; message: MachineEvent }
  | { kind: 'timer'; timer: SimulatedTimer<Machine>; start: number }
  | { kind: 'restart'; party: Machine['party'] }
  | { kind: 'own'; event: OwnEvent }
>;

/** What the parties do. `OwnEvent` is whatever else the protocol schedules, such as a request that reaches a log. */
export interface Protocol<Machine extends Actor, OwnEvent> {
  /** A message has reached a party that is up. */
  onMessage(to: Machine, message: MachineEvent): void;
  /** A timer is due. It counts as running until the protocol stops it. */
  onTimer(timer: SimulatedTimer<Machine>): void;
  /** The protocol decides what a crash destroys. */
  onCrash(party: Machine['party']): void;
  onRestart(party: Machine['party']): void;
  onEvent(event: OwnEvent): void;
  /** The network has lost or duplicated this message, or a partition has begun with it. */
  onNetworkFault(fault: RecordedNetworkFault, link: Link<Machine>, message: MachineEvent): void;
  /** The world calls this once the parties have reacted to an event. */
  afterEvent?(): void;
  /** The world calls this when nothing but retries is left. The run ends, unless this changes something and returns true. */
  goesOnAtStandstill?(): boolean;
}

/** The protocol is told of these faults, so that it can record them. A delay is not recorded. */
export type RecordedNetworkFault = Exclude<NetworkFault['fault'], 'message delayed'>;

/** Times are in ms. */
export interface WorldRules {
  /** How long a message takes without a fault. */
  readonly latency: number;
  /** No fault begins from this moment on. */
  readonly faultsEndAt: number;
  /** An outage that would last longer is cut short at this moment. */
  readonly outagesEndAt: number;
  /** Once the faults have ended, a run is *quiet*, and ends, if it makes no progress for so long. */
  readonly quietAfter: number;
  readonly maximumSteps: number;
}

type End = 'quiet' | 'too many steps';

export class World<Machine extends Actor, OwnEvent> {
  now = 0;
  faults: Faults = new PlannedFaults();
  /** The protocol counts the events to which it has reacted, and says when one was more than a retry. */
  steps = 0;
  lastProgressAt = 0;
  /** These are the number of observations so far, and the index of the one that has led to whatever happens next. */
  observations = 0;
  cause = NO_CAUSE;
  private readonly rules: WorldRules;
  private readonly protocol: Protocol<Machine, OwnEvent>;
  private readonly agenda: Agenda<WorldEvent<Machine, OwnEvent>>;
  private startedTimers: SimulatedTimer<Machine>[] = [];
  private readonly points = new Map<string, FaultPoint<unknown>>();

  constructor(rules: WorldRules, protocol: Protocol<Machine, OwnEvent>) {
    this.rules = rules;
    this.protocol = protocol;
    this.agenda = new Agenda(rules.latency);
  }

  /** Returns to the moment before a run. One world serves many runs, since building it takes longer than a run does. */
  reset(faults: Faults): void {
    this.faults = faults;
    this.agenda.clear();
    for (const timer of this.startedTimers) timer.reset();
    this.startedTimers = [];
    this.now = 0;
    this.steps = 0;
    this.lastProgressAt = 0;
    this.observations = 0;
    this.cause = NO_CAUSE;
  }

  // ---- the clock ----------------------------------------------------------------------------------------------------

  /** Lets the clock jump from each event to the next, and says why the run has ended. */
  run(): End {
    const end = this.takeEvents();
    this.agenda.clear();
    return end;
  }

  private takeEvents(): End {
    const { agenda, rules, protocol } = this;
    for (let event = agenda.takeNext(); event !== undefined; event = agenda.takeNext()) {
      const standsStill = agenda.dueAt > Math.max(this.lastProgressAt, rules.faultsEndAt) + rules.quietAfter;
      if (standsStill && protocol.goesOnAtStandstill?.() !== true) break;
      if (this.steps >= rules.maximumSteps) return 'too many steps';
      this.now = agenda.dueAt;
      this.cause = agenda.cause;
      this.dispatch(event);
      protocol.afterEvent?.();
    }
    return 'quiet';
  }

  /** Ends the run before its next event, as if it had too many steps. */
  cutShort(): void {
    this.steps = this.rules.maximumSteps;
  }

  private dispatch(due: WorldEvent<Machine, OwnEvent>): void {
    switch (due.kind) {
      case 'message':
        if (!due.to.party.isDown) this.protocol.onMessage(due.to, due.message);
        break;
      case 'timer':
        if (due.timer.isRunning && due.timer.starts === due.start) this.protocol.onTimer(due.timer);
        break;
      case 'restart':
        due.party.isDown = false;
        this.protocol.onRestart(due.party);
        break;
      case 'own':
        this.protocol.onEvent(due.event);
        break;
    }
  }

  schedule(dueAt: number, event: OwnEvent, cause: number = this.latestObservation): void {
    this.agenda.add(dueAt, { kind: 'own', event }, cause);
  }

  startTimer(timer: SimulatedTimer<Machine>, dueAt: number): void {
    if (timer.starts === 0) this.startedTimers.push(timer);
    timer.isRunning = true;
    timer.dueAt = dueAt;
    timer.starts++;
    this.agenda.add(dueAt, { kind: 'timer', timer, start: timer.starts }, this.latestObservation);
  }

  // ---- causes -------------------------------------------------------------------------------------------------------

  get latestObservation(): number {
    return this.observations - 1;
  }

  /** The protocol has recorded an observation, which is the cause of whatever comes next. */
  countObservation(): void {
    this.cause = this.observations;
    this.observations++;
  }

  // ---- faults -------------------------------------------------------------------------------------------------------

  /** The same name always gives the same point. */
  point<Fault>(name: string): FaultPoint<Fault> {
    const point = this.points.getOrInsertComputed(name, () => ({ name, index: this.points.size }));
    return point as FaultPoint<Fault>;
  }

  faultAt<Fault>(point: FaultPoint<Fault>): Fault | undefined {
    return this.now < this.rules.faultsEndAt ? this.faults.dueAt(point) : undefined;
  }

  /** Returns the time at which an outage ends that begins now. */
  endOfOutage(forMs: number): number {
    return Math.min(this.now + forMs, this.rules.outagesEndAt);
  }

  /** A party that crashes gets no messages until its restart. Those that it has sent stay on their way. */
  crashIfDue(party: Machine['party']): void {
    const crash = this.faultAt(party.crashPoint);
    if (crash === undefined) return;
    party.isDown = true;
    this.protocol.onCrash(party);
    if (!party.restarts) return;
    const restartAt = Math.max(this.now + 1, this.endOfOutage(crash.forMs));
    this.agenda.add(restartAt, { kind: 'restart', party }, this.latestObservation);
  }

  // ---- the network --------------------------------------------------------------------------------------------------

  isCut({ from, to }: Link<Machine>): boolean {
    return this.now < from.party.cutOffUntil || this.now < to.party.cutOffUntil;
  }

  send(link: Link<Machine>, message: MachineEvent, cause?: number): 'on its way' | 'lost' {
    const { protocol } = this;
    const { latency } = this.rules;
    const due = this.faultAt(link.point);
    if (due?.fault === 'partition') {
      const sender = link.from.party;
      sender.cutOffUntil = Math.max(sender.cutOffUntil, this.endOfOutage(due.forMs));
      protocol.onNetworkFault(due.fault, link, message);
      return 'lost';
    }
    if (this.isCut(link)) return 'lost';
    switch (due?.fault) {
      case undefined:
        this.deliverIn(latency, link.to, message, cause);
        return 'on its way';
      case 'message delayed':
        this.deliverIn(due.delayMs, link.to, message, cause);
        return 'on its way';
      case 'message duplicated':
        this.deliverIn(due.firstDelayMs ?? latency, link.to, message, cause);
        protocol.onNetworkFault(due.fault, link, message);
        this.deliverIn(latency + due.delayMs, link.to, message, cause);
        return 'on its way';
      case 'message lost':
        protocol.onNetworkFault(due.fault, link, message);
        return 'lost';
    }
  }

  /** Hands a message over after so many ms, past all faults of the network. */
  deliverIn(delayMs: number, to: Machine, message: MachineEvent, cause: number = this.latestObservation): void {
    this.agenda.add(this.now + delayMs, { kind: 'message', to, message }, cause);
  }
}
