/**
 * This file lists the entries that a fault plan for a delegated task may have. docs/generated/plan-entries.md says
 * what each does.
 */
import {
  APPROVAL_FLAWS,
  type ApprovalFlaw,
  EVIDENCE_FLAWS,
  type EvidenceFlaw,
} from '../../../model/delegation/vocabulary.ts';
import { type EntryKind, integersFromOneTo, oneOf, ordinalField, wholeNumber } from '../../simulator/plan-language.ts';
import { CALL_DURATION_MS, TASK_PARTY_ROLES } from './timing.ts';

const LINKS = ['delegator -> organization', 'organization -> delegator'] as const;
/** With `answer follows the end`, a late answer comes right after the end of the task. */
const WORK_FAULTS = ['call has no effect', 'message to a delegate lost', 'answer follows the end'] as const;
const REFUSALS = ['undo refused', 'undo refused in part'] as const;
const FAILURES = ['task fails', 'task rejected'] as const;
/** With these faults, a person or a job asks the delegator to release the budget, to archive the task or to reconcile it. */
const JOB_REQUESTS = ['release requested', 'archive job', 'reconciliation'] as const;
/** The revoked identity is the organization's. A write-off is `unasked` if the delegator has not escalated to a person. */
const RARE_EVENTS = ['identity revoked', 'unasked write-off', 'late answer', 'run repeats'] as const;
/** An acknowledgement says that all effects are reversed, and a declaration that there were none. The `flaw` says what is wrong with a forged one. */
const FORGERIES = ['forged acknowledgement', 'forged declaration'] as const;

type Of<Names extends readonly string[]> = Names[number];
type Link = Of<typeof LINKS>;

/** These faults are placed by counting: at the `nth` message or call of their kind, or after so many messages. */
export type CountedTaskFault = Readonly<
  | { fault: 'crash'; party: Of<typeof TASK_PARTY_ROLES>; afterMessage: number; forMs: number }
  | { fault: 'message lost'; link: Link; nth: number }
  | { fault: 'message delayed' | 'message duplicated'; link: Link; nth: number; delayMs: number }
  | { fault: 'partition'; link: Link; nth: number; forMs: number }
  | { fault: 'work delayed'; nth: number; delayMs: number }
  | { fault: Of<typeof WORK_FAULTS | typeof REFUSALS>; nth: number }
>;

/** These faults happen at a time, whatever the two parties are doing then. */
export type TimedTaskFault = Readonly<
  | { fault: 'cancel' | Of<typeof FAILURES | typeof JOB_REQUESTS | typeof RARE_EVENTS>; atMs: number }
  | { fault: Of<typeof FORGERIES>; flaw: EvidenceFlaw; atMs: number }
  | { fault: 'wrong approval'; flaw: ApprovalFlaw; atMs: number }
>;

/** From this time on, nothing reaches the organization and nothing comes from it. */
export type Departure = Readonly<{ fault: 'organization gone'; atMs: number }>;

export type TaskPlanEntry = CountedTaskFault | TimedTaskFault | Departure;

export const LONGEST_MS = 10_000;

// Each field has a range that a plan may use, and a short list of values from which fast-check draws.
const link = oneOf(LINKS);
const delayMs = wholeNumber(1, LONGEST_MS, [15, 40, 90, 200, 450, 1_100]);
const forMs = wholeNumber(1, LONGEST_MS, [150, 700, 2_500]);
const WHILE_IT_RUNS = [1, 15, 30, 60, 90, 120, 200];
const LATER = [300, 600, 1_200, 2_500];
const afterStart = (drawn: readonly number[]) => wholeNumber(1, LONGEST_MS, drawn);
const atMs = afterStart([...WHILE_IT_RUNS, ...LATER]);

/** Describes the entries with these names and fields. A drawn plan has at most `mostDrawn` of them. */
const faults = (
  mostDrawn: number,
  names: readonly TaskPlanEntry['fault'][],
  fields: EntryKind['fields'],
): EntryKind => ({ key: 'fault', names, fields, mostDrawn });

/** A field `ordinalField(n)` is drawn from 1 to n. Most drawn plans get the entry that `isUsual`. */
export const TASK_ENTRY_KINDS: readonly EntryKind[] = [
  { ...faults(1, ['cancel'], { atMs: afterStart(WHILE_IT_RUNS) }), isUsual: true },
  faults(3, ['crash'], { party: oneOf(TASK_PARTY_ROLES), afterMessage: ordinalField(4), forMs }),
  faults(5, ['message lost'], { link, nth: ordinalField(5) }),
  faults(5, ['message delayed'], { link, nth: ordinalField(5), delayMs }),
  faults(5, ['message duplicated'], { link, nth: ordinalField(5), delayMs }),
  faults(2, ['partition'], { link, nth: ordinalField(5), forMs }),
  faults(3, ['work delayed'], { nth: ordinalField(4), delayMs }),
  faults(3, WORK_FAULTS, { nth: ordinalField(2) }),
  faults(2, REFUSALS, { nth: ordinalField(3) }),
  faults(1, FAILURES, { atMs: afterStart(WHILE_IT_RUNS) }),
  faults(2, JOB_REQUESTS, { atMs }),
  ...RARE_EVENTS.map((name) => faults(1, [name], { atMs })),
  faults(2, FORGERIES, { flaw: oneOf(EVIDENCE_FLAWS), atMs }),
  faults(2, ['wrong approval'], { flaw: oneOf(APPROVAL_FLAWS), atMs }),
  // `CALL_DURATION_MS` is the time that one call of the organization takes.
  faults(1, ['organization gone'], { atMs: oneOf(integersFromOneTo(7).map((calls) => calls * CALL_DURATION_MS)) }),
];
