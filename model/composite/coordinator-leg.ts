/**
 * The reference chart of one leg of the coordinator: what it knows about one child, and what it last asked of it. A leg
 * turns the head's orders into messages, and shows the child's answers as tags, which the head's folds count
 * (`coordinator.ts`). Nothing in a leg is durable: a restarted coordinator asks the log and the child again.
 *
 * Only `variants/leg.ts` handles the lies `ROGUE.*` and the orders `DRIVE.UNPREPARED` and `STOP.DRIVING`.
 */
import { type AnyStateMachine, setup } from 'xstate';
import { OUTPUT_ACTIONS, observe, send } from '../machine/setup.ts';
import { CHILD_STATES, type ChildState, type Decision, REJECTION_CODES, type RejectionCode } from '../names.ts';
import type { LegOrder } from '../outputs.ts';

export type LegEvent =
  | { readonly type: LegOrder }
  | { readonly type: 'VOTE.PREPARED' | 'PREPARE_FAILED' | 'ROGUE.ask' | 'ROGUE.commit' | 'ROGUE.abort' }
  | { readonly type: 'VOTE.REJECTED'; readonly code: RejectionCode }
  | { readonly type: 'REPORT'; readonly state: ChildState }
  | { readonly type: 'COMPENSATION'; readonly attempt: 1 | 2; readonly outcome: 'EFFECTUATED' | 'REJECTED' };

export const LEG_TAGS = [
  'untried', // The child has not been asked for anything.
  'asked', // The prepare is sent, and no vote has come.
  'voted', // The child has voted yes.
  'effectuated', // The child has posted.
  'ended', // The child has answered the abort, and holds no reservation.
  'ended effectuated', // The child has answered the abort by saying that it has posted. Only a variant has this tag.
  'cannot', // The child will never post.
  'compensated', // The child has reversed its effect.
  'compensation_failed', // The child has refused to reverse its effect.
  'optional_effectuated', // The child is optional, and has posted.
  ...REJECTION_CODES.map((code) => `refused ${code}` as const), // The child has voted no with this code.
] as const;
export type LegTag = (typeof LEG_TAGS)[number];

/** Every event that an engine may send to a leg. A table knows an event by its position here. */
export const LEG_ALPHABET: readonly LegEvent[] = [
  ...(['ASK', 'RESEND', 'DRIVE.COMMIT', 'DRIVE.ABORT', 'DRIVE.OPTIONAL'] as const).map((type) => ({ type })),
  ...(['DRIVE.UNPREPARED', 'DRIVE.COMPENSATE', 'STOP.DRIVING', 'CRASH'] as const).map((type) => ({ type })),
  { type: 'VOTE.PREPARED' },
  ...REJECTION_CODES.map((code): LegEvent => ({ type: 'VOTE.REJECTED', code })),
  { type: 'PREPARE_FAILED' },
  ...CHILD_STATES.map((state): LegEvent => ({ type: 'REPORT', state })),
  ...([1, 2] as const).flatMap((attempt) =>
    (['EFFECTUATED', 'REJECTED'] as const).map((outcome): LegEvent => ({ type: 'COMPENSATION', attempt, outcome })),
  ),
  { type: 'ROGUE.ask' },
  { type: 'ROGUE.commit' },
  { type: 'ROGUE.abort' },
];

export const sendPrepareToChild = [observe({ type: 'prepare.sent' }), send({ type: 'PREPARE' })] as const;
const askAgain = [observe({ type: 'prepare.sent' }), send({ type: 'PREPARE', retry: true })] as const;
/** Sends the decision. `evidence` says whether the log's signed answer is attached, which a dishonest coordinator cannot do. */
export const sendDecisionToChild = (value: Decision, { evidence }: { readonly evidence: boolean }) =>
  [observe({ type: 'decision.sent', value }), send({ type: 'DECISION', value, evidence })] as const;
const tellAgain = (value: Decision) =>
  [observe({ type: 'decision.sent', value }), send({ type: 'DECISION', value, evidence: true, retry: true })] as const;
/** Asks the child to post without a prepare. */
export const askToPostUnprepared = [send({ type: 'ATTEMPT' })] as const;
export const askAgainToPostUnprepared = [send({ type: 'ATTEMPT', retry: true })] as const;
/** Repeats a request to compensate, with the handle that this attempt already has. */
export const compensateAgain = (attempt: 1 | 2) => [send({ type: 'COMPENSATE', attempt, retry: true })] as const;
/** Asks the child to compensate. `through: 'fresh'` records that the request has a newly issued handle. */
export const issueCompensation = (attempt: 1 | 2) =>
  [observe({ type: 'compensation.issued', attempt, through: 'fresh' }), send({ type: 'COMPENSATE', attempt })] as const;

/** A branch to `target` for a child that reports this state. */
export const branchIfChildReports = <const Target extends string>(state: ChildState, target: Target) =>
  ({ guard: { type: 'child is', params: { state } }, target }) as const;

