/**
 * The machine of a human operator who is asked to resolve a composite that is stuck (CEF-OPS-01..03). A correct
 * operator only writes a decision to the log, where the children and the coordinator find it; a switch says whether
 * that may be COMMIT (AMB-20). Two mutations instead tell a sink directly to release or to post (M-45, M-46). Under the profile without a log
 * (`mitigation_nocdl`) the operator has to do that, and reports the act as unproven (CEF-OPS-03, AMB-34).
 */
import { setup } from 'xstate';
import { call, OUTPUT_ACTIONS, observe, type RoleMachine, send } from '../machine/setup.ts';
import { LOG_REPLIES, type LogReply } from '../outputs.ts';
import type { LogRules } from './rules.ts';

export type OperatorEvent =
  /** An operator is asked to resolve the composite. An engine asks for `commit` only after all votes were yes. */
  { readonly type: 'INTERVENE'; readonly act: 'abort' | 'commit' } | { readonly type: LogReply };

const ALPHABET: readonly OperatorEvent[] = [
  { type: 'INTERVENE', act: 'abort' },
  { type: 'INTERVENE', act: 'commit' },
  ...LOG_REPLIES.map((type): OperatorEvent => ({ type })),
];

export function operatorMachine(rules: LogRules): RoleMachine {
  const machine = setup({
    types: { events: {} as OperatorEvent },
    actions: OUTPUT_ACTIONS,
    guards: {
      'no log decides': () => rules.profile === 'mitigation_nocdl',
      'no log decides and the act is to post': ({ event }) =>
        rules.profile === 'mitigation_nocdl' && event.type === 'INTERVENE' && event.act === 'commit',
      'releases by hand': () => rules.operator === 'releases',
      'posts by hand': () => rules.operator === 'posts',
      'COMMIT may be written': ({ event }) =>
        event.type === 'INTERVENE' && event.act === 'commit' && rules.operatorWrites === 'abort_and_guarded_commit',
    },
  }).createMachine({
    id: 'operator',
    initial: 'IDLE',
    states: {
      IDLE: {
        on: {
          INTERVENE: [
            {
              guard: 'releases by hand',
              actions: [
                observe({ type: 'operator.act', value: 'release' }),
                send({ type: 'OPERATOR', act: 'release' }),
              ],
            },
            {
              guard: 'posts by hand',
              actions: [observe({ type: 'operator.act', value: 'post' }), send({ type: 'OPERATOR', act: 'post' })],
            },
            {
              guard: 'no log decides and the act is to post',
              actions: [
                observe({ type: 'operator.act', value: 'post, unproven' }),
                send({ type: 'OPERATOR', act: 'post' }),
              ],
            },
            {
              guard: 'no log decides',
              actions: [
                observe({ type: 'operator.act', value: 'release, unproven' }),
                send({ type: 'OPERATOR', act: 'release' }),
              ],
            },
            {
              guard: 'COMMIT may be written',
              target: 'WRITING',
              actions: [
                observe({ type: 'operator.act', value: 'CAS COMMIT' }),
                /** `guarded` makes the log refuse the write if the composite handle has been revoked. */
                call({ operation: 'cas', value: 'COMMIT', guarded: true }),
              ],
            },
            {
              target: 'WRITING',
              actions: [
                observe({ type: 'operator.act', value: 'CAS ABORT' }),
                call({ operation: 'cas', value: 'ABORT' }),
              ],
            },
          ],
        },
      },
      /** The first writer decides, so the operator is done whatever the log answers. */
      WRITING: {
        on: Object.fromEntries(LOG_REPLIES.filter((reply) => reply.startsWith('CAS.')).map((reply) => [reply, 'IDLE'])),
      },
    },
  });
  return { role: 'operator', machine, alphabet: ALPHABET };
}
