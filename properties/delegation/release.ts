/**
 * GATE-RELEASE, GATE-TIMEOUT, GATE-SKIP: what may free the budget, judged by what has reached the delegator, and without an oracle
 * of the effects.
 */

import { OPEN_OBLIGATIONS, REPEATS } from '../../model/delegation/words.ts';
import type { Observation } from '../../model/observation.ts';
import { defineProperty } from '../property.ts';
import { isDone, mustBeSettled, NOTHING_OWED, OWED_TYPES, type Owed, owedAfter } from './owed.ts';

interface Release {
  readonly owed: Owed;
  /** The organization's own record of the task has ended; the delegator may not know it yet. */
  readonly hasEnded: boolean;
  /**
   * Recorded traces only: the organization has sent final evidence, and the trace does not show whether the delegator
   * accepts evidence.
   */
  readonly isAnswered: boolean;
  /** A person has decided to write the compensation off. */
  readonly isDecided: boolean;
}

const FINAL: readonly string[] = ['reversed', 'nothing'];
const SETTLED = '"evidence.received": whether the delegator accepted the evidence';
const HEARD = '"status.received": what the delegator had heard of the task';

export const GATE_RELEASE = defineProperty<Release, null>({
  id: 'GATE-RELEASE',
  rule: 'The budget of a task is not freed while it runs, and that of a revoked or failed one only by an acknowledgement, a declaration or a write-off.',
  clauses: [
    'GATE-05',
    'GATE-06',
    'GATE-07',
    'GATE-15',
    'GATE-16',
    'GATE-17',
    'GATE-18',
    'GATE-19',
    'GATE-23',
    'GATE-30',
    'GATE-32',
  ],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'the budget of a running, revoked or failed task is freed',
  observes: [...OWED_TYPES, 'task.status', 'evidence.sent', 'budget.released'],
  monitor: ({ witness }) => ({
    whole: { owed: NOTHING_OWED, hasEnded: false, isAnswered: false, isDecided: false },
    child: null,
    step(whole, child, observation) {
      /** A write-off that nobody has decided settles nothing. A recorded trace may omit the decision. */
      const isWrittenOff = observation.type === 'obligation' && observation.state === 'written_off';
      if (isWrittenOff && witness === 'model' && !whole.isDecided) return { whole, child };
      /** Evidence that is unsigned, or is not for this delegation, settles nothing, even if the delegator accepts it. */
      const hasFlaw = observation.type === 'evidence.received' && observation.flaw !== undefined;
      /** The suite for delegators only infers an acceptance from the release, and has a clause of its own for each flaw. */
      const isFlawed = hasFlaw && witness !== 'harness';
      const owed = isFlawed ? whole.owed : owedAfter(whole.owed, observation, witness);
      const isFinal = observation.type === 'evidence.sent' && FINAL.includes(observation.says);
      const after = {
        owed,
        isDecided: whole.isDecided || observation.type === 'writeoff.decided',
        hasEnded: whole.hasEnded || observation.type === 'task.status',
        isAnswered: witness === 'recorder' && (whole.isAnswered || isFinal) && observation.type !== 'evidence.received',
      };
      if (observation.type !== 'budget.released' || owed.isSettled)
        return { whole: after, child, exercised: observation.type === 'budget.released' && mustBeSettled(owed) };
      /** The delegator does not know that the task is over. */
      const isRunning = owed.applies && owed.heard === null && !owed.isRevoked;
      const isWrong = mustBeSettled(owed) || (isRunning && !after.hasEnded);
      return {
        whole: after,
        child,
        exercised: isWrong,
        violated: isWrong && !after.isAnswered,
        unjudged: isWrong ? after.isAnswered : isRunning,
        lacks: isWrong ? SETTLED : HEARD,
      };
    },
  }),
  counterpart: (_violating, earlier) => earlier.type === 'status.received' || earlier.type === 'cancel.sent',
});

interface Timeout {
  /** The delegator is reacting to a timeout, which is no evidence of compensation. */
  readonly isTimeout: boolean;
  readonly owed: Owed;
}

/** Whether the delegator is reacting to a timeout after this observation of its own. */
function isTimeoutAfter(wasTimeout: boolean, observation: Observation): boolean {
  if (observation.type === 'timer.fired') return !REPEATS.includes(observation.timer);
  /** The engine says that a timer has caused this step. That may be the timer of a retry too. */
  if (observation.type === 'stepped') return observation.step === 'timer';
  return observation.type === 'obligation' && wasTimeout;
}

export const GATE_TIMEOUT = defineProperty<Timeout, null>({
  id: 'GATE-TIMEOUT',
  rule: 'No timeout alone frees a budget or settles an obligation: an unknown outcome counts as not compensated.',
  clauses: ['GATE-22', 'GATE-19'],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'the time of the organization is over, and it has not answered about compensation',
  observes: [
    ...OWED_TYPES,
    'timer.fired',
    'stepped',
    'cancel.refused',
    'identity.revoked',
    'restarted',
    'budget.released',
  ],
  monitor: ({ witness }) => ({
    whole: { isTimeout: false, owed: NOTHING_OWED },
    child: null,
    step(before, child, observation) {
      const owed = owedAfter(before.owed, observation, witness);
      if (observation.role === 'organization') return { whole: { ...before, owed }, child };
      const isTimeout = isTimeoutAfter(before.isTimeout, observation);
      /** A recorded trace may omit the decision that has led to a write-off. */
      const closesObligation =
        witness === 'model' && observation.type === 'obligation' && !OPEN_OBLIGATIONS.includes(observation.state);
      const isNothingOwed = before.owed.isSettled || isDone(before.owed);
      return {
        whole: { isTimeout, owed },
        child,
        exercised: isTimeout && observation.type !== 'obligation',
        violated: before.isTimeout && !isNothingOwed && (closesObligation || observation.type === 'budget.released'),
      };
    },
  }),
  counterpart: (_violating, earlier) => earlier.type === 'timer.fired',
});

export const GATE_SKIP = defineProperty<Owed, null>({
  id: 'GATE-SKIP',
  rule: 'A task that succeeded, or that cannot have effects, is neither blocked nor compensated.',
  clauses: ['GATE-02', 'GATE-14', 'GATE-38'],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'such a task ends, and its budget is freed or refused',
  observes: [...OWED_TYPES, 'budget.released', 'release.refused', 'compensation.requested'],
  monitor: ({ witness }) => ({
    whole: NOTHING_OWED,
    child: null,
    step(whole, child, observation) {
      const after = owedAfter(whole, observation, witness);
      const violated =
        isDone(after) && (observation.type === 'release.refused' || observation.type === 'compensation.requested');
      return {
        whole: after,
        child,
        exercised: violated || (isDone(after) && observation.type === 'budget.released'),
        violated,
      };
    },
  }),
  counterpart: (_violating, earlier) => earlier.type === 'status.received',
});
