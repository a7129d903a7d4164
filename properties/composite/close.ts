/**
 * CLOSE: a coordinator ends a composite and reports how it ended. Theorem 2 closes the composite at the sinks; the
 * coordinator must also issue the receipt, and must not wait for an optional child (CEF-JOIN-08).
 */
import type { CompositeState } from '../../model/names.ts';
import type { Observation } from '../../model/observation.ts';
import { mayHold } from '../evidence.ts';
import { defineProperty, type Standing, type Witness } from '../property.ts';
import { counted, EMPTY_TALLY, givenUp, TALLY_TYPES, type Tally } from '../tally.ts';
import { type ChildFacts, NEW_CHILD } from './promise.ts';

interface Whole {
  readonly tally: Tally;
  /** Final receipts so far, sorted. */
  readonly receipts: readonly CompositeState[];
  readonly tested: boolean;
  /** Children that have promised and were not told the decision yet. */
  readonly untold: number;
  /** The number of children whose C' is under way, has failed, or has taken effect. */
  readonly open: number;
  readonly failed: number;
  readonly reversed: number;
  readonly alerted: boolean;
}

interface Child {
  readonly facts: ChildFacts;
  readonly decision: 'not owed' | 'owed' | 'told';
  readonly compensation: 'none' | 'open' | 'failed' | 'reversed';
  /** The last attempt at C' that was answered, or 0. */
  readonly answered: number;
}

const FRESH: Child = { facts: NEW_CHILD, decision: 'not owed', compensation: 'none', answered: 0 };

const PARTIAL: readonly CompositeState[] = ['COMPENSATING', 'CONTAINED', 'UNKNOWN', 'STALLED'];

/** The receipts that are due if the facts are certain: one state of each list. */
function due(whole: Whole, called: CompositeState, unproven: boolean): readonly (readonly CompositeState[])[] {
  const { required, least, posted, cannot, open, log } = whole.tally;
  if (required === null || (open > 0 && least < required)) return [];
  /** CEF-LOG-08: only without a log can an operator have posted what was aborted. */
  if (mayHold(log, 'ABORT') === 'yes') return posted === 0 ? [['ABORTED']] : unproven ? afterSplit(whole) : [];
  if (mayHold(log, 'COMMIT') !== 'yes') return [];
  if (posted >= least) return [[called]];
  return cannot > 0 && posted + givenUp(whole.tally) === required ? afterSplit(whole) : [];
}

/** CEF-COO-13, CEF-CMP-06, 09: a receipt for the split, and then one for the outcome of C', if there was any. */
function afterSplit({ tally, failed, reversed }: Whole): readonly (readonly CompositeState[])[] {
  if (tally.posted === 0) return [PARTIAL];
  if (failed > 0) return [['COMPENSATING'], ['UNKNOWN']];
  return reversed === tally.posted ? [['COMPENSATING'], ['CONTAINED']] : [PARTIAL];
}

/** What else a coordinator that is up at the end has failed to do, as the missing line. */
function leftBy({ untold, open, failed, alerted }: Whole, isComplete: boolean): string | undefined {
  if (open > 0) return '"compensation.answered": the outcome of C\'';
  if (failed > 0 && !alerted) return '"alert" of the coordinator, whose C\' has failed';
  /** A recorded trace may omit messages, because children also find the decision in the log. */
  if (untold > 0 && isComplete) return '"decision.sent" to each child that has promised';
  return undefined;
}

function compensated({ compensation: before, answered }: Child, observation: Observation): Child['compensation'] {
  if (before === 'reversed') return before;
  /** A coordinator that has forgotten the answer asks again. The answer to the same attempt does not change. */
  if (observation.type === 'compensation.issued') return observation.attempt > answered ? 'open' : before;
  if (observation.type !== 'compensation.answered') return before;
  return observation.outcome === 'EFFECTUATED' ? 'reversed' : 'failed';
}

