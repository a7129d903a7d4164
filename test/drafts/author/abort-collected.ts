/** Presumed abort at the log: an ABORT record is deleted once the coordinator has sent it, since no record leads to ABORT anyway. */
import { defineDraft, messages, outputs } from 'composite-finality';
import { assign, setup } from 'xstate';

type Events = {
  register: { type: 'OFFER'; value: string } | { type: 'COLLECT' };
  client: { type: 'READ' } | { type: 'CAS' | 'HOLDS'; value: string };
  caller: { type: 'ANSWER'; value: string };
};
const { send, reply } = messages<Events>();

const register = setup({ types: {} as { context: { value: string }; events: Events['register'] } }).createMachine({
  context: { value: 'EMPTY' },
  on: {
    OFFER: {
      actions: [
        assign(({ context, event }) => ({ value: context.value === 'EMPTY' ? event.value : context.value })),
        reply('HOLDS', ({ context }) => context),
      ],
    },
    COLLECT: { guard: ({ context }) => context.value === 'ABORT', actions: assign({ value: 'EMPTY' }) },
  },
});

const client = setup({ types: {} as { events: Events['client'] } }).createMachine({
  on: {
    READ: { actions: send('register', 'OFFER', () => ({ value: 'EMPTY' })) },
    CAS: { actions: send('register', 'OFFER', ({ event }) => ({ value: event.value })) },
    HOLDS: { actions: send('caller', 'ANSWER', ({ event }) => ({ value: event.value })) },
  },
});

export default defineDraft({
  extends: 'reference',
  roles: { register: { machine: register, durable: true }, logClient: { machine: client } },
  network: { calls: ['register'] },
  machines: {
    head: ({ redraw }) =>
      redraw(({ ABORTED }) => {
        ABORTED.entry.push(outputs.sendTo('register', { type: 'COLLECT' }));
      }),
  },
});
