/**
 * I3: the order reservation < decision < post. The time of the reservation is taken as that of the promise. If a trace lacks the
 * reservation, and COMMIT lies between the read of EMPTY and the vote PREPARED, then I3 is not judged.
 */
import type { Observation } from '../../model/observation.ts';
import { KNOWN_LOG_TYPES, type KnownLog, knownLog, mayHold } from '../evidence.ts';
import { defineProperty, type Witness } from '../property.ts';

interface Whole {
  readonly log: KnownLog;
  /** The trace has shown that the register took COMMIT. */
  readonly shown: boolean;
  /** A recorded trace has shown a promise of some child, so it does not omit promises. */
  readonly promises: boolean;
  /** A child has posted before the trace showed any promise. */
  readonly isDoubtful: boolean;
}

/**
 * When something happened relative to COMMIT. `in flight`: while a CAS of COMMIT was under way; it counts as `before`
 * if the register takes the value later.
 */
type Moment = 'before' | 'in flight' | 'after';

interface Child {
  /** When the reservation was made, relative to COMMIT; null if no `reserved` was shown. */
  readonly reserved: Moment | null;
  /** The child has read an empty log, so its promise may count from that read (AMB-04). */
  readonly readEmpty: boolean;
  readonly promise: 'none' | Moment | 'perhaps';
}

function after(before: Whole, observation: Observation, witness: Witness): Whole {
  const taken = observation.type === 'log.effective' && observation.register === undefined;
  return {
    ...before,
    log: knownLog(before.log, observation, witness),
    shown: before.shown || (taken && observation.value === 'COMMIT'),
    promises: before.promises || observation.type === 'prepared',
  };
}

const PROMISES = '"prepared" of each child: when it promised';
const MOMENT = '"log.effective": when the log took COMMIT, before or after the child had promised';

export const I3 = defineProperty<Whole, Child>({
  id: 'I3',
  rule: 'A child posts only if it was PREPARED before COMMIT was recorded.',
  clauses: ['CEF-THM-I3', 'CEF-PRE-21'],
  assumptions: ['a log decides'],
  kind: 'safety',
  scope: 'promising',
  exercisedWhen: 'a child posts',
  observes: [...KNOWN_LOG_TYPES, 'reserved', 'prepared', 'posted'],
  monitor: ({ witness }) => ({
    whole: { log: 'UNSEEN', shown: false, promises: witness !== 'recorder', isDoubtful: false },
    child: { reserved: null, readEmpty: false, promise: 'none' },
    step(before, child, observation) {
      const whole = after(before, observation, witness);
      const recorded = mayHold(whole.log, 'COMMIT');
      /** In a recorded trace, a decision counts as recorded from its first appearance. */
      const isUnseen = witness === 'recorder' && whole.log === 'UNSEEN';
      const now = recorded === 'yes' ? 'after' : recorded === 'no' || isUnseen ? 'before' : 'in flight';
      switch (observation.type) {
        case 'reserved':
          return { whole, child: child.promise === 'none' ? { ...child, reserved: now } : child };
        case 'log.answered':
          if (observation.role !== 'child' || observation.value !== 'EMPTY' || child.promise !== 'none')
            return { whole, child };
          return { whole, child: { ...child, readEmpty: true } };
        case 'prepared': {
          /** The trace does show promises, so the child that posted earlier had none. */
          if (whole.isDoubtful) return { whole, child, violated: true };
          if (child.promise !== 'none') return { whole, child };
          const promise = child.reserved ?? (now === 'after' && child.readEmpty ? 'perhaps' : now);
          /** The moment of the promise is known, so the other facts can be dropped. */
          return { whole, child: { reserved: null, readEmpty: false, promise } };
        }
        case 'posted': {
          const isOmitted = child.promise === 'none' && !whole.promises && recorded !== 'no';
          if (isOmitted)
            return { whole: { ...whole, isDoubtful: true }, child, exercised: true, unjudged: true, lacks: PROMISES };
          const wrong = child.promise === 'none' || child.promise === 'after' || recorded === 'no';
          const early = child.promise === 'before' || (child.promise === 'in flight' && whole.shown);
          const judged = early && recorded === 'yes';
          /** Judge a second post like the first one. */
          const next: Child = judged ? { ...child, promise: 'before' } : child;
          return { whole, child: next, exercised: true, violated: wrong, unjudged: !wrong && !judged, lacks: MOMENT };
        }
        default:
          return { whole, child };
      }
    },
  }),
  counterpart: (violating, earlier) =>
    (earlier.type === 'prepared' && earlier.party === violating.party) || earlier.type === 'log.effective',
});
