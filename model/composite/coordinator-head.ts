/**
 * The reference chart of the coordinator's head: it collects votes, writes the decision to the log, and then has its
 * legs tell the children (CEF-COO-03..20). It reads only conditions on all legs, such as "every child has voted yes",
 * which arrive as the events `FOLD.*` (`coordinator.ts`). So its state space does not grow with the children.
 *
 * Only the fact that the composite is closed is durable (CEF-COO-22). After a restart the coordinator asks the log for
 * everything else, because the log alone holds the decision.
 */
import { type AnyStateMachine, assign, setup } from 'xstate';
import { call, disarm, OUTPUT_ACTIONS, observe, start, tell } from '../machine/setup.ts';
import { REJECTION_CODES } from '../names.ts';
import type { AbortReason, HeadEvent } from './coordinator-head-events.ts';

export interface HeadContext {
  /** Why the coordinator aborts, if it does and knows why. */
  readonly reason: AbortReason | null;
  /** Whether the composite handle, EH_C in the names of the guards, still permits a commit. */
  readonly handle: 'current' | 'EF-041';
}

/** The code for a composite handle that is invalid, expired or revoked. */
const NOT_CURRENT = 'EF-041';

/** Every value of the context's `reason`. */
export const ABORT_REASONS = [null, ...REJECTION_CODES, 'DEADLINE', 'RESTART', 'CHILD_TIMER_ABORT'] as const;

/** The receipt of a commit that cannot be completed, because some or all children cannot post (EF-047, CEF-COD-04). */
export const incompleteCommitReceipt = (state: 'COMPENSATING' | 'STALLED') =>
  observe({ type: 'receipt', state, code: 'EF-047' });

/** CEF-COO-16: the receipt gives the reason. */
export const abortReceipt = (code: string | null) =>
  observe({ type: 'receipt', state: 'ABORTED', ...(code === null ? {} : { code }) });

/** An action that stores the reason for an abort in the context. */
const because = (reason: AbortReason | null) => ({ type: 'note reason', params: { reason } }) as const;
/** A state that waits for the timer `retry`, and then goes to the state `next`. */
const pauseBefore = <const State extends string>(next: State) =>
  ({ entry: [start('retry')], exit: [disarm('retry')], on: { 'TIMER.retry': next } }) as const;

