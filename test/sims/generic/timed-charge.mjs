// A shop charges a card, and gives up after 50 ms. It asks again and again.
import { defineSystem, eventually } from 'composite-finality';
import { fromPromise, setup } from 'xstate';

const machine = setup({ actors: { charge: fromPromise(async () => 'ok') } }).createMachine({
  initial: 'charging',
  states: {
    charging: {
      invoke: {
        src: 'charge',
        onDone: { guard: ({ event }) => event.output === 'ok', target: 'idle' },
        onError: 'idle',
      },
      after: { 50: 'idle' },
    },
    idle: { after: { 100: 'charging' } },
  },
});

export const shop = (within) => ({
  roles: { shop: { machine, invokes: { charge: { outputs: ['ok', 'pending'] } } } },
  time: { latency: 10 },
  properties: {
    ends: eventually(({ shop }) => shop[0].matches('idle'), 'a charge ends', { within }),
    begins: eventually(({ shop }) => shop[0].matches('charging'), 'a charge begins', { within: 100 }),
  },
});

export default defineSystem(shop(50));
