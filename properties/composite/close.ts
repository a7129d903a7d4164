/**
 * CLOSE: a coordinator that is up at the end of a quiet run has finished its work. T2 asks only that the children end.
 * CLOSE also asks that the coordinator has told them the decision, has driven each compensation to an answer, and has
 * issued the receipts for how the composite ended. It must not wait for an optional child (CEF-JOIN-08).
 */
import type { CompositeState } from '../../model/names.ts';
import type { Observation, ObservationOf } from '../../model/observation.ts';
import {
  type ChildMembership,
  defineProperty,
  type MonitorSettings,
  type MonitorStep,
  type TraceSource,
} from '../property.ts';
import { logHolds } from './known-log.ts';
import { type ChildFacts, INITIAL_CHILD_FACTS } from './promise.ts';
import { countThatWillNotPost, EMPTY_TALLY, TALLY_OBSERVATIONS, type Tally, tallyAfter } from './tally.ts';
import { hasNoLog } from './without-log.ts';

interface GlobalState {
  /** The tally counts the required children by phase. Its `needed` is how many of them must post, and its `log` is what the trace has shown of the log. */
  readonly tally: Tally;
  /** These are the states that composite receipts have reported so far, sorted. */
  readonly receipts: readonly CompositeState[];
  /** The run has had a crash, an outage or a timeout. Without any, the property is not put to the test. */
  readonly hasHadTrouble: boolean;
  /** This counts the children that have promised, and have not been sent the decision yet. */
  readonly uninformedChildren: number;
  /** These count the children whose compensation is under way, has failed, or has succeeded. */
  readonly openCompensations: number;
  readonly failedCompensations: number;
  readonly doneCompensations: number;
  /** The coordinator has called an operator. */
  readonly hasAlerted: boolean;
}

interface Child {
  /** This is the child's phase, which the tally counts. */
  readonly facts: ChildFacts;
  /** This says whether the coordinator still has to send this child the decision. */
  readonly decision: 'not owed' | 'owed' | 'told';
  readonly compensation: 'none' | 'open' | 'failed' | 'done';
  /** This is the number of the last attempt at compensation that the child has answered, or 0. */
  readonly answeredAttempt: number;
}

export const CLOSE = defineProperty<GlobalState, Child>({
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
    ...TALLY_OBSERVATIONS,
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
  monitor: (settings) => ({
    whole: {
      tally: EMPTY_TALLY,
      receipts: [],
      hasHadTrouble: false,
      uninformedChildren: 0,
      openCompensations: 0,
      failedCompensations: 0,
      doneCompensations: 0,
      hasAlerted: false,
    },
    child: { facts: INITIAL_CHILD_FACTS, decision: 'not owed', compensation: 'none', answeredAttempt: 0 },
    step(whole, child, observation, membership) {
      switch (observation.type) {
        case 'receipt': {
          const receipts = [...new Set([...whole.receipts, observation.state])].sort();
          return { whole: { ...whole, receipts }, child };
        }
        case 'alert':
          return { whole: observation.role === 'coordinator' ? { ...whole, hasAlerted: true } : whole, child };
        case 'crashed':
        case 'log.down':
        case 'timer.fired':
          return { whole: { ...whole, hasHadTrouble: true }, child };
        case 'run.ended':
          return { whole, child, ...verdictAtEnd(whole, observation, settings) };
        default:
          return statesAfter(whole, child, observation, membership, settings.witness);
      }
    },
  }),
  counterpart: (_violating, earlier) => earlier.type === 'posted' || earlier.type === 'log.effective',
});

function verdictAtEnd(
  whole: GlobalState,
  { assumptions, quiet, coordinator }: ObservationOf<'run.ended'>,
  settings: MonitorSettings,
): Omit<MonitorStep<GlobalState, Child>, 'whole' | 'child'> {
  const { witness: traceSource, isComplete } = settings;
  const { A5: partiesRetry, A6: logComesBack } = assumptions;
  if (!(partiesRetry && logComesBack && quiet && coordinator === 'up')) return {};
  const due = dueReceipts(whole, settings);
  if (due.length === 0) return {};
  const hasIssuedAll = due.every((states) => states.some((state) => whole.receipts.includes(state)));
  const lacks = isComplete || traceSource === 'recorder' ? lineOfUnfinishedWork(whole, settings) : undefined;
  const seemsUnfinished = lacks !== undefined;
  return {
    exercised: whole.hasHadTrouble,
    violated: !hasIssuedAll || (seemsUnfinished && isComplete),
    /** A recorded trace may omit the line that would show the work to be finished. */
    unjudged: hasIssuedAll && seemsUnfinished && !isComplete,
    ...(seemsUnfinished && { lacks }),
  };
}

