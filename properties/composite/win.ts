/**
 * WIN: a coordinator must "win the log" before it sends a decision: it has written that decision, or has read it there
 * (AMB-13). A crash erases this knowledge, so a restarted coordinator of the model must ask the log again before it
 * resends the decision.
 */
import type { Decision } from '../../model/names.ts';
import type { Observation } from '../../model/observation.ts';
import { defineProperty } from '../property.ts';
import { decisionProvenBy, isOfSecondRegister, LOG_ANSWER_OBSERVATIONS } from './evidence.ts';
import { type ShownLogAccesses, shownAccessesAfter, showsAllLogAccesses } from './shown-accesses.ts';

/** For each party other than a child, this has the decision that the party has got from the log since its last crash. */
type Known = Readonly<Record<string, Decision>>;

/** All fields but the first serve recorded traces, which may omit the accesses to the log. */
interface GlobalState {
  readonly known: Known;
  /** This says what the trace has shown of the log: nothing yet, `changes only` of its value, or all accesses. */
  readonly accesses: ShownLogAccesses;
  /** This is the decision that the register was seen to take. It counts as evidence if the trace shows no accesses. */
  readonly written: Decision | null;
  /** A decision was sent before the trace showed any access. That is a violation if the trace shows one later. */
  readonly isVerdictDeferred: boolean;
}

const without = (known: Known, party: string): Known =>
  Object.fromEntries(Object.entries(known).filter(([name]) => name !== party));
const withParty = (known: Known, party: string, value: Decision): Known =>
  Object.fromEntries(Object.entries({ ...known, [party]: value }).sort(([a], [b]) => (a < b ? -1 : 1)));

const ACCESS = '"log.answered": what the coordinator had read or written before it sent the decision';

export const WIN = defineProperty<GlobalState, null>({
  id: 'WIN',
  rule: 'A decision is sent only by an incarnation that holds log evidence for it.',
  clauses: ['CEF-COO-03', 'CEF-COO-14', 'CEF-COO-19'],
  assumptions: ['honest coordinator'],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'a decision is sent',
  observes: [...LOG_ANSWER_OBSERVATIONS, 'log.invoked', 'log.effective', 'decision.sent', 'crashed'],
  monitor: ({ witness: traceSource, presumedAbort }) => ({
    whole: { known: {}, accesses: 'none yet', written: null, isVerdictDeferred: false },
    child: null,
    step(before, child, observation) {
      const { party } = observation;
      const whole = traceSource === 'recorder' ? withRecordedLog(before, observation) : before;
      const { known } = whole;
      if (whole.isVerdictDeferred && showsAllLogAccesses(whole.accesses)) return { whole, child, violated: true };
      if (observation.role === 'child') return { whole, child };
      switch (observation.type) {
        case 'crashed':
          /** A coordinator under test may have kept the log's answer on disk. */
          if (traceSource === 'harness') return { whole, child };
          return { whole: { ...whole, known: without(known, party) }, child };
        case 'decision.sent': {
          const { value } = observation;
          const isCommitInLog = whole.written === 'COMMIT' || Object.values(known).includes('COMMIT');
          /** Under presumed abort, ABORT is never written, and may be sent unless the log holds COMMIT. */
          const isPresumed = presumedAbort && value === 'ABORT' && !isCommitInLog;
          const wasSeenWritten = whole.accesses === 'changes only' && whole.written === value;
          const lacksEvidence = known[party] !== value && !isPresumed && !wasSeenWritten;
          const mayAccessBeOmitted = traceSource === 'recorder' && !showsAllLogAccesses(whole.accesses);
          if (!lacksEvidence || !mayAccessBeOmitted) return { whole, child, exercised: true, violated: lacksEvidence };
          const deferred = { ...whole, isVerdictDeferred: true };
          return { whole: deferred, child, exercised: true, unjudged: true, lacks: ACCESS };
        }
        default: {
          const evidence = decisionProvenBy(observation);
          return {
            whole: evidence === undefined ? whole : { ...whole, known: withParty(known, party, evidence) },
            child,
          };
        }
      }
    },
  }),
  counterpart: (violating, earlier) =>
    earlier.party === violating.party && (earlier.type === 'log.answered' || earlier.type === 'crashed'),
});

/** Notes what a recorded trace shows of the log. */
function withRecordedLog(before: GlobalState, observation: Observation): GlobalState {
  const accesses = shownAccessesAfter(before.accesses, observation, 'recorder');
  if (observation.type !== 'log.effective' || isOfSecondRegister(observation)) return { ...before, accesses };
  const { value } = observation;
  return { ...before, accesses, written: value === 'COMMIT' || value === 'ABORT' ? value : before.written };
}
