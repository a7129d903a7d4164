/**
 * One leg of the coordinator: what it knows about one child, and what it last asked of it. Nothing in a leg is durable:
 * a restarted coordinator asks the log and the child again. The head's folds read the tags (`coordinator.ts`).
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
  'untried',
  'asked',
  'voted',
  'effectuated',
  'ended',
  'ended effectuated',
  'cannot',
  'compensated',
  'compensation_failed',
  'optional_effectuated',
  ...REJECTION_CODES.map((code) => `refused ${code}` as const),
] as const;
export type LegTag = (typeof LEG_TAGS)[number];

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

export const ask = [observe({ type: 'prepare.sent' }), send({ type: 'PREPARE' })] as const;
const askAgain = [observe({ type: 'prepare.sent' }), send({ type: 'PREPARE', retry: true })] as const;
export const tellChild = (value: Decision, evidence: boolean) =>
  [observe({ type: 'decision.sent', value }), send({ type: 'DECISION', value, evidence })] as const;
const tellAgain = (value: Decision) =>
  [observe({ type: 'decision.sent', value }), send({ type: 'DECISION', value, evidence: true, retry: true })] as const;
export const attempt = [send({ type: 'ATTEMPT' })] as const;
export const attemptAgain = [send({ type: 'ATTEMPT', retry: true })] as const;
/** A repeat uses the handle of its attempt; it is not a new issue. */
export const compensateAgain = (attempt: 1 | 2) => [send({ type: 'COMPENSATE', attempt, retry: true })] as const;
export const issue = (attempt: 1 | 2) =>
  [observe({ type: 'compensation.issued', attempt, through: 'fresh' }), send({ type: 'COMPENSATE', attempt })] as const;

export const childIs = <const Target extends string>(state: ChildState, target: Target) =>
  ({ guard: { type: 'child is', params: { state } }, target }) as const;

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
        entry: [...ask],
        on: {
          RESEND: { actions: [...askAgain] },
          'VOTE.PREPARED': { target: 'VOTED', actions: [observe({ type: 'vote.received', vote: 'PREPARED' })] },
          'VOTE.REJECTED': REFUSED,
        },
      },
      VOTED: { tags: ['voted'], on: { 'VOTE.REJECTED': REFUSED } },
      REFUSED: {
        initial: 'EF-040',
        states: Object.fromEntries(REJECTION_CODES.map((code) => [code, { tags: [`refused ${code}` as const] }])),
      },
      /** CEF-COO-10: the coordinator sends COMMIT again until the child reports the effect. */
      COMMITTING: {
        entry: [...tellChild('COMMIT', true)],
        on: {
          RESEND: { actions: tellAgain('COMMIT') },
          REPORT: [
            childIs('EFFECTUATED', 'EFFECTUATED'),
            /** AMB-17: only the sink itself can say that it will never post. */
            childIs('CANNOT_POST', 'CANNOT'),
          ],
        },
      },
      EFFECTUATED: {
        tags: ['effectuated'],
        on: { 'DRIVE.COMMIT': {}, 'DRIVE.COMPENSATE': 'COMPENSATING' },
      },
      CANNOT: { tags: ['cannot'], on: { 'DRIVE.COMMIT': {} } },
      /** CEF-CMP-01, 02: C' for this child, a new act under a new handle. */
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
          first: { entry: [...issue(1)], on: { RESEND: { actions: compensateAgain(1) } } },
        },
      },
      COMPENSATED: { tags: ['effectuated', 'compensated'], on: { 'DRIVE.COMMIT': {} } },
      COMPENSATION_FAILED: { tags: ['effectuated', 'compensation_failed'], on: { 'DRIVE.COMMIT': {} } },
      ABORTING: {
        entry: [...tellChild('ABORT', true)],
        on: {
          RESEND: { actions: tellAgain('ABORT') },
          REPORT: { guard: 'child has ended', target: 'ENDED' },
        },
      },
      ENDED: { tags: ['ended'] },
      /** AMB-10: an optional child is attempted. Its outcome does not change the outcome of C. */
      ATTEMPTING: {
        entry: [...attempt],
        on: {
          'DRIVE.OPTIONAL': {},
          RESEND: { actions: [...attemptAgain] },
          REPORT: [childIs('EFFECTUATED', 'OPTIONAL_EFFECTUATED'), childIs('REJECTED', 'OPTIONAL_REJECTED')],
        },
      },
      OPTIONAL_EFFECTUATED: { tags: ['optional_effectuated'], on: { 'DRIVE.OPTIONAL': {} } },
      OPTIONAL_REJECTED: { on: { 'DRIVE.OPTIONAL': {} } },
    },
  });
}
