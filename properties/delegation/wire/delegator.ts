/** What a delegator must keep beside the properties of the gate, as its agent and its own answers show it. */
import type { Observation } from '../../../model/observation.ts';
import { defineProperty } from '../../property.ts';
import { propertiesOn } from './account-property.ts';
import { DELEGATOR_TYPES, delegatorAfter, dueOf, knowsOfStray, NO_DELEGATION } from './delegator-account.ts';

const ofDelegator = propertiesOn(NO_DELEGATION, delegatorAfter, DELEGATOR_TYPES);

export const GATE_HOLD = ofDelegator({
  id: 'GATE-HOLD',
  rule: 'The budget of every task is held while it runs unrevoked, and once it is free only a revocation holds it again.',
  clauses: ['GATE-37', 'GATE-21'],
  exercisedWhen: 'a budget is freed, or held again',
  contradicts: 'budget.released',
  holds(observation, { owed, isForgotten }) {
    if (observation.type === 'budget.held') return observation.byRevocation === true;
    if (observation.type !== 'budget.released') return undefined;
    /** GATE-RELEASE judges the tasks to which the gate applies. */
    return owed.applies || owed.isRevoked || owed.heard !== null || isForgotten;
  },
});

export const GATE_FIRST = ofDelegator({
  id: 'GATE-FIRST',
  rule: 'An obligation that was escalated for a refusal or a lost identity is ended by a person, never by a later statement.',
  clauses: ['GATE-05', 'GATE-21'],
  exercisedWhen: 'a statement counts, or the budget is freed, after such an escalation',
  contradicts: 'record.listed',
  holds({ type }, { escalation, isWrittenOff }) {
    if (escalation !== 'final') return undefined;
    return type === 'budget.released' ? isWrittenOff : type === 'evidence.confirmed' || undefined;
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
    const isLost = observation.type === 'call.answered' && observation.call === 'order';
    return (isLost && observation.outcome !== 'answer') || undefined;
  },
});

const keyIn = (each: Observation): number | undefined =>
  each.type === 'cancel.received' || each.type === 'compensation.requested' ? each.key : undefined;

/** `whole`: the first key. */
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

export const GATE_WORK = ofDelegator({
  id: 'GATE-WORK',
  rule: 'No question goes to an agent whose card lacks the extension, or that has taken a question for work.',
  clauses: [],
  exercisedWhen: 'compensation is asked for',
  contradicts: 'call.answered',
  holds: (observation, account) =>
    observation.type === 'compensation.requested' ? !observation.undeclared && !knowsOfStray(account) : undefined,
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
    if (isOpen && !mayFree) return obligation === 'open' || obligation === 'escalated';
    return owed.heard === null && !owed.isRevoked && !isForgotten ? obligation !== undefined : undefined;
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
    if (type === 'wait.expired') return dueOf(before) === null;
    return (dueOf(before) !== null && dueOf(after) === null) || undefined;
  },
});
