/** This file says how long everything takes in a simulated run of a delegated task, in milliseconds, and which timers there are. */
import type { DelegatorEvent } from '../../../model/delegation/delegator-events.ts';
import type { DelegationDraft } from '../../../model/delegation/draft.ts';
import { cacheKeysOfTask, type Task } from '../../../model/delegation/machines.ts';
import type { OrganizationEvent } from '../../../model/delegation/organization-events.ts';
import { editedTablesOf } from '../../../model/family/family.ts';

/** The index of a party in `TASK_PARTY_ROLES`. */
export type TaskSide = 0 | 1;
export const DELEGATOR: TaskSide = 0;
export const ORGANIZATION: TaskSide = 1;
export const TASK_PARTY_ROLES = ['delegator', 'organization'] as const;

/** A message takes this long unless it is delayed. */
export const LATENCY = 10;
/** The delegator repeats a request after `retry`, and escalates to a person after `deadline`. */
const DURATIONS = { retry: 400, deadline: 1_500 };
/** A person takes this long to answer an escalation. */
const ESCALATION_ANSWER_MS = 6_000;
/** A person takes this long for each request for approval. */
const APPROVAL = 80;
/** A call of the organization takes this long to have its effect. */
export const CALL_DURATION_MS = 60;
/** The organization takes this long to complete the task after its calls. */
const FINISHING = 30;
/** A run is quiet, and ends, once it has made no progress for this long. */
export const QUIET_AFTER_MS = 30_000;

/**
 * No party sends these events: they are the effects of calls, the end of the work, and the answers of people. Each row has the
 * party, the event, and its delay from the moment at which that party's machine is ready to handle it.
 */
export const AUTOMATIC_EVENTS: readonly (readonly [TaskSide, DelegatorEvent | OrganizationEvent, number])[] = [
  [ORGANIZATION, { type: 'CALL.lands' }, CALL_DURATION_MS],
  // A call is `unseen` if the organization has not recorded it.
  [ORGANIZATION, { type: 'CALL.lands.unseen' }, CALL_DURATION_MS],
  // A delegate's call takes longer, because the work is first handed on.
  [ORGANIZATION, { type: 'DELEGATES.land' }, 2 * CALL_DURATION_MS],
  [ORGANIZATION, { type: 'DELEGATES.reverse', act: 'possible' }, 2 * LATENCY],
  [ORGANIZATION, { type: 'DELEGATES.report' }, LATENCY],
  [ORGANIZATION, { type: 'APPROVAL' }, APPROVAL],
  [ORGANIZATION, { type: 'FINISH' }, FINISHING],
  [DELEGATOR, { type: 'WRITE_OFF' }, ESCALATION_ANSWER_MS],
];

/**
 * These types of observations can repeat for ever, so they do not count as progress. A record has `surfaced` when it is
 * shown to reconciliation, and `stepped` is a step of a draft file's machine that has no observation of its own.
 */
export const TYPES_WITHOUT_PROGRESS: ReadonlySet<string> = new Set([
  'compensation.requested',
  'timer.fired',
  'stepped',
  'cancel.refused',
  'fault',
  'evidence.sent',
  'evidence.received',
  'delegates.answered',
  'release.refused',
  'surfaced',
  'archived',
]);

export interface TaskTimer {
  readonly name: string;
  readonly side: TaskSide;
  /** This is undefined for a timer of a draft file that gives no duration. */
  readonly duration: number | undefined;
}

/** Returns the delegator's two built-in timers, and then those that a draft file adds. `cacheKeysOfTask` is the key of the file's machines for this task. */
export function timersOf(draft: DelegationDraft, task: Task): readonly TaskTimer[] {
  const durations = new Map(Object.entries({ ...DURATIONS, ...draft.written?.durations }));
  const builtIn = Object.keys(DURATIONS).map((name) => ({ name, of: 'delegator' }));
  return [...builtIn, ...editedTablesOf(draft, cacheKeysOfTask(task)).timers].map(({ name, of }) => ({
    name,
    side: of === 'delegator' ? DELEGATOR : ORGANIZATION,
    duration: durations.get(name),
  }));
}