export function referenceHead(): AnyStateMachine {
  return setup({
    types: { context: {} as HeadContext, events: {} as HeadEvent },
    actions: {
      ...OUTPUT_ACTIONS,
      'keep handle verdict': assign({
        handle: ({ event }) => (event.type === 'START' ? event.compositeHandle : 'current'),
      }),
      'note refusal': assign({ reason: ({ event }) => (event.type === 'FOLD.refused' ? event.code : null) }),
      'note revocation': assign({ handle: NOT_CURRENT }),
      'note reason': assign({ reason: (_, { reason }: { readonly reason: AbortReason | null }) => reason }),
    },
    guards: {
      'EH_C may be used': ({ context }) => context.handle === 'current',
      /** A revocation of EH_C is "news", and changes something, only if the handle was current until now. */
      'EH_C is news': ({ context }) => context.handle === 'current',
      'the reason is': ({ context }, { reason }: { readonly reason: AbortReason | null }) => context.reason === reason,
    },
  }).createMachine({
    id: 'head',
    context: { reason: null, handle: 'current' },
    initial: 'IDLE',
    on: { 'HANDLE.revoked': { guard: 'EH_C is news', actions: ['note revocation'] } },
    states: {
      IDLE: { on: { START: { target: 'COLLECTING', actions: ['keep handle verdict'] } } },
      COLLECTING: {
        entry: [tell('ASK'), start('deadline'), start('resend')],
        exit: [disarm('deadline'), disarm('resend')],
        on: {
          'FOLD.ready_to_commit': 'CHECKING',
          /** CEF-COO-23: one refusal is enough to abort. */
          'FOLD.refused': { target: 'ABORTING', actions: ['note refusal'] },
          /** CEF-COO-04: not all children are PREPARED at the deadline. */
          'TIMER.deadline': { target: 'ABORTING', actions: [because('DEADLINE')] },
          'TIMER.resend': { actions: [tell('RESEND'), start('resend')] },
          CRASH: 'DOWN',
        },
      },
      /** The coordinator checks its handle as far as it can; the log may still refuse it (CEF-COO-06, 07, AMB-14). */
      CHECKING: {
        always: [
          { guard: 'EH_C may be used', target: 'COMMITTING' },
          { target: 'ABORTING', actions: [because(NOT_CURRENT)] },
        ],
      },
      COMMITTING: {
        /** `guarded` makes the log refuse the write if the composite handle has been revoked in the meantime. */
        entry: [call({ operation: 'cas', value: 'COMMIT', guarded: true })],
        on: {
          'CAS.won': 'COMMITTED',
          'CAS.refused.COMMIT': 'COMMITTED',
          /** CEF-COO-08: a child's timer or an earlier abort wrote first. */
          'CAS.refused.ABORT': { target: 'ABORTED', actions: [because('CHILD_TIMER_ABORT')] },
          'CAS.refused_handle': { target: 'ABORTING', actions: [because(NOT_CURRENT)] },
          /** The write was refused without the log's value, or got no reply, so the decision is unknown. */
          'CAS.refused_no_value': 'IN_DOUBT.about_COMMIT',
          'CAS.unknown': 'IN_DOUBT.about_COMMIT',
          CRASH: 'DOWN',
        },
      },
      /** CEF-COO-14: an abort begins with a CAS. */
      ABORTING: {
        entry: [call({ operation: 'cas', value: 'ABORT' })],
        on: {
          'CAS.won': 'ABORTED',
          'CAS.refused.ABORT': 'ABORTED',
          /** CEF-COO-15: it is too late to abort. */
          'CAS.refused.COMMIT': 'COMMITTED',
          'CAS.refused_no_value': 'IN_DOUBT.about_ABORT',
          'CAS.unknown': 'IN_DOUBT.about_ABORT',
          CRASH: 'DOWN',
        },
      },
      /** AMB-02: the coordinator sends no decision and issues no receipt until it has read the log. */
      IN_DOUBT: {
        initial: 'about_ABORT',
        on: { CRASH: 'DOWN' },
        states: {
          about_COMMIT: pauseBefore('reading_about_COMMIT'),
          about_ABORT: pauseBefore('reading_about_ABORT'),
          reading_about_COMMIT: {
            entry: [call({ operation: 'read' })],
            on: {
              'READ.COMMIT': '#head.COMMITTED',
              'READ.ABORT': { target: '#head.ABORTED', actions: [because('CHILD_TIMER_ABORT')] },
              /** The first CAS may still take effect after an empty read; repeating the same CAS is safe. */
              'READ.EMPTY': '#head.CHECKING',
              'READ.unknown': 'about_COMMIT',
            },
          },
          reading_about_ABORT: {
            entry: [call({ operation: 'read' })],
            on: {
              'READ.COMMIT': '#head.COMMITTED',
              'READ.ABORT': '#head.ABORTED',
              'READ.EMPTY': '#head.ABORTING',
              'READ.unknown': 'about_ABORT',
            },
          },
        },
      },
      /** The log holds COMMIT, which is the point of no return (CEF-COO-09..11). */
      COMMITTED: {
        entry: [because(null), tell('DRIVE.COMMIT'), start('redrive')],
        exit: [disarm('redrive')],
        initial: 'receipt',
        on: {
          'TIMER.redrive': { actions: [tell('RESEND'), start('redrive')] },
          'FOLD.all_effectuated': {
            target: 'EFFECTUATED',
            actions: [observe({ type: 'receipt', state: 'EFFECTUATED' })],
          },
          /** The coordinator drives every child to an answer before it names the outcome (CEF-COO-13, AMB-09). */
          'FOLD.all_cannot': 'STALLED',
          'FOLD.all_settled': 'SPLIT',
          CRASH: 'DOWN',
        },
        states: {
          /** The reference only passes through. A mutation issues the receipt here, before any child has posted. */
          receipt: { always: 'driving' },
          driving: {},
        },
      },
      /** Every required child has posted, so the optional ones are attempted now. */
      EFFECTUATED: { entry: [tell('DRIVE.OPTIONAL')] },
      /** AMB-08: COMMIT is recorded and no child can post. */
      STALLED: { entry: [incompleteCommitReceipt('STALLED')] },
      /**
       * Some children have posted and the rest cannot, so each effect gets a compensation (CEF-THM-05, CEF-CMP-05, 06).
       */
      SPLIT: {
        entry: [incompleteCommitReceipt('COMPENSATING'), tell('DRIVE.COMPENSATE'), start('redrive')],
        exit: [disarm('redrive')],
        on: {
          'TIMER.redrive': { actions: [tell('RESEND'), start('redrive')] },
          'FOLD.compensation_failed': 'UNKNOWN',
          'FOLD.all_compensated': 'CONTAINED',
          CRASH: 'DOWN',
        },
      },
      /** Every effect is compensated. That does not make the composite a success (CEF-CMP-07). */
      CONTAINED: { entry: [observe({ type: 'receipt', state: 'CONTAINED' })] },
      /** A compensation has failed. That is reported, and the state is not final (CEF-CMP-09, 10, AMB-33). */
      UNKNOWN: {
        entry: [
          observe({ type: 'receipt', state: 'UNKNOWN', code: 'EF-047' }),
          observe({ type: 'alert', code: 'COMPENSATION_FAILED' }),
          start('redrive'),
        ],
        exit: [disarm('redrive')],
        on: { 'TIMER.redrive': { actions: [tell('RESEND'), start('redrive')] }, CRASH: 'DOWN' },
      },
      /** CEF-COO-16: the coordinator tells every child. Its receipt rests on the log, not on their answers. */
      ABORTED: {
        entry: [tell('DRIVE.ABORT'), start('redrive')],
        exit: [disarm('redrive')],
        initial: 'receipt',
        on: {
          'TIMER.redrive': { actions: [tell('RESEND'), start('redrive')] },
          'FOLD.all_ended': 'ABORTED_CLOSED',
          CRASH: 'DOWN',
        },
        states: {
          receipt: {
            always: ABORT_REASONS.map((reason) => ({
              guard: { type: 'the reason is', params: { reason } } as const,
              target: 'driving' as const,
              actions: [abortReceipt(reason)],
            })),
          },
          driving: {},
        },
      },
      ABORTED_CLOSED: {},
      DOWN: {
        entry: [tell('CRASH'), because(null)],
        on: { RESTART: 'RECOVERING' },
      },
      /** CEF-COO-18..20: after a restart, the coordinator reads the log first. */
      RECOVERING: {
        initial: 'reading',
        on: { CRASH: 'DOWN' },
        states: {
          reading: {
            entry: [call({ operation: 'read' })],
            on: {
              'READ.COMMIT': '#head.COMMITTED',
              'READ.ABORT': '#head.ABORTED',
              'READ.EMPTY': { target: '#head.ABORTING', actions: [because('RESTART')] },
              'READ.unknown': 'waiting',
            },
          },
          waiting: pauseBefore('reading'),
        },
      },
    },
  });
}
