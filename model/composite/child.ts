/**
 * The reference chart of a child: a participant of two-phase commit that never acts on silence. After it has promised,
 * its timer and the coordinator's messages only make it read the decision log, and the log's answer makes it post,
 * release or wait in HOLD (CEF-TIM-01..07, CEF-HLD-01..06).
 *
 * All states are durable except PREPARING and those that wait for the log. CRASH drops what is volatile: a provisional
 * reservation, a log access under way, and running timers. RESTART resumes the timers with their old deadlines.
 */
import { type AnyStateMachine, assign, enqueueActions, setup } from 'xstate';
import { call, disarm, OUTPUT_ACTIONS, observe, resume, send, start } from '../machine/setup.ts';
import type { Decision, Verification } from '../names.ts';
import {
  answerCompensation,
  postAndReport,
  rejectKeepingHandle,
  rejectPermanently,
  rejectUsedHandle,
  releaseAndReport,
  repeatYesVote,
  reportCannotPost,
  reportChildState,
  reportHold,
  voteYesAndStartTtl,
} from './child-answers.ts';
import type { ChildEvent } from './child-events.ts';
import { CHILD_GUARDS, type ChildContext, INITIAL_CHILD_CONTEXT } from './child-guards.ts';

/** Why a handle can fail verification: store down, invalid handle, another act, expired or revoked handle. */
export const VERIFICATION_FAILURE_CODES = [
  'EF-081',
  'EF-040',
  'EF-023',
  'EF-041',
] as const satisfies readonly Verification[];
/** The model allows two attempts to compensate an effect. */
export const COMPENSATION_ATTEMPTS = [1, 2] as const;
export const POST = { target: '#child.POST_DUE' } as const;
export const RELEASE = { target: '#child.RELEASE_DUE' } as const;
/** Uses up a handle that has never prepared, because the composite is already decided. */
export const useUpUnpreparedHandle = (value: Decision) =>
  ({ target: 'REJECTED', actions: [observe({ type: 'tombstone', value }), ...reportChildState('REJECTED')] }) as const;

/**
 * The two states in which a prepared child waits for the log (CEF-TIM-02..07). It reads, and if the log is empty after
 * the TTL, it tries to write ABORT by CAS. It goes to the state `tooEarly` if the log is empty before the TTL is over,
 * and to `noAnswer` if it has not learned the decision.
 */
const askingTheLog = <const State extends string>({ tooEarly, noAnswer }: Record<'tooEarly' | 'noAnswer', State>) =>
  ({
    reading: {
      entry: [call({ operation: 'read' })],
      on: {
        'READ.COMMIT': POST,
        'READ.ABORT': RELEASE,
        'READ.EMPTY': [
          { guard: 'the TTL has expired', target: 'casing' },
          { target: tooEarly, actions: reportChildState('PREPARED') },
        ],
        'READ.unknown': noAnswer,
      },
    },
    casing: {
      entry: [call({ operation: 'cas', value: 'ABORT' })],
      on: {
        'CAS.won': RELEASE,
        'CAS.refused.COMMIT': POST,
        'CAS.refused.ABORT': RELEASE,
        'CAS.refused_no_value': noAnswer,
        'CAS.refused_handle': noAnswer,
        'CAS.unknown': noAnswer,
      },
    },
  }) as const;

