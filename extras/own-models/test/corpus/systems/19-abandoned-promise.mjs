// The result of a promise whose state was left never reaches even a root handler. (Model-written.)
import { createMachine, assign, fromPromise } from 'xstate';
import { messages, defineSystem, always, sometimes, eventually } from 'composite-finality';
const { send } = messages();
const gateway = createMachine({ initial: 'calling', on: { 'xstate.done.actor.call': { target: '.paid', actions: send('ledger', 'OUTCOME') } },
  states: { paid: {}, failed: { entry: send('ledger', 'OUTCOME') },
    calling: { invoke: { id: 'call', src: 'bank', onError: 'failed' }, after: { 10000: 'failed' } } } }, { actors: { bank: fromPromise(async () => 'ok') } });
const ledger = createMachine({ context: { n: 0 }, on: {
  OUTCOME: { actions: [assign({ n: ({ context }) => Math.min(2, context.n + 1) })] } } });
export default defineSystem({
  roles: { gateway: { machine: gateway, invokes: { bank: { outputs: ['ok'] } } }, ledger: { machine: ledger } },
  properties: { once: always((s) => s.ledger[0].context.n < 2), paid: sometimes((s) => s.gateway[0].matches('paid')),
    ends: eventually((s) => s.ledger[0].context.n === 1, 'an outcome is booked') },
});
