/** Who is who in a run of delegated tasks, what comes by itself, and how long everything takes, in ms. */

import type { DelegatorEvent } from '../../../model/delegation/delegator-events.ts';
import type { DelegationDraft } from '../../../model/delegation/draft.ts';
import { needsOfTask, type Task } from '../../../model/delegation/machines.ts';
import type { OrganizationEvent } from '../../../model/delegation/organization-events.ts';
import { ownMachinesOf } from '../../../model/family/family.ts';

export type Side = 0 | 1;
export const DELEGATOR: Side = 0;
export const ORGANIZATION: Side = 1;
export const ROLES = ['delegator', 'organization'] as const;

/** ms; the organization has its time to answer about compensation, and a human much more to answer an escalation. */
export const LATENCY = 10;
const DURATIONS = { retry: 400, deadline: 1_500 };
const OVERSIGHT = 6_000;
/** A human answers the requests for approval one after the other. */
const APPROVAL = 80;
export const CALL = 60;
/** Nothing but repeated questions for this long means that the run is quiet. */
export const QUIET = 30_000;

/** What comes by itself as soon as a machine would take it: the world's answers to calls, the end of the work, a human. */
export const BY_ITSELF: readonly (readonly [Side, DelegatorEvent | OrganizationEvent, number])[] = [
  [ORGANIZATION, { type: 'CALL.lands' }, CALL],
  [ORGANIZATION, { type: 'CALL.lands.unseen' }, CALL],
  /** Handed on before it is done. */
  [ORGANIZATION, { type: 'DELEGATES.land' }, 2 * CALL],
  [ORGANIZATION, { type: 'DELEGATES.reverse', act: 'possible' }, 2 * LATENCY],
  [ORGANIZATION, { type: 'DELEGATES.report' }, LATENCY],
  [ORGANIZATION, { type: 'APPROVAL' }, APPROVAL],
  [ORGANIZATION, { type: 'FINISH' }, 30],
  [DELEGATOR, { type: 'WRITE_OFF' }, OVERSIGHT],
];

/** Repeated questions are no progress. */
export const STANDING_STILL: ReadonlySet<string> = new Set([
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
  readonly side: Side;
  /** Undefined if the draft does not give it. */
  readonly duration: number | undefined;
}

/** The delegator's two timers, and then those of a draft file. */
export function timersOf(draft: DelegationDraft, task: Task): readonly TaskTimer[] {
  const durations = new Map(Object.entries({ ...DURATIONS, ...draft.written?.durations }));
  const given = Object.keys(DURATIONS).map((name) => ({ name, of: 'delegator' }));
  return [...given, ...ownMachinesOf(draft, needsOfTask(task)).timers].map(({ name, of }) => ({
    name,
    side: of === 'delegator' ? DELEGATOR : ORGANIZATION,
    duration: durations.get(name),
  }));
}
