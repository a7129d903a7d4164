/**
 * This file compiles a draft of the gate for the engines, which work on integers. The machines of the delegator and of the organization become
 * tables. The base class `ObservationCodec` gives each observation an id, and joins the monitors into one.
 */
import type { DelegationDraft } from '../../../model/delegation/draft.ts';
import { delegationMachineOf } from '../../../model/delegation/machines.ts';
import type { DelegationMessage } from '../../../model/delegation/messages.ts';
import { type EventObject, eventKey } from '../../../model/machine/setup.ts';
import { MachineTable } from '../../../model/machine/table.ts';
import type { Role } from '../../../model/names.ts';
import type { ObservationBody } from '../../../model/observation.ts';
import type { AbstractObservation } from '../../../properties/compiled/abstract-observation.ts';
import type { Property } from '../../../properties/property.ts';
import { ObservationCodec, type ObservationSubject, type SubjectNames } from '../../run/observations/alphabet.ts';
import { type Delegation, taskName } from './delegation.ts';
import { TASK_PARTY_ROLES, type TaskTimer, timersOf } from './timing.ts';

export class CompiledDelegation extends ObservationCodec {
  readonly delegation: Delegation;
  readonly delegator: MachineTable;
  readonly organization: MachineTable;
  /** `fired` is the id of the observation that the timer has fired. */
  readonly timers: readonly (TaskTimer & { readonly fired: number })[];
  /** This caches `eventOfMessage` for each receiver. */
  private readonly eventsByMessage = { delegator: new Map<string, number>(), organization: new Map<string, number>() };

  /** A caller may pass a subclass as `Table`, to watch which rows of the tables are used. */
  constructor(
    draft: DelegationDraft,
    delegation: Delegation,
    properties: readonly Property[],
    Table: typeof MachineTable = MachineTable,
  ) {
    super(properties);
    this.delegation = delegation;
    this.delegator = new Table(delegationMachineOf(draft, delegation, 'delegator'));
    this.organization = new Table(delegationMachineOf(draft, delegation, 'organization'));
    this.timers = timersOf(draft, delegation).map((timer) => ({
      ...timer,
      fired: this.observationId(TASK_PARTY_ROLES[timer.side], { type: 'timer.fired', timer: timer.name }),
    }));
  }

  /**
   * Returns the event of the receiver's table that a message arrives as. A request to compensate arrives with the outcome
   * `possible`, and the simulator replaces that event if it injects a refusal.
   */
  eventOfMessage(to: 'delegator' | 'organization', message: DelegationMessage): number {
    const key = eventKey(message);
    const known = this.eventsByMessage[to].get(key);
    if (known !== undefined) return known;
    const asksToCompensate =
      to === 'organization' && (message.type === 'COMPENSATE' || message.type === 'CANCEL_AND_COMPENSATE');
    const event: EventObject = asksToCompensate ? Object.assign({ act: 'possible' }, message) : message;
    const number = this[to].event(event);
    this.eventsByMessage[to].set(key, number);
    return number;
  }

  /** Returns the id of an observation. A task has no children, so no observation is marked as being about one. */
  override observationId(role: Role, body: ObservationBody): number {
    return super.observationId(role, body);
  }

  /** Returns the id of the observation that begins every trace of this task. */
  idOfTaskDelegated(): number {
    const { taskClass, organization, hasSharedCoordinator, effects } = this.delegation;
    const { own, byDelegates } = effects;
    return this.observationId('engine', {
      type: 'task.delegated',
      taskClass,
      organization,
      hasSharedCoordinator,
      effects: own + byDelegates,
    });
  }

  /** Returns the names that a trace shows for an observation: that of the task, and that of the party. */
  protected namesIn({ role }: AbstractObservation, { act }: ObservationSubject): SubjectNames {
    return { composite: taskName(this.delegation, act), party: role };
  }
}
