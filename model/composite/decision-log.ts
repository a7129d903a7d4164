/**
 * The Composite Decision Log: one durable, linearizable register per composite (CEF-LOG-01). It is written only by
 * compare-and-swap (CEF-LOG-02), and the first writer decides (CEF-LOG-03). Everything is durable; CRASH changes
 * nothing. The engine, not the log, loses, delays or withholds answers to callers (AMB-02).
 */
import { type AnyStateMachine, setup } from 'xstate';
import { answer, OUTPUT_ACTIONS, observe } from '../machine/setup.ts';
import type { Decision } from '../names.ts';
import type { LogReply } from '../outputs.ts';

/** A transition that only answers the caller. */
export const answeringTransition = (reply: LogReply) => ({ actions: [answer(reply)] }) as const;
/** A transition that records the decision, and tells the writer that its CAS has won. */
export const decidingTransition = (value: Decision) =>
  ({ target: value, actions: [observe({ type: 'log.effective', value }), answer('CAS.won')] }) as const;

/** CEF-LOG-03: a decision stands. Every later writer is refused, and is told the value. */
const decided = (value: Decision) => ({
  READ: answeringTransition(`READ.${value}`),
  'CAS.COMMIT': answeringTransition(`CAS.refused.${value}`),
  'CAS.ABORT': answeringTransition(`CAS.refused.${value}`),
  'CAS.COMMIT.revoked': answeringTransition(`CAS.refused.${value}`),
  'CAS.COMMIT.unproven': answeringTransition(`CAS.refused.${value}`),
  'CAS.COMMIT.participant': answeringTransition(`CAS.refused.${value}`),
});

export function referenceLog(): AnyStateMachine {
  return setup({ types: { events: {} as LogEvent }, actions: OUTPUT_ACTIONS }).createMachine({
    id: 'decision-log',
    initial: 'EMPTY',
    states: {
      EMPTY: {
        on: {
          READ: answeringTransition('READ.EMPTY'),
          'CAS.COMMIT': decidingTransition('COMMIT'),
          'CAS.ABORT': decidingTransition('ABORT'),
          /** The writer's composite handle has been revoked, so it may not commit any more (AMB-14). */
          'CAS.COMMIT.revoked': answeringTransition('CAS.refused_handle'),
          /** AMB-05: not every required child has promised. To check that is the coordinator's duty. */
          'CAS.COMMIT.unproven': decidingTransition('COMMIT'),
          /** AMB-21: a child may not write COMMIT. */
          'CAS.COMMIT.participant': answeringTransition('CAS.refused_no_value'),
        },
      },
      COMMIT: { tags: ['committed'], on: decided('COMMIT') },
      ABORT: { on: decided('ABORT') },
    },
  });
}

/** Every event that an engine may send to the log, including those that only `variants/log.ts` handles. */
export const LOG_EVENTS = [
  'READ',
  /** The variants model a log of two nodes, so that they can disagree. The second node serves the `.replica` events. */
  'READ.replica',
  'CAS.COMMIT',
  'CAS.COMMIT.replica',
  'CAS.ABORT',
  'CAS.ABORT.replica',
  'CAS.COMMIT.revoked',
  'CAS.COMMIT.unproven',
  'CAS.COMMIT.participant',
  /** The delayed write of a faulty log that reads and then writes in place of an atomic CAS (M-44). */
  'WRITE.COMMIT',
  'WRITE.ABORT',
  /** The log restarts. */
  'CRASH',
  /** The log's garbage collection reaches this decision (AMB-23). */
  'COLLECT',
] as const;

export type LogEvent = { readonly type: (typeof LOG_EVENTS)[number] };
