/** A checkout charges a card through a provider, which is an invoked promise. It tries three times, always with the same key. */
import { always, defineSystem, eventually, messages } from 'composite-finality';
import { assign, fromPromise, setup } from 'xstate';

type Events = {
  customer: { type: 'PAID' | 'REFUSED' | 'UNKNOWN' };
  checkout: { type: 'ORDER'; order: string; amount: number };
};
const { send } = messages<Events>();

const customer = setup({ types: {} as { events: Events['customer'] } }).createMachine({
  initial: 'waiting',
  states: {
    waiting: {
      entry: send('checkout', 'ORDER', { order: 'A-17', amount: 900 }),
      on: { PAID: 'told', REFUSED: 'told', UNKNOWN: 'told' },
    },
    told: {},
  },
});

const checkout = setup({
  types: {} as { context: { order: string; amount: number; attempts: number }; events: Events['checkout'] },
  // The code of a promise is never run: `invokes` below lists how it can end.
  actors: { charge: fromPromise<string, { key: string; amount: number }>(async () => 'ok') },
}).createMachine({
  context: { order: '', amount: 0, attempts: 0 },
  initial: 'idle',
  states: {
    idle: {
      on: {
        ORDER: { target: 'charging', actions: assign(({ event }) => ({ order: event.order, amount: event.amount })) },
      },
    },
    charging: {
      entry: assign({ attempts: ({ context }) => context.attempts + 1 }),
      invoke: {
        src: 'charge',
        input: ({ context }) => ({ key: context.order, amount: context.amount }),
        onDone: [{ guard: ({ event }) => event.output === 'ok', target: 'paid' }, { target: 'refused' }],
        onError: 'pausing',
      },
      after: { 5000: 'pausing' },
    },
    pausing: {
      always: { guard: ({ context }) => context.attempts === 3, target: 'unknown' },
      after: { 1000: 'charging' },
    },
    paid: { entry: send('customer', 'PAID') },
    refused: { entry: send('customer', 'REFUSED') },
    unknown: { entry: send('customer', 'UNKNOWN') },
  },
});

export default defineSystem({
  roles: {
    customer: { machine: customer },
    checkout: { machine: checkout, durable: true, atomic: true, invokes: { charge: { outputs: ['ok', 'declined'] } } },
  },
  network: { repeats: true },
  faults: { crash: { checkout: 1 } },
  properties: {
    bounded: always(({ checkout }) => checkout.every(({ context }) => context.attempts <= 3), 'it tries three times'),
    told: eventually(({ customer }) => customer.every((each) => each.matches('told')), 'the customer gets an answer'),
  },
});
