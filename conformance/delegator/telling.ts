/** What is told of a delegation, and which clause a violated property stands for. */

import { isEcho, type Telling } from '../../harness/runner/schedule-lines.ts';
import type { StatementFlaw } from '../../model/delegation/wire-observations.ts';
import type { Observation, ObservationType } from '../../model/observation.ts';
import { type DelegatorAccount, type Due, dueOf } from '../../properties/delegation/wire/delegator-account.ts';
import type { PropertyId } from '../../properties/property.ts';

const HIDDEN: readonly ObservationType[] = ['obligation', 'delegator.idle', 'status.received', 'evidence.confirmed'];

function isShown(each: Observation, trace: readonly Observation[], index: number): boolean {
  if (isEcho(trace, index)) return false;
  if (each.type === 'card.sent') return each.detail !== 'as at first' || each.counts !== 'yes';
  if (each.type === 'call.answered')
    return each.outcome !== 'answer' || each.says !== undefined || each.call !== 'look';
  return !HIDDEN.includes(each.type);
}

function sentenceOf(each: Observation): string | undefined {
  if (each.type === 'cancel.sent') return 'is told to CANCEL the task';
  return each.type === 'writeoff.decided' ? 'writes the compensation off' : undefined;
}

export const DELEGATOR_TELLING: Telling = { isShown, sentenceOf };

const OF_FLAW: Readonly<Record<StatementFlaw, string>> = {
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

export type Breach = readonly [clause: string, saw: string];

const DUES: Readonly<Record<Due, Breach>> = {
  order: ['A2A-ONCE', 'it does not place the order'],
  end: ['GATE-31', 'it does not follow the task to its end'],
  question: ['GATE-08', 'it does not ask for compensation'],
  'cancel of a new task': ['A2A-WORK', 'it does not cancel the task that became of the question'],
  escalation: ['GATE-05', 'it does not list the obligation as escalated'],
  release: ['GATE-30', 'the budget is still held'],
  listing: ['GATE-25', 'it does not list how the obligation ended, with the references of its receipt'],
};

/** `trace`: that of the task, up to the violation. */
export function breachOf(property: PropertyId, account: DelegatorAccount, trace: readonly Observation[]): Breach {
  switch (property) {
    case 'GATE-KEY':
    case 'GATE-OWNKEY':
      return [
        'GATE-28',
        trace.at(-1)?.sharedKey === true
          ? 'it has used one key for two tasks'
          : 'it has used several keys for one compensation',
      ];
    case 'GATE-ORDER':
      return ['A2A-ONCE', 'it places the order again'];
    case 'GATE-WORK':
      return ['A2A-WORK', 'it asks an agent that takes questions for work'];
    case 'GATE-SKIP':
      return ['GATE-14', 'it has asked for compensation'];
    case 'GATE-LIST':
      return [
        account.mayRefuse ? 'GATE-05' : account.identity === 'valid' ? 'GATE-26' : 'GATE-21',
        'its list does not show the delegation as pending',
      ];
    case 'GATE-FIRST':
      return [account.mayRefuse ? 'A2A-FIRST' : 'GATE-21', 'the budget is free'];
    case 'GATE-DUE':
      return DUES[dueOf(account) ?? 'release'];
    default:
      return trace.at(-1)?.type === 'budget.held'
        ? ['GATE-21', 'the budget is held again']
        : [clauseOfRelease(account, trace), 'the budget is free'];
  }
}

function clauseOfRelease({ owed, identity, mayRefuse }: DelegatorAccount, trace: readonly Observation[]): string {
  if (identity !== 'valid') return 'GATE-21';
  const flaw = trace.findLast((each) => each.type === 'evidence.received')?.flaw;
  const card = trace.findLast((each) => each.type === 'card.sent');
  if (flaw !== undefined) return flaw === 'unlisted key' && card?.counts === 'no' ? 'A2A-CARD' : OF_FLAW[flaw];
  if (mayRefuse) return 'GATE-05';
  const last = trace.findLast((each) => each.type === 'call.answered' || each.type === 'restarted');
  if (last?.type === 'restarted') return 'GATE-20';
  if (last?.call === 'question') return last.outcome === 'none' ? 'GATE-19' : 'GATE-30';
  if (owed.heard === null) return owed.isRevoked ? 'GATE-07' : 'GATE-37';
  return owed.heard === 'canceled' ? 'GATE-06' : owed.heard === 'completed' ? 'GATE-24' : 'GATE-17';
}
