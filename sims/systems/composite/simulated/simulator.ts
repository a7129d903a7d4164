/**
 * This class simulates composites. The world calls its `on…` methods for each event, crash and restart, and they hand the work to the other
 * files of this folder. A run is a function of the draft, the act, the scenario and the faults, and of nothing else.
 */
import { TIME_BOUND_NAMES } from '../../../../model/names.ts';
import { type Act, whyNotSimulable } from '../../../composite/act.ts';
import type { CompiledDraft } from '../../../composite/compiled-draft.ts';
import type { CompositeScenario } from '../../../composite/scenario.ts';
import type { Choices } from '../../../run/choices.ts';
import { Counters } from '../../../run/counters.ts';
import type { PartyState } from '../../../run/timeline/party-states.ts';
import type { Faults } from '../../../simulator/faults.ts';
import type { Link, MachineEvent, SimulatedTimer } from '../../../simulator/parties.ts';
import type { FinishedRun, PlannableSimulation } from '../../../simulator/plan-language.ts';
import { NO_CAUSE, type Protocol, type RecordedNetworkFault } from '../../../simulator/world.ts';
import type { RunOutcome, Simulation } from '../../../system.ts';
import {
  endOutage,
  finishDelayedWrite,
  type LogReplyIndex,
  ownerOfRegister,
  replyArrives,
  replyToMachine,
  requestArrives,
} from './decision-log.ts';
import { DrawnCompositeFaults } from './drawn-faults.ts';
import { deliverToChild, deliverToLeg } from './messages.ts';
import { observe, observeAtInstance } from './observations.ts';
import { injectOutsideFault } from './outside-faults.ts';
import { type Composite, type Instance, type LogCall, NO_CHILD, type Process, type TimeBoundName } from './parties.ts';
import { stepAndReactToFolds, stepMachineInstance } from './reactions.ts';
import { type CompositeEvent, CompositeRun } from './run.ts';
import { beginRun, endRun, issuedObservationIdOf } from './start-and-end.ts';
import { hasBoundPassed, startTimeBound } from './time-bounds.ts';

const OBSERVATIONS_OF_FAULTS = {
  partition: 'cutOff',
  'message lost': 'lost',
  'message duplicated': 'repeated',
} as const;

export class Simulator implements PlannableSimulation, Protocol<Instance, CompositeEvent> {
  readonly compiled: CompiledDraft;
  readonly act: Act;
  readonly scenario: CompositeScenario;
  readonly violatedAt: Int32Array;
  counters: Counters;
  recorder: Simulation['recorder'];
  narrator: Simulation['narrator'];
  /** This object has the state of the run, and is reused for the next one. */
  protected readonly current: CompositeRun;
  /** This is the id of each composite's first observation. */
  private readonly issuedId: number;
  private knownDrawnFaults: DrawnCompositeFaults | undefined;

  constructor(compiled: CompiledDraft, act: Act, scenario: CompositeScenario) {
    const problem = whyNotSimulable(act, compiled.draft.rules.profile);
    if (problem !== undefined) throw new RangeError(`${problem.pointer}: ${problem.reason}`);
    this.compiled = compiled;
    this.act = act;
    this.scenario = scenario;
    this.counters = new Counters(compiled.monitors.length);
    this.current = new CompositeRun(compiled, act, scenario, this);
    this.issuedId = issuedObservationIdOf(this.current);
    this.violatedAt = this.current.observationBuffer.violatedAt;
  }

  /** Runs until only retries are left, or until the limit of steps. Returns true in the first case. */
  private runToEnd(faults: Faults): boolean {
    const run = this.current;
    run.reset(faults);
    beginRun(run, this.issuedId);
    const quiet = this.takeEvents();
    endRun(run, quiet);
    return quiet;
  }

  protected takeEvents(): boolean {
    return this.current.world.run() === 'quiet';
  }

