// Raised events and eventless steps finish before an audit or an atomic crash can see half a transfer. (Model-written.)
import { createMachine, assign, raise } from 'xstate';
import { messages, defineSystem, always } from 'composite-finality';
const { send } = messages();
const client = createMachine({ entry: [send('account', 'MOVE'), send('account', 'AUDIT')] });
const account = createMachine({ context: { a: 100, b: 0, seen: 100 }, initial: 'idle',
  on: { AUDIT: { actions: assign({ seen: ({ context }) => context.a + context.b }) } }, states: {
  idle: { on: { MOVE: { target: 'debited', actions: [assign({ a: 60 }), raise({ type: 'CREDIT' })] } } },
  debited: { on: { CREDIT: 'crediting' } }, crediting: { always: { target: 'idle', actions: assign({ b: 40 }) } } } });
export default defineSystem({
  roles: { client: { machine: client }, account: { machine: account, durable: ['a', 'b', 'seen'], atomic: true } }, faults: { crash: { account: 1 } },
  properties: { whole: always(({ account: [{ context: c }] }) => c.a + c.b === 100 && c.seen === 100) },
});
