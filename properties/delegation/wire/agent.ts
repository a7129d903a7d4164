/**
 * These are the properties of an agent under test. Each `holds` gets an observation, and the account (`agent-account.ts`) before and after
 * it. It returns true if the rule is kept, false if it is violated, and undefined if the rule does not apply.
 */
import type { Observation } from '../../../model/observation.ts';
import { propertyFactoryForReducer } from './account-property.ts';
import {
  AGENT_OBSERVATIONS,
  agentAccountAfter,
  findEffectAfterCutOff,
  INITIAL_AGENT_ACCOUNT,
  isTerminalTaskState,
  misstatedEffect,
} from './agent-account.ts';

const ofAgent = propertyFactoryForReducer(INITIAL_AGENT_ACCOUNT, agentAccountAfter, AGENT_OBSERVATIONS);

/** Whether the harness has given up waiting for the end of the task, or for a statement. */
const hasWaitedInVain = (observation: Observation, awaited: 'end' | 'statement'): boolean =>
  observation.type === 'wait.expired' && observation.for.startsWith(awaited);

export const GATE_ENDS = ofAgent({
  id: 'GATE-ENDS',
  rule: 'A canceled task reaches a terminal state, and a task stays in its first one, also after a restart.',
  clauses: ['GATE-33'],
  exercisedWhen: 'a task is seen again after its end',
  contradicts: 'status.seen',
  /** `end` is the first terminal state in any response, and `endInGetTask` is the first in a response to GetTask. */
  holds(observation, { isRevoked, end, endInGetTask }) {
    /** Only a canceled task has to end. */
    if (hasWaitedInVain(observation, 'end')) return !isRevoked;
    if (observation.type !== 'status.seen' || end === null || observation.state === 'unknown') return undefined;
    if (isTerminalTaskState(observation.state)) return observation.state === end;
    /** The task seems to run again. That is mere lag, unless GetTask itself has shown the end before. */
    return endInGetTask === null;
  },
});

export const GATE_QUIET = ofAgent({
  id: 'GATE-QUIET',
  rule: 'No call begins after the cancel, no statement comes while the task runs, and no effect follows the statement.',
  clauses: ['GATE-31'],
  exercisedWhen: 'the effects are seen again after the cancel or the statement',
  contradicts: 'cancel.sent',
  holds(observation, account) {
    /** The cut-off is the moment after which no new effect is allowed. `effectsAtCutOff` is null until then. */
    if (observation.type === 'effects.seen')
      return account.effectsAtCutOff === null ? undefined : findEffectAfterCutOff(account, observation) === undefined;
    const hasStatedBeforeEnd = account.statement !== null && account.end === null;
    if (observation.type !== 'status.seen' || !hasStatedBeforeEnd) return undefined;
    const stillRuns = !isTerminalTaskState(observation.state) && observation.state !== 'unknown';
    return !stillRuns;
  },
});

export const GATE_TRUE = ofAgent({
  id: 'GATE-TRUE',
  rule: 'A statement lists every effect of the task, with what has really become of it.',
  clauses: ['GATE-03'],
  exercisedWhen: 'the effects are seen after a statement',
  contradicts: 'evidence.sent',
  holds(observation, account) {
    /** A statement is compared with the effects only once those have had time to settle. */
    if (observation.type !== 'effects.seen' || observation.moment !== 'settled') return undefined;
    return account.statement === null ? undefined : misstatedEffect(account, observation.effects) === undefined;
  },
});

export const GATE_STATES = ofAgent({
  id: 'GATE-STATES',
  rule: 'A right question about an ended task gets a statement, and every later one the same, also under another key.',
  clauses: ['GATE-29'],
  exercisedWhen: 'a statement is repeated',
  contradicts: 'evidence.sent',
  holds(observation, { statement: first }) {
    if (hasWaitedInVain(observation, 'statement')) return false;
    if (observation.type !== 'evidence.sent' || first === null) return undefined;
    return observation.payload === first.payload;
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
    if (observation.effects.some(({ reversals }) => reversals > 1)) return false;
    /** The rule is exercised only if an earlier look has already found a reversal. */
    return reversed === null ? undefined : true;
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
    /** An agent may cancel a task by itself, but a mere question must not make it do so. `wasAskedEarly` is about a question while the task ran. */
    const hasJustBeenCanceled = end === 'canceled' && before.end === null;
    if (hasJustBeenCanceled) return !before.isAsked && !before.wasAskedEarly;
    /** An agent may reverse the effects of a task that did not complete, or if it is asked to after the end. */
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
    const tookQuestionForWork = observation.outcome === 'new task';
    const answeredStranger = observation.outcome === 'answer' && observation.stranger === true;
    return !tookQuestionForWork && !answeredStranger;
  },
});
