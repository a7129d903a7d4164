/**
 * One leg of the coordinator: what it knows about one child, and what it last asked of it. Nothing in a leg is durable:
 * a restarted coordinator asks the log and the child again. The head's folds read the tags (`coordinator.ts`).
 */
import { setup } from 'xstate';
import { OUTPUT_ACTIONS, observe, type RoleMachine, send } from '../machine/setup.ts';
import { CHILD_STATES, type ChildState, type Decision, REJECTION_CODES, type RejectionCode } from '../names.ts';
import type { LegOrder } from '../outputs.ts';
import type { CoordinatorRules } from './rules.ts';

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

const ALPHABET: readonly LegEvent[] = [
  { type: 'ASK' },
  { type: 'RESEND' },
  { type: 'DRIVE.COMMIT' },
  { type: 'DRIVE.ABORT' },
  { type: 'DRIVE.OPTIONAL' },
  { type: 'DRIVE.UNPREPARED' },
  { type: 'DRIVE.COMPENSATE' },
  { type: 'STOP.DRIVING' },
  { type: 'CRASH' },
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

const ask = [observe({ type: 'prepare.sent' }), send({ type: 'PREPARE' })] as const;
const askAgain = [observe({ type: 'prepare.sent' }), send({ type: 'PREPARE', retry: true })] as const;
const tellChild = (value: Decision, evidence: boolean) =>
  [observe({ type: 'decision.sent', value }), send({ type: 'DECISION', value, evidence })] as const;
const tellAgain = (value: Decision) =>
  [observe({ type: 'decision.sent', value }), send({ type: 'DECISION', value, evidence: true, retry: true })] as const;
const attempt = [send({ type: 'ATTEMPT' })] as const;
const attemptAgain = [send({ type: 'ATTEMPT', retry: true })] as const;
/** A repeat uses the handle of its attempt; it is not a new issue. */
const compensateAgain = (attempt: 1 | 2) => [send({ type: 'COMPENSATE', attempt, retry: true })] as const;
const issue = (attempt: 1 | 2) =>
  [observe({ type: 'compensation.issued', attempt, through: 'fresh' }), send({ type: 'COMPENSATE', attempt })] as const;

/**
 * Without NEVER_PREPARED: such a child may still prepare, so the coordinator repeats the decision until the child has
 * burned its handle (AMB-06).
 */
const WILL_NOT_POST: readonly ChildState[] = ['REJECTED', 'RELEASED'];

const REFUSED = REJECTION_CODES.map((code) => ({
  guard: { type: 'refused with', params: { code } } as const,
  target: `#leg.REFUSED.${code}` as const,
  actions: [observe({ type: 'vote.received', vote: 'REJECTED', code })],
}));

export function legMachine(rules: CoordinatorRules): RoleMachine {
  const rogue = rules.coordinator === 'rogue';
  const machine = setup({
    types: { events: {} as LegEvent, tags: '' as LegTag },
    actions: OUTPUT_ACTIONS,
    guards: {
      'refused with': ({ event }, { code }: { readonly code: RejectionCode }) =>
        event.type === 'VOTE.REJECTED' && event.code === code,
      'child is': ({ event }, { state }: { readonly state: ChildState }) =>
        event.type === 'REPORT' && event.state === state,
      /** CEF-LOG-08, CEF-COO-24: under mitigation, a child without a promise, or one that broke it, has ended. */
      'child will not post': ({ event }) =>
        event.type === 'REPORT' && WILL_NOT_POST.includes(event.state) && rules.profile !== 'strict',
      'child posted against ABORT': ({ event }) =>
        event.type === 'REPORT' && event.state === 'EFFECTUATED' && rules.profile === 'mitigation_nocdl',
      /** CEF-COO-16: this child has nothing left to release. */
      'child has ended': ({ event }) =>
        event.type === 'REPORT' && event.state !== 'PREPARED' && event.state !== 'HOLD' && event.state !== 'POSTING',
      'NEVER_PREPARED is taken for the effect': ({ event }) =>
        event.type === 'REPORT' && event.state === 'NEVER_PREPARED' && rules.onNeverPrepared === 'presume_effectuated',
      'compensation is effective': ({ event }) => event.type === 'COMPENSATION' && event.outcome === 'EFFECTUATED',
      'an unresolved compensation is issued again': () => rules.reissue === 'anytime',
    },
  }).createMachine({
    id: 'leg',
    initial: 'IDLE',
    on: {
      CRASH: '.IDLE',
      'DRIVE.COMMIT': '.COMMITTING',
      'DRIVE.ABORT': '.ABORTING',
      'DRIVE.OPTIONAL': '.ATTEMPTING',
      ...(rules.profile === 'strict' ? {} : { 'DRIVE.UNPREPARED': '.POSTING_LAST' as const }),
      ...(rogue
        ? {
            'ROGUE.ask': { actions: [...ask] },
            'ROGUE.commit': { actions: [...tellChild('COMMIT', false)] },
            'ROGUE.abort': { actions: [...tellChild('ABORT', false)] },
          }
        : {}),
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
        states: {
          'EF-023': { tags: ['refused EF-023'] },
          'EF-040': { tags: ['refused EF-040'] },
          'EF-041': { tags: ['refused EF-041'] },
          'EF-081': { tags: ['refused EF-081'] },
          LATE_PREPARE: { tags: ['refused LATE_PREPARE'] },
          ACT_REFUSED: { tags: ['refused ACT_REFUSED'] },
        },
      },
      /**
       * CEF-COO-10: the coordinator drives the child until it reports the effect. After a transient failure it sends
       * again.
       */
      COMMITTING: {
        entry: [...tellChild('COMMIT', true)],
        on: {
          RESEND: { actions: [...tellAgain('COMMIT')] },
          REPORT: [
            { guard: { type: 'child is', params: { state: 'EFFECTUATED' } }, target: 'EFFECTUATED' },
            /** AMB-17: only the sink itself can say that it will never post. */
            { guard: { type: 'child is', params: { state: 'CANNOT_POST' } }, target: 'CANNOT' },
            { guard: 'NEVER_PREPARED is taken for the effect', target: 'EFFECTUATED' },
            { guard: 'child will not post', target: 'CANNOT' },
          ],
          'STOP.DRIVING': 'GIVEN_UP',
        },
      },
      /** M-36: the coordinator has stopped driving this child. */
      GIVEN_UP: {},
      EFFECTUATED: {
        tags: ['effectuated'],
        on: { 'DRIVE.COMMIT': {}, 'DRIVE.COMPENSATE': 'COMPENSATING' },
      },
      CANNOT: { tags: ['cannot'], on: { 'DRIVE.COMMIT': {} } },
      /** CEF-PRE-14: a child that cannot prepare is attempted once the others have settled. */
      POSTING_LAST: {
        entry: [...attempt],
        on: {
          RESEND: { actions: [...attemptAgain] },
          REPORT: [
            { guard: { type: 'child is', params: { state: 'EFFECTUATED' } }, target: 'EFFECTUATED' },
            { guard: { type: 'child is', params: { state: 'REJECTED' } }, target: 'CANNOT' },
          ],
        },
      },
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
          first: {
            entry: [...issue(1)],
            on: {
              RESEND: [
                { guard: 'an unresolved compensation is issued again', target: 'second' },
                { actions: [...compensateAgain(1)] },
              ],
            },
          },
          /** M-59: C'' is issued while C' is unresolved. */
          second: { entry: [...issue(2)], on: { RESEND: { actions: [...compensateAgain(2)] } } },
        },
      },
      COMPENSATED: { tags: ['effectuated', 'compensated'], on: { 'DRIVE.COMMIT': {} } },
      COMPENSATION_FAILED: { tags: ['effectuated', 'compensation_failed'], on: { 'DRIVE.COMMIT': {} } },
      ABORTING: {
        entry: [...tellChild('ABORT', true)],
        on: {
          RESEND: { actions: [...tellAgain('ABORT')] },
          REPORT: [
            { guard: 'child posted against ABORT', target: 'POSTED_AGAINST_ABORT' },
            { guard: 'child has ended', target: 'ENDED' },
          ],
        },
      },
      ENDED: { tags: ['ended'] },
      /**
       * Without a log, an operator may post by hand what is then aborted. The coordinator learns of the split here
       * (CEF-LOG-08).
       */
      POSTED_AGAINST_ABORT: {
        tags: ['ended', 'ended effectuated', 'effectuated'],
        on: { 'DRIVE.COMPENSATE': 'COMPENSATING' },
      },
      /** AMB-10: an optional child is attempted. Its outcome does not change the outcome of C. */
      ATTEMPTING: {
        entry: [...attempt],
        on: {
          'DRIVE.OPTIONAL': {},
          RESEND: { actions: [...attemptAgain] },
          REPORT: [
            { guard: { type: 'child is', params: { state: 'EFFECTUATED' } }, target: 'OPTIONAL_EFFECTUATED' },
            { guard: { type: 'child is', params: { state: 'REJECTED' } }, target: 'OPTIONAL_REJECTED' },
          ],
        },
      },
      OPTIONAL_EFFECTUATED: { tags: ['optional_effectuated'], on: { 'DRIVE.OPTIONAL': {} } },
      OPTIONAL_REJECTED: { on: { 'DRIVE.OPTIONAL': {} } },
    },
  });
  return { role: 'coordinator-leg', machine, alphabet: ALPHABET };
}
