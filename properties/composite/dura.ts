/**
 * DURA: promises and decisions are durable. The monitor notices three violations:
 *
 * - A child drops its reservation after a crash, although nothing but the crash could have made it do so.
 * - The log is empty after a crash, although it held a decision before.
 * - The log has retired (cleaned up) the decision while a child with an open promise still needs it.
 */
import { defineProperty } from '../property.ts';
import { decisionProvenBy, isOfSecondRegister, LOG_ANSWER_OBSERVATIONS } from './evidence.ts';

interface Child {
  readonly hasPromised: boolean;
  /** The child has crashed since its promise. */
  readonly hasCrashed: boolean;
  /**
   * Something else than a crash could explain a drop: the child has read ABORT, or a timer, a message, a revocation or
   * an operator has reached it since the crash. Other properties judge such a drop.
   */
  readonly isExcused: boolean;
}

interface GlobalState {
  readonly isDecided: boolean;
  /** The log has crashed with a decision in it, and the trace has not shown its value since. */
  readonly hasLogCrashed: boolean;
}

const NO_PROMISE: Child = { hasPromised: false, hasCrashed: false, isExcused: false };
const EXCUSED: Child = { hasPromised: true, hasCrashed: false, isExcused: true };

export const DURA = defineProperty<GlobalState, Child>({
  id: 'DURA',
  rule: 'A crash loses neither the reservation that a child has promised nor the decision that the log has recorded, and no decision is retired while a promise waits for it.',
  clauses: ['CEF-PRE-08', 'CEF-LOG-01'],
  assumptions: [],
  kind: 'safety',
  scope: 'required',
  exercisedWhen: 'a child with an open promise restarts, or a log that holds a decision does',
  observes: [
    ...LOG_ANSWER_OBSERVATIONS,
    'log.effective',
    'prepared',
    'posted',
    'dropped',
    'crashed',
    'restarted',
    'timer.fired',
    'decision.received',
    'decision.sent',
    'revoked',
    'operator.act',
  ],
  monitor: ({ witness: traceSource }) => ({
    whole: { isDecided: false, hasLogCrashed: false },
    child: NO_PROMISE,
    step(whole, child, observation) {
      const isAtChild = observation.role === 'child';
      switch (observation.type) {
        case 'crashed':
          if (observation.role === 'log')
            return { whole: { ...whole, hasLogCrashed: whole.isDecided }, child, exercised: whole.isDecided };
          if (!isAtChild || !child.hasPromised || child.isExcused) return { whole, child };
          return { whole, child: { ...child, hasCrashed: true } };
        case 'restarted':
          return { whole, child, exercised: isAtChild && child.hasPromised };
        case 'log.effective': {
          if (isOfSecondRegister(observation)) return { whole, child };
          const isEmpty = observation.value === 'EMPTY';
          const isDecisionLost = isEmpty && whole.isDecided && whole.hasLogCrashed;
          return { whole: { isDecided: !isEmpty, hasLogCrashed: false }, child, violated: isDecisionLost };
        }
        case 'prepared':
          return { whole, child: child.hasPromised ? child : { ...NO_PROMISE, hasPromised: true } };
        case 'posted':
          return { whole, child: NO_PROMISE };
        case 'dropped':
          return { whole, child: NO_PROMISE, violated: child.hasPromised && child.hasCrashed && !child.isExcused };
        /** Our engines show when a message arrives. A recorded trace may show only that it was sent. */
        case 'decision.sent':
          return { whole, child: traceSource === 'recorder' && child.hasCrashed ? EXCUSED : child };
        case 'timer.fired':
        case 'decision.received':
        case 'revoked':
        case 'operator.act':
          return { whole, child: child.hasCrashed ? EXCUSED : child };
        /** What is left is an answer or a certificate of the log. */
        default: {
          const findsRetired = isAtChild && observation.type === 'log.answered' && observation.value === 'RETIRED';
          const readsAbort = isAtChild && decisionProvenBy(observation) === 'ABORT';
          return {
            whole: whole.hasLogCrashed ? { ...whole, hasLogCrashed: false } : whole,
            child: readsAbort && child.hasPromised ? EXCUSED : child,
            violated: findsRetired && child.hasPromised,
          };
        }
      }
    },
  }),
  counterpart: (violating, earlier) => {
    if (violating.type === 'log.answered') return earlier.type === 'prepared' && earlier.party === violating.party;
    if (earlier.type !== 'crashed') return false;
    return violating.type === 'dropped' ? earlier.party === violating.party : earlier.role === 'log';
  },
});
