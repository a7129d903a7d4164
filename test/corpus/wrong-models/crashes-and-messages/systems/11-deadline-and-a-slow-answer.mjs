// The client must have an answer within a second. The server batches for 800 ms, and the two messages may take 150 ms
// each. (Model-written.)
import { defineSystem, eventually, messages } from 'composite-finality';
import { createMachine } from 'xstate';

const { send } = messages();

const client = createMachine({
  initial: 'waiting',
  states: { waiting: { entry: send('server', 'ASK'), on: { ANSWER: 'served' } }, served: { type: 'final' } },
});
const server = createMachine({
  initial: 'idle',
  states: {
    idle: { on: { ASK: 'batching' } },
    batching: { after: { 800: { target: 'done', actions: send('client', 'ANSWER') } } },
    done: { type: 'final' },
  },
});

export default defineSystem({
  roles: { client: { machine: client }, server: { machine: server } },
  time: { latency: 150 },
  properties: {
    inTime: eventually(({ client }) => client[0].matches('served'), 'the client is served', { within: 1000 }),
  },
});
