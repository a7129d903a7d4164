/**
 * The events of a child's machine: messages, faults that an engine injects, timers, and the replies of the log. The
 * machine computes nothing itself, so the engine adds the results of the sink's own checks to a message.
 */
import {
  type Decision,
  type PresentedHandleKind,
  VERIFICATION_BY_PRESENTED_HANDLE,
  VERIFICATIONS,
  type Verification,
} from '../names.ts';
import { LOG_REPLIES, type LogReply } from '../outputs.ts';

export type ChildEvent =
  | {
      readonly type: 'PREPARE';
      /** The result of verifying the handle (`handle.ts`): `ok`, or the code with which it must be rejected. */
      readonly verification: Verification;
      /**
       * Whether the sink's business accepts the act. `at_once`: it does, but its provider would make the effect
       * immediately in place of a reservation (CEF-PRE-04).
       */
      readonly act: 'accepted' | 'refused' | 'at_once';
      /** What was presented: the right handle for this act (`bound`), or a wrong one such as a `revoked handle`. */
      readonly presented: PresentedHandleKind;
      /** The coordinator has sent the message again. Fields such as its timestamp differ, but the act is the same. */
      readonly retry?: true;
    }
  /** The coordinator announces the decision. `evidence` says whether the log's signed answer is attached. */
  | { readonly type: 'DECISION'; readonly value: Decision; readonly evidence: boolean; readonly retry?: true }
  /** The child is asked to post without a prepare, as an optional child is (AMB-10). */
  | { readonly type: 'ATTEMPT'; readonly act: 'accepted' | 'refused'; readonly retry?: true }
  /** The child is asked to reverse its effect. Each `attempt` is a new act with a new handle (CEF-CMP-01..04). */
  | {
      readonly type: 'COMPENSATE';
      readonly attempt: 1 | 2;
      readonly act: 'accepted' | 'refused';
      readonly retry?: true;
    }
  /** A human operator posts or releases by hand, without the log. */
  | { readonly type: 'OPERATOR'; readonly act: 'post' | 'release' }
  | {
      readonly type: /** A legal stop: from now on the child is unable to post. */
        | 'STOP'
        /** The child's handle was revoked. */
        | 'REVOKED'
        /** A compromised child wants to write ABORT before its TTL is over (CEF-SEC-07). */
        | 'IMPATIENT'
        /** Someone tries to reverse the effect with the handle that has posted it, which is forbidden (CEF-CMP-03). */
        | 'UNDO'
        /** A compensation whose handle fails verification: it is forged, expired or for another act (CEF-CMP-04). */
        | 'COMPENSATE.unverified'
        /** The pending effect is altered after it was prepared (AMB-24). */
        | 'EFFECT.changed'
        /** The TTL of the promise is over. */
        | 'TIMER.reservation'
        /** A child in HOLD asks the log again. */
        | 'TIMER.retry'
        /** A child that reads the log before it reserves, which is one reading of the source, now reserves. */
        | 'TIMER.reserve'
        /** HOLD has lasted so long that an operator must be alerted. */
        | 'TIMER.hold_limit'
        /** A child that posts in two steps makes the effect, and then records it. */
        | 'TIMER.post'
        | 'TIMER.record'
        /** The provider voids the reservation by itself, as a bank does with an old authorization. */
        | 'TIMER.provider'
        | 'CRASH'
        | 'RESTART';
    }
  | { readonly type: LogReply };

/** What the sink's business can say to an act. */
const ANSWERS = ['accepted', 'refused'] as const;

/** Every event that an engine may send to a child. A table knows an event by its position here. */
export const CHILD_ALPHABET: readonly ChildEvent[] = [
  ...VERIFICATIONS.map(
    (verification): ChildEvent => ({ type: 'PREPARE', verification, act: 'accepted', presented: 'bound' }),
  ),
  { type: 'PREPARE', verification: 'ok', act: 'accepted', presented: 'bound', retry: true },
  { type: 'PREPARE', verification: 'ok', act: 'refused', presented: 'bound' },
  { type: 'PREPARE', verification: 'ok', act: 'at_once', presented: 'bound' },
  ...(Object.keys(VERIFICATION_BY_PRESENTED_HANDLE) as PresentedHandleKind[])
    .filter((presented) => presented !== 'bound')
    .map(
      (presented): ChildEvent => ({
        type: 'PREPARE',
        verification: VERIFICATION_BY_PRESENTED_HANDLE[presented],
        act: 'accepted',
        presented,
      }),
    ),
  ...(['COMMIT', 'ABORT'] as const).flatMap((value) =>
    [true, false].map((evidence): ChildEvent => ({ type: 'DECISION', value, evidence })),
  ),
  ...(['COMMIT', 'ABORT'] as const).map(
    (value): ChildEvent => ({ type: 'DECISION', value, evidence: true, retry: true }),
  ),
  { type: 'ATTEMPT', act: 'accepted', retry: true },
  ...([1, 2] as const).map((attempt): ChildEvent => ({ type: 'COMPENSATE', attempt, act: 'accepted', retry: true })),
  ...ANSWERS.map((act): ChildEvent => ({ type: 'ATTEMPT', act })),
  ...([1, 2] as const).flatMap((attempt) => ANSWERS.map((act): ChildEvent => ({ type: 'COMPENSATE', attempt, act }))),
  { type: 'OPERATOR', act: 'post' },
  { type: 'OPERATOR', act: 'release' },
  { type: 'STOP' },
  { type: 'REVOKED' },
  { type: 'IMPATIENT' },
  { type: 'UNDO' },
  { type: 'EFFECT.changed' },
  { type: 'TIMER.reservation' },
  { type: 'TIMER.retry' },
  { type: 'TIMER.reserve' },
  { type: 'TIMER.hold_limit' },
  { type: 'TIMER.post' },
  { type: 'TIMER.record' },
  { type: 'TIMER.provider' },
  { type: 'CRASH' },
  { type: 'RESTART' },
  ...LOG_REPLIES.map((type): ChildEvent => ({ type })),
  { type: 'COMPENSATE.unverified' },
];