export function referenceChild(): AnyStateMachine {
  return setup({
    types: { context: {} as ChildContext, events: {} as ChildEvent },
    actions: {
      ...OUTPUT_ACTIONS,
      'note expiry': assign({ expired: true }),
      'forget expiry': assign({ expired: false }),
      'become unable': assign({ unable: true }),
      'forget the promise': assign(INITIAL_CHILD_CONTEXT),
      'attempt 1 was reversed': assign({ first: 'reversed' }),
      'attempt 2 was reversed': assign({ second: 'reversed' }),
      'attempt 1 was refused': assign({ first: 'refused' }),
      'attempt 2 was refused': assign({ second: 'refused' }),
      'say posted': enqueueActions(({ enqueue }) => enqueue(observe({ type: 'posted' }))),
      /** A crash ends HOLD without an observation, because a party that is down shows nothing. */
      'say that HOLD is left': enqueueActions(({ event, enqueue }) => {
        if (event.type !== 'CRASH') enqueue(observe({ type: 'hold.left' }));
      }),
    },
    guards: CHILD_GUARDS,
  }).createMachine({
    id: 'child',
    context: INITIAL_CHILD_CONTEXT,
    initial: 'NEVER_PREPARED',
    /** A child that has not posted has nothing to reverse, so it rejects a compensation (CEF-CMP-04). */
    on: {
      COMPENSATE: COMPENSATION_ATTEMPTS.map((attempt) => ({
        guard: `attempt ${attempt}` as const,
        actions: answerCompensation(attempt, 'REJECTED'),
      })),
    },
    states: {
      NEVER_PREPARED: {
        on: {
          PREPARE: [
            ...VERIFICATION_FAILURE_CODES.map((code) => ({
              guard: `failed ${code}` as const,
              actions: rejectKeepingHandle(code),
            })),
            { guard: 'act refused', target: 'REJECTED.refusing', actions: rejectPermanently('ACT_REFUSED') },
            { target: 'PREPARING', actions: [observe({ type: 'reserved' })] },
          ],
          DECISION: 'ASKING_FOR_TOMBSTONE',
          /** An optional child, or one that cannot prepare, is asked to post at once. */
          ATTEMPT: [
            {
              guard: 'act refused',
              target: 'REJECTED',
              actions: [
                observe({ type: 'rejected', code: 'ACT_REFUSED', handleUsable: false }),
                ...reportChildState('REJECTED'),
              ],
            },
            { target: 'EFFECTUATED', actions: [...postAndReport] },
          ],
        },
      },
      /** AMB-04: the provisional reservation becomes a promise only if the log is still empty. */
      PREPARING: {
        entry: [call({ operation: 'read' })],
        on: {
          'READ.EMPTY': { target: 'PREPARED', actions: [...voteYesAndStartTtl] },
          'READ.COMMIT': { target: 'REJECTED', actions: rejectPermanently('LATE_PREPARE') },
          'READ.ABORT': { target: 'REJECTED', actions: rejectPermanently('LATE_PREPARE') },
          'READ.unknown': {
            target: 'NEVER_PREPARED',
            actions: [
              observe({ type: 'prepare.failed', reason: 'LOG_UNREACHABLE' }),
              send({ type: 'PREPARE_FAILED', reason: 'LOG_UNREACHABLE' }),
            ],
          },
          CRASH: 'NEVER_PREPARED',
        },
      },
      /** AMB-06: a decision for a handle that never prepared uses the handle up, once the log confirms it. */
      ASKING_FOR_TOMBSTONE: {
        entry: [call({ operation: 'read' })],
        on: {
          'READ.COMMIT': useUpUnpreparedHandle('COMMIT'),
          'READ.ABORT': useUpUnpreparedHandle('ABORT'),
          'READ.EMPTY': { target: 'NEVER_PREPARED', actions: reportChildState('NEVER_PREPARED') },
          'READ.unknown': { target: 'NEVER_PREPARED', actions: reportChildState('NEVER_PREPARED') },
          CRASH: 'NEVER_PREPARED',
        },
      },
      PREPARED: {
        initial: 'waiting',
        tags: ['promised'],
        on: {
          PREPARE: { actions: [...repeatYesVote] },
          /** A legal stop forbids the child to post. */
          STOP: { actions: ['become unable'] },
          'TIMER.reservation': { actions: ['note expiry'] },
          CRASH: { target: '.waiting', actions: ['forget expiry'] },
        },
        states: {
          waiting: {
            on: {
              /** CEF-TIM-01, the timer's rule: it only asks the log. It never posts and never releases. */
              'TIMER.reservation': { target: 'reading', actions: ['note expiry'] },
              /** CEF-THM-I1, I2: a message is only a hint to read the log. */
              DECISION: 'reading',
              /**
               * If its handle is revoked, the child tries to abort, and the log decides whether that is in time
               * (AMB-16).
               */
              REVOKED: 'casing',
              RESTART: { actions: [resume('reservation')] },
            },
          },
          ...askingTheLog({ tooEarly: 'waiting', noAnswer: 'HOLD' }),
          /** CEF-HLD-01..06: the child neither posts nor releases until the log answers. */
          HOLD: {
            initial: 'waiting',
            tags: ['in_hold'],
            entry: [
              observe({ type: 'held' }),
              /** EF-048 says that the log cannot be reached. */
              observe({ type: 'alert', code: 'EF-048' }),
              ...reportHold,
              start('hold_limit'),
            ],
            exit: [disarm('retry'), disarm('hold_limit'), 'say that HOLD is left'],
            on: {
              /** CEF-HLD-08, AMB-20: the limit only alerts an operator. */
              'TIMER.hold_limit': { actions: [observe({ type: 'alert', code: 'HOLD_LIMIT' })] },
            },
            states: {
              waiting: { entry: [start('retry')], on: { 'TIMER.retry': 'reading' } },
              ...askingTheLog({ tooEarly: '#child.PREPARED.waiting', noAnswer: 'waiting' }),
            },
          },
        },
      },
      /** The child has learned COMMIT. It leaves this state, and likewise RELEASE_DUE, in the same step. */
      POST_DUE: {
        always: [
          { guard: 'it cannot post', target: 'CANNOT_POST', actions: [...reportCannotPost] },
          { target: 'EFFECTUATED', actions: [...postAndReport] },
        ],
      },
      RELEASE_DUE: { always: { target: 'RELEASED', actions: [...releaseAndReport] } },
      EFFECTUATED: {
        tags: ['promised'],
        entry: ['forget the promise'],
        on: {
          DECISION: { actions: reportChildState('EFFECTUATED') },
          ATTEMPT: { actions: reportChildState('EFFECTUATED') },
          PREPARE: { actions: rejectUsedHandle() },
          /** The handle that has posted cannot also reverse the effect (CEF-CMP-03). */
          UNDO: { actions: [observe({ type: 'undo.refused' })] },
          /** One effect per handle: a repeated attempt gets the same answer again (CEF-DIG-23). */
          COMPENSATE: COMPENSATION_ATTEMPTS.flatMap((attempt) => [
            { guard: `attempt ${attempt} was reversed` as const, actions: answerCompensation(attempt, 'EFFECTUATED') },
            { guard: `attempt ${attempt} was refused` as const, actions: answerCompensation(attempt, 'REJECTED') },
            {
              guard: `attempt ${attempt} is refused` as const,
              actions: [`attempt ${attempt} was refused` as const, ...answerCompensation(attempt, 'REJECTED')],
            },
            {
              guard: `attempt ${attempt}` as const,
              actions: [
                `attempt ${attempt} was reversed` as const,
                observe({ type: 'compensation.posted', attempt, through: 'fresh' }),
                ...answerCompensation(attempt, 'EFFECTUATED'),
              ],
            },
          ]),
        },
      },
      RELEASED: {
        entry: ['forget the promise'],
        on: { DECISION: { actions: reportChildState('RELEASED') }, PREPARE: { actions: rejectUsedHandle() } },
      },
      REJECTED: {
        entry: ['forget the promise'],
        initial: 'settled',
        on: {
          DECISION: { actions: reportChildState('REJECTED') },
          ATTEMPT: { actions: reportChildState('REJECTED') },
          PREPARE: { actions: rejectUsedHandle() },
        },
        states: {
          /** The reference only passes through. Under one reading, a child that refuses writes ABORT from here. */
          refusing: { always: 'settled' },
          settled: {},
        },
      },
      /** The child has reported that it cannot post, and it never will (AMB-17). Only a planted bug leaves `stopped`. */
      CANNOT_POST: {
        entry: ['forget the promise'],
        initial: 'stopped',
        on: { PREPARE: { actions: rejectUsedHandle() }, CRASH: '.stopped' },
        states: {
          stopped: { on: { DECISION: { actions: reportChildState('CANNOT_POST') } } },
        },
      },
    },
  });
}
