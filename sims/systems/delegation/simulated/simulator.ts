/**
 * This class simulates delegated tasks. The world calls its `on…` methods for each event, crash and restart. They step the machine of the
 * delegator or of the organization, and carry out its outputs. A run is a function of the draft, the task, the scenario and the faults.
 */
import type { DelegationMessage } from '../../../../model/delegation/messages.ts';
import type { OrganizationEvent } from '../../../../model/delegation/organization-events.ts';
import { type EventObject, eventKey } from '../../../../model/machine/setup.ts';
import type { ObservationBody } from '../../../../model/observation.ts';
import type { Output } from '../../../../model/outputs.ts';
import type { Choices } from '../../../run/choices.ts';
import { USUAL_DURATION } from '../../../run/clock/timers.ts';
import { Counters } from '../../../run/counters.ts';
import { OnlineMonitors } from '../../../run/observations/online-monitors.ts';
import { NO_CHILD } from '../../../run/observations/recorder.ts';
import { violationsOf } from '../../../run/run.ts';
import type { PartyState } from '../../../run/timeline/party-states.ts';
import type { FaultPoint, Faults } from '../../../simulator/faults.ts';
import type { Link, MachineEvent, SimulatedTimer } from '../../../simulator/parties.ts';
import type { FinishedRun, PlannableSimulation } from '../../../simulator/plan-language.ts';
import { NO_CAUSE, type Protocol, type RecordedNetworkFault, World } from '../../../simulator/world.ts';
import type { RunOutcome, Simulation } from '../../../system.ts';
import type { CompiledDelegation } from '../compiled-delegation.ts';
import type { Delegation } from '../delegation.ts';
import type { Departure } from '../plan-entries.ts';
import { DELEGATION_FAULT_CLASSES, type DelegationScenario } from '../scenario.ts';
import {
  DELEGATOR,
  LATENCY,
  ORGANIZATION,
  QUIET_AFTER_MS,
  TASK_PARTY_ROLES,
  TYPES_WITHOUT_PROGRESS,
} from '../timing.ts';
import {
  type AutomaticEvent,
  automaticEventsOf,
  type EventTraits,
  eventTraitsOf,
  type TraitsBySide,
} from './automatic-events.ts';
import { DrawnTaskFaults } from './drawn-faults.ts';
import { callEndingWithoutEffect, refusalsOf } from './event-faults.ts';
import { type OutsideEvent, outsideEventsFor } from './outside-events.ts';
import {
  partyOf,
  type Stimulus,
  TASK_FAULT_POINT_NAMES,
  Task,
  type TaskMachine,
  type TaskParty,
  type TaskWorld,
} from './parties.ts';

const NEVER = Number.POSITIVE_INFINITY;

/** If the caller sets a `narrator`, that is told in words which event begins each step. A run is *quiet* if it ends with only retries left. */
export class DelegationSimulator implements PlannableSimulation, Protocol<TaskMachine, Stimulus> {
  readonly compiled: CompiledDelegation;
  readonly act: Delegation;
  readonly scenario: DelegationScenario;
  readonly parties: readonly [TaskParty, TaskParty];
  readonly tasks: readonly Task[];
  readonly outsideEvents: readonly OutsideEvent[];
  readonly departurePoint: FaultPoint<Departure>;
  readonly choicePoints: readonly string[];
  readonly monitors: OnlineMonitors;
  readonly violatedAt: ArrayLike<number>;
  recorder: Simulation['recorder'];
  narrator: Simulation['narrator'];
  counters: Counters;

  private readonly world: TaskWorld;
  private readonly drawnFaults: DrawnTaskFaults;
  private readonly automaticEvents: readonly AutomaticEvent[];
  private readonly eventTraits: TraitsBySide;
  private readonly idsOfBodies = new Map<ObservationBody, number>();
  /** From this moment on, no message passes between the two sides, until the organization returns. */
  private goneFrom = NEVER;

  constructor(compiled: CompiledDelegation, scenario: DelegationScenario) {
    const { faultWindow, maximumEvents } = scenario;
    const tables = [compiled.delegator, compiled.organization] as const;
    this.compiled = compiled;
    this.act = compiled.delegation;
    this.scenario = scenario;
    this.world = new World(
      {
        latency: LATENCY,
        faultsEndAt: faultWindow,
        outagesEndAt: NEVER,
        quietAfter: QUIET_AFTER_MS,
        maximumSteps: maximumEvents,
      },
      this,
    );
    this.outsideEvents = outsideEventsFor(this.act.effects);
    this.automaticEvents = automaticEventsOf(tables);
    this.eventTraits = eventTraitsOf(tables, this.outsideEvents);
    this.parties = [partyOf(this.world, DELEGATOR), partyOf(this.world, ORGANIZATION)];
    this.tasks = Array.from(
      { length: scenario.tasks },
      (_, index) => new Task(index, this.world, this.parties, compiled, this.outsideEvents),
    );
    this.departurePoint = this.world.point(TASK_FAULT_POINT_NAMES.departure);
    this.monitors = new OnlineMonitors(compiled.jointMonitor, compiled.observationIds, scenario.tasks);
    this.violatedAt = this.monitors.violatedAt;
    this.counters = new Counters(compiled.jointMonitor.monitors.length);
    this.drawnFaults = new DrawnTaskFaults(this);
    this.choicePoints = this.drawnFaults.choicePoints;
  }

