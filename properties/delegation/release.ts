/**
 * GATE-RELEASE, GATE-TIMEOUT and GATE-SKIP say when the delegator may free the budget of a task. They depend only on what has reached the
 * delegator, which `compensationFactsAfter` sums up as `CompensationFacts`, and not on the real effects.
 */

import { OPEN_OBLIGATIONS, RESEND_TIMER_NAMES as RETRY_TIMERS } from '../../model/delegation/vocabulary.ts';
import type { Observation } from '../../model/observation.ts';
import { defineProperty, type MonitorStep, type TraceSource } from '../property.ts';
import {
  COMPENSATION_OBSERVATIONS,
  type CompensationFacts,
  compensationFactsAfter,
  hasEndedOwingNothing,
  NOTHING_OWED,
  needsSettlementBeforeRelease,
  saysNoEffectRemains,
} from './owed.ts';

interface Release {
  /** This says whether the task was canceled (`isRevoked`), which end the delegator has learned, and whether the delegation gate `applies`. */
  readonly owed: CompensationFacts;
  /** The task has ended in the organization's own record. The delegator may not know that yet. */
  readonly hasTaskEnded: boolean;
  /**
   * In recorded traces only: the organization has sent evidence that would settle the task, and the trace has not shown
   * whether the delegator accepted it.
   */
  readonly mayHaveEvidence: boolean;
  /** A person has decided to write the compensation off. */
  readonly isWriteOffDecided: boolean;
}

function releaseAfter(before: Release, observation: Observation, traceSource: TraceSource): Release {
  /** A write-off that nobody has decided settles nothing. Only the model is sure to show that decision. */
  const isWrittenOff = observation.type === 'obligation' && observation.state === 'written_off';
  if (isWrittenOff && traceSource === 'model' && !before.isWriteOffDecided) return before;
  /**
   * Evidence with a `flaw`, such as a missing signature or another task's id, settles nothing even if the delegator accepts it. The harness
   * reports each such flaw under a clause of its own, so it is not reported here a second time.
   */
  const isVoid =
    observation.type === 'evidence.received' && observation.flaw !== undefined && traceSource !== 'harness';
  const sendsEvidence = observation.type === 'evidence.sent' && saysNoEffectRemains(observation.says);
  return {
    owed: isVoid ? before.owed : compensationFactsAfter(before.owed, observation, traceSource),
    isWriteOffDecided: before.isWriteOffDecided || observation.type === 'writeoff.decided',
    hasTaskEnded: before.hasTaskEnded || observation.type === 'task.status',
    mayHaveEvidence:
      traceSource === 'recorder' &&
      (before.mayHaveEvidence || sendsEvidence) &&
      observation.type !== 'evidence.received',
  };
}

const MISSING_EVIDENCE_LINE = '"evidence.received": whether the delegator accepted the evidence';
const MISSING_STATUS_LINE = '"status.received": what the delegator had heard of the task';

function verdictOnRelease(state: Release): Omit<MonitorStep<Release, null>, 'whole' | 'child'> {
  const { owed, hasTaskEnded, mayHaveEvidence } = state;
  if (owed.isSettled) return { exercised: needsSettlementBeforeRelease(owed) };
  const seemsToRun = owed.applies && owed.receivedStatus === null && !owed.isRevoked;
  const isTooEarly = needsSettlementBeforeRelease(owed) || (seemsToRun && !hasTaskEnded);
  if (isTooEarly)
    return { exercised: true, violated: !mayHaveEvidence, unjudged: mayHaveEvidence, lacks: MISSING_EVIDENCE_LINE };
  /** If the task has ended but seems to run, the trace may omit the status that told the delegator of a success. */
  return { unjudged: seemsToRun, lacks: MISSING_STATUS_LINE };
}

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
  observes: [...COMPENSATION_OBSERVATIONS, 'task.status', 'evidence.sent', 'budget.released'],
  monitor: ({ witness: traceSource }) => ({
    whole: { owed: NOTHING_OWED, hasTaskEnded: false, mayHaveEvidence: false, isWriteOffDecided: false },
    child: null,
    step(before, child, observation) {
      const whole = releaseAfter(before, observation, traceSource);
      return observation.type === 'budget.released' ? { whole, child, ...verdictOnRelease(whole) } : { whole, child };
    },
  }),
  counterpart: (_violating, earlier) => earlier.type === 'status.received' || earlier.type === 'cancel.sent',
});

interface Timeout {
  /** The delegator is reacting to a timeout, which is no evidence of compensation. */
  readonly isTimeout: boolean;
  readonly owed: CompensationFacts;
}

/** Returns whether the delegator is reacting to a timeout after this observation of its own. */
function isTimeoutAfter(wasTimeout: boolean, observation: Observation): boolean {
  if (observation.type === 'timer.fired') return !RETRY_TIMERS.includes(observation.timer);
  /** A trace may also mark the start of each step (`stepped`) with its cause. That does not tell a retry from a timeout. */
  if (observation.type === 'stepped') return observation.step === 'timer';
  /** A change of the obligation is part of the same reaction. Any other observation begins a new one. */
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
    ...COMPENSATION_OBSERVATIONS,
    'timer.fired',
    'stepped',
    'cancel.refused',
    'identity.revoked',
    'restarted',
    'budget.released',
  ],
  monitor: ({ witness: traceSource }) => ({
    whole: { isTimeout: false, owed: NOTHING_OWED },
    child: null,
    step(before, child, observation) {
      const owed = compensationFactsAfter(before.owed, observation, traceSource);
      if (observation.role === 'organization') return { whole: { ...before, owed }, child };
      const isTimeout = isTimeoutAfter(before.isTimeout, observation);
      /** A recorded trace may omit the decision that has led to a write-off. */
      const closesObligation =
        traceSource === 'model' && observation.type === 'obligation' && !OPEN_OBLIGATIONS.includes(observation.state);
      const isNothingOwed = before.owed.isSettled || hasEndedOwingNothing(before.owed);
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

/** GATE-SKIP catches the opposite mistake: to keep the budget, or to ask for compensation, although none is due. */
export const GATE_SKIP = defineProperty<CompensationFacts, null>({
  id: 'GATE-SKIP',
  rule: 'A task that succeeded, or that cannot have effects, is neither blocked nor compensated.',
  clauses: ['GATE-02', 'GATE-14', 'GATE-38'],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'such a task ends, and its budget is freed or refused',
  observes: [...COMPENSATION_OBSERVATIONS, 'budget.released', 'release.refused', 'compensation.requested'],
  monitor: ({ witness: traceSource }) => ({
    whole: NOTHING_OWED,
    child: null,
    step(whole, child, observation) {
      const after = compensationFactsAfter(whole, observation, traceSource);
      const violated =
        hasEndedOwingNothing(after) &&
        (observation.type === 'release.refused' || observation.type === 'compensation.requested');
      return {
        whole: after,
        child,
        exercised: violated || (hasEndedOwingNothing(after) && observation.type === 'budget.released'),
        violated,
      };
    },
  }),
  counterpart: (_violating, earlier) => earlier.type === 'status.received',
});
