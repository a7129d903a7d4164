/**
 * LIN: the history of reads and CASes is linearizable. Every answer, including EMPTY, is a value that the register held between the
 * invocation and the answer. A1 to A3 do not notice a stale EMPTY, which the mutation M-40 produces.
 *
 * The monitor lists the register's values, and notes for each open invocation which value was current when it began. For example, with the
 * values [EMPTY, COMMIT], a read that began at index 1 must not return EMPTY.
 */
import { defineProperty } from '../property.ts';
import { isOfSecondRegister } from './evidence.ts';

interface GlobalState {
  /** These are the values that the register has held, in order. The list is null until the trace has shown a change. */
  readonly values: readonly string[] | null;
  /** A party has received a non-empty answer. */
  readonly decided: boolean;
  /** In a recorded trace, an EMPTY has come after a decision, and the trace has not shown when the register changed. */
  readonly isDoubtful: boolean;
  /** For each party other than a child, this is the index in `values` at which its open invocation began. */
  readonly open: Readonly<Record<string, number>>;
}

/** `values` keeps at most so many values, so that the state is finite. A log with more has violated A1 long before. */
const MAX_VALUES = 6;

/**
 * Until the trace has shown a change, an invocation gets one of these indexes: it began before or after the first answer with a decision.
 * They equal the indexes that EMPTY and the first decision get at the first change.
 */
const UNDECIDED = 0;
const DECIDED = 1;

/** A child's state `from` is what `open` has for other parties. It is null if the child has no open invocation. */
export const LIN = defineProperty<GlobalState, { readonly from: number | null }>({
  id: 'LIN',
  rule: 'An answer of the log is a value that the register held between the invocation and the answer.',
  clauses: ['CEF-LOG-01', 'CEF-LOG-02', 'CEF-THM-A1', 'CEF-THM-A2'],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'the log answers while it holds a decision',
  observes: ['log.effective', 'log.invoked', 'log.answered', 'crashed'],
  monitor: ({ witness: traceSource }) => ({
    whole: { values: null, decided: false, isDoubtful: false, open: {} },
    child: { from: null },
    step(whole, child, observation) {
      const isChild = observation.role === 'child';
      switch (observation.type) {
        case 'log.effective': {
          if (isOfSecondRegister(observation) || observation.value === 'RETIRED') return { whole, child };
          const values = [...(whole.values ?? ['EMPTY']), observation.value].slice(0, MAX_VALUES);
          return { whole: { ...whole, values, isDoubtful: false }, child, violated: whole.isDoubtful };
        }
        case 'crashed':
          if (isChild) return { whole, child: { from: null } };
          return { whole: { ...whole, open: without(whole.open, observation.party) }, child };
        case 'log.invoked': {
          const from = whole.values === null ? (whole.decided ? DECIDED : UNDECIDED) : whole.values.length - 1;
          if (isChild) return { whole, child: { from } };
          const open = { ...without(whole.open, observation.party), [observation.party]: from };
          return { whole: { ...whole, open: sorted(open) }, child };
        }
        case 'log.answered': {
          const from = isChild ? child.from : (whole.open[observation.party] ?? null);
          const after = isChild
            ? { whole, child: { from: null } }
            : { whole: { ...whole, open: without(whole.open, observation.party) }, child };
          const { value } = observation;
          if (value === undefined || value === 'RETIRED') return after;
          const known = { ...after, whole: { ...after.whole, decided: whole.decided || value !== 'EMPTY' } };
          /** A CAS that won has changed the register itself; A3 judges whether it was allowed to. */
          if (observation.outcome === 'won') return known;
          /**
           * The order of lines in a recorded trace may differ from the order of the accesses. A late EMPTY is stale
           * only if the trace shows when the register changed and when the party asked.
           */
          if (from === null) {
            const isStale = value === 'EMPTY' && (whole.decided || (whole.values?.at(-1) ?? value) !== value);
            return {
              ...known,
              unjudged: traceSource === 'recorder' && isStale,
              lacks: '"log.invoked": when the party asked',
            };
          }
          if (whole.values === null) {
            const isStale = value === 'EMPTY' && from === DECIDED;
            const isDoubtful = known.whole.isDoubtful || (isStale && traceSource === 'recorder');
            return {
              ...known,
              whole: { ...known.whole, isDoubtful },
              exercised: whole.decided,
              violated: isStale && !isDoubtful,
            };
          }
          const exercised = whole.values.at(-1) !== 'EMPTY';
          if (whole.values.length >= MAX_VALUES) return { ...known, exercised };
          return { ...known, exercised, violated: !whole.values.slice(from).includes(value) };
        }
        default:
          return { whole, child };
      }
    },
    doubt: ({ isDoubtful }) => (isDoubtful ? '"log.effective": when the log took its decision' : undefined),
  }),
  counterpart: (violating, earlier) =>
    earlier.type === 'log.effective' || (earlier.type === 'log.answered' && earlier.party !== violating.party),
});

function without(open: GlobalState['open'], party: string): GlobalState['open'] {
  return party in open ? Object.fromEntries(Object.entries(open).filter(([name]) => name !== party)) : open;
}

function sorted(open: GlobalState['open']): GlobalState['open'] {
  return Object.fromEntries(Object.entries(open).sort(([a], [b]) => (a < b ? -1 : 1)));
}
