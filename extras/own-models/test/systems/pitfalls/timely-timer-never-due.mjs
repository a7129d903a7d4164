// A client polls until a job, which takes 500 ms, is done. Nothing restarts the job's timer.
import { defineSystem, eventually, messages } from 'composite-finality';
import { createMachine } from 'xstate';

const { send, reply } = messages();
const client = createMachine({
  initial: 'polling',
  states: {
    polling: {
      entry: send('job', 'POLL'),
      after: { 1000: { target: 'polling', reenter: true } },
      on: { DONE: 'served' },
    },
    served: {},
  },
});
const job = createMachine({
  initial: 'working',
  states: { working: { after: { 500: 'done' } }, done: { on: { POLL: { actions: reply('DONE') } } } },
});
export default defineSystem({
  roles: { client: { machine: client }, job: { machine: job } },
  network: { timely: true },
  properties: { served: eventually(({ client }) => client[0].matches('served')) },
});