  run(choices: Choices): RunOutcome {
    this.drawnFaults.begin(choices);
    return this.runUnder(this.drawnFaults);
  }

  runUnder(faults: Faults): RunOutcome {
    const { world, monitors } = this;
    world.reset(faults);
    monitors.reset(this.recorder, this.counters);
    for (const party of this.parties) {
      party.isDown = false;
      party.cutOffUntil = 0;
    }
    this.goneFrom = faults.dueAt(this.departurePoint)?.atMs ?? NEVER;
    for (const task of this.tasks) task.reset();
    this.narrator?.stimulus(0, 'tasks delegated');
    for (const task of this.tasks) this.delegate(task);

    const quiet = world.run() === 'quiet';

    world.cause = NO_CAUSE;
    this.narrator?.stimulus(world.now, 'end of run');
    for (const task of this.tasks) this.observe(this.idOfEnd(quiet), task);
    return { violated: monitors.violated, events: world.steps, quiet, hash: monitors.hash };
  }

  /**
   * Makes a run as `runUnder` does, and lets the caller ask later for the verdicts on the properties that it chooses. No monitor is put
   * off until then, since `goesOnAtStandstill` needs the verdicts of all of them during the run.
   */
  finishUnder(faults: Faults): FinishedRun {
    const outcome = this.runUnder(faults);
    const all = this.compiled.jointMonitor.monitors.map(({ property }) => property);
    const violations = violationsOf({ properties: all }, this, outcome);
    const unjudged = this.monitors.unjudged.map((index) => all[index]?.id);
    return {
      quiet: outcome.quiet,
      verdictsOn: (properties) => ({
        violations: violations.filter(({ property }) => properties.some(({ id }) => id === property)),
        unjudged: properties.filter(({ id }) => unjudged.includes(id)),
      }),
    };
  }

  /** Returns the current states of both parties in the task with this index. */
  partyStates(task: number): readonly PartyState[] {
    return (this.tasks[task] as Task).machines.map(({ party, table, state }) => ({ party: party.name, table, state }));
  }

  /** Schedules the start of a task, and those of its outside events that are due in this run. */
  private delegate(task: Task): void {
    this.observe(this.compiled.idOfTaskDelegated(), task);
    this.scheduleIn(LATENCY * task.index, task.machines[DELEGATOR], { type: 'DELEGATE' });
    for (const [slot, point] of task.points.outside.entries()) {
      const due = this.world.faultAt(point);
      if (due !== undefined)
        this.scheduleIn(due.atMs, task.machines[(this.outsideEvents[slot] as OutsideEvent).side], due.event);
    }
  }

  private scheduleIn(delayMs: number, to: TaskMachine, event: EventObject): void {
    this.world.schedule(this.world.now + delayMs, { to, event: to.table.event(event) });
  }

  // ---- events -------------------------------------------------------------------------------------------------------

  /** A party may crash after each message that it has taken. */
  onMessage(to: TaskMachine, message: MachineEvent): void {
    const event = this.eventAfterFaults(to, message);
    /** An ignored message is narrated too, so that a replay under a draft that reacts to it differs at this step. */
    this.narrateEvent(to, event, 'reaches the');
    if (!to.hasTransitionFor(event)) return;
    this.step(to, event);
    this.world.crashIfDue(to.party);
  }

  /** A party that is down misses a stimulus, except the end of a call, which happens outside of it. */
  onEvent({ to, event: intended }: Stimulus): void {
    const { party, task, table } = to;
    const { automaticIndex, happensOutsideParty, canGetLost, fault } = this.eventTraits[party.side][
      intended
    ] as EventTraits;
    task.scheduledAutomaticEvents.delete(automaticIndex);
    if (party.isDown && !happensOutsideParty) {
      this.scheduleAutomaticEvents(to);
      return;
    }
    // The messages between the organization and its own delegates are events here, and the network's faults do not reach them.
    if (canGetLost && this.world.faultAt(task.points.delegateMessage) !== undefined) {
      this.observeFault(`${table.events[intended]?.type} lost`, task);
      return;
    }
    const event = this.eventAfterFaults(to, intended);
    if (!to.hasTransitionFor(event)) return;
    if (fault !== undefined) this.counters.countInjection(DELEGATION_FAULT_CLASSES.indexOf(fault));
    this.narrateEvent(to, event, 'at the');
    this.step(to, event);
  }

