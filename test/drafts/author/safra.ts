/** Safra's termination detection on a ring (EWD 998). With `blackens=false`, a receipt does not colour the node, which is wrong. */
import { always, defineSystem, messages, sometimes, withParameters } from 'composite-finality';
import { assign, createMachine } from 'xstate';

const { send } = messages();

export default withParameters({ nodes: 3, jobs: 1, blackens: true }, ({ nodes, jobs, blackens }) => {
  const ids = Array.from({ length: nodes }, (_, index) => `node ${index + 1}`);
  const node = createMachine({
    context: ({ input: { index } }) => ({
      index,
      balance: 0,
      black: false,
      sent: 0,
      done: false,
      token: index === 0 ? { sum: 0, black: true } : null,
    }),
    initial: 'active',
    on: {
      JOB: { target: '.active', actions: assign(({ context }) => ({ balance: context.balance - 1, black: blackens })) },
      TOKEN: { actions: assign(({ event }) => ({ token: { sum: event.sum, black: event.black } })) },
    },
    states: {
      active: {
        on: {
          REST: 'passive',
          HAND_OUT: {
            guard: ({ context, event }) => event.peer !== ids[context.index] && context.sent < jobs,
            actions: [
              assign(({ context }) => ({ balance: context.balance + 1, sent: context.sent + 1 })),
              send(({ event }) => event.peer, 'JOB'),
            ],
          },
        },
      },
      passive: {
        always: [
          {
            guard: ({ context: { index, token, black, balance } }) =>
              index === 0 && token !== null && !token.black && !black && token.sum + balance === 0,
            actions: [assign({ token: null, done: true }), send('node', 'OVER')],
          },
          {
            guard: ({ context }) => context.token !== null,
            actions: [
              send(
                ({ context }) => ids.at(context.index - 1),
                'TOKEN',
                ({ context: { index, token, black, balance } }) =>
                  index === 0 ? { sum: 0, black: false } : { sum: token.sum + balance, black: token.black || black },
              ),
              assign({ token: null, black: false }),
            ],
          },
        ],
        on: { OVER: { actions: assign({ done: true }) } },
      },
    },
  });
  const add = (step) => ({ actions: assign(({ context }) => ({ work: context.work + step })) });
  const detection = createMachine({
    description: 'the end is announced once no node is active and no job is on its way, and never before',
    context: { work: nodes },
    initial: 'busy',
    states: {
      busy: {
        always: { guard: ({ context }) => context.work === 0, target: 'quiet' },
        on: {
          'sent.JOB': add(1),
          'got.JOB': add(-1),
          'step.node': [{ guard: ({ event }) => event.after === 'active', ...add(1) }, add(-1)],
          'sent.OVER': 'early',
        },
      },
      quiet: { tags: 'pending', on: { 'sent.OVER': 'announced' } },
      announced: {},
      early: { tags: 'violated' },
    },
  });
  return defineSystem({
    roles: {
      node: {
        machine: node,
        count: nodes,
        input: (index) => ({ index }),
        ends: ['passive'],
        spontaneous: [{ type: 'REST' }],
        faults: ids.map((peer) => ({ type: 'HAND_OUT', peer })),
      },
    },
    observers: { detection },
    properties: {
      calm: always(
        ({ node }) => !node[0].context.done || node.every((each) => each.matches('passive')),
        'after the end no node is active',
      ),
      ends: sometimes(({ node }) => node[0].context.done),
    },
  });
});