  /** Makes a run, and leaves it to the caller which properties are checked. */
  finishUnder(faults: Faults): FinishedRun {
    const { observationBuffer: observed, world } = this.current;
    const quiet = this.runToEnd(faults);
    return { quiet, verdictsOn: observed.checkLater(world.observations) };
  }

  /** Makes a run, and checks all properties. */
  runUnder(faults: Faults): RunOutcome {
    const run = this.current;
    const quiet = this.runToEnd(faults);
    /** No party depends on the monitors, so they run over all observations at the end. */
    const violated = run.observationBuffer.check(run.world.observations, this.counters);
    return { violated, events: run.world.steps, quiet, hash: run.observationBuffer.hash };
  }

  // ---- events -------------------------------------------------------------------------------------------------------

  onMessage(to: Instance, message: MachineEvent): void {
    const run = this.current;
    run.world.steps++;
    if (to.machine === 'child') deliverToChild(run, to, message);
    else deliverToLeg(run, to, message);
    this.crashIfDue(to.party);
  }

  onTimer(timer: SimulatedTimer<Instance>): void {
    const run = this.current;
    const { owner, index } = timer;
    timer.stop();
    run.world.steps++;
    run.nameStep?.(`timer ${this.compiled.timers[index]} of ${owner.name}`);
    observe(run, run.simulatorObservationIds.timerFired(owner.party.side, index), owner.composite, owner.child);
    const { timers } = owner.machine === 'child' ? run.events.child : run.events.head;
    stepAndReactToFolds(run, owner, timers[index]);
    this.crashIfDue(owner.party);
  }

  onEvent(event: CompositeEvent): void {
    const run = this.current;
    switch (event.kind) {
      case 'start':
        this.start(event.head);
        break;
      case 'log request arrives':
        this.deliverReply(event.call, requestArrives(run, event.call));
        break;
      case 'log writes late':
        this.deliverReply(event.call, finishDelayedWrite(run, event.call));
        break;
      case 'log reply arrives':
        this.deliverReply(event.call, replyArrives(run, event.call, event.reply));
        break;
      case 'log outage ends':
        endOutage(run, event.party);
        break;
      case 'outside fault':
        injectOutsideFault(run, event.source);
        break;
      case 'bound is due':
        if (hasBoundPassed(run, event.instance, event.bound)) this.reportBound(event.instance, event.bound);
        break;
      case 'sweep':
        this.sweep(event.composite);
        break;
      case 'of an added role':
        event.take();
        break;
    }
  }

  onNetworkFault(fault: RecordedNetworkFault, { from }: Link<Instance>): void {
    observeAtInstance(
      this.current,
      from.composite.instanceAt(from.party),
      this.current.simulatorObservationIds[OBSERVATIONS_OF_FAULTS[fault]],
    );
  }

  /** A coordinator that is down begins the composite once it is back. */
  private start(head: Instance): void {
    const run = this.current;
    const { world, events } = run;
    const { party, composite } = head;
    if (party.isDown) {
      if (party.restarts) world.schedule(world.now + run.timing.latency, { kind: 'start', head }, NO_CAUSE);
      return;
    }
    const isFirstCoordinator = party === run.coordinator;
    world.steps++;
    run.nameStep?.(`start of ${composite.name}${isFirstCoordinator ? '' : ` by ${party.name}`}`);
    if (isFirstCoordinator) startTimeBound(run, 'T_collect', composite, NO_CHILD);
    const isHandleCurrent = this.act.compositeHandle === 'current' && !composite.isHandleRevoked;
    stepAndReactToFolds(run, head, isHandleCurrent ? events.head.start : events.head.startRevoked);
    this.crashIfDue(party);
  }

  /** The caller's machine gets the reply as an event. That includes "unknown", after which the draft decides whether it asks again. */
  private deliverReply(call: LogCall, reply: LogReplyIndex | undefined): void {
    if (reply === undefined) return;
    const { caller, access } = call;
    const run = this.current;
    const { party } = caller;
    caller.awaitedCall = undefined;
    // A time bound does not count the time for which the party has waited.
    party.lastUnblockedAt = run.world.now;
    observe(run, run.simulatorObservationIds.logAnswered(party.side, access, reply), caller.composite, caller.child);
    stepAndReactToFolds(run, caller, run.events.logReplies[party.role][replyToMachine(call, reply)]);
    this.crashIfDue(party);
  }

