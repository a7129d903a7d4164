// Network latency does not bound an invoked promise, so the caller may time out. (Model-written.)
import { createMachine, fromPromise } from 'xstate';
import { messages, defineSystem, always } from 'composite-finality';
const { send } = messages();
const shop = createMachine({ initial: 'waiting', states: { answered: {}, gaveUp: {},
  waiting: { entry: send('gateway', 'PAY'), on: { RESULT: 'answered' }, after: { 30000: 'gaveUp' } } } });
const gateway = createMachine({ initial: 'idle', states: { idle: { on: { PAY: 'calling' } },
  calling: { invoke: { src: 'bank', onDone: 'over', onError: 'over' } }, over: { entry: send('shop', 'RESULT') } } }, { actors: { bank: fromPromise(async () => 'ok') } });
export default defineSystem({
  roles: { shop: { machine: shop }, gateway: { machine: gateway, invokes: { bank: { outputs: ['ok'] } } } }, time: { latency: 100 },
  properties: { inTime: always((s) => !s.shop[0].matches('gaveUp')) },
});