/** A receipt that is due is described by the states that it may report. */
type DueReceipt = readonly CompositeState[];

const ANY_PARTIAL_END: DueReceipt = ['COMPENSATING', 'CONTAINED', 'UNKNOWN', 'STALLED'];

/** No receipt is due while the composite has not ended, or if the trace leaves open how it has ended. */
function dueReceipts(whole: GlobalState, { readings }: MonitorSettings): readonly DueReceipt[] {
  const { tally } = whole;
  const { required, needed, posted, log } = tally;
  if (required === null) return [];
  const isQuorumStillOpen = needed < required && tally.openPromises > 0;
  if (isQuorumStillOpen) return [];
  if (logHolds(log, 'ABORT') === 'yes') {
    if (posted === 0) return [['ABORTED']];
    /** Only without a log may an operator have posted what was aborted (CEF-LOG-08). */
    return hasNoLog(readings.profile) ? dueAfterSplit(whole) : [];
  }
  if (logHolds(log, 'COMMIT') !== 'yes') return [];
  /** One reading calls every success EFFECTUATED, also that of a mere quorum. Otherwise `tally.outcome` is the state that reports success. */
  if (posted >= needed) return [[readings.quorum_outcome === 'effectuated' ? 'EFFECTUATED' : tally.outcome]];
  const hasEndedInPart = tally.cannotPost > 0 && posted + countThatWillNotPost(tally) === required;
  return hasEndedInPart ? dueAfterSplit(whole) : [];
}

/** One receipt reports the split, and a second one how its compensation has ended (CEF-COO-13, CEF-CMP-06). */
function dueAfterSplit({ tally, failedCompensations, doneCompensations }: GlobalState): readonly DueReceipt[] {
  if (tally.posted === 0) return [ANY_PARTIAL_END];
  if (failedCompensations > 0) return [['COMPENSATING'], ['UNKNOWN']];
  return doneCompensations === tally.posted ? [['COMPENSATING'], ['CONTAINED']] : [ANY_PARTIAL_END];
}

/** Names the missing line if the coordinator has left other work than receipts undone. C' is a compensation. */
function lineOfUnfinishedWork(whole: GlobalState, { isComplete }: MonitorSettings): string | undefined {
  if (whole.openCompensations > 0) return '"compensation.answered": the outcome of C\'';
  if (whole.failedCompensations > 0 && !whole.hasAlerted) return '"alert" of the coordinator, whose C\' has failed';
  /** A recorded trace need not show these messages, because children also find the decision in the log. */
  if (whole.uninformedChildren > 0 && isComplete) return '"decision.sent" to each child that has promised';
  return undefined;
}

function statesAfter(
  whole: GlobalState,
  before: Child,
  observation: Observation,
  membership: ChildMembership,
  traceSource: TraceSource,
): MonitorStep<GlobalState, Child> {
  const { tally, child: facts } = tallyAfter(whole.tally, before.facts, observation, membership, traceSource);
  const child: Child = {
    facts,
    decision: decisionAfter(before.decision, observation, traceSource),
    compensation: compensationAfter(before, observation),
    answeredAttempt: observation.type === 'compensation.answered' ? observation.attempt : before.answeredAttempt,
  };
  const changeIn = (counted: Child['compensation']) =>
    Number(child.compensation === counted) - Number(before.compensation === counted);
  return {
    whole: {
      ...whole,
      tally,
      uninformedChildren:
        whole.uninformedChildren + Number(child.decision === 'owed') - Number(before.decision === 'owed'),
      openCompensations: whole.openCompensations + changeIn('open'),
      failedCompensations: whole.failedCompensations + changeIn('failed'),
      doneCompensations: whole.doneCompensations + changeIn('done'),
    },
    child,
  };
}

function decisionAfter(
  before: Child['decision'],
  observation: Observation,
  traceSource: TraceSource,
): Child['decision'] {
  if (observation.type === 'decision.sent') return 'told';
  /** A coordinator under test may have learned from a refusal that the child has released, and need not tell it. */
  if (traceSource === 'harness' && observation.type === 'dropped') return 'told';
  const isPromise = observation.type === 'prepared' && observation.readOnly !== true;
  return isPromise && before === 'not owed' ? 'owed' : before;
}

function compensationAfter({ compensation, answeredAttempt }: Child, observation: Observation): Child['compensation'] {
  if (compensation === 'done') return compensation;
  /** A coordinator that has forgotten an answer issues the same attempt again. That opens nothing new. */
  if (observation.type === 'compensation.issued') return observation.attempt > answeredAttempt ? 'open' : compensation;
  if (observation.type !== 'compensation.answered') return compensation;
  return observation.outcome === 'EFFECTUATED' ? 'done' : 'failed';
}
