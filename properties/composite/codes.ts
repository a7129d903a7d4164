/**
 * CODES: a child refuses a prepare that fails verification, and its error code gives the real reason (AMB-12). For each
 * prepare that arrives, the test verifies the handle itself (`truth`), so the monitor knows the right answer. CODES also checks
 * that a composite receipt has the code for a partial commit (EF-047) only if it reports one.
 */
import type { ObservationOf } from '../../model/observation.ts';
import { INVALID_HANDLE, PARTIAL_COMMIT } from '../error-codes.ts';
import { defineProperty } from '../property.ts';

interface Child {
  /** This has the right answer, `ok` or a code, to each prepare that has arrived since the child's last answer. The list is sorted. */
  readonly rightAnswers: readonly string[];
  /** The child has posted, has released, or has otherwise ended, so its handle can never prepare again. */
  readonly isHandleUsedUp: boolean;
}

const PARTIAL_STATES: readonly string[] = ['COMPENSATING', 'STALLED', 'CONTAINED', 'UNKNOWN'];

export const CODES = defineProperty<null, Child>({
  id: 'CODES',
  rule: 'A child refuses what it must refuse, with the code for the reason; EF-047 is used for a partial commit only.',
  clauses: [
    'CEF-COD-01',
    'CEF-COD-02',
    'CEF-COD-04',
    'CEF-COD-06',
    'CEF-PRE-05',
    'CEF-PRE-06',
    'CEF-DIG-18',
    'CEF-THM-05',
    'AMB-12',
  ],
  assumptions: ['honest coordinator'],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'something that must be refused was presented and answered',
  observes: [
    'prepare.received',
    'prepare.failed',
    'prepared',
    'rejected',
    'tombstone',
    'posted',
    'released',
    'dropped',
    'cannot.post',
    'crashed',
    'receipt',
  ],
  monitor: ({ witness: traceSource }) => ({
    whole: null,
    child: { rightAnswers: [], isHandleUsedUp: false },
    step(whole, child, observation) {
      const gotBadPrepare = child.rightAnswers.some((answer) => answer !== 'ok');
      const answered: Child = { ...child, rightAnswers: [] };
      switch (observation.type) {
        case 'prepare.received': {
          const rightAnswers = [...new Set([...child.rightAnswers, observation.truth])].sort();
          return { whole, child: { ...child, rightAnswers } };
        }
        case 'prepared': {
          if (observation.repeat === true) return { whole, child: answered, exercised: false };
          const gotOnlyBadPrepares = gotBadPrepare && !child.rightAnswers.includes('ok');
          return { whole, child: answered, exercised: gotBadPrepare, violated: gotOnlyBadPrepares };
        }
        case 'rejected': {
          const isHandleUsedUp = child.isHandleUsedUp || !observation.handleUsable;
          const after = { whole, child: { ...answered, isHandleUsedUp }, exercised: gotBadPrepare };
          if (child.rightAnswers.length === 0) return after;
          /** Real systems report a late prepare where the Internet-Draft reports a used handle. Both codes give the reason. */
          const isSynonym = traceSource === 'recorder' && child.isHandleUsedUp && observation.code === 'LATE_PREPARE';
          return { ...after, violated: !isSynonym && !isRightRefusal(observation, child) };
        }
        case 'prepare.failed':
        case 'crashed':
          return { whole, child: answered };
        case 'receipt': {
          const { state, code } = observation;
          const hasCodeWrongly = code === PARTIAL_COMMIT && !PARTIAL_STATES.includes(state);
          const lacksCode = code !== PARTIAL_COMMIT && state === 'COMPENSATING';
          return { whole, child, violated: hasCodeWrongly || lacksCode };
        }
        /** Each of the remaining observations ends the child. */
        default:
          return { whole, child: { ...child, isHandleUsedUp: true } };
      }
    },
  }),
  counterpart: (violating, earlier) => earlier.type === 'prepare.received' && earlier.party === violating.party,
});

/** Several prepares may be under way at once, so a refusal is right if it fits any one of them. */
function isRightRefusal({ code, handleUsable }: ObservationOf<'rejected'>, child: Child): boolean {
  const { rightAnswers, isHandleUsedUp } = child;
  if (isHandleUsedUp) return code === INVALID_HANDLE || rightAnswers.includes(code);
  /** A code that begins with EF- reports a failed verification. That must leave the handle usable, or anybody could spoil the handle with a bad prepare. */
  const blamesVerification = code.startsWith('EF-');
  if (blamesVerification) return rightAnswers.includes(code) && handleUsable;
  /** Any other reason, such as a decline by the provider, can arise only after the handle has passed verification. */
  return rightAnswers.includes('ok');
}
