/**
 * WIN: before a coordinator sends a decision, the same incarnation has log evidence for it (AMB-13). So a restarted coordinator of the
 * model must read the log again before it resends a decision, whatever its journal says.
 */
import type { Decision } from '../../model/names.ts';
import { type Accesses, accessesAfter, EVIDENCE_TYPES, evidenceOf, showsAccesses } from '../evidence.ts';
import { defineProperty } from '../property.ts';

type Known = Readonly<Record<string, Decision>>;

interface Whole {
  readonly known: Known;
  /**
   * This and the next field are for recorded traces: which accesses they show, and the log's value if they show none.
   */
  readonly accesses: Accesses;
  readonly written: Decision | null;
  /** A decision was sent before the trace showed any access to the log. */
  readonly isDoubtful: boolean;
}

const without = (known: Known, party: string): Known =>
  Object.fromEntries(Object.entries(known).filter(([name]) => name !== party));
const withParty = (known: Known, party: string, value: Decision): Known =>
  Object.fromEntries(Object.entries({ ...known, [party]: value }).sort(([a], [b]) => (a < b ? -1 : 1)));

const ACCESS = '"log.answered": what the coordinator had read or written before it sent the decision';

export const WIN = defineProperty<Whole, null>({
  id: 'WIN',
  rule: 'A decision is sent only by an incarnation that holds log evidence for it.',
  clauses: ['CEF-COO-03', 'CEF-COO-14', 'CEF-COO-19'],
  assumptions: ['honest coordinator'],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'a decision is sent',
  observes: [...EVIDENCE_TYPES, 'log.invoked', 'log.effective', 'decision.sent', 'crashed'],
  monitor: ({ witness, presumedAbort }) => ({
    whole: { known: {}, accesses: 'unknown', written: null, isDoubtful: false },
    child: null,
    step(before, child, observation) {
      const { party } = observation;
      const whole = witness === 'recorder' ? { ...before, ...writtenAfter(before, observation) } : before;
      const { known } = whole;
      /** The trace does show accesses, so the one that must precede the decision did not happen. */
      if (whole.isDoubtful && showsAccesses(whole.accesses)) return { whole, child, violated: true };
      if (observation.role === 'child') return { whole, child };
      switch (observation.type) {
        case 'crashed':
          /** A coordinator under test may have kept the log's answer on disk. */
          if (witness === 'harness') return { whole, child };
          return { whole: { ...whole, known: without(known, party) }, child };
        case 'decision.sent': {
          const { value } = observation;
          /** An abort needs no record unless something else is recorded. */
          const isRecorded = whole.written === 'COMMIT' || Object.values(known).includes('COMMIT');
          const isPresumed = presumedAbort && value === 'ABORT' && !isRecorded;
          const isWritten = whole.accesses === 'changes' && whole.written === value;
          const isUnproven = known[party] !== value && !isPresumed && !isWritten;
          if (isUnproven && witness === 'recorder' && !showsAccesses(whole.accesses))
            return { whole: { ...whole, isDoubtful: true }, child, exercised: true, unjudged: true, lacks: ACCESS };
          return { whole, child, exercised: true, violated: isUnproven };
        }
        default: {
          const evidence = evidenceOf(observation);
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

function writtenAfter({ accesses, written }: Whole, observation: Parameters<typeof evidenceOf>[0]) {
  const isOwn = observation.type === 'log.effective' && observation.register === undefined;
  const value =
    isOwn && (observation.value === 'COMMIT' || observation.value === 'ABORT') ? observation.value : written;
  return { accesses: accessesAfter(accesses, observation, 'recorder'), written: value };
}
