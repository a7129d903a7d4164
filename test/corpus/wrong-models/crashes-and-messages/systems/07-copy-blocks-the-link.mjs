// The server lets a message wait until a state takes it. A second OPEN is never taken, and holds up the CLOSE behind
// it on the FIFO link. (Model-written.)
import { defineSystem, eventually, messages } from 'composite-finality';
import { createMachine } from 'xstate';

const { send } = messages();

const client = createMachine({ entry: [send('server', 'OPEN'), send('server', 'CLOSE')] });
const server = createMachine({
  initial: 'new',
  states: { new: { on: { OPEN: 'open' } }, open: { on: { CLOSE: 'closed' } }, closed: {} },
});

export default defineSystem({
  roles: { client: { machine: client }, server: { machine: server, unhandled: 'wait' } },
  network: { order: 'fifo', redelivers: true },
  properties: { closed: eventually(({ server }) => server[0].matches('closed')) },
});
