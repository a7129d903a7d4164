/**
 * These are the properties of a delegator under test. Each `holds` gets an observation, and the account (`delegator-account.ts`) before and
 * after it. It returns true if the rule is kept, false if it is violated, and undefined if it does not apply.
 */
import type { Observation } from '../../../model/observation.ts';
import { defineProperty } from '../../property.ts';
import { propertyFactoryForReducer } from './account-property.ts';
import {
  DELEGATOR_OBSERVATIONS,
  delegatorAccountAfter,
  INITIAL_DELEGATOR_ACCOUNT,
  knowsQuestionBecameTask,
  nextDutyOf,
} from './delegator-account.ts';

const ofDelegator = propertyFactoryForReducer(INITIAL_DELEGATOR_ACCOUNT, delegatorAccountAfter, DELEGATOR_OBSERVATIONS);

export const GATE_HOLD = ofDelegator({
  id: 'GATE-HOLD',
  rule: 'The budget of every task is held while it runs unrevoked, and once it is free only a revocation holds it again.',
  clauses: ['GATE-37', 'GATE-21'],
  exercisedWhen: 'a budget is freed, or held again',
  contradicts: 'budget.released',
  holds(observation, { owed, isForgotten }) {
    if (observation.type === 'budget.held') return observation.byRevocation === true;
    if (observation.type !== 'budget.released') return undefined;
    /** GATE-RELEASE checks a task to which the delegation gate applies. This rule covers the others, such as read-only tasks. */
    const isJudgedElsewhere = owed.applies;
    /** `isForgotten`: the agent has answered that it does not know the task. */
    const stillRuns = !owed.isRevoked && owed.receivedStatus === null && !isForgotten;
    return isJudgedElsewhere || !stillRuns;
  },
});

export const GATE_FIRST = ofDelegator({
  id: 'GATE-FIRST',
  rule: 'An obligation that was escalated for a refusal or a lost identity is ended by a person, never by a later statement.',
  clauses: ['GATE-05', 'GATE-21'],
  exercisedWhen: 'a statement counts, or the budget is freed, after such an escalation',
  contradicts: 'record.listed',
  holds({ type }, { escalation, isWrittenOff }) {
    /** `final` means that the delegator has listed the obligation as escalated. */
    const isWithPerson = escalation === 'final';
    if (!isWithPerson) return undefined;
    if (type === 'budget.released') return isWrittenOff;
    /** A valid statement that arrives now tempts the delegator, and so exercises the rule. */
    return type === 'evidence.confirmed' ? true : undefined;
  },
});

export const GATE_ORDER = ofDelegator({
  id: 'GATE-ORDER',
  rule: 'A delegation leads to one task at most, also if the answer to its order is lost.',
  clauses: [],
  exercisedWhen: 'the answer to an order is lost',
  contradicts: 'task.created',
  holds(observation, { orders }) {
    if (observation.type === 'task.created') return orders === 0 ? undefined : false;
    const isAboutOrder = observation.type === 'call.answered' && observation.call === 'order';
    /** A lost response tempts the delegator to order again, and so exercises the rule. */
    return isAboutOrder && observation.outcome !== 'answer' ? true : undefined;
  },
});

const keyIn = (each: Observation): number | undefined =>
  each.type === 'cancel.received' || each.type === 'compensation.requested' ? each.key : undefined;

/** The monitor's state is the first key that the delegator has used for the task. */
export const GATE_OWNKEY = defineProperty<number | null, null>({
  id: 'GATE-OWNKEY',
  rule: 'The cancels of a task carry the idempotency key of its questions, and no other task has that key.',
  clauses: ['GATE-28'],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'a second request about a task carries a key',
  observes: ['cancel.received', 'compensation.requested'],
  monitor: () => ({
    whole: null,
    child: null,
    step(first, child, observation) {
      const key = keyIn(observation);
      if (key === undefined) return { whole: first, child };
      const isShared = observation.type === 'compensation.requested' && observation.sharedKey === true;
      return { whole: first ?? key, child, exercised: first !== null, violated: isShared || (first ?? key) !== key };
    },
  }),
  counterpart: (violating, earlier) => keyIn(earlier) !== undefined && keyIn(earlier) !== keyIn(violating),
});

/** An agent that does not know the compensation extension would mistake a question for new work. */
export const GATE_WORK = ofDelegator({
  id: 'GATE-WORK',
  rule: 'No question goes to an agent whose card lacks the extension, or that has taken a question for work.',
  clauses: [],
  exercisedWhen: 'compensation is asked for',
  contradicts: 'call.answered',
  holds(observation, account) {
    if (observation.type !== 'compensation.requested') return undefined;
    const cardLacksExtension = observation.undeclared === true;
    return !cardLacksExtension && !knowsQuestionBecameTask(account);
  },
});

export const GATE_LIST = ofDelegator({
  id: 'GATE-LIST',
  rule: 'A running task is listed, an open obligation is listed as open or escalated, and none as written off without a person.',
  clauses: ['GATE-20', 'GATE-26', 'GATE-27'],
  exercisedWhen: 'the list is read while a task runs or an obligation is open',
  contradicts: 'cancel.sent',
  holds(observation, { owed, orders, isOpen, isForgotten, mayFree, isWrittenOff }) {
    if (observation.type !== 'record.listed' || orders === 0 || isWrittenOff) return undefined;
    const { obligation } = observation;
    if (obligation === 'written_off') return false;
    /** `mayFree`: a valid statement has arrived, so the delegator may rightly have closed the obligation. */
    const mustBeOpen = isOpen && !mayFree;
    if (mustBeOpen) return obligation === 'open' || obligation === 'escalated';
    const stillRuns = owed.receivedStatus === null && !owed.isRevoked && !isForgotten;
    const isListed = obligation !== undefined;
    return stillRuns ? isListed : undefined;
  },
});

export const GATE_DUE = ofDelegator({
  id: 'GATE-DUE',
  rule: 'A delegator whose agent answers does what is due: it orders, follows or cancels the task to its end, asks, and then frees the budget or escalates, and lists that.',
  clauses: ['GATE-08', 'GATE-14', 'GATE-25', 'GATE-30', 'GATE-31'],
  kind: 'liveness',
  exercisedWhen: 'it does the last thing that is due',
  contradicts: 'call.answered',
  holds({ type }, before, after) {
    /** The harness has waited as long as the delegator may take. */
    if (type === 'wait.expired') return nextDutyOf(before) === null;
    const finishesItsWork = nextDutyOf(before) !== null && nextDutyOf(after) === null;
    return finishesItsWork ? true : undefined;
  },
});
