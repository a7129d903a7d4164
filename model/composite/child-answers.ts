/**
 * What a child reports and sends, as lists of outputs for its chart. An answer is a message to the coordinator together
 * with an observation, which shows that answer in the trace.
 */
import { disarm, observe, send, start } from '../machine/setup.ts';
import type { RejectionCode } from '../names.ts';

const reject = (code: RejectionCode, { handleUsable }: { readonly handleUsable: boolean }) =>
  [observe({ type: 'rejected', code, handleUsable }), send({ type: 'VOTE', vote: 'REJECTED', code })] as const;

/** Votes no, and leaves the handle unused, so that a later prepare with it may still succeed (CEF-PRE-05). */
export const rejectKeepingHandle = (code: RejectionCode) => reject(code, { handleUsable: true });

/** Votes no, and the handle can never prepare again (CEF-PRE-07). */
export const rejectPermanently = (code: RejectionCode) => reject(code, { handleUsable: false });

/** Votes no because the handle was used up earlier, for which the code is EF-040. */
export const rejectUsedHandle = () => rejectPermanently('EF-040');

/** Votes yes, and starts the TTL of the reservation. */
export const voteYesAndStartTtl = [
  observe({ type: 'prepared' }),
  send({ type: 'VOTE', vote: 'PREPARED' }),
  start('reservation'),
] as const;

export const repeatYesVote = [
  observe({ type: 'prepared', repeat: true }),
  send({ type: 'VOTE', vote: 'PREPARED' }),
] as const;

/** Tells the coordinator which state the child is in. */
export const reportChildState = (
  state: 'NEVER_PREPARED' | 'PREPARED' | 'POSTING' | 'EFFECTUATED' | 'RELEASED' | 'REJECTED' | 'CANNOT_POST',
) => [observe({ type: 'child.receipt', state }), send({ type: 'REPORT', state })] as const;

/** HOLD is the only state that is reported with a code: EF-048, the log cannot be reached (CEF-HLD-05). */
export const reportHold = [
  observe({ type: 'child.receipt', state: 'HOLD', code: 'EF-048' }),
  send({ type: 'REPORT', state: 'HOLD' }),
] as const;

/** Stops the TTL, and the timer after which a provider may void the reservation by itself. */
export const stopReservationTimers = [disarm('reservation'), disarm('provider')] as const;

/**
 * Makes the effect and records it in one step (CEF-TIM-02). `say posted` is the action of `child.ts` that observes
 * `posted`. It has a name so that a variant can replace it.
 */
export const postAndReport = [
  ...stopReservationTimers,
  'say posted' as const,
  ...reportChildState('EFFECTUATED'),
] as const;

/**
 * Gives the reservation up (CEF-TIM-03, 05). `released` is what the child says that it has done, and `dropped` is what
 * has really happened at the provider. A faulty child may have one without the other.
 */
export const releaseAndReport = [
  ...stopReservationTimers,
  observe({ type: 'released' }),
  observe({ type: 'dropped' }),
  ...reportChildState('RELEASED'),
] as const;

/** Reports that the child will never post. Only the sink itself can say so, and the report is final (AMB-17). */
export const reportCannotPost = [
  ...stopReservationTimers,
  observe({ type: 'cannot.post' }),
  ...reportChildState('CANNOT_POST'),
] as const;

/** The sink's receipt for the first or the second compensation of its effect (CEF-CMP-04). */
export const answerCompensation = (attempt: 1 | 2, outcome: 'EFFECTUATED' | 'REJECTED') =>
  [
    observe({ type: 'compensation.answered', attempt, outcome }),
    send({ type: 'COMPENSATION', attempt, outcome }),
  ] as const;
