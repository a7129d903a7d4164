// A computed delay reads the context after the entry assign, so retries respect the rate limit and the deadline. (Model-written.)
import { createMachine, assign } from 'xstate';
import { messages, defineSystem, always, eventually } from 'composite-finality';
const { send } = messages();
const client = createMachine({ context: { tries: 0 }, initial: 'trying', states: { gaveUp: {},
  trying: { entry: [assign({ tries: ({ context }) => context.tries + 1 }), send('api', 'CALL')],
    after: { backoff: [{ guard: ({ context }) => context.tries < 4, target: 'trying', reenter: true }, { target: 'gaveUp' }] } } } }, { delays: { backoff: ({ context }) => 500 * 2 ** context.tries } });
const api = createMachine({ initial: 'open', states: { banned: {}, open: { on: { CALL: 'cooling' } },
  cooling: { after: { 800: 'open' }, on: { CALL: 'banned' } } } });
export default defineSystem({
  roles: { client: { machine: client }, api: { machine: api } }, time: { latency: 100 },
  properties: { polite: always((s) => !s.api[0].matches('banned')),
    ends: eventually((s) => s.client[0].matches('gaveUp'), 'retries end', { within: 15001 }) },
});
