/** What a child sink shows and sends, as lists of outputs. Each answer is a message with an observation of it. */
import { disarm, observe, send, start } from '../machine/setup.ts';
import type { RejectionCode } from '../names.ts';

/** CEF-PRE-05, 07: the answer to a prepare, as message and as observation. */
export const reject = (code: RejectionCode, handleUsable: boolean) =>
  [observe({ type: 'rejected', code, handleUsable }), send({ type: 'VOTE', vote: 'REJECTED', code })] as const;

export const promise = [
  observe({ type: 'prepared' }),
  send({ type: 'VOTE', vote: 'PREPARED' }),
  start('reservation'),
] as const;

export const repeatPromise = [
  observe({ type: 'prepared', repeat: true }),
  send({ type: 'VOTE', vote: 'PREPARED' }),
] as const;

export const report = (
  state: 'NEVER_PREPARED' | 'PREPARED' | 'POSTING' | 'EFFECTUATED' | 'RELEASED' | 'REJECTED' | 'CANNOT_POST',
) => [observe({ type: 'child.receipt', state }), send({ type: 'REPORT', state })] as const;

/** CEF-HLD-05: HOLD is the only state that is reported with EF-048. */
export const reportHold = [
  observe({ type: 'child.receipt', state: 'HOLD', code: 'EF-048' }),
  send({ type: 'REPORT', state: 'HOLD' }),
] as const;

export const endTimers = [disarm('reservation'), disarm('provider')] as const;

/** CEF-TIM-02: effect and record in one step. */
export const post = [...endTimers, 'say posted' as const, ...report('EFFECTUATED')] as const;

/** CEF-TIM-03, 05: `released` is what the child claims, `dropped` is what the oracle saw. */
export const release = [
  ...endTimers,
  observe({ type: 'released' }),
  observe({ type: 'dropped' }),
  ...report('RELEASED'),
] as const;

/** AMB-17: only the sink itself can report CannotPost, and the report is final. */
export const cannotPost = [...endTimers, observe({ type: 'cannot.post' }), ...report('CANNOT_POST')] as const;

/** The sink's receipt for C' (CEF-CMP-04). */
export const answerCompensation = (attempt: 1 | 2, outcome: 'EFFECTUATED' | 'REJECTED') =>
  [
    observe({ type: 'compensation.answered', attempt, outcome }),
    send({ type: 'COMPENSATION', attempt, outcome }),
  ] as const;