  /** A timer that runs out while its party is down fires only if the restart resumes it. */
  onTimer(timer: SimulatedTimer<TaskMachine>): void {
    const { owner, index } = timer;
    if (owner.party.isDown) return;
    const { name, fired } = this.compiled.timers[index] as CompiledDelegation['timers'][number];
    timer.stop();
    this.narrate(owner, `timer ${name} fires at the`);
    this.observe(fired, owner.task);
    this.step(owner, owner.table.event({ type: `TIMER.${name}` }));
  }

  /** A machine learns of its crash at the restart, and forgets there what was not durable. */
  onCrash({ name }: TaskParty): void {
    this.observeFault(`${name} is down`);
  }

  onRestart({ side }: TaskParty): void {
    for (const { machines } of this.tasks) {
      this.narrate(machines[side], 'RESTART of the');
      this.step(machines[side], machines[side].table.event({ type: 'RESTART' }));
    }
  }

  onNetworkFault(fault: RecordedNetworkFault, { to }: Link<TaskMachine>, message: MachineEvent): void {
    const type = to.table.events[message]?.type;
    if (fault === 'partition') this.observeFault('neither side reaches the other');
    else this.observeFault(`${type} ${fault === 'message lost' ? 'lost' : 'repeated'}`, to.task);
  }

  /**
   * Closure, the property that every obligation ends, can only be checked once both sides answer. So an
   * organization that is gone returns when the run stands still. It stays away
   * if ending the run here violates a property, because its return would hide that.
   */
  goesOnAtStandstill(): boolean {
    if (!this.isOrganizationGone) return false;
    const verdicts = this.monitors.verdictsIfObserved(this.idOfEnd(true));
    const isViolated = verdicts.some(({ violated }) => violated.length > 0);
    const isDecided = verdicts.every(({ unjudged }) => unjudged.length === 0);
    if (isViolated || isDecided) return false;
    this.goneFrom = NEVER;
    this.world.lastProgressAt = this.world.now;
    this.narrator?.stimulus(this.world.now, 'the organization returns');
    this.observeFault('the organization is reached again');
    return true;
  }

  private get isOrganizationGone(): boolean {
    return this.world.now >= this.goneFrom;
  }

  /** At the organization, a call may have no effect, and an effect may turn out to be irreversible when its undo is tried. */
  private eventAfterFaults({ party, task, table }: TaskMachine, event: MachineEvent): MachineEvent {
    if (party.side !== ORGANIZATION) return event;
    const intended = table.events[event] as OrganizationEvent;
    const callWithoutEffect = callEndingWithoutEffect(intended);
    if (callWithoutEffect !== undefined)
      return this.world.faultAt(task.points.call) === undefined ? event : table.event(callWithoutEffect);
    const refusals = refusalsOf(intended);
    if (refusals.length === 0) return event;
    // `drawn-faults.ts` reads this field when the next line asks for a fault, to know whether it may draw a partial refusal.
    task.mayRefuseUndoInPart = refusals.length > 1;
    const due = this.world.faultAt(task.points.undo);
    if (due === undefined) return event;
    // A partial refusal comes first in the list, and a complete one last.
    const refusal = refusals.at(due.fault === 'undo refused in part' ? 0 : -1);
    return table.event(refusal as OrganizationEvent);
  }

  // ---- reactions ----------------------------------------------------------------------------------------------------

  private step(machine: TaskMachine, event: MachineEvent): void {
    const { table } = machine;
    const row = table.receive(machine.state, event);
    this.world.steps++;
    machine.state = table.next[row] as number;
    for (const output of table.outputs[row] as readonly Output[]) {
      if (output.type === 'observe') this.report(machine, output.observation);
      else if (output.type === 'send') this.send(machine, output.message as unknown as DelegationMessage);
      else if (output.type === 'arm') this.startTimer(this.timerOf(machine, output.timer), output.mode);
      else if (output.type === 'disarm') this.timerOf(machine, output.timer).stop();
      else throw new TypeError(`no party of a delegation has the output ${output.type}`);
    }
    this.scheduleAutomaticEvents(machine);
  }

  /** Records an observation that a machine has made. Repeated requests and the like (`TYPES_WITHOUT_PROGRESS`) are no progress of the run. */
  private report({ party, task }: TaskMachine, body: ObservationBody): void {
    const { world } = this;
    if (!this.idsOfBodies.has(body))
      this.idsOfBodies.set(body, this.compiled.observationId(TASK_PARTY_ROLES[party.side], body));
    if (!TYPES_WITHOUT_PROGRESS.has(body.type)) world.lastProgressAt = world.now;
    this.observe(this.idsOfBodies.get(body) as number, task);
    /**
     * A late answer matters most while the delegator still waits for evidence. If one call both cancels and compensates, that wait ends
     * milliseconds after the task, and an outside event would hardly ever hit it. So the run asks for a late answer as soon as the status
     * is reported, and lets it happen in less time than a message takes.
     */
    const mayAnswerLate = body.type === 'task.status' && this.act.hasCancelAndCompensate;
    if (mayAnswerLate && world.faultAt(task.points.end) !== undefined)
      this.scheduleIn(LATENCY / 2, task.machines[ORGANIZATION], { type: 'ANSWER.late' });
  }

