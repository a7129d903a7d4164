/**
 * A1: a decision that the log has recorded never changes. The monitor has two ways to notice a change.
 *
 * If the trace shows the register itself (`log.effective`), any other value in the register or in an answer is a
 * change. Otherwise the monitor looks for a *late* CAS, which began after the decision was known. If a late CAS wins,
 * it has found the register empty again.
 */
import type { Decision } from '../../model/names.ts';
import type { Observation, ObservationOf } from '../../model/observation.ts';
import { defineProperty, type MonitorStep } from '../property.ts';
import { decisionProvenBy, isOfSecondRegister, LOG_ANSWER_OBSERVATIONS } from './evidence.ts';

interface GlobalState {
  /** This is the first decision that the trace has shown. */
  readonly decision: Decision | null;
  /** The trace shows every change of the register, so the monitor no longer tracks any CAS. */
  readonly showsChanges: boolean;
  /** A faulty log keeps a second register. An answer may come from that one, and so proves no change. A2 judges it. */
  readonly hasSecondRegister: boolean;
  /** These are the parties whose open CAS is late, sorted. A child is in neither list, since it has a local state. */
  readonly lateWriters: readonly string[];
  /**
   * These are the parties whose last CAS got no answer, sorted. That CAS may have written the decision, and some logs answer its retry with
   * "won" again. So the next CAS of such a party does not count as late.
   */
  readonly unansweredWriters: readonly string[];
}

/** A child's local state holds what `lateWriters` and `unansweredWriters` hold for other parties. */
interface Child {
  readonly cas: 'none' | 'late' | 'unanswered';
}

const withMembership = (parties: readonly string[], party: string, isMember: boolean): readonly string[] => {
  const others = parties.filter((other) => other !== party);
  return isMember ? [...others, party].sort() : others;
};

function afterChange(
  whole: GlobalState,
  child: Child,
  change: ObservationOf<'log.effective'>,
): MonitorStep<GlobalState, Child> {
  if (isOfSecondRegister(change)) return { whole: { ...whole, hasSecondRegister: true }, child };
  /** A RETIRED register has been cleaned up and still tells its decision, so that is no change (AMB-23). */
  if (change.value === 'RETIRED') return { whole, child };
  const value = change.value === 'EMPTY' ? null : change.value;
  return {
    whole: { ...whole, decision: whole.decision ?? value, showsChanges: true, lateWriters: [], unansweredWriters: [] },
    child,
    violated: whole.decision !== null && value !== whole.decision,
  };
}

function afterRequest(
  whole: GlobalState,
  child: Child,
  request: ObservationOf<'log.invoked'>,
): MonitorStep<GlobalState, Child> {
  const { operation, role, party } = request;
  const isDecided = whole.decision !== null;
  if (operation === 'read' || whole.showsChanges) return { whole, child, exercised: isDecided };
  if (role === 'child') {
    const next: Child = child.cas === 'unanswered' ? child : { cas: isDecided ? 'late' : 'none' };
    return { whole, child: next, exercised: isDecided };
  }
  const isLate = isDecided && !whole.unansweredWriters.includes(party);
  const lateWriters = withMembership(whole.lateWriters, party, isLate);
  return { whole: { ...whole, lateWriters }, child, exercised: isDecided };
}

/** `answer` is an answer of the log, or a certificate of it. */
function afterAnswer(before: GlobalState, child: Child, answer: Observation): MonitorStep<GlobalState, Child> {
  const { role, party } = answer;
  const { decision, showsChanges, hasSecondRegister } = before;
  const evidence = decisionProvenBy(answer);
  const wasLate = role === 'child' ? child.cas === 'late' : before.lateWriters.includes(party);
  const lateCasWins = answer.type === 'log.answered' && answer.outcome === 'won' && wasLate;
  const contradictsDecision = decision !== null && evidence !== undefined && evidence !== decision;
  const violated = !hasSecondRegister && (showsChanges ? contradictsDecision : lateCasWins);

  const whole = { ...before, decision: decision ?? evidence ?? null };
  if (answer.type !== 'log.answered' || answer.operation !== 'cas' || showsChanges) return { whole, child, violated };
  /** The party's CAS is over. */
  const isUnanswered = answer.outcome === 'unknown';
  if (role === 'child') return { whole, child: { cas: isUnanswered ? 'unanswered' : 'none' }, violated };
  const lateWriters = before.lateWriters.filter((other) => other !== party);
  const unansweredWriters = withMembership(before.unansweredWriters, party, isUnanswered);
  return { whole: { ...whole, lateWriters, unansweredWriters }, child, violated };
}

export const A1 = defineProperty<GlobalState, Child>({
  id: 'A1',
  rule: 'A value that the log has recorded never changes.',
  clauses: ['CEF-THM-A1', 'CEF-LOG-01'],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'the log is asked again after a decision is known',
  observes: [...LOG_ANSWER_OBSERVATIONS, 'log.invoked', 'log.effective'],
  monitor: () => ({
    whole: { decision: null, showsChanges: false, hasSecondRegister: false, lateWriters: [], unansweredWriters: [] },
    child: { cas: 'none' },
    step(whole, child, observation) {
      if (observation.type === 'log.effective') return afterChange(whole, child, observation);
      if (observation.type === 'log.invoked') return afterRequest(whole, child, observation);
      return afterAnswer(whole, child, observation);
    },
  }),
  counterpart: (violating, earlier) =>
    earlier.type === 'log.effective' || (decisionProvenBy(earlier) !== undefined && earlier.party !== violating.party),
});
