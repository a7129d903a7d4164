/**
 * ANSWER: a child answers every prepare and every decision, duplicates included, and it reports EFFECTUATED only after
 * it has posted. Only a complete trace can show that an answer is missing. In a recorded trace the monitor checks just
 * the order of report and post. An incomplete trace of the harness is not judged.
 */
import type { Observation } from '../../model/observation.ts';
import { defineProperty, type MonitorStep } from '../property.ts';

interface Child {
  /** A prepare has reached the child since its last answer. */
  readonly owesVote: boolean;
  /** A decision has reached the child since its last answer. */
  readonly owesReceipt: boolean;
  readonly hasPosted: boolean;
  /** In recorded traces only: the child has reported EFFECTUATED, and the trace has shown no post yet. */
  readonly hasUnprovenReport: boolean;
}

/** The global state is the number of children that still owe an answer. */
type Owing = number;

const owesAnswer = ({ owesVote, owesReceipt }: Child): boolean => owesVote || owesReceipt;
const OWES_NOTHING = { owesVote: false, owesReceipt: false } as const;

function stepInCompleteTrace(owing: Owing, before: Child, observation: Observation): MonitorStep<Owing, Child> {
  const unchanged = { whole: owing, child: before };
  const changed = (changes: Partial<Child>): MonitorStep<Owing, Child> => {
    const child = { ...before, ...changes };
    return { whole: owing + Number(owesAnswer(child)) - Number(owesAnswer(before)), child };
  };
  switch (observation.type) {
    case 'prepare.received':
      return { ...changed({ owesVote: true }), exercised: true };
    case 'decision.received':
      return { ...changed({ owesReceipt: true }), exercised: true };
    case 'prepared':
      return changed({ owesVote: false });
    /** A child that has not prepared owes no answer to a decision that has arrived in the meantime. */
    case 'rejected':
    case 'prepare.failed':
      return changed(OWES_NOTHING);
    case 'child.receipt':
      return { ...changed(OWES_NOTHING), violated: observation.state === 'EFFECTUATED' && !before.hasPosted };
    case 'posted':
      return changed({ hasPosted: true });
    /** A crash loses the requests, so their sender has to repeat them. */
    case 'crashed':
      return observation.role === 'child' ? changed(OWES_NOTHING) : unchanged;
    /** A child may need the log for its answer, so it owes one only if the log comes back. */
    case 'run.ended': {
      const { A5: partiesRetry, A6: logComesBack } = observation.assumptions;
      return { ...unchanged, violated: partiesRetry && logComesBack && observation.quiet && owing > 0 };
    }
    default:
      return unchanged;
  }
}

/** A report without a post is a violation once the post follows. Until then the trace may simply omit the post. */
function stepInRecordedTrace(whole: Owing, child: Child, observation: Observation): MonitorStep<Owing, Child> {
  if (observation.type === 'posted')
    return { whole, child: { ...child, hasPosted: true, hasUnprovenReport: false }, violated: child.hasUnprovenReport };
  if (observation.type !== 'child.receipt' || observation.state !== 'EFFECTUATED') return { whole, child };
  return { whole, child: { ...child, hasUnprovenReport: !child.hasPosted }, exercised: true };
}

export const ANSWER = defineProperty<Owing, Child>({
  id: 'ANSWER',
  rule: 'A child answers every prepare and every decision, repeats included, and reports EFFECTUATED only after its effect.',
  clauses: ['CEF-PRE-05', 'CEF-COO-10', 'CEF-COO-12', 'CEF-DIG-23'],
  assumptions: ['A5', 'A6'],
  kind: 'liveness',
  scope: 'listed',
  exercisedWhen: 'a child is asked or told something',
  observes: [
    'prepare.received',
    'decision.received',
    'prepared',
    'rejected',
    'prepare.failed',
    'child.receipt',
    'posted',
    'crashed',
    'run.ended',
  ],
  monitor: ({ witness: traceSource, isComplete }) => ({
    whole: 0,
    child: { owesVote: false, owesReceipt: false, hasPosted: false, hasUnprovenReport: false },
    step(whole, child, observation) {
      if (isComplete) return stepInCompleteTrace(whole, child, observation);
      return traceSource === 'recorder' ? stepInRecordedTrace(whole, child, observation) : { whole, child };
    },
    doubt(_whole, children) {
      const names = [...children].filter(([, child]) => child.hasUnprovenReport).map(([name]) => name);
      return names.length === 0 ? undefined : `"posted" of ${names.join(', ')}: until then it is only what it says`;
    },
  }),
  counterpart: (violating, earlier) =>
    violating.type === 'posted'
      ? earlier.type === 'child.receipt' && earlier.party === violating.party
      : earlier.type === 'decision.received' || earlier.type === 'prepare.received',
});
