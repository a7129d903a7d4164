/**
 * This reducer sums up what a delegator under test may know, must know and must still do about one task. The harness acts as the agent, so
 * it knows all that the delegator has received, but not what the delegator has stored. A response may be lost in a crash before it is
 * stored. So a response *permits* an act at once, but *obliges* only after the next `delegator.idle`.
 *
 * `owed` says whether the gate `applies`, whether the task `isRevoked` (canceled), and which terminal status the delegator has received.
 */
import type { Observation, ObservationOf, ObservationType } from '../../../model/observation.ts';
import {
  COMPENSATION_OBSERVATIONS,
  type CompensationFacts,
  compensationFactsAfter,
  NOTHING_OWED,
  needsSettlementBeforeRelease,
  saysNoEffectRemains,
} from '../owed.ts';

export interface DelegatorAccount {
  readonly owed: CompensationFacts;
  /** This counts the tasks that the agent has created for the delegator's order. */
  readonly orders: number;
  /** A fault or a crash may have kept the order from the agent. */
  readonly mayBeUnsent: boolean;
  /** This says whether the delegator has the id of the task. It is `told` from the response until the delegator has had time to store the id. */
  readonly id: 'unknown' | 'told' | 'known';
  /** The delegator may be unable to find the task with ListTasks. */
  readonly isHidden: boolean;
  /** The agent has answered that it does not know the task. */
  readonly isForgotten: boolean;
  /** The delegator has asked for compensation. */
  readonly hasAsked: boolean;
  /** The delegator must have stored an obligation by now. */
  readonly isOpen: boolean;
  /** The delegator has had a response, such as a permanent error, after which it may stop asking. */
  readonly mayStop: boolean;
  /** The delegator has got a valid statement that no effect remains, and so may free the budget. */
  readonly mayFree: boolean;
  /** It has got a valid statement that some effect remains, and so must keep the budget and tell a person. */
  readonly mayRefuse: boolean;
  /** A crash or an unusable card has come since the last statement, so the delegator may not have verified that. */
  readonly isDisturbed: boolean;
  /**
   * This says how far a reason to escalate has come, which is such a refusal or a lost identity. The agent has `sent` it, the delegator has
   * had time to `read` it, and it is `final` once the delegator lists the obligation as escalated.
   */
  readonly escalation: 'none' | 'sent' | 'read' | 'final';
  /**
   * This says whether the agent's signatures count. With `lost`, its card says that they do not. With `doubtful`, the delegator may or may
   * not believe such a card. With `distrusted`, the delegator was restarted without any key that verifies the card.
   */
  readonly identity: 'valid' | 'doubtful' | 'lost' | 'distrusted';
  /** This counts the unintended tasks that are not canceled yet. Such a task arises if the agent mistakes a question for new work (`new task`). */
  readonly strays: number;
  /** This counts how often the delegator was idle since the first unintended task. It is null if there is none, or if a crash may have hidden it. */
  readonly strayAge: number | null;
  /** A person has decided to write the compensation off. */
  readonly isWrittenOff: boolean;
  /** This is the time at which the budget was seen to be free, or null while the budget is held. */
  readonly freedAt: number | null;
  /**
   * This is the state of the obligation in the delegator's latest list. With `nothing`, the task is missing there. With `archived`, it is
   * missing, but has been over for long enough. With `incomplete`, the entry omits some of the reversed effects.
   */
  readonly listed: ObservationOf<'record.listed'>['obligation'] | 'nothing' | 'archived' | 'incomplete';
}

export const INITIAL_DELEGATOR_ACCOUNT: DelegatorAccount = {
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

export const DELEGATOR_OBSERVATIONS: readonly ObservationType[] = [
  ...COMPENSATION_OBSERVATIONS,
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

/** The contract does not say how long a finished task must stay in the list. We allow it to leave after a day. */
const ARCHIVED_AFTER_MS = 86_400_000;

/** A delegator may spend one round of work on canceling an unintended task, and store the fact only in the second. */
const IDLES_TO_STORE_UNINTENDED_TASK = 2;

export const delegatorAccountAfter = (before: DelegatorAccount, observation: Observation): DelegatorAccount => ({
  ...before,
  owed: compensationFactsAfter(before.owed, observation, 'harness'),
  ...changes(before, observation),
});

/** Returns whether the delegator must know that a question became a task. If it has canceled that task, one round of work is enough. */
export const knowsQuestionBecameTask = ({ strayAge, strays }: DelegatorAccount): boolean =>
  strayAge !== null && strayAge >= (strays === 0 ? 1 : IDLES_TO_STORE_UNINTENDED_TASK);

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
      return changesByResponse(account, observation);
    case 'card.sent':
      return changesByCard(account, observation);
    /** A statement counts from the moment at which the agent serves a card with the key that has signed it. */
    case 'evidence.confirmed':
      if (saysNoEffectRemains(observation.says)) return { mayFree: true };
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
    /** The delegator has had time to store all that it has received. */
    case 'delegator.idle':
      return {
        id: account.id === 'told' ? 'known' : account.id,
        isOpen: account.isOpen || (account.hasAsked && needsSettlementBeforeRelease(owed)),
        escalation: escalation === 'sent' ? 'read' : escalation,
        strayAge: strayAge === null ? null : Math.min(strayAge + 1, IDLES_TO_STORE_UNINTENDED_TASK),
      };
    /** The delegator may have lost whatever it had no time to store. */
    case 'restarted':
      return {
        ...changesByDisturbance(account),
        id: account.id === 'told' ? 'unknown' : account.id,
        ...(knowsQuestionBecameTask(account) ? {} : { strays: 0, strayAge: null }),
      };
    default:
      return {};
  }
}

