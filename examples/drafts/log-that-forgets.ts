/**
 * Garbage collection, with a log made of roles: once every child has acknowledged the commit, the coordinator deletes the record.
 * Theorem 1 then needs an honest coordinator, since one that lies can delete the record too early.
 */
import { defineDraft, messages, outputs } from 'composite-finality';
import { assign, setup } from 'xstate';

type Of<Type> = { type: Type; value: string };
type Events = {
  register: Of<'OFFER'> | { type: 'FORGET' };
  client: Of<'CAS' | 'HOLDS'> | { type: 'READ' };
  caller: Of<'ANSWER'>;
};
const { send, reply } = messages<Events>();

/** It keeps the first value that it is offered. A read offers EMPTY, which changes nothing. */
const register = setup({ types: {} as { context: { value: string }; events: Events['register'] } }).createMachine({
  context: { value: 'EMPTY' },
  on: {
    OFFER: {
      actions: [
        assign(({ context, event }) => ({ value: context.value === 'EMPTY' ? event.value : context.value })),
        reply('HOLDS', ({ context }) => context),
      ],
    },
    FORGET: { actions: assign({ value: 'EMPTY' }) },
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
      redraw(({ EFFECTUATED }) => {
        EFFECTUATED.entry.push(outputs.sendTo('register', { type: 'FORGET' }));
      }),
  },
});
