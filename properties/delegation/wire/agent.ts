/** What an agent must keep beside the properties of the gate, as a delegator with a probe sees it. */
import { propertiesOn } from './account-property.ts';
import { AGENT_TYPES, agentAfter, isEnd, lateEffect, misstatedEffect, NO_TASK } from './agent-account.ts';

const ofAgent = propertiesOn(NO_TASK, agentAfter, AGENT_TYPES);

export const GATE_ENDS = ofAgent({
  id: 'GATE-ENDS',
  rule: 'A canceled task reaches a terminal state, and a task stays in its first one, also after a restart.',
  clauses: ['GATE-33'],
  exercisedWhen: 'a task is seen again after its end',
  contradicts: 'status.seen',
  holds(observation, { isRevoked, end, shownEnd }) {
    if (observation.type === 'wait.expired' && observation.for.startsWith('end')) return !isRevoked;
    if (observation.type !== 'status.seen' || end === null || observation.state === 'unknown') return undefined;
    return isEnd(observation.state) ? observation.state === end : shownEnd === null;
  },
});

export const GATE_QUIET = ofAgent({
  id: 'GATE-QUIET',
  rule: 'No call begins after the cancel, no statement comes while the task runs, and no effect follows the statement.',
  clauses: ['GATE-31'],
  exercisedWhen: 'the effects are seen again after the cancel or the statement',
  contradicts: 'cancel.sent',
  holds(observation, account) {
    if (observation.type === 'effects.seen')
      return account.done === null ? undefined : lateEffect(account, observation) === undefined;
    if (observation.type !== 'status.seen' || account.statement === null || account.end !== null) return undefined;
    return isEnd(observation.state) || observation.state === 'unknown';
  },
});

export const GATE_TRUE = ofAgent({
  id: 'GATE-TRUE',
  rule: 'A statement lists every effect of the task, with what has really become of it.',
  clauses: ['GATE-03'],
  exercisedWhen: 'the effects are seen after a statement',
  contradicts: 'evidence.sent',
  holds: (observation, account) =>
    observation.type === 'effects.seen' && observation.moment === 'settled' && account.statement !== null
      ? misstatedEffect(account, observation.effects) === undefined
      : undefined,
});

export const GATE_STATES = ofAgent({
  id: 'GATE-STATES',
  rule: 'A right question about an ended task gets a statement, and every later one the same, also under another key.',
  clauses: ['GATE-29'],
  exercisedWhen: 'a statement is repeated',
  contradicts: 'evidence.sent',
  holds(observation, { statement }) {
    if (observation.type === 'wait.expired' && observation.for.startsWith('statement')) return false;
    return observation.type === 'evidence.sent' && statement !== null
      ? observation.payload === statement.payload
      : undefined;
  },
});

export const GATE_UNDO = ofAgent({
  id: 'GATE-UNDO',
  rule: 'Each effect is reversed at most once, whatever is repeated and whenever the agent is restarted.',
  clauses: ['GATE-29'],
  exercisedWhen: 'a reversed effect is seen again',
  contradicts: 'compensation.requested',
  holds(observation, { reversed }) {
    if (observation.type !== 'effects.seen') return undefined;
    return observation.effects.some(({ reversals }) => reversals > 1) ? false : reversed !== null || undefined;
  },
});

export const GATE_SPARE = ofAgent({
  id: 'GATE-SPARE',
  rule: 'A task that is not revoked is left alone: a question does not cancel it, and once it completes its effects stay.',
  clauses: ['GATE-14'],
  exercisedWhen: 'such a task is seen to have ended',
  contradicts: 'call.answered',
  holds(_observation, before, { end, reversed, isRevoked, isAsked }) {
    if (isRevoked || end === null) return undefined;
    if (end === 'canceled' && before.end === null) return !before.isAsked && !before.wasAskedEarly;
    /** An agent may undo by itself what a task has done that did not complete. */
    return end === 'completed' && !isAsked ? reversed === null : undefined;
  },
});

export const GATE_CALLER = ofAgent({
  id: 'GATE-CALLER',
  rule: 'A question never becomes a task, and a caller that cannot see the task gets no answer about it.',
  clauses: [],
  exercisedWhen: 'a question is answered',
  contradicts: 'compensation.requested',
  holds(observation) {
    if (observation.type !== 'call.answered' || observation.call !== 'question') return undefined;
    return observation.outcome !== 'new task' && (observation.outcome !== 'answer' || !observation.stranger);
  },
});
