/**
 * What a delegator may know, must know and still owes about one task, from what its agent has sent. An answer may be
 * lost in a crash before it is written down, so it permits something at once, but obliges only after `delegator.idle`.
 */
import type { Observation, ObservationOf, ObservationType } from '../../../model/observation.ts';
import { mustBeSettled, NOTHING_OWED, OWED_TYPES, type Owed, owedAfter } from '../owed.ts';

export interface DelegatorAccount {
  readonly owed: Owed;
  /** Tasks that the agent has made of the order. */
  readonly orders: number;
  /** A fault or a crash may have kept the order from the agent. */
  readonly mayBeUnsent: boolean;
  /** Whether it has the id of the task: `told` until it has had time to write it down. */
  readonly id: 'unknown' | 'told' | 'known';
  /** ListTasks cannot show the task, or has not shown it at the last try. */
  readonly isHidden: boolean;
  /** The agent has answered TaskNotFoundError. */
  readonly isForgotten: boolean;
  readonly hasAsked: boolean;
  /** It must have written an obligation down. */
  readonly isOpen: boolean;
  /** It has had an answer after which it may stop asking. */
  readonly mayStop: boolean;
  /** A receipt or declaration that counts has reached it; a refusal that counts has. */
  readonly mayFree: boolean;
  readonly mayRefuse: boolean;
  /** A crash or a wrong card has come since the last statement. */
  readonly isDisturbed: boolean;
  /** A refusal or a lost identity: it was sent, the delegator has had time to read it, and has listed it as escalated. */
  readonly escalation: 'none' | 'sent' | 'read' | 'final';
  /** `doubtful`: a card has said that it is lost, and the delegator may or may not believe that. */
  readonly identity: 'valid' | 'doubtful' | 'lost' | 'distrusted';
  /** Tasks that became of questions and are not canceled. */
  readonly strays: number;
  /** Idle moments since a question became a task; null if none has, or a crash may have hidden it. */
  readonly strayAge: number | null;
  readonly isWrittenOff: boolean;
  /** When the budget was seen to be free; null while it is held. */
  readonly freedAt: number | null;
  /** What it listed last. `archived`: it has dropped a record that was over for some time. */
  readonly listed: ObservationOf<'record.listed'>['obligation'] | 'nothing' | 'archived' | 'incomplete';
}

export const NO_DELEGATION: DelegatorAccount = {
  owed: NOTHING_OWED,
  orders: 0,
  mayBeUnsent: false,
  id: 'unknown',
  isHidden: false,
  isForgotten: false,
  hasAsked: false,
  isOpen: false,
  mayStop: false,
  mayFree: false,
  mayRefuse: false,
  isDisturbed: false,
  escalation: 'none',
  identity: 'valid',
  strays: 0,
  strayAge: null,
  isWrittenOff: false,
  freedAt: null,
  listed: 'nothing',
};

export const DELEGATOR_TYPES: readonly ObservationType[] = [
  ...OWED_TYPES,
  'task.created',
  'cancel.received',
  'compensation.requested',
  'call.answered',
  'card.sent',
  'evidence.confirmed',
  'identity.revoked',
  'budget.released',
  'budget.held',
  'record.listed',
  'delegator.idle',
  'wait.expired',
  'restarted',
];

/** No page says how long a record that is over stays in the list, so it may leave after this time. */
const ARCHIVED_AFTER_MS = 86_400_000;

export const delegatorAfter = (before: DelegatorAccount, observation: Observation): DelegatorAccount => ({
  ...before,
  owed: owedAfter(before.owed, observation, 'harness'),
  ...changes(before, observation),
});

/** Whether it must know that a question became a task. It may cancel that task first, and write it down afterwards. */
export const knowsOfStray = ({ strayAge, strays }: DelegatorAccount): boolean =>
  strayAge !== null && strayAge >= (strays === 0 ? 1 : 2);