/** The branches for a vote of no, one for each code. */
const REFUSED = REJECTION_CODES.map((code) => ({
  guard: { type: 'refused with', params: { code } } as const,
  target: `#leg.REFUSED.${code}` as const,
  actions: [observe({ type: 'vote.received', vote: 'REJECTED', code })],
}));

export function referenceLeg(): AnyStateMachine {
  return setup({
    types: { events: {} as LegEvent, tags: '' as LegTag },
    actions: OUTPUT_ACTIONS,
    guards: {
      'refused with': ({ event }, { code }: { readonly code: RejectionCode }) =>
        event.type === 'VOTE.REJECTED' && event.code === code,
      'child is': ({ event }, { state }: { readonly state: ChildState }) =>
        event.type === 'REPORT' && event.state === state,
      /** CEF-COO-16: this child has nothing left to release. */
      'child has ended': ({ event }) =>
        event.type === 'REPORT' && event.state !== 'PREPARED' && event.state !== 'HOLD' && event.state !== 'POSTING',
      'compensation is effective': ({ event }) => event.type === 'COMPENSATION' && event.outcome === 'EFFECTUATED',
    },
  }).createMachine({
    id: 'leg',
    initial: 'IDLE',
    on: {
      CRASH: '.IDLE',
      'DRIVE.COMMIT': '.COMMITTING',
      'DRIVE.ABORT': '.ABORTING',
      'DRIVE.OPTIONAL': '.ATTEMPTING',
    },
    states: {
      IDLE: { tags: ['untried'], on: { ASK: 'ASKED' } },
      ASKED: {
        tags: ['asked'],
        entry: [...sendPrepareToChild],
        on: {
          RESEND: { actions: [...askAgain] },
          'VOTE.PREPARED': { target: 'VOTED', actions: [observe({ type: 'vote.received', vote: 'PREPARED' })] },
          'VOTE.REJECTED': REFUSED,
        },
      },
      VOTED: { tags: ['voted'], on: { 'VOTE.REJECTED': REFUSED } },
      REFUSED: {
        /** XState demands an initial state. It is never used, since every transition names the state of its code. */
        initial: 'EF-040',
        states: Object.fromEntries(REJECTION_CODES.map((code) => [code, { tags: [`refused ${code}` as const] }])),
      },
      /** CEF-COO-10: the coordinator sends COMMIT again until the child reports the effect. */
      COMMITTING: {
        entry: [...sendDecisionToChild('COMMIT', { evidence: true })],
        on: {
          RESEND: { actions: tellAgain('COMMIT') },
          REPORT: [
            branchIfChildReports('EFFECTUATED', 'EFFECTUATED'),
            /**
             * AMB-17: only the sink itself can say that it will never post. NEVER_PREPARED does not say that, since a
             * delayed prepare could still arrive.
             */
            branchIfChildReports('CANNOT_POST', 'CANNOT'),
          ],
        },
      },
      EFFECTUATED: {
        tags: ['effectuated'],
        on: { 'DRIVE.COMMIT': {}, 'DRIVE.COMPENSATE': 'COMPENSATING' },
      },
      CANNOT: { tags: ['cannot'], on: { 'DRIVE.COMMIT': {} } },
      /** The child's effect is to be reversed, by a new act with a new handle (CEF-CMP-01, 02). */
      COMPENSATING: {
        tags: ['effectuated'],
        initial: 'first',
        on: {
          'DRIVE.COMMIT': {},
          COMPENSATION: [
            { guard: 'compensation is effective', target: 'COMPENSATED' },
            { target: 'COMPENSATION_FAILED' },
          ],
        },
        states: {
          /** The reference makes only this first attempt. A variant adds a second one. */
          first: { entry: [...issueCompensation(1)], on: { RESEND: { actions: compensateAgain(1) } } },
        },
      },
      COMPENSATED: { tags: ['effectuated', 'compensated'], on: { 'DRIVE.COMMIT': {} } },
      COMPENSATION_FAILED: { tags: ['effectuated', 'compensation_failed'], on: { 'DRIVE.COMMIT': {} } },
      ABORTING: {
        entry: [...sendDecisionToChild('ABORT', { evidence: true })],
        on: {
          RESEND: { actions: tellAgain('ABORT') },
          REPORT: { guard: 'child has ended', target: 'ENDED' },
        },
      },
      ENDED: { tags: ['ended'] },
      /** An optional child is attempted. Its outcome does not change that of the composite (AMB-10). */
      ATTEMPTING: {
        entry: [...askToPostUnprepared],
        on: {
          'DRIVE.OPTIONAL': {},
          RESEND: { actions: [...askAgainToPostUnprepared] },
          REPORT: [
            branchIfChildReports('EFFECTUATED', 'OPTIONAL_EFFECTUATED'),
            branchIfChildReports('REJECTED', 'OPTIONAL_REJECTED'),
          ],
        },
      },
      OPTIONAL_EFFECTUATED: { tags: ['optional_effectuated'], on: { 'DRIVE.OPTIONAL': {} } },
      OPTIONAL_REJECTED: { on: { 'DRIVE.OPTIONAL': {} } },
    },
  });
}