  private reportBound(instance: Instance, bound: TimeBoundName): void {
    const run = this.current;
    run.nameStep?.(`bound ${bound} of ${instance.name}`);
    observe(
      run,
      run.simulatorObservationIds.bounds[TIME_BOUND_NAMES.indexOf(bound)] as number,
      instance.composite,
      instance.child,
    );
  }

  /** The sweeper is an operator that tries to abort every composite, long after its reservations have ended. */
  private sweep(composite: Composite): void {
    const run = this.current;
    run.world.steps++;
    run.nameStep?.(`sweep of ${composite.name}`);
    stepMachineInstance(run, composite.instanceAt(run.operator), run.events.operator.abort);
  }

  // ---- crashes ------------------------------------------------------------------------------------------------------

  /** A party may crash after each of its reactions. The world then drops the messages to it, until it restarts the party. */
  crashIfDue(party: Process): void {
    const mayCrash = party.role !== 'operator' && party.crashes < this.scenario.crashesPerParty;
    if (mayCrash) this.current.world.crashIfDue(party);
  }

  /** The party loses its timers, and will not get the reply to an open call. Its machine decides which of its state was durable. */
  onCrash(party: Process): void {
    const run = this.current;
    party.crashes++;
    run.nameStep?.(`crash of ${party.name}`);
    for (const instance of party.instances) {
      observeAtInstance(run, instance, run.simulatorObservationIds.crashed);
      instance.awaitedCall = undefined;
      for (const timer of instance.timers) timer.stop();
      stepMachineInstance(run, instance, party.role === 'sink' ? run.events.child.crash : run.events.head.crash);
    }
  }

  /** Recovery is the machine's own reaction to the restart: it must resume its timers, and ask the log again. */
  onRestart(party: Process): void {
    const run = this.current;
    const { world, events } = run;
    const isCoordinator = party.role === 'coordinator';
    party.lastUnblockedAt = world.now;
    world.steps++;
    run.nameStep?.(`restart of ${party.name}`);
    for (const instance of party.instances) {
      const { logState: register, isHandleRevoked } = instance.composite;
      if (isCoordinator && this.compiled.log.tags[register]?.has('committed')) this.counters.restartsOnCommit++;
      observeAtInstance(run, instance, run.simulatorObservationIds.restarted);
      /** A coordinator has missed a revocation that came while it was down. */
      if (isCoordinator && isHandleRevoked) stepMachineInstance(run, instance, events.head.handleRevoked);
      stepAndReactToFolds(run, instance, isCoordinator ? events.head.restart : events.child.restart);
    }
    this.crashIfDue(party);
  }

  // ---- seeds and reports --------------------------------------------------------------------------------------------

  run(choices: Choices): RunOutcome {
    this.drawnFaults.begin(choices);
    return this.runUnder(this.drawnFaults);
  }

  /** These are the names of the choice points. */
  get choicePoints(): readonly string[] {
    return this.drawnFaults.choicePoints;
  }

  get drawnFaults(): DrawnCompositeFaults {
    this.knownDrawnFaults ??= new DrawnCompositeFaults(this.current);
    return this.knownDrawnFaults;
  }

  /** Returns the current state of each party in the composite with this index. */
  partyStates(index: number): readonly PartyState[] {
    const run = this.current;
    const composite = run.composites[index] as Composite;
    const stateOf = (party: Process): PartyState => {
      const { machine, state } = composite.instanceAt(party);
      return { party: party.name, table: this.compiled[machine], state };
    };
    return [
      ...[run.coordinator, run.secondCoordinator, ...run.sinks].map(stateOf),
      { party: 'log', table: this.compiled.log, state: ownerOfRegister(run, composite).logState },
      stateOf(run.operator),
    ];
  }
}
