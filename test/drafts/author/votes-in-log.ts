/** Parallel commit: each child records its vote at the log, and the last vote is the commit. Nobody writes COMMIT. */
import { branchesOf, defineDraft, messages, outputs } from 'composite-finality';
import { assign, setup } from 'xstate';

type Events = {
  register: { type: 'LOOK' | 'VETO' } | { type: 'YES'; from: string };
  client: { type: 'READ' } | { type: 'CAS' | 'HOLDS'; value: string };
  caller: { type: 'ANSWER'; value: string };
};
const { send, reply } = messages<Events>();
const tell = reply('HOLDS', ({ context: { value } }) => ({ value }));

const register = setup({
  types: {} as {
    input: { children: number };
    context: { children: number; value: string; votes: string[] };
    events: Events['register'];
  },
}).createMachine({
  context: ({ input }) => ({ ...input, value: 'EMPTY', votes: [] }),
  on: {
    YES: {
      guard: ({ context }) => context.value === 'EMPTY',
      actions: assign(({ context, event }) => {
        const votes = [...new Set([...context.votes, event.from])].sort();
        return { votes, value: votes.length === context.children ? 'COMMIT' : 'EMPTY' };
      }),
    },
    VETO: {
      actions: [assign({ value: ({ context }) => (context.value === 'EMPTY' ? 'ABORT' : context.value) }), tell],
    },
    LOOK: { actions: tell },
  },
});

const client = setup({ types: {} as { events: Events['client'] } }).createMachine({
  on: {
    READ: { actions: send('register', 'LOOK') },
    CAS: [
      { guard: ({ event }) => event.value === 'ABORT', actions: send('register', 'VETO') },
      { actions: send('register', 'LOOK') },
    ],
    HOLDS: { actions: send('caller', 'ANSWER', ({ event }) => ({ value: event.value })) },
  },
});

export default defineDraft({
  extends: 'reference',
  switches: { ehc_check: 'before_cas' },
  roles: {
    register: { machine: register, durable: true, input: (_index, _id, { children }) => ({ children }) },
    logClient: { machine: client },
  },
  network: { calls: ['register'] },
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARING }) => {
        for (const { actions } of branchesOf(PREPARING, 'READ.EMPTY'))
          actions.push(outputs.sendTo('register', { type: 'YES' }));
      }),
  },
});
