/**
 * NO-TIMEOUT-RELEASE: a timeout is never evidence. Without a log to read, a message of the
 * coordinator or an act of an operator must come first (CEF-LOG-08, CEF-OPS-03).
 */
import type { Observation } from '../../model/observation.ts';
import {
  type Accesses,
  childAccessesAfter,
  evidenceOf,
  hasMissed,
  KNOWN_LOG_TYPES,
  missing,
  showsAccesses,
} from '../evidence.ts';
import { defineProperty } from '../property.ts';
import { CHILD_TYPES, type ChildFacts, claimedRelease, isPromised, NEW_CHILD, promiseAfter } from './promise.ts';

interface Child {
  readonly promise: ChildFacts;
  readonly fired: boolean;
  readonly abortSeen: boolean;
}

/** Evidence from before a promise, or after its end, does not count for it. */
const NO_PROMISE: Child = { promise: NEW_CHILD, fired: false, abortSeen: false };

const isToldToRelease = (observation: Observation): boolean =>
  (observation.type === 'decision.received' && observation.value === 'ABORT') ||
  (observation.type === 'operator.act' && observation.value === 'release, unproven');

export const NO_TIMEOUT_RELEASE = defineProperty<{ readonly accesses: Accesses }, Child>({
  id: 'NO-TIMEOUT-RELEASE',
  rule: 'No reservation ends because a timer fired: since PREPARED the child must have read ABORT or won it, or have been told ABORT if there is no log.',
  clauses: ['CEF-TIM-09', 'CEF-TIM-10', 'CEF-TIM-11', 'CEF-SEC-03'],
  assumptions: ['decision_trust is not relay, unless no log decides'],
  kind: 'safety',
  scope: 'required',
  exercisedWhen: 'a timer fires at a child with an open promise',
  observes: [...KNOWN_LOG_TYPES, ...CHILD_TYPES, 'timer.fired', 'operator.act', 'moved'],
  monitor: ({ readings: { profile }, witness }) => ({
    whole: { accesses: profile === 'mitigation_nocdl' ? 'shown' : 'unknown' },
    child: NO_PROMISE,
    step(before, child, observation) {
      const whole = { accesses: childAccessesAfter(before.accesses, observation, witness) };
      const { promise, isLost } = promiseAfter(child.promise, observation, witness);
      const isUnproven = child.fired && !child.abortSeen;
      if (hasMissed(before.accesses, whole.accesses)) return { whole, child, violated: true };
      if (isLost)
        return {
          whole: isUnproven ? { accesses: missing(whole.accesses) } : whole,
          child: NO_PROMISE,
          violated: isUnproven && showsAccesses(whole.accesses),
          unjudged: isUnproven && !showsAccesses(whole.accesses),
          lacks: '"log.answered": what the child had read of the log',
        };
      if (!isPromised(promise)) return { whole, child: NO_PROMISE };
      if (observation.type === 'timer.fired') {
        if (observation.role !== 'child') return { whole, child };
        return { whole, child: { ...child, fired: true }, exercised: true };
      }
      /** What follows a message that a draft has added is no longer the timer's doing. I2 and T1 judge whether it is right. */
      if (observation.type === 'moved' && observation.role === 'child')
        return { whole, child: { ...child, fired: false } };
      const read = observation.role === 'child' && evidenceOf(observation) === 'ABORT';
      const learned = read || (profile === 'mitigation_nocdl' && isToldToRelease(observation));
      return { whole, child: { ...child, promise, abortSeen: child.abortSeen || learned } };
    },
    doubt: (_whole, children) =>
      claimedRelease(
        new Map(
          [...children].flatMap(([name, { promise, fired, abortSeen }]) =>
            fired && !abortSeen ? [[name, promise] as const] : [],
          ),
        ),
      ),
  }),
  counterpart: (violating, earlier) =>
    violating.type.startsWith('log.')
      ? earlier.type === 'dropped'
      : earlier.type === 'timer.fired' && earlier.party === violating.party,
});