  private timerOf({ task }: TaskMachine, name: string): SimulatedTimer<TaskMachine> {
    return task.timers[this.compiled.timers.findIndex((timer) => timer.name === name)] as SimulatedTimer<TaskMachine>;
  }

  private startTimer(timer: SimulatedTimer<TaskMachine>, mode: 'start' | 'resume'): void {
    const { world } = this;
    const keepsDeadline = mode === 'resume' && timer.isRunning;
    world.startTimer(timer, keepsDeadline ? Math.max(world.now, timer.dueAt) : world.now + this.durationOf(timer));
  }

  /** A timer whose duration the draft leaves open may have any, also after the faults have ended. */
  private durationOf({ index, owner }: SimulatedTimer<TaskMachine>): number {
    const inDraft = this.compiled.timers[index]?.duration;
    return inDraft ?? this.world.faults.dueAt(owner.task.points.timer)?.delayMs ?? USUAL_DURATION;
  }

  /** The end of a call or an approval is on its way as soon as the machine would take it. */
  private scheduleAutomaticEvents(to: TaskMachine): void {
    const { world } = this;
    const { scheduledAutomaticEvents, points } = to.task;
    for (const [index, { side, event, delayMs, yieldsTo }] of this.automaticEvents.entries()) {
      if (side !== to.party.side || scheduledAutomaticEvents.has(index) || !to.hasTransitionFor(event)) continue;
      // Calls end one after the other, so a call of which the organization has no record yields to the recorded call.
      if (yieldsTo !== undefined && to.hasTransitionFor(yieldsTo)) continue;
      scheduledAutomaticEvents.add(index);
      world.schedule(world.now + delayMs + (world.faultAt(points.work)?.delayMs ?? 0), { to, event });
    }
  }

  /** A message that is sent during a partition gets no further fault, and a plan does not count it. */
  private send({ party, task }: TaskMachine, message: DelegationMessage): void {
    const link = task.links[party.side];
    if (this.world.isCut(link) || this.isOrganizationGone) return;
    const outcome = this.world.send(link, this.compiled.eventOfMessage(TASK_PARTY_ROLES[link.to.party.side], message));
    if (outcome === 'on its way' && party.side === ORGANIZATION) this.misrouteIfDue(task, message);
  }

  /** If several tasks run, a fault may also deliver the evidence of one task to the delegator's machine for the next. */
  private misrouteIfDue(task: Task, message: DelegationMessage): void {
    const { tasks, world } = this;
    const wouldFreeBudget = message.type === 'EVIDENCE' && (message.says === 'reversed' || message.says === 'nothing');
    const due = wouldFreeBudget && tasks.length > 1 ? world.faultAt(task.points.evidence) : undefined;
    if (due === undefined) return;
    const neighbour = (tasks[(task.index + 1) % tasks.length] as Task).machines[DELEGATOR];
    const misrouted = { ...message, flaw: 'other task' };
    world.deliverIn(due.delayMs, neighbour, neighbour.table.event(misrouted));
  }

  // ---- observations -------------------------------------------------------------------------------------------------

  private observe(id: number, task: Task): void {
    this.monitors.observe(id, task.index, NO_CHILD, this.world.now, this.world.cause);
    this.world.countObservation();
  }

  /** A fault that concerns all tasks is recorded in the first. */
  private observeFault(fault: string, task: Task = this.tasks[0] as Task): void {
    this.observe(this.compiled.observationId('engine', { type: 'fault', fault }), task);
  }

  private idOfEnd(quiet: boolean): number {
    return this.compiled.observationId('engine', {
      type: 'task.ended',
      quiet,
      ...(this.isOrganizationGone && { organization: 'gone' }),
    });
  }

  private narrate({ party, task }: TaskMachine, what: string): void {
    this.narrator?.stimulus(this.world.now, `${what} ${party.name} (${task.name})`);
  }

  private narrateEvent(machine: TaskMachine, event: MachineEvent, how: 'at the' | 'reaches the'): void {
    if (this.narrator === undefined) return;
    const key = eventKey(machine.table.events[event] as EventObject);
    // `.unseen` marks a call of which the organization has no record. That depends on the draft, so the stimulus leaves it out.
    this.narrate(machine, `${key.replace('.unseen', '')} ${how}`);
  }
}
