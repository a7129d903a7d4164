/**
 * I3: a child posts only if it had promised before the log recorded COMMIT.
 *
 * A promise counts from the moment of its reservation, since a correct child reserves, then reads that the log is
 * empty, and only then answers PREPARED (AMB-04). The monitor notes that moment, and judges it when the child posts:
 *
 * | The promise was made       | Verdict on the post                                             |
 * | -------------------------- | --------------------------------------------------------------- |
 * | before COMMIT              | held                                                            |
 * | while a CAS was in flight  | held if the trace shows the log take COMMIT, else not judged    |
 * | at an unknown moment       | not judged                                                      |
 * | after COMMIT, or never     | violated                                                        |
 */
import type { Observation } from '../../model/observation.ts';
import { defineProperty, type MonitorStep, type TraceSource } from '../property.ts';
import { isOfSecondRegister } from './evidence.ts';
import { KNOWN_LOG_OBSERVATIONS, type KnownLog, knownLogAfter, logHolds } from './known-log.ts';

interface GlobalState {
  /** This is what the trace has shown of the log's value. It is `UNSEEN` until the trace has shown anything. */
  readonly log: KnownLog;
  /** The trace has shown the moment at which the register took COMMIT. */
  readonly showsCommitMoment: boolean;
  /** The trace does not omit promises. A recorded trace proves that by showing one. */
  readonly showsPromises: boolean;
  /** A child has posted before the trace showed any promise. That is a violation if the trace shows one later. */
  readonly isVerdictDeferred: boolean;
}

/** A moment says when something has happened, relative to the log's recording of COMMIT. */
type Moment = 'before' | 'in flight' | 'after';

interface Child {
  /** This is null if the trace has shown no reservation. */
  readonly reservedAt: Moment | null;
  readonly hasReadEmpty: boolean;
  readonly promisedAt: Moment | 'unknown' | 'never';
}

function wholeAfter(before: GlobalState, observation: Observation, traceSource: TraceSource): GlobalState {
  const takesCommit =
    observation.type === 'log.effective' && !isOfSecondRegister(observation) && observation.value === 'COMMIT';
  return {
    ...before,
    log: knownLogAfter(before.log, observation, traceSource),
    showsCommitMoment: before.showsCommitMoment || takesCommit,
    showsPromises: before.showsPromises || observation.type === 'prepared',
  };
}

function presentMoment(log: KnownLog, traceSource: TraceSource): Moment {
  /** In a recorded trace, the decision counts as made when the trace first shows it. */
  if (traceSource === 'recorder' && log === 'UNSEEN') return 'before';
  const isCommitted = logHolds(log, 'COMMIT');
  if (isCommitted === 'perhaps') return 'in flight';
  return isCommitted === 'yes' ? 'after' : 'before';
}

/** Returns the moment from which a promise counts, if the child answers PREPARED `now`. */
function momentOfPromise({ reservedAt, hasReadEmpty }: Child, now: Moment): Child['promisedAt'] {
  if (reservedAt !== null) return reservedAt;
  /** The trace omits the reservation, which may have come before the child's read of EMPTY, and so before COMMIT. */
  return now === 'after' && hasReadEmpty ? 'unknown' : now;
}

const PROMISES = '"prepared" of each child: when it promised';
const MOMENT = '"log.effective": when the log took COMMIT, before or after the child had promised';

function judgePost(whole: GlobalState, child: Child): MonitorStep<GlobalState, Child> {
  const { promisedAt } = child;
  const isCommitted = logHolds(whole.log, 'COMMIT');
  const mayPromiseBeOmitted = promisedAt === 'never' && !whole.showsPromises && isCommitted !== 'no';
  if (mayPromiseBeOmitted)
    return { whole: { ...whole, isVerdictDeferred: true }, child, exercised: true, unjudged: true, lacks: PROMISES };
  const violated = promisedAt === 'never' || promisedAt === 'after' || isCommitted === 'no';
  const promisedInTime = promisedAt === 'before' || (promisedAt === 'in flight' && whole.showsCommitMoment);
  const isProvenRight = promisedInTime && isCommitted === 'yes';
  return {
    whole,
    /** The moment is settled, so that a second post gets the same verdict. */
    child: isProvenRight ? { ...child, promisedAt: 'before' } : child,
    exercised: true,
    violated,
    unjudged: !violated && !isProvenRight,
    lacks: MOMENT,
  };
}

export const I3 = defineProperty<GlobalState, Child>({
  id: 'I3',
  rule: 'A child posts only if it was PREPARED before COMMIT was recorded.',
  clauses: ['CEF-THM-I3', 'CEF-PRE-21'],
  assumptions: ['a log decides'],
  kind: 'safety',
  scope: 'promising',
  exercisedWhen: 'a child posts',
  observes: [...KNOWN_LOG_OBSERVATIONS, 'reserved', 'prepared', 'posted'],
  monitor: ({ witness: traceSource }) => ({
    whole: {
      log: 'UNSEEN',
      showsCommitMoment: false,
      showsPromises: traceSource !== 'recorder',
      isVerdictDeferred: false,
    },
    child: { reservedAt: null, hasReadEmpty: false, promisedAt: 'never' },
    step(before, child, observation) {
      const whole = wholeAfter(before, observation, traceSource);
      const now = presentMoment(whole.log, traceSource);
      const hasPromised = child.promisedAt !== 'never';
      switch (observation.type) {
        case 'reserved':
          return { whole, child: hasPromised ? child : { ...child, reservedAt: now } };
        case 'log.answered': {
          const readsEmpty = observation.role === 'child' && observation.value === 'EMPTY';
          return { whole, child: readsEmpty && !hasPromised ? { ...child, hasReadEmpty: true } : child };
        }
        case 'prepared':
          /** The trace does show promises, so the child that posted earlier had made none. */
          if (whole.isVerdictDeferred) return { whole, child, violated: true };
          if (hasPromised) return { whole, child };
          return { whole, child: { reservedAt: null, hasReadEmpty: false, promisedAt: momentOfPromise(child, now) } };
        case 'posted':
          return judgePost(whole, child);
        default:
          return { whole, child };
      }
    },
  }),
  counterpart: (violating, earlier) =>
    (earlier.type === 'prepared' && earlier.party === violating.party) || earlier.type === 'log.effective',
});
