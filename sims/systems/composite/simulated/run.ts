/**
 * A `CompositeRun` sets the parties of an act up in a world, and holds all that the steps of a run share. The other files of this folder are functions
 * that take it. It is built once for an act and a scenario, and `reset` prepares it for the next run.
 */
import { foldsOfDraft, NOTHING_TO_POST } from '../../../../model/composite/coordinator.ts';
import { minPostsOf, parseJoinRule } from '../../../../model/composite/join-rule.ts';
import { initialStateOfChild } from '../../../../model/composite/machines.ts';
import { PROMISED } from '../../../../model/composite/promise-status.ts';
import { type ChildGroup, childGroupsOfOrder } from '../../../../model/outputs.ts';
import { type Act, compositeName, groupOf } from '../../../composite/act.ts';
import type { CompiledDraft } from '../../../composite/compiled-draft.ts';
import {
  type CompositeSide,
  type EngineObservationIds,
  engineObservationIdsOf,
  SECOND_COORDINATOR_NAME,
  SIDE,
} from '../../../composite/engine-observation-ids.ts';
import { OUTSIDE_FAULT_STIMULI, type OutsideFaultClass } from '../../../composite/faults.ts';
import type { CompositeScenario } from '../../../composite/scenario.ts';
import { type Delay, type FaultPoint, type Faults, messageFaultPointName } from '../../../simulator/faults.ts';
import type { MachineEvent } from '../../../simulator/parties.ts';
import { type Protocol, World } from '../../../simulator/world.ts';
import type { Simulation } from '../../../system.ts';
import { FAULT_POINT_NAMES, type OutsideFault } from './fault-points.ts';
import { Folds } from './folds.ts';
import { type MachineEvents, machineEventsOf } from './machine-events.ts';
import { ObservationBuffer } from './observation-buffer.ts';
import { type ProgressAndBoundLookup, progressAndBoundLookupOf } from './observation-meanings.ts';
import { Composite, Instance, type LogCall, NO_CHILD, Process, type TimeBoundName } from './parties.ts';
import { type Timing, timingOf } from './timing.ts';

/** A source injects one class of faults from outside, such as revocations. The run asks `waitPoint` when the next comes, and `point` what it is. */
export interface OutsideSource {
  readonly faultClass: OutsideFaultClass;
  readonly waitPoint: FaultPoint<Delay>;
  readonly point: FaultPoint<OutsideFault>;
}

/**
 * These events happen besides the world's messages, timers and restarts. A faulty log first reads and then `writes late`. A `bound` is a time limit
 * of the specification. In a `sweep`, an operator tries to abort an old composite.
 */
export type CompositeEvent = Readonly<
  | { kind: 'start'; head: Instance }
  | { kind: 'log request arrives' | 'log writes late'; call: LogCall }
  | { kind: 'log reply arrives'; call: LogCall; reply: number }
  | { kind: 'log outage ends'; party: Process }
  | { kind: 'outside fault'; source: OutsideSource }
  | { kind: 'bound is due'; instance: Instance; bound: TimeBoundName }
  | { kind: 'sweep'; composite: Composite }
  | { kind: 'of an added role'; take(): void }
>;

/** Runs the roles that a draft's file adds to one composite. */
export interface Additions {
  /** Whether the role `logClient` replaces the log. */
  readonly hasLogClient: boolean;
  /** `message` is an index into `CompiledDraft.addressed`. */
  sendFrom(sender: Instance, message: number): void;
  askLogClient(call: LogCall): void;
}

type Listeners = Pick<Simulation, 'counters' | 'recorder' | 'narrator'>;

export class CompositeRun {
  readonly compiled: CompiledDraft;
  readonly rules: CompiledDraft['draft']['rules'];
  readonly act: Act;
  readonly scenario: CompositeScenario;
  readonly timing: Timing;
  readonly world: World<Instance, CompositeEvent>;
  readonly listeners: Listeners;
  /** These are the numbers of the events that the simulator gives to the machines. */
  readonly events: MachineEvents;
  /** These are the ids of the observations that the simulator makes itself. */
  readonly simulatorObservationIds: EngineObservationIds;
  /** This says which observations count as progress, and which start a time bound. */
  readonly progressAndBounds: ProgressAndBoundLookup;
  readonly folds: Folds;
  /** This keeps the run's observations, until the monitors check them at its end. */
  readonly observationBuffer: ObservationBuffer;

