/** A draft of the gate compiled for an engine: both machines as tables, the alphabet of observations, the monitors as one. */

import type { DelegationDraft } from '../../../model/delegation/draft.ts';
import { delegationMachineOf } from '../../../model/delegation/machines.ts';
import type { DelegationMessage } from '../../../model/delegation/messages.ts';
import { type EventObject, eventKey } from '../../../model/machine/setup.ts';
import { MachineTable } from '../../../model/machine/table.ts';
import type { Role } from '../../../model/names.ts';
import type { ObservationBody } from '../../../model/observation.ts';
import type { Letter } from '../../../properties/compiled/letter.ts';
import type { Property } from '../../../properties/property.ts';
import { Alphabet, type Subject, type SubjectNames } from '../../run/observations/alphabet.ts';
import { type Delegation, taskName } from './delegation.ts';
import { ROLES, type TaskTimer, timersOf } from './timing.ts';

export class CompiledDelegation extends Alphabet {
  readonly delegation: Delegation;
  readonly delegator: MachineTable;
  readonly organization: MachineTable;
  /** `fired`: the letter of the timer's firing. */
  readonly timers: readonly (TaskTimer & { readonly fired: number })[];
  private readonly hearings = { delegator: new Map<string, number>(), organization: new Map<string, number>() };

  /** `Table` may be a class that watches which rows are used. */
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
      fired: this.letter(ROLES[timer.side], { type: 'timer.fired', timer: timer.name }),
    }));
  }

  /** The event of a message at its receiver. It says that an act can be reversed; the simulator may decide otherwise. */
  heardAs(to: 'delegator' | 'organization', message: DelegationMessage): number {
    const key = eventKey(message);
    const known = this.hearings[to].get(key);
    if (known !== undefined) return known;
    const isAsked =
      to === 'organization' && (message.type === 'COMPENSATE' || message.type === 'CANCEL_AND_COMPENSATE');
    const heard: EventObject = isAsked ? Object.assign({ act: 'possible' }, message) : message;
    const number = this[to].event(heard);
    this.hearings[to].set(key, number);
    return number;
  }

  /** All that the monitors remember is about the task as a whole. */
  override letter(role: Role, body: ObservationBody): number {
    return super.letter(role, body);
  }

  /** What is said of a task before anything happens. */
  delegated(): number {
    const { taskClass, organization, hasSharedCoordinator, effects } = this.delegation;
    const { own, byDelegates } = effects;
    return this.letter('engine', {
      type: 'task.delegated',
      taskClass,
      organization,
      hasSharedCoordinator,
      effects: own + byDelegates,
    });
  }

  protected namesIn({ role }: Letter, { act }: Subject): SubjectNames {
    return { composite: taskName(this.delegation, act), party: role };
  }
}