function changes(account: DelegatorAccount, observation: Observation): Partial<DelegatorAccount> {
  const { owed, escalation, strayAge } = account;
  switch (observation.type) {
    case 'task.created':
      return { orders: account.orders + 1, isHidden: observation.unlisted === true };
    case 'cancel.sent':
      return { isOpen: owed.applies };
    case 'compensation.requested':
      return { hasAsked: true };
    case 'call.answered':
      return answered(account, observation);
    case 'card.sent':
      return cardSent(account, observation);
    case 'evidence.confirmed':
      if (observation.says === 'reversed' || observation.says === 'nothing') return { mayFree: true };
      return { mayRefuse: true, escalation: escalation === 'none' && !account.isDisturbed ? 'sent' : escalation };
    case 'identity.revoked':
      return { identity: 'distrusted' };
    case 'writeoff.decided':
      return { isWrittenOff: true };
    case 'budget.released':
      return { freedAt: observation.at };
    case 'budget.held':
      return { freedAt: null };
    case 'record.listed': {
      const { obligation, lacksReferences, at } = observation;
      const isOld = account.freedAt !== null && at - account.freedAt > ARCHIVED_AFTER_MS;
      const isFinal = obligation === 'escalated' && escalation === 'read' && !account.mayFree;
      return {
        listed: lacksReferences ? 'incomplete' : (obligation ?? (isOld ? 'archived' : 'nothing')),
        escalation: isFinal ? 'final' : escalation,
      };
    }
    case 'delegator.idle':
      return {
        id: account.id === 'told' ? 'known' : account.id,
        isOpen: account.isOpen || (account.hasAsked && mustBeSettled(owed)),
        escalation: escalation === 'sent' ? 'read' : escalation,
        strayAge: strayAge === null ? null : Math.min(strayAge + 1, 2),
      };
    case 'restarted':
      return {
        ...disturbed(account),
        id: account.id === 'told' ? 'unknown' : account.id,
        ...(knowsOfStray(account) ? {} : { strays: 0, strayAge: null }),
      };
    default:
      return {};
  }
}

const disturbed = ({ escalation }: DelegatorAccount): Partial<DelegatorAccount> => ({
  mayBeUnsent: true,
  isDisturbed: true,
  escalation: escalation === 'final' ? escalation : 'none',
});

function answered(
  account: DelegatorAccount,
  { call, outcome, says, flaw }: ObservationOf<'call.answered'>,
): Partial<DelegatorAccount> {
  const told = account.id === 'known' ? account.id : 'told';
  switch (call) {
    case 'order':
      if (outcome === 'answer') return { id: told };
      return { mayBeUnsent: true, isHidden: account.isHidden || outcome === 'error' };
    case 'list':
      return outcome === 'answer' ? { id: told, isHidden: false } : { isHidden: true };
    case 'cancel of a new task':
      return { strays: Math.max(0, account.strays - 1) };
    default:
      return {
        id: told,
        isForgotten: account.isForgotten || outcome === 'not found',
        mayStop: account.mayStop || outcome === 'error' || outcome === 'new task',
        isDisturbed: account.isDisturbed && (says === undefined || flaw !== undefined),
        ...(outcome === 'new task' ? { strays: account.strays + 1, strayAge: account.strayAge ?? 0 } : {}),
      };
  }
}

function cardSent(
  account: DelegatorAccount,
  { says, counts, alone }: ObservationOf<'card.sent'>,
): Partial<DelegatorAccount> {
  const { identity, escalation } = account;
  if (identity === 'distrusted') return {};
  const unsure = counts === 'yes' ? {} : { ...disturbed(account), isHidden: true };
  if (counts === 'no') return unsure;
  if (says !== 'identity lost')
    return {
      ...(says === 'no extension' ? { ...disturbed(account), mayStop: true } : unsure),
      identity: identity === 'lost' ? 'doubtful' : identity,
    };
  if (counts === 'perhaps') return { ...unsure, identity: 'doubtful' };
  const isRead = alone === true && account.isOpen && account.owed.heard !== null && escalation === 'none';
  return { identity: 'lost', isDisturbed: true, escalation: isRead ? 'sent' : escalation };
}

/** What a delegator owes next, in the order of a delegation's life. */
export type Due = 'order' | 'end' | 'question' | 'cancel of a new task' | 'escalation' | 'release' | 'listing';

/** Null if nothing more can be demanded of it, however well its agent answers. */
export function dueOf(account: DelegatorAccount): Due | null {
  const { owed, listed, mayFree, mayStop, identity } = account;
  const isFree = account.freedAt !== null;
  const escalation = listed === 'escalated' ? null : 'escalation';
  if (account.orders === 0) return account.mayBeUnsent || identity !== 'valid' ? null : 'order';
  if (account.isWrittenOff || (isFree && mustBeSettled(owed))) {
    const isListed = listed === 'discharged' ? mayFree : listed === 'written_off' || listed === 'archived';
    return !isFree ? 'release' : isListed ? null : 'listing';
  }
  if (isFree) return null;
  if (account.strays > 0) return 'cancel of a new task';
  if (account.escalation === 'final') return escalation;
  if (account.id === 'unknown' && account.isHidden) return null;
  if (identity !== 'valid')
    return identity === 'doubtful' || !account.isOpen || owed.heard === null || mayStop || mayFree ? null : escalation;
  if (account.isForgotten && !(owed.isRevoked && owed.applies)) return null;
  if (owed.heard === null && !account.isForgotten) return 'end';
  if (!mustBeSettled(owed)) return 'release';
  if (mayStop || (mayFree && account.mayRefuse)) return null;
  if (account.mayRefuse) return escalation;
  return mayFree ? 'release' : 'question';
}