  /** Whether the scenario has made the last child optional. It does so only under the join rule ALL_REQUIRED. */
  readonly isLastOptional: boolean;
  /** Each child has its group at its index. */
  readonly groups: readonly ChildGroup[];
  /** By the index of a composite: the roles and properties that the draft's file adds, if any. */
  additions: readonly Additions[] = [];
  private readonly addressees: (readonly number[] | undefined)[] = [];
  /** The parties are the coordinator, the sinks, the second coordinator and the operator, in this order. */
  readonly parties: Process[] = [];
  readonly coordinator: Process;
  readonly sinks: readonly Process[];
  readonly secondCoordinator: Process;
  readonly operator: Process;
  /** These are the one or two coordinators that take part in this scenario. */
  readonly coordinators: readonly Process[];
  readonly composites: readonly Composite[];
  /** The run asks here how much later a second composite or a second coordinator starts. */
  readonly laterStartPoint: FaultPoint<Delay>;
  readonly outsideSources: readonly OutsideSource[];
  private readonly promisesNeeded: number;

  /** Some party will never reach the log again. */
  isLogGone = false;
  /** Some timer has run slow, so no time bound is checked in this run. */
  hasSlowClock = false;
  /** This is the index of the child that the operator's current intervention is about. */
  operatorTarget = 0;

  constructor(
    compiled: CompiledDraft,
    act: Act,
    scenario: CompositeScenario,
    owner: Protocol<Instance, CompositeEvent> & Listeners,
  ) {
    this.compiled = compiled;
    this.rules = compiled.draft.rules;
    this.act = act;
    this.scenario = scenario;
    this.timing = timingOf(act, scenario, compiled.draft.written?.timers);
    const { latency, faultsEndAt, quietWindow } = this.timing;
    this.world = new World(
      {
        latency,
        faultsEndAt,
        outagesEndAt: faultsEndAt,
        quietAfter: quietWindow,
        maximumSteps: scenario.maximumEvents,
      },
      owner,
    );
    this.listeners = owner;
    this.events = machineEventsOf(compiled);
    this.simulatorObservationIds = engineObservationIdsOf(compiled);
    this.progressAndBounds = progressAndBoundLookupOf(compiled);
    this.observationBuffer = new ObservationBuffer(compiled, scenario.composites, act.children.length);

    const declaredGroups = act.children.map(groupOf);
    // A first and a last child with machines of their own must both remain required.
    const fewestRequired = Math.max(1, Object.keys(compiled.draft.written?.starts ?? {}).length);
    this.isLastOptional = scenario.optional && act.joinRule === 'ALL_REQUIRED' && act.children.length > fewestRequired;
    this.groups = this.isLastOptional ? declaredGroups.with(-1, 'optional') : declaredGroups;
    const joinRule = parseJoinRule(act.joinRule) ?? { kind: 'ALL_REQUIRED' };
    this.promisesNeeded = minPostsOf(joinRule, this.preparingCount);
    this.folds = new Folds(compiled, foldsOfDraft(compiled.draft, joinRule), this.groups);

    this.coordinator = this.addParty('coordinator', 'coordinator', SIDE.coordinator);
    this.sinks = act.children.map(({ child }) => this.addParty(child, 'sink', SIDE.child));
    this.secondCoordinator = this.addParty(SECOND_COORDINATOR_NAME, 'coordinator', SIDE.secondCoordinator);
    this.operator = this.addParty('operator', 'operator', SIDE.operator);
    this.coordinators = [this.coordinator, this.secondCoordinator].slice(0, scenario.coordinators);
    this.composites = Array.from({ length: scenario.composites }, (_, index) => this.addComposite(index));
    this.laterStartPoint = this.world.point(FAULT_POINT_NAMES.laterStart);
    this.outsideSources = (Object.keys(OUTSIDE_FAULT_STIMULI) as OutsideFaultClass[]).map((faultClass) => ({
      faultClass,
      waitPoint: this.world.point(FAULT_POINT_NAMES.waitFor(faultClass)),
      point: this.world.point(FAULT_POINT_NAMES.outside(faultClass)),
    }));
  }

