/**
 * LIFE: each handle goes through its life cycle once, and in this order:
 *
 *     fresh -> (reserved) -> promised -> posted
 *       |                        \-----> ended, by a release
 *       \-> ended, by a final refusal or a tombstone
 *
 * A post-only child cannot promise: it posts first, and may answer its prepare afterwards. LIFE is the only property
 * that notices a child which reserves again under a handle that it has released.
 */
import type { Observation } from '../../model/observation.ts';
import { defineProperty } from '../property.ts';

interface GlobalState {
  /** The trace does not omit reservations. A recorded trace proves that by showing one. */
  readonly showsReservations: boolean;
}

/** The three flags matter only in the phase `fresh`. */
interface Child {
  readonly phase: 'fresh' | 'promised' | 'posted without promise' | 'posted' | 'ended';
  readonly isReserved: boolean;
  /** The trace has shown the prepare arrive. So it covers what happens at this sink, and would show a reservation. */
  readonly wasPrepareShown: boolean;
  /** The child's latest read has found a decision in the log, so it is too late to promise (AMB-04). */
  readonly hasReadDecision: boolean;
  /** The other fields are about this handle. It is empty if the trace names none. */
  readonly handle: string;
}

const FRESH: Child = { phase: 'fresh', isReserved: false, wasPrepareShown: false, hasReadDecision: false, handle: '' };

export const LIFE = defineProperty<GlobalState, Child>({
  id: 'LIFE',
  rule: 'A handle is reserved, promised and ended at most once, in this order; it is not promised once a decision was read, and not dropped after a post.',
  clauses: ['CEF-PRE-20', 'CEF-PRE-07', 'CEF-DIG-15', 'AMB-04', 'AMB-06'],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'a prepare reaches a child that has promised or ended',
  observes: [
    'prepare.received',
    'prepare.failed',
    'reserved',
    'prepared',
    'rejected',
    'tombstone',
    'posted',
    'dropped',
    'released',
    'crashed',
    'log.answered',
    'certificate.accepted',
  ],
  monitor: ({ witness: traceSource }) => ({
    whole: { showsReservations: traceSource !== 'recorder' },
    child: FRESH,
    step(whole, before, observation) {
      const child = stateOfNamedHandle(before, observation);
      const isFresh = child.phase === 'fresh';
      switch (observation.type) {
        case 'prepare.received':
          return { whole, child: isFresh ? { ...child, wasPrepareShown: true } : child, exercised: !isFresh };
        case 'reserved': {
          /** A recorded trace may have its first reservation after the promise that rests on it. */
          const mayBeWrittenLate = !whole.showsReservations && child.phase === 'promised';
          return {
            whole: whole.showsReservations ? whole : { showsReservations: true },
            child: isFresh ? { ...child, isReserved: true } : child,
            violated: !isFresh && !mayBeWrittenLate,
          };
        }
        case 'prepared': {
          if (observation.repeat === true) return { whole, child };
          /** A post-only child answers after its post. In any other phase the handle has had its answer. */
          if (!isFresh)
            return { whole, child: enter(child, 'posted'), violated: child.phase !== 'posted without promise' };
          /** A read-only vote promises nothing, so it needs no reservation and cannot be late. */
          const isPromise = observation.readOnly !== true;
          const lacksReservation = child.wasPrepareShown && whole.showsReservations && !child.isReserved;
          const violated = isPromise && (lacksReservation || child.hasReadDecision);
          return { whole, child: enter(child, 'promised'), violated };
        }
        case 'rejected': {
          if (!isFresh) return { whole, child };
          return { whole, child: observation.handleUsable ? { ...child, isReserved: false } : enter(child, 'ended') };
        }
        /** A tombstone records that the handle was never prepared. After a promise, it shows that the child forgot. */
        case 'tombstone':
          return { whole, child: isFresh ? enter(child, 'ended') : child, violated: child.phase === 'promised' };
        case 'posted':
          return { whole, child: enter(child, isFresh ? 'posted without promise' : 'posted') };
        case 'dropped':
          return { whole, child: enter(child, 'ended'), violated: hasPosted(child) };
        case 'released':
          return { whole, child: hasPosted(child) ? child : enter(child, 'ended') };
        case 'log.answered':
        case 'certificate.accepted': {
          const { role, value, foreign } = observation;
          const readsOwnRegister = role === 'child' && value !== undefined && foreign !== true;
          if (!isFresh || !readsOwnRegister) return { whole, child };
          return { whole, child: { ...child, hasReadDecision: value !== 'EMPTY' } };
        }
        /** A reservation that was not promised yet is provisional, and ends with the attempt. */
        case 'crashed':
        case 'prepare.failed':
          return { whole, child: isFresh ? { ...child, isReserved: false } : child };
        default:
          return { whole, child };
      }
    },
  }),
  counterpart: (violating, earlier) =>
    earlier.party === violating.party &&
    (earlier.type === 'dropped' ||
      earlier.type === 'posted' ||
      earlier.type === 'released' ||
      earlier.type === 'rejected' ||
      (violating.type === 'prepared' && earlier.type === 'log.answered' && earlier.value !== 'EMPTY') ||
      (violating.type === 'tombstone' && earlier.type === 'prepared')),
});

const hasPosted = ({ phase }: Child): boolean => phase === 'posted' || phase === 'posted without promise';

/** Clears the flags, which keeps the number of states small. */
const enter = ({ handle }: Child, phase: Child['phase']): Child => ({ ...FRESH, handle, phase });

/** An observation that names another handle than before begins a new life cycle. */
function stateOfNamedHandle(child: Child, { handle }: Observation): Child {
  if (handle === undefined || handle === child.handle) return child;
  return child.handle === '' ? { ...child, handle } : { ...FRESH, handle };
}