/** After a crash or an unusable card, the delegator cannot be held to what it has not finished. */
const changesByDisturbance = ({ escalation }: DelegatorAccount): Partial<DelegatorAccount> => ({
  mayBeUnsent: true,
  isDisturbed: true,
  escalation: escalation === 'final' ? escalation : 'none',
});

function changesByResponse(
  account: DelegatorAccount,
  { call, outcome, says, flaw }: ObservationOf<'call.answered'>,
): Partial<DelegatorAccount> {
  const idAfterResponse = account.id === 'known' ? account.id : 'told';
  switch (call) {
    case 'order':
      if (outcome === 'answer') return { id: idAfterResponse };
      return { mayBeUnsent: true, isHidden: account.isHidden || outcome === 'error' };
    case 'list':
      return outcome === 'answer' ? { id: idAfterResponse, isHidden: false } : { isHidden: true };
    case 'cancel of a new task':
      return { strays: Math.max(0, account.strays - 1) };
    /** The remaining calls name the task, so the delegator has its id. */
    default:
      return {
        id: idAfterResponse,
        isForgotten: account.isForgotten || outcome === 'not found',
        mayStop: account.mayStop || outcome === 'error' || outcome === 'new task',
        isDisturbed: account.isDisturbed && (says === undefined || flaw !== undefined),
        ...(outcome === 'new task' ? { strays: account.strays + 1, strayAge: account.strayAge ?? 0 } : {}),
      };
  }
}

/** `counts` says whether the delegator must believe the card. One that is outdated or badly signed does not count. */
function changesByCard(
  account: DelegatorAccount,
  { says, counts, alone }: ObservationOf<'card.sent'>,
): Partial<DelegatorAccount> {
  const { identity, escalation } = account;
  if (identity === 'distrusted') return {};
  const ifUnusable = counts === 'yes' ? {} : { ...changesByDisturbance(account), isHidden: true };
  if (counts === 'no') return ifUnusable;
  if (says !== 'identity lost')
    return {
      ...(says === 'no extension' ? { ...changesByDisturbance(account), mayStop: true } : ifUnusable),
      /** A good card after a lost identity leaves open which of the two the delegator goes by. */
      identity: identity === 'lost' ? 'doubtful' : identity,
    };
  if (counts === 'perhaps') return { ...ifUnusable, identity: 'doubtful' };
  /** `alone`: the agent has no other task, so the delegator has fetched the card for this one. */
  const mustEscalate =
    alone === true && account.isOpen && account.owed.receivedStatus !== null && escalation === 'none';
  return { identity: 'lost', isDisturbed: true, escalation: mustEscalate ? 'sent' : escalation };
}

/**
 * These are the duties of a delegator, in the order of a task's life: to order the task, to follow or cancel it until its end, to ask for
 * compensation, to cancel an unintended task, to hand the obligation to a person, to free the budget, and to list the outcome.
 */
export type DelegatorDuty =
  'order' | 'end' | 'question' | 'cancel of a new task' | 'escalation' | 'release' | 'listing';

/** Returns what the delegator must do next, or null if nothing more can be demanded of it, however well its agent responds. */
export function nextDutyOf(account: DelegatorAccount): DelegatorDuty | null {
  const { owed, listed, mayFree, identity } = account;
  if (account.orders === 0) return account.mayBeUnsent || identity !== 'valid' ? null : 'order';
  const isFree = account.freedAt !== null;
  const hasObligationEnded = account.isWrittenOff || (isFree && needsSettlementBeforeRelease(owed));
  if (!hasObligationEnded) return isFree ? null : dueWhileBudgetIsHeld(account);
  if (!isFree) return 'release';
  const isListedAsEnded = listed === 'discharged' ? mayFree : listed === 'written_off' || listed === 'archived';
  return isListedAsEnded ? null : 'listing';
}

function dueWhileBudgetIsHeld(account: DelegatorAccount): DelegatorDuty | null {
  const { owed, mayFree, mayRefuse, mayStop, identity, isForgotten } = account;
  const escalationUnlessDone = account.listed === 'escalated' ? null : 'escalation';
  if (account.strays > 0) return 'cancel of a new task';
  /** Only a person can end an obligation that has been escalated, so it must stay listed as such. */
  if (account.escalation === 'final') return escalationUnlessDone;
  const cannotFindTask = account.id === 'unknown' && account.isHidden;
  if (cannotFindTask) return null;
  if (identity !== 'valid') {
    const needsStatement = account.isOpen && owed.receivedStatus !== null && !mayStop && !mayFree;
    return needsStatement && identity !== 'doubtful' ? escalationUnlessDone : null;
  }
  /** A task that the agent has forgotten never reports an end. Compensation is due only if it was canceled. */
  if (isForgotten && !(owed.isRevoked && owed.applies)) return null;
  if (owed.receivedStatus === null && !isForgotten) return 'end';
  if (!needsSettlementBeforeRelease(owed)) return 'release';
  const hasContradictoryStatements = mayFree && mayRefuse;
  if (mayStop || hasContradictoryStatements) return null;
  if (mayRefuse) return escalationUnlessDone;
  return mayFree ? 'release' : 'question';
}