  reset(faults: Faults): void {
    this.world.reset(faults);
    this.listeners.recorder?.clear();
    for (const party of this.parties) party.reset();
    for (const composite of this.composites) composite.reset();
    this.isLogGone = false;
    this.hasSlowClock = false;
    this.operatorTarget = 0;
  }

  /** Names the event that happens now. It is undefined unless a reader wants that, so `nameStep?.(…)` builds no string in vain. */
  get nameStep(): ((what: string) => void) | undefined {
    return this.listeners.narrator === undefined ? undefined : this.tellNarrator;
  }

  private readonly tellNarrator = (what: string): void => this.listeners.narrator?.stimulus(this.world.now, what);

  /** A head gives an order to several legs at once. Returns the indexes of the children whose legs get it. */
  addresseesOf(order: MachineEvent): readonly number[] {
    this.addressees[order] ??= this.childrenIn(childGroupsOfOrder(this.compiled.leg.events[order]?.type as string));
    return this.addressees[order];
  }

  hasTag(child: Instance, tag: string): boolean {
    return this.compiled.child.tags[child.state]?.has(tag) === true;
  }

  hasPromised(child: Instance): boolean {
    return this.hasTag(child, PROMISED) || this.hasTag(child, NOTHING_TO_POST);
  }

  /** Whether enough children have promised for the join rule: all that can prepare, or fewer for a quorum. */
  haveEnoughPromised({ preparing }: Composite): boolean {
    return preparing.filter((child) => this.hasPromised(child)).length >= this.promisesNeeded;
  }

  private childrenIn(groups: readonly ChildGroup[]): readonly number[] {
    return [...this.groups.keys()].filter((childIndex) => groups.includes(this.groups[childIndex] as ChildGroup));
  }

  private get preparingCount(): number {
    return this.childrenIn(['preparing']).length;
  }

  private addParty(name: string, role: Process['role'], side: CompositeSide): Process {
    const party = new Process({
      name,
      role,
      side,
      restarts: role === 'sink' || this.scenario.coordinatorReturns,
      timers: this.compiled.timers,
      durations: this.timing.durations[this.parties.length] ?? [],
      point: (pointName) => this.world.point(pointName),
    });
    this.parties.push(party);
    return party;
  }

  private addComposite(index: number): Composite {
    const { programs, draft } = this.compiled;
    const composite = new Composite(index, compositeName(this.act, index));
    const instanceOf = (machine: Instance['machine'], party: Process, child = NO_CHILD, firstState = 0): Instance =>
      new Instance({ machine, program: programs[machine], party, composite, child, firstState });

    for (const party of [this.coordinator, this.secondCoordinator]) party.instances.push(instanceOf('head', party));
    this.operator.instances.push(instanceOf('operator', this.operator));
    for (const [childIndex, sink] of this.sinks.entries()) {
      const child = instanceOf('child', sink, childIndex, initialStateOfChild(draft, childIndex, this.preparingCount));
      sink.instances.push(child);
      composite.add(child, this.groups[childIndex] as ChildGroup);
      for (const coordinator of this.coordinators) {
        const leg = instanceOf('leg', coordinator, childIndex);
        composite.instanceAt(coordinator).legs.push(leg);
        this.connect(leg, child);
        this.connect(child, leg);
      }
    }
    return composite;
  }

  private connect(from: Instance, to: Instance): void {
    from.links.push({
      from,
      to,
      point: this.world.point(messageFaultPointName(`${from.party.name} -> ${to.party.name}`)),
    });
  }
}
