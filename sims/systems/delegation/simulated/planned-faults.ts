/**
 * This file prepares a run of one delegated task from a fault plan, which is a list of faults. Each fault is put at its fault point, to be
 * injected when the run passes that point for the `nth` time. A fault with a time (`atMs`) becomes an outside event.
 */
import { eventKey } from '../../../../model/machine/setup.ts';
import { crashFaultPointName, messageFaultPointName, PlannedFaults } from '../../../simulator/faults.ts';
import type { PlanLanguage } from '../../../simulator/plan-language.ts';
import type { CompiledDelegation } from '../compiled-delegation.ts';
import { LONGEST_MS, TASK_ENTRY_KINDS, type TaskPlanEntry, type TimedTaskFault } from '../plan-entries.ts';
import { type DelegationScenario, NO_FAULTS } from '../scenario.ts';
import type { OutsideEvent } from './outside-events.ts';
import { pointOfTask, TASK_FAULT_POINT_NAMES } from './parties.ts';
import { DelegationSimulator } from './simulator.ts';

/** A run under a plan draws nothing, so only the limits of this scenario matter. */
const SCENARIO: DelegationScenario = {
  name: 'plan',
  about: 'the faults of one plan',
  tasks: 1,
  faults: NO_FAULTS,
  swarm: false,
  organizationLeaves: false,
  faultWindow: 2 * LONGEST_MS,
  delays: [],
  outages: [],
  maximumEvents: 20_000,
};

/** A plan runs a single task, which has this index. */
const ONLY_TASK = 0;
/** A run asks only once about each outside event and about the departure, so their `nth` is always 1. */
const FIRST_TIME = 1;

const POINT_OF = {
  'work delayed': TASK_FAULT_POINT_NAMES.work,
  'call has no effect': TASK_FAULT_POINT_NAMES.call,
  'message to a delegate lost': TASK_FAULT_POINT_NAMES.delegateMessage,
  'undo refused': TASK_FAULT_POINT_NAMES.undo,
  'undo refused in part': TASK_FAULT_POINT_NAMES.undo,
  'answer follows the end': TASK_FAULT_POINT_NAMES.end,
} as const;

const EVENT_TYPES = {
  cancel: 'REVOKE',
  'task fails': 'FAIL',
  'task rejected': 'REJECT',
  'release requested': 'RELEASE',
  'archive job': 'ARCHIVE',
  reconciliation: 'RECONCILE',
  'identity revoked': 'IDENTITY.revoked',
  'unasked write-off': 'WRITE_OFF.unasked',
  'late answer': 'ANSWER.late',
  'run repeats': 'RUN.repeats',
} as const;

export function taskPlanLanguage(compiled: CompiledDelegation): PlanLanguage<TaskPlanEntry> {
  const simulation = new DelegationSimulator(compiled, SCENARIO);
  const slots = simulation.outsideEvents.map(({ events }) => new Set(events.map((event) => eventKey(event))));
  return { kinds: TASK_ENTRY_KINDS, scriptOf: (plan) => ({ simulation, faults: faultsOf(plan, slots) }) };
}

/**
 * A run has one *slot* for each entry of `outsideEventsFor`, and `slots` has the keys of the events that each can deliver. An entry of the
 * plan takes the first free slot that fits it. If there is none, the entry is never injected.
 */
function faultsOf(plan: readonly TaskPlanEntry[], slots: readonly ReadonlySet<string>[]): PlannedFaults {
  const faults = new PlannedFaults();
  const usedSlots = new Set<number>();

  function addOutside(entry: TimedTaskFault): void {
    const event = eventOf(entry);
    const key = eventKey(event);
    const slot = slots.findIndex((keys, index) => keys.has(key) && !usedSlots.has(index));
    if (slot < 0) return;
    usedSlots.add(slot);
    faults.add(pointOfTask(TASK_FAULT_POINT_NAMES.outside(slot), ONLY_TASK), FIRST_TIME, { atMs: entry.atMs, event });
  }

  for (const entry of plan) {
    if (entry.fault === 'organization gone') faults.add(TASK_FAULT_POINT_NAMES.departure, FIRST_TIME, entry);
    else if (entry.fault === 'crash') faults.add(crashFaultPointName(entry.party), entry.afterMessage, entry);
    else if ('atMs' in entry) addOutside(entry);
    else {
      const point = 'link' in entry ? messageFaultPointName(entry.link) : POINT_OF[entry.fault];
      faults.add(pointOfTask(point, ONLY_TASK), entry.nth, entry);
    }
  }
  return faults;
}

function eventOf(entry: TimedTaskFault): OutsideEvent['events'][number] {
  switch (entry.fault) {
    case 'forged acknowledgement':
      return { type: 'EVIDENCE', evidence: 'acknowledgement', says: 'reversed', flaw: entry.flaw };
    case 'forged declaration':
      return { type: 'EVIDENCE', evidence: 'declaration', says: 'nothing', flaw: entry.flaw };
    case 'wrong approval':
      return { type: 'APPROVAL', flaw: entry.flaw };
    default:
      return { type: EVENT_TYPES[entry.fault] };
  }
}
