/** Turns a fault plan for a delegated task into a scenario that has the plan's durations, and into cues for the simulator. */
import { parsed } from '../../../model/input.ts';
import { eventKey } from '../../../model/machine/setup.ts';
import type { Cue } from '../../fault-plan/cues.ts';
import type { PlanLanguage, Script } from '../../fault-plan/language.ts';
import { MENU } from '../../run/choices.ts';
import type { Delegation } from './delegation.ts';
import {
  type CountedTaskFault,
  LONGEST_MS,
  TASK_ENTRY_KINDS,
  type TaskPlanEntry,
  type TimedTaskFault,
} from './plan-entries.ts';
import { type Planned, plannedFor } from './planned.ts';
import { DELEGATION_FAULT_CLASSES, type DelegationFaults, type DelegationScenario } from './scenario.ts';
import { CALL } from './timing.ts';

/** Every fault has the weight 1, so the last choice of a menu injects it. */
const WEIGHTS = Object.fromEntries(DELEGATION_FAULT_CLASSES.map((name) => [name, 1])) as DelegationFaults;
const YES = MENU - 1;

const AT_MESSAGES = {
  'message lost': 'loss',
  'message delayed': 'delay',
  'message duplicated': 'duplication',
  partition: 'partition',
} as const;

const AT_WORK = {
  'work delayed': 'delay',
  'call has no effect': 'idleCall',
  'message to a delegate lost': 'loss',
  'undo refused': 'refusal',
  'undo refused in part': 'refusal',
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

export const taskPlanLanguage = (task: Delegation): PlanLanguage<TaskPlanEntry> => ({
  kinds: TASK_ENTRY_KINDS,
  scriptOf: (plan) => parsed(scriptOf(task, plan)),
});

/** The scenario has one duration for each entry, so a cue names its duration by the place of its entry. */
function scriptOf(task: Delegation, plan: readonly TaskPlanEntry[]): Script {
  const durations = plan.map(durationOf);
  const scenario: DelegationScenario = {
    name: 'plan',
    about: 'the faults of one plan',
    tasks: 1,
    faults: WEIGHTS,
    swarm: false,
    organizationLeaves: plan.some(({ fault }) => fault === 'organization gone'),
    faultWindow: 2 * LONGEST_MS,
    delays: durations,
    outages: durations,
    maximumEvents: 20_000,
  };
  const slots = plannedFor(task.effects);
  const freeSlots = new Set(slots);

  /** The simulator asks once or twice for each kind of event from outside. An entry beyond those never applies. */
  function cuesOfTimed(entry: TimedTaskFault, duration: number): readonly Cue[] {
    const key = eventKey(eventOf(entry));
    const placeIn = ({ events }: Planned): number => events.findIndex((event) => eventKey(event) === key);
    const slot = [...freeSlots].find((each) => placeIn(each) >= 0);
    if (slot === undefined) return [];
    freeSlots.delete(slot);
    const nth = slots.filter(({ fault }) => fault === slot.fault).indexOf(slot) + 1;
    return [
      { site: 'people 1', occasion: slot.fault, nth, answers: { [slot.fault]: YES, duration, event: placeIn(slot) } },
    ];
  }

  const cues = plan.flatMap((entry, place): readonly Cue[] => {
    if (entry.fault === 'organization gone')
      return [{ site: 'organization', occasion: 'departure', nth: 1, answers: { departure: entry.atMs / CALL } }];
    return 'atMs' in entry ? cuesOfTimed(entry, place) : [cueOfCounted(entry, place)];
  });
  return { act: task, scenario, cues };
}

function durationOf(entry: TaskPlanEntry): number {
  if ('forMs' in entry) return entry.forMs;
  if ('delayMs' in entry) return entry.delayMs;
  /** The simulator counts from the usual end of the first call. */
  return 'atMs' in entry ? entry.atMs - CALL : 0;
}

function eventOf(entry: TimedTaskFault): Planned['events'][number] {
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

function cueOfCounted(entry: CountedTaskFault, duration: number): Cue {
  if (entry.fault === 'crash') {
    const occasion = `${entry.party}Crash`;
    return { site: entry.party, occasion, nth: entry.afterMessage, answers: { [occasion]: YES, duration } };
  }
  const { nth } = entry;
  if ('link' in entry) {
    const site = entry.link === 'organization -> delegator' ? 'to delegator 1' : 'to organization 1';
    /** The first question about each message is whether a partition begins. */
    return { site, occasion: 'partition', nth, answers: { [AT_MESSAGES[entry.fault]]: YES, duration } };
  }
  if (entry.fault === 'answer follows the end')
    return { site: 'late answer 1', occasion: 'lateAnswer', nth, answers: { lateAnswer: 1 } };
  const occasion = AT_WORK[entry.fault];
  return {
    site: 'work 1',
    occasion,
    nth,
    answers: { [occasion]: YES, duration, wholly: Number(entry.fault === 'undo refused') },
  };
}
