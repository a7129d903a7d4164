/** A draft of the gate compiled for an engine: both machines as tables, the alphabet of observations, the monitors as one. */

import { REFERENCE_SWITCHES } from '../../../model/composite/switches.ts';
import type { DelegationDraft } from '../../../model/delegation/draft.ts';
import { delegationMachineOf } from '../../../model/delegation/machines.ts';
import type { DelegationMessage } from '../../../model/delegation/messages.ts';
import { type EventObject, eventKey } from '../../../model/machine/setup.ts';
import { MachineTable } from '../../../model/machine/table.ts';
import type { Role } from '../../../model/names.ts';
import type { Observation, ObservationBody } from '../../../model/observation.ts';
import { CompiledMonitor } from '../../../properties/compiled-monitor.ts';
import { JointMonitor } from '../../../properties/joint-monitor.ts';
import { judgementFor, type Property } from '../../../properties/property.ts';
import { Letters } from '../../run/letters.ts';
import { type Delegation, taskName } from './delegation.ts';
import { ROLES, type TaskTimer, timersOf } from './timing.ts';

export class CompiledDelegation {
  readonly draft: DelegationDraft;
  readonly delegation: Delegation;
  readonly delegator: MachineTable;
  readonly organization: MachineTable;
  readonly monitors: readonly CompiledMonitor[];
  readonly judge: JointMonitor;
  readonly letters = new Letters();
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
    this.draft = draft;
    this.delegation = delegation;
    this.delegator = new Table(delegationMachineOf(draft, delegation, 'delegator'));
    this.organization = new Table(delegationMachineOf(draft, delegation, 'organization'));
    /** No property of a delegated task asks what a composite draft assumes. */
    const judgement = judgementFor(REFERENCE_SWITCHES);
    this.monitors = properties.map((property) => new CompiledMonitor(property, judgement));
    this.judge = new JointMonitor(this.monitors);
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

  letter(role: Role, body: ObservationBody): number {
    return this.letters.number({ role, body, about: 'composite' });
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

  observation(letter: number, seq: number, at: number, task: number, cause?: number): Observation {
    const source = this.letters.all[letter];
    if (source === undefined) throw new RangeError(`no letter ${letter}`);
    const { role, body } = source;
    return {
      seq,
      at,
      composite: taskName(this.delegation, task),
      role,
      party: role,
      ...(cause === undefined ? {} : { cause }),
      ...body,
    } as Observation;
  }
}
