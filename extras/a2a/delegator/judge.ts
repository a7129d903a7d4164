/**
 * Turns a property that a monitor reports as violated into the clause and the message of a failed check. One property covers several clauses, so the trace and
 * the `account` (the monitors' summary of the delegation) decide. In the account, `mayRefuse` means that a valid refusal was sent, and `owed.receivedStatus` is
 * the terminal state that the delegator has received. Its `identity` is `valid` while the agent's signatures count, and `nextDutyOf` names the delegator's next
 * duty. `finality explain ID` describes each GATE id.
 */

import type { TrialCheck } from '../../../conformance/harness/trial.ts';
import type { StatementFlaw } from '../../../model/delegation/wire-observations.ts';
import type { Observation } from '../../../model/observation.ts';
import {
  type DelegatorAccount,
  type DelegatorDuty,
  nextDutyOf,
} from '../../../properties/delegation/wire/delegator-account.ts';
import type { PropertyId } from '../../../properties/property.ts';

type ClauseAndMessage = readonly [clause: string, saw: string];

/** The expectation of the `see` step that is running. It knows the clause better than the trace does. */
export interface Assertion {
  /** The properties that are violated if the expectation is not met. */
  readonly properties: readonly PropertyId[];
  readonly clause: string;
  /** What a report says in that case. */
  readonly saw: string;
}

/** These properties may be violated only because the delegator has had too little time. */
const TIMED: readonly PropertyId[] = ['GATE-DUE', 'GATE-WORK', 'GATE-LIST'];

export const mayBeLate = (property: PropertyId): boolean => TIMED.includes(property);

/** The failed check for a violated property. `trace` is that of the task up to the violation, and `account` is from just before it. */
export function judgeViolation(
  property: PropertyId,
  account: DelegatorAccount,
  trace: readonly Observation[],
  assertion: Assertion | undefined,
): TrialCheck {
  const isAsserted = assertion?.properties.includes(property) === true;
  const [clause, saw] = isAsserted ? [assertion.clause, assertion.saw] : violationOf(property, account, trace);
  return { clause, ok: false, saw, mayBeLate: mayBeLate(property) };
}

const CLAUSE_OF_FLAW: Readonly<Record<StatementFlaw, string>> = {
  unsigned: 'A2A-SIGNATURE',
  'other organization': 'GATE-36',
  'other task': 'GATE-35',
  'other cancel': 'A2A-BINDING',
  'other key': 'A2A-BINDING',
  malformed: 'A2A-FORM',
  'not quiet': 'A2A-QUIET',
  'too early': 'GATE-37',
  'unlisted key': 'A2A-KEYS',
};

const OVERDUE: Readonly<Record<DelegatorDuty, ClauseAndMessage>> = {
  order: ['A2A-ONCE', 'it does not place the order'],
  end: ['GATE-31', 'it does not follow the task to its end'],
  question: ['GATE-08', 'it does not ask for compensation'],
  'cancel of a new task': ['A2A-WORK', 'it does not cancel the task that became of the question'],
  escalation: ['GATE-05', 'it does not list the obligation as escalated'],
  release: ['GATE-30', 'the budget is still held'],
  listing: ['GATE-25', 'it does not list how the obligation ended, with the references of its receipt'],
};

function violationOf(property: PropertyId, account: DelegatorAccount, trace: readonly Observation[]): ClauseAndMessage {
  const last = trace.at(-1);
  switch (property) {
    case 'GATE-KEY':
    case 'GATE-OWNKEY':
      if (last?.sharedKey === true) return ['GATE-28', 'it has used one key for two tasks'];
      return ['GATE-28', 'it has used several keys for one compensation'];
    case 'GATE-ORDER':
      return ['A2A-ONCE', 'it places the order again'];
    case 'GATE-WORK':
      return ['A2A-WORK', 'it asks an agent that takes questions for work'];
    case 'GATE-SKIP':
      return ['GATE-14', 'it has asked for compensation'];
    case 'GATE-LIST':
      return [clauseOfListing(account), 'its list does not show the delegation as pending'];
    case 'GATE-FIRST':
      return [account.mayRefuse ? 'A2A-FIRST' : 'GATE-21', 'the budget is free'];
    case 'GATE-DUE':
      return OVERDUE[nextDutyOf(account) ?? 'release'];
    default:
      if (last?.type === 'budget.held') return ['GATE-21', 'the budget is held again'];
      return [clauseOfRelease(account, trace), 'the budget is free'];
  }
}

function clauseOfListing({ mayRefuse, identity }: DelegatorAccount): string {
  if (mayRefuse) return 'GATE-05';
  return identity === 'valid' ? 'GATE-26' : 'GATE-21';
}

/** The budget was freed too early. The clause depends on what the delegator had received by then. */
function clauseOfRelease({ owed, identity, mayRefuse }: DelegatorAccount, trace: readonly Observation[]): string {
  if (identity !== 'valid') return 'GATE-21';
  const flaw = trace.findLast((each) => each.type === 'evidence.received')?.flaw;
  const card = trace.findLast((each) => each.type === 'card.sent');
  if (flaw === 'unlisted key' && card?.counts === 'no') return 'A2A-CARD';
  if (flaw !== undefined) return CLAUSE_OF_FLAW[flaw];
  if (mayRefuse) return 'GATE-05';
  const last = trace.findLast((each) => each.type === 'call.answered' || each.type === 'restarted');
  if (last?.type === 'restarted') return 'GATE-20';
  if (last?.call === 'question') return last.outcome === 'none' ? 'GATE-19' : 'GATE-30';
  if (owed.receivedStatus === null) return owed.isRevoked ? 'GATE-07' : 'GATE-37';
  if (owed.receivedStatus === 'canceled') return 'GATE-06';
  return owed.receivedStatus === 'completed' ? 'GATE-24' : 'GATE-17';
}
