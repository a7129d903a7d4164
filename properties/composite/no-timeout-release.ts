/**
 * NO-TIMEOUT-RELEASE: a timeout is never evidence of ABORT. A child whose timer has fired may give its reservation up
 * only after the log has answered ABORT. In a deployment without a log, a message of the coordinator or an act of an
 * operator takes the place of that answer (CEF-LOG-08, CEF-OPS-03).
 */
import type { Observation } from '../../model/observation.ts';
import { defineProperty } from '../property.ts';
import { decisionProvenBy } from './evidence.ts';
import { KNOWN_LOG_OBSERVATIONS } from './known-log.ts';
import {
  CHILD_PHASE_OBSERVATIONS,
  type ChildFacts,
  INITIAL_CHILD_FACTS,
  isPromiseStillOpen,
  missingLineAboutLostReservations,
  promiseAfter,
} from './promise.ts';
import {
  deferVerdictOnMissingRead,
  provesDeferredViolation,
  type ShownLogAccesses,
  shownChildAccessesAfter,
  showsAllLogAccesses,
} from './shown-accesses.ts';
import { hasNoLog } from './without-log.ts';

/** The local state has what has happened since the child promised. A timer or an answer from before the promise does not count. */
interface Child {
  readonly promise: ChildFacts;
  readonly hasTimedOut: boolean;
  readonly hasLearnedAbort: boolean;
}

const NO_PROMISE: Child = { promise: INITIAL_CHILD_FACTS, hasTimedOut: false, hasLearnedAbort: false };

/** A release in this state would rest on the timer alone. */
const hasOnlyTimeout = ({ hasTimedOut, hasLearnedAbort }: Child): boolean => hasTimedOut && !hasLearnedAbort;

const isToldToRelease = (observation: Observation): boolean =>
  (observation.type === 'decision.received' && observation.value === 'ABORT') ||
  (observation.type === 'operator.act' && observation.value === 'release, unproven');

/** A party takes a message that a user's draft has added: from another child or a role (`moved`), or between a child and its leg. */
const ADDED_MESSAGES = ['moved', 'message.received'] as const;
const isAddedMessage = ({ type }: Observation): boolean => ADDED_MESSAGES.some((each) => each === type);

export const NO_TIMEOUT_RELEASE = defineProperty<{ readonly accesses: ShownLogAccesses }, Child>({
  id: 'NO-TIMEOUT-RELEASE',
  rule: 'No reservation ends because a timer fired: since PREPARED the child must have read ABORT or won it, or have been told ABORT if there is no log.',
  clauses: ['CEF-TIM-09', 'CEF-TIM-10', 'CEF-TIM-11', 'CEF-SEC-03'],
  assumptions: ['decision_trust is not relay, unless no log decides'],
  kind: 'safety',
  scope: 'required',
  exercisedWhen: 'a timer fires at a child with an open promise',
  observes: [...KNOWN_LOG_OBSERVATIONS, ...CHILD_PHASE_OBSERVATIONS, 'timer.fired', 'operator.act', ...ADDED_MESSAGES],
  monitor: ({ readings: { profile }, witness: traceSource }) => ({
    /** `accesses` says whether the trace is known to show all accesses to the log. Without a log there are none that it could omit. */
    whole: { accesses: hasNoLog(profile) ? 'all' : 'none yet' },
    child: NO_PROMISE,
    step(before, child, observation) {
      const accesses = shownChildAccessesAfter(before.accesses, observation, traceSource);
      const whole = { accesses };
      /** A recorded trace turns out to show the children's reads, so an earlier release really came without one. */
      if (provesDeferredViolation(before.accesses, accesses)) return { whole, child, violated: true };

      const { promise, isLost } = promiseAfter(child.promise, observation, traceSource);
      if (isLost) {
        const isOnTimeout = hasOnlyTimeout(child);
        return {
          whole: isOnTimeout ? { accesses: deferVerdictOnMissingRead(accesses) } : whole,
          child: NO_PROMISE,
          violated: isOnTimeout && showsAllLogAccesses(accesses),
          unjudged: isOnTimeout && !showsAllLogAccesses(accesses),
          lacks: '"log.answered": what the child had read of the log',
        };
      }
      if (!isPromiseStillOpen(promise)) return { whole, child: NO_PROMISE };

      const isAtChild = observation.role === 'child';
      if (observation.type === 'timer.fired')
        return isAtChild ? { whole, child: { ...child, hasTimedOut: true }, exercised: true } : { whole, child };
      /** A release after such a message is the doing of the message and not of the timer, so I2 and T1 judge it. */
      if (isAtChild && isAddedMessage(observation)) return { whole, child: { ...child, hasTimedOut: false } };
      const readsAbort = isAtChild && decisionProvenBy(observation) === 'ABORT';
      const learnsAbort = readsAbort || (hasNoLog(profile) && isToldToRelease(observation));
      return { whole, child: { ...child, promise, hasLearnedAbort: child.hasLearnedAbort || learnsAbort } };
    },
    doubt(_whole, children) {
      const timedOut = [...children].filter(([, child]) => hasOnlyTimeout(child));
      return missingLineAboutLostReservations(new Map(timedOut.map(([name, { promise }]) => [name, promise])));
    },
  }),
  counterpart: (violating, earlier) =>
    violating.type.startsWith('log.')
      ? earlier.type === 'dropped'
      : earlier.type === 'timer.fired' && earlier.party === violating.party,
});
