/**
 * This file defines who takes part in a run of composites, and what each remembers. A *process* is a coordinator, a sink or the operator. It
 * hosts one *instance* of its state machine for each composite, so a crash affects all of them.
 */
import type { TIME_BOUND_NAMES } from '../../../../model/names.ts';
import type { ChildGroup } from '../../../../model/outputs.ts';
import type { CompositeSide } from '../../../composite/engine-observation-ids.ts';
import type { MachineProgram } from '../../../composite/machine-program.ts';
import { type Crash, crashFaultPointName, type Delay, type FaultPoint } from '../../../simulator/faults.ts';
import { type Actor, type Link, type SimulatedParty, SimulatedTimer } from '../../../simulator/parties.ts';
import { type ClockSkew, FAULT_POINT_NAMES, type LogFault, type PostFault, type PrepareFault } from './fault-points.ts';

/** Stands for the child in an observation that is about the whole composite. */
export const NO_CHILD = -1;

export type TimeBoundName = (typeof TIME_BOUND_NAMES)[number];
/** A set of time bounds (`time-bounds.ts`) has one bit for each. */
export type BoundBits = number;

interface ProcessOptions extends Pick<Process, 'name' | 'role' | 'side' | 'restarts' | 'durations'> {
  readonly timers: readonly string[];
  point<Fault>(name: string): FaultPoint<Fault>;
}

export class Process implements SimulatedParty {
  readonly name: string;
  readonly role: 'coordinator' | 'sink' | 'operator';
  readonly side: CompositeSide;
  readonly restarts: boolean;
  /** This says how long each timer of the draft lasts at this process, in ms. */
  readonly durations: readonly number[];
  /** A process has one instance for each composite. Those of a coordinator are its heads. */
  readonly instances: Instance[] = [];

  readonly crashPoint: FaultPoint<Crash>;
  readonly logCallPoint: FaultPoint<LogFault>;
  readonly logReplyPoint: FaultPoint<Delay>;
  readonly timerPoints: readonly FaultPoint<ClockSkew>[];
  readonly preparePoint: FaultPoint<PrepareFault>;
  readonly postPoint: FaultPoint<PostFault>;

  isDown = false;
  crashes = 0;
  /** Until these two moments, the process reaches no other party, and does not reach the log. */
  cutOffUntil = 0;
  logUnreachableUntil = 0;
  /** This is when the process last restarted, regained the log or got its reply. A time bound gives the process some more time after that moment. */
  lastUnblockedAt = 0;

  constructor({ name, role, side, restarts, durations, timers, point }: ProcessOptions) {
    this.name = name;
    this.role = role;
    this.side = side;
    this.restarts = restarts;
    this.durations = durations;
    /** A plan cannot name the operator, so "operator" in a plan is a child of that name. */
    const inPlans = role === 'operator' ? '' : name;
    this.crashPoint = point(crashFaultPointName(inPlans));
    this.logCallPoint = point(FAULT_POINT_NAMES.logCall(inPlans));
    this.logReplyPoint = point(FAULT_POINT_NAMES.logReply(inPlans));
    this.timerPoints = timers.map((timer) => point(FAULT_POINT_NAMES.timer(inPlans, timer)));
    this.preparePoint = point(FAULT_POINT_NAMES.prepare(inPlans));
    this.postPoint = point(FAULT_POINT_NAMES.post(inPlans));
  }

  reset(): void {
    this.isDown = false;
    this.crashes = 0;
    this.cutOffUntil = 0;
    this.logUnreachableUntil = 0;
    this.lastUnblockedAt = 0;
    for (const instance of this.instances) instance.reset();
  }
}

/** A read or a write of the decision log that is under way. */
export interface LogCall {
  readonly caller: Instance;
  /** This is a read or one of the writes, as `log-accesses.ts` numbers them. */
  readonly access: number;
  readonly fault: LogFault['fault'] | undefined;
  /** A dishonest coordinator makes this write outside its rules. */
  isLie: boolean;
}

type InstanceOptions = Pick<Instance, 'machine' | 'program' | 'party' | 'composite' | 'child' | 'firstState'>;

/** A coordinator is a *head*, which decides, with one *leg* for each child, which exchanges messages with that child. */
export class Instance implements Actor {
  readonly machine: 'head' | 'leg' | 'child' | 'operator';
  readonly program: MachineProgram;
  readonly party: Process;
  readonly composite: Composite;
  /** For a child and its legs, this is the child's index in the act. Otherwise it is `NO_CHILD`. */
  readonly child: number;
  readonly firstState: number;
  readonly timers: readonly SimulatedTimer<Instance>[];
  /** A leg has a link to its child. A child has one to each coordinator, because it cannot tell them apart. */
  readonly links: Link<Instance>[] = [];
  /** Only a head has legs. */
  readonly legs: Instance[] = [];

  state = 0;
  /** The instance still waits for the reply to this call. */
  awaitedCall: LogCall | undefined;
  /** The end of each of these time bounds is scheduled. */
  watchedBounds: BoundBits = 0;
  /** This is true of a head if no fold holds that it handles, and nothing has changed since that was checked. */
  isAtRest = false;
  /** This is true of a child whose own handle is revoked. */
  isRevoked = false;

  constructor({ machine, program, party, composite, child, firstState }: InstanceOptions) {
    this.machine = machine;
    this.program = program;
    this.party = party;
    this.composite = composite;
    this.child = child;
    this.firstState = firstState;
    const hasTimers = machine === 'head' || machine === 'child';
    this.timers = hasTimers ? party.durations.map((_, index) => new SimulatedTimer(this, index)) : [];
  }

  /** Returns the party's name, with that of the composite unless it is the first. */
  get name(): string {
    return this.composite.index === 0 ? this.party.name : `${this.party.name} in ${this.composite.name}`;
  }

  reset(): void {
    this.state = this.firstState;
    this.awaitedCall = undefined;
    this.watchedBounds = 0;
    this.isAtRest = false;
    this.isRevoked = false;
    for (const leg of this.legs) leg.state = leg.firstState;
  }
}

export class Composite {
  readonly index: number;
  readonly name: string;
  readonly children: Instance[] = [];
  /** These are the required children that can prepare. */
  readonly preparing: Instance[] = [];

  /** This is the state of the log's machine for this composite. */
  logState = 0;
  hasCoordinatorWritten = false;
  isHandleRevoked = false;
  /** A legal stop has broken a child's promise, so the assumption A4 does not hold. */
  hadLegalStop = false;

  constructor(index: number, name: string) {
    this.index = index;
    this.name = name;
  }

  add(child: Instance, group: ChildGroup): void {
    this.children.push(child);
    if (group === 'preparing') this.preparing.push(child);
  }

  /** Returns this composite's head at a coordinator, or its child at a sink. */
  instanceAt(party: Process): Instance {
    return party.instances[this.index] as Instance;
  }

  reset(): void {
    this.logState = 0;
    this.hasCoordinatorWritten = false;
    this.isHandleRevoked = false;
    this.hadLegalStop = false;
  }
}