function decided(before: Child['decision'], observation: Observation): Child['decision'] {
  if (observation.type === 'decision.sent') return 'told';
  return observation.type === 'prepared' && observation.readOnly !== true && before === 'not owed' ? 'owed' : before;
}

function after(whole: Whole, child: Child, observation: Observation, standing: Standing, witness: Witness) {
  const { tally, child: facts } = counted(whole.tally, child.facts, observation, standing, witness);
  const to: Child = {
    facts,
    /** A coordinator under test may have learned from a refusal that the child has released. */
    decision: witness === 'harness' && observation.type === 'dropped' ? 'told' : decided(child.decision, observation),
    compensation: compensated(child, observation),
    answered: observation.type === 'compensation.answered' ? observation.attempt : child.answered,
  };
  const moved = (wanted: Child['compensation']) =>
    Number(to.compensation === wanted) - Number(child.compensation === wanted);
  return {
    whole: {
      ...whole,
      tally,
      untold: whole.untold + Number(to.decision === 'owed') - Number(child.decision === 'owed'),
      open: whole.open + moved('open'),
      failed: whole.failed + moved('failed'),
      reversed: whole.reversed + moved('reversed'),
    },
    child: to,
  };
}

export const CLOSE = defineProperty<Whole, Child>({
  id: 'CLOSE',
  rule: 'A coordinator that is up at the end has told the children the decision, driven every compensation to an answer, and issued the receipts for how the composite ended.',
  clauses: [
    'CEF-COO-10',
    'CEF-JOIN-08',
    'CEF-LOG-08',
    'CEF-COO-12',
    'CEF-COO-13',
    'CEF-COO-16',
    'CEF-COO-25',
    'CEF-CMP-06',
    'CEF-CMP-09',
    'CEF-CMP-10',
    'CEF-OPS-04',
  ],
  assumptions: ['honest coordinator', 'A5', 'A6'],
  kind: 'liveness',
  scope: 'required',
  exercisedWhen: 'a run with a fault goes quiet, a coordinator is up, and the composite has ended',
  observes: [
    ...TALLY_TYPES,
    'decision.sent',
    'compensation.issued',
    'compensation.answered',
    'alert',
    'receipt',
    'crashed',
    'log.down',
    'timer.fired',
    'run.ended',
  ],
  monitor: ({ readings, witness, isComplete }) => ({
    whole: {
      tally: EMPTY_TALLY,
      receipts: [],
      tested: false,
      untold: 0,
      open: 0,
      failed: 0,
      reversed: 0,
      alerted: false,
    },
    child: FRESH,
    step(whole, child, observation, standing) {
      switch (observation.type) {
        case 'receipt': {
          const receipts = [...new Set([...whole.receipts, observation.state])].sort();
          return { whole: { ...whole, receipts }, child };
        }
        case 'alert':
          return { whole: observation.role === 'coordinator' ? { ...whole, alerted: true } : whole, child };
        case 'crashed':
        case 'log.down':
        case 'timer.fired':
          return { whole: { ...whole, tested: true }, child };
        case 'run.ended': {
          const { A5, A6 } = observation.assumptions;
          if (!(A5 && A6 && observation.quiet && observation.coordinator === 'up')) return { whole, child };
          const called = readings.quorum_outcome === 'effectuated' ? 'EFFECTUATED' : whole.tally.outcome;
          const owed = due(whole, called, readings.profile === 'mitigation_nocdl');
          if (owed.length === 0) return { whole, child };
          const isTold = owed.every((states) => states.some((state) => whole.receipts.includes(state)));
          const lacks = isComplete || witness === 'recorder' ? leftBy(whole, isComplete) : undefined;
          const isLeft = lacks !== undefined;
          return {
            whole,
            child,
            exercised: whole.tested,
            violated: !isTold || (isLeft && isComplete),
            unjudged: isTold && isLeft && !isComplete,
            ...(isLeft && { lacks }),
          };
        }
        default:
          return after(whole, child, observation, standing, witness);
      }
    },
  }),
  counterpart: (_violating, earlier) => earlier.type === 'posted' || earlier.type === 'log.effective',
});
