/**
 * LIFE: a child follows the allowed transitions only. No safety property notices a handle that is used for two lives
 * (M-13).
 */
import type { Observation } from '../../model/observation.ts';
import { defineProperty } from '../property.ts';

interface Child {
  /** `posted unprepared`: the child has posted without a promise, so the answer to the prepare may still follow. */
  readonly phase: 'fresh' | 'promised' | 'posted unprepared' | 'posted' | 'ended';
  /** There is a reservation, possibly a provisional one. */
  readonly reserved: boolean;
  /** The trace shows messages to this child, so it would have shown a reservation. */
  readonly shown: boolean;
  /** The child has read a decision, and the log was not empty since, so no new promise can count (AMB-04). */
  readonly late: boolean;
  /** The handle of this life. Each handle has a life of its own. */
  readonly handle: string;
}

const BORN: Child = { phase: 'fresh', reserved: false, shown: false, late: false, handle: '' };

/** `reserves`: a recorded trace has shown a reservation of some child, so it does not omit them. */
export const LIFE = defineProperty<{ readonly reserves: boolean }, Child>({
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
  monitor: ({ witness }) => ({
    whole: { reserves: witness !== 'recorder' },
    child: BORN,
    step(whole, before, observation) {
      const child = ofHandle(before, observation);
      const isFresh = child.phase === 'fresh';
      switch (observation.type) {
        case 'prepare.received':
          return { whole, child: isFresh ? { ...child, shown: true } : child, exercised: !isFresh };
        case 'reserved':
          return {
            whole: whole.reserves ? whole : { reserves: true },
            child: isFresh ? { ...child, reserved: true } : child,
            /** A recorder may write the first reservation after the answer. */
            violated: !isFresh && (whole.reserves || child.phase !== 'promised'),
          };
        case 'prepared': {
          if (observation.repeat === true) return { whole, child };
          const wrong = child.phase !== 'fresh' && child.phase !== 'posted unprepared';
          /** A read-only vote promises nothing, so it needs no reservation and cannot be late. */
          const isPromise = isFresh && observation.readOnly !== true;
          const unreserved = child.shown && isPromise && !child.reserved && whole.reserves;
          const late = isPromise && child.late;
          return {
            whole,
            child: become(child, isFresh ? 'promised' : 'posted'),
            violated: wrong || unreserved || late,
          };
        }
        case 'rejected': {
          if (!isFresh) return { whole, child };
          return { whole, child: observation.handleUsable ? { ...child, reserved: false } : become(child, 'ended') };
        }
        /** Only a handle that was never prepared may get one. Here a promise was forgotten. */
        case 'tombstone':
          return { whole, child: isFresh ? become(child, 'ended') : child, violated: child.phase === 'promised' };
        case 'posted':
          return { whole, child: become(child, isFresh ? 'posted unprepared' : 'posted') };
        case 'dropped':
          return { whole, child: become(child, 'ended'), violated: hasPosted(child) };
        case 'released':
          return { whole, child: hasPosted(child) ? child : become(child, 'ended') };
        case 'log.answered':
        case 'certificate.accepted': {
          const { role, value, foreign } = observation;
          if (!isFresh || role !== 'child' || value === undefined || foreign === true) return { whole, child };
          return { whole, child: { ...child, late: value !== 'EMPTY' } };
        }
        case 'crashed':
        case 'prepare.failed':
          return { whole, child: isFresh ? { ...child, reserved: false } : child };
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

const hasPosted = ({ phase }: Child): boolean => phase === 'posted' || phase === 'posted unprepared';

/** The earlier facts matter only until the child promises or burns the handle. */
function become({ handle }: Child, phase: Child['phase']): Child {
  return { ...BORN, handle, phase };
}

function ofHandle(child: Child, { handle }: Observation): Child {
  if (handle === undefined || handle === child.handle) return child;
  return child.handle === '' ? { ...child, handle } : { ...BORN, handle };
}
