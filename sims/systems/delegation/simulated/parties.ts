/**
 * This file defines who takes part in a run of delegated tasks, and the points at which that run asks for faults. Both parties run one state
 * machine for each task.
 */
import type { MachineTable } from '../../../../model/machine/table.ts';
import { crashFaultPointName, type Delay, type FaultPoint, messageFaultPointName } from '../../../simulator/faults.ts';
import {
  type Actor,
  type Link,
  type MachineEvent,
  type SimulatedParty,
  SimulatedTimer,
} from '../../../simulator/parties.ts';
import type { World } from '../../../simulator/world.ts';
import type { CompiledDelegation } from '../compiled-delegation.ts';
import { taskName } from '../delegation.ts';
import { DELEGATOR, ORGANIZATION, TASK_PARTY_ROLES, type TaskSide } from '../timing.ts';
import type { OutsideEvent } from './outside-events.ts';

/** A stimulus is an event that is no message, so it is an automatic event or an outside event. */
export interface Stimulus {
  readonly to: TaskMachine;
  readonly event: MachineEvent;
}

export type TaskWorld = World<TaskMachine, Stimulus>;

export interface TaskParty extends SimulatedParty {
  readonly side: TaskSide;
}

/** These are the names of the fault points. Each task has its own, which `pointOfTask` names, but there is only one `departure`. */
export const TASK_FAULT_POINT_NAMES = {
  departure: 'departure of the organization',
  work: 'work',
  call: 'call',
  delegateMessage: 'message to a delegate',
  undo: 'undo',
  end: 'end of the task',
  evidence: 'evidence',
  /** The run asks here for the duration of a timer whose draft gives none. */
  timer: 'timer without a duration',
  outside: (slot: number): string => `outside event ${slot}`,
} as const;

export const pointOfTask = (name: string, task: number): string => `${name} in task ${task + 1}`;

interface TaskPoints {
  /** A call, an approval or the end of the work may take longer. */
  readonly work: FaultPoint<Delay>;
  readonly call: FaultPoint<{ readonly fault: 'call has no effect' }>;
  readonly delegateMessage: FaultPoint<{ readonly fault: 'message to a delegate lost' }>;
  readonly undo: FaultPoint<{ readonly fault: 'undo refused' | 'undo refused in part' }>;
  readonly end: FaultPoint<{ readonly fault: 'answer follows the end' }>;
  /** Evidence of this task may also reach the delegator's machine for the next task, after this delay. */
  readonly evidence: FaultPoint<Delay>;
  readonly timer: FaultPoint<Delay>;
  /** There is one point for each entry of `outsideEventsFor`, whose index is called its slot. */
  readonly outside: readonly FaultPoint<{ readonly atMs: number; readonly event: OutsideEvent['events'][number] }>[];
}

export function partyOf(world: TaskWorld, side: TaskSide): TaskParty {
  const name = TASK_PARTY_ROLES[side];
  return {
    name,
    side,
    crashPoint: world.point(crashFaultPointName(name)),
    restarts: true,
    isDown: false,
    cutOffUntil: 0,
  };
}

export class TaskMachine implements Actor {
  readonly party: TaskParty;
  readonly task: Task;
  readonly table: MachineTable;
  state = 0;

  constructor(party: TaskParty, task: Task, table: MachineTable) {
    this.party = party;
    this.task = task;
    this.table = table;
  }

  /** Whether the machine has a transition for this event in its current state. */
  hasTransitionFor(event: MachineEvent): boolean {
    const row = this.table.row(this.state, event);
    return this.table.ignored[row] === 0;
  }
}

export class Task {
  readonly index: number;
  readonly name: string;
  /** These two have, at the index of each side, its machine and the link on which that machine sends. */
  readonly machines: readonly [TaskMachine, TaskMachine];
  readonly links: readonly [Link<TaskMachine>, Link<TaskMachine>];
  readonly timers: readonly SimulatedTimer<TaskMachine>[];
  readonly points: TaskPoints;
  /** These are the indexes in `AUTOMATIC_EVENTS` of the events that are scheduled and have not come yet. */
  readonly scheduledAutomaticEvents = new Set<number>();
  /** Whether the undo that the organization is trying could be refused in part. */
  mayRefuseUndoInPart = false;

  constructor(
    index: number,
    world: TaskWorld,
    parties: readonly [TaskParty, TaskParty],
    compiled: CompiledDelegation,
    outsideEvents: readonly OutsideEvent[],
  ) {
    const point = <Fault>(name: string): FaultPoint<Fault> => world.point(pointOfTask(name, index));
    const link = (from: TaskMachine, to: TaskMachine): Link<TaskMachine> => ({
      from,
      to,
      point: point(messageFaultPointName(`${from.party.name} -> ${to.party.name}`)),
    });
    const delegator = new TaskMachine(parties[DELEGATOR], this, compiled.delegator);
    const organization = new TaskMachine(parties[ORGANIZATION], this, compiled.organization);
    this.index = index;
    this.name = taskName(compiled.delegation, index);
    this.machines = [delegator, organization];
    this.links = [link(delegator, organization), link(organization, delegator)];
    this.timers = compiled.timers.map(({ side }, timerIndex) => new SimulatedTimer(this.machines[side], timerIndex));
    this.points = {
      work: point(TASK_FAULT_POINT_NAMES.work),
      call: point(TASK_FAULT_POINT_NAMES.call),
      delegateMessage: point(TASK_FAULT_POINT_NAMES.delegateMessage),
      undo: point(TASK_FAULT_POINT_NAMES.undo),
      end: point(TASK_FAULT_POINT_NAMES.end),
      evidence: point(TASK_FAULT_POINT_NAMES.evidence),
      timer: point(TASK_FAULT_POINT_NAMES.timer),
      outside: outsideEvents.map((_, slot) => point(TASK_FAULT_POINT_NAMES.outside(slot))),
    };
  }

  reset(): void {
    for (const machine of this.machines) machine.state = 0;
    this.scheduledAutomaticEvents.clear();
  }
}
