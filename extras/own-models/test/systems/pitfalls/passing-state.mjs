// Every run goes through `overdrawn`, which is left at once.
import { always, defineSystem } from 'composite-finality';
import { createMachine } from 'xstate';

const machine = createMachine({
  initial: 'open',
  states: { open: { on: { DRAW: 'overdrawn' } }, overdrawn: { always: 'closed' }, closed: {} },
});
export default defineSystem({
  roles: { account: { machine, spontaneous: [{ type: 'DRAW' }] } },
  properties: { never: always(({ account }) => !account[0].matches('overdrawn')) },
});
