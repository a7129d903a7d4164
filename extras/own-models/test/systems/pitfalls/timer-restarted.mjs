// Each retry re-enters the state and so restarts the deadline, which never fires.
import { defineSystem, eventually } from 'composite-finality';
import { createMachine } from 'xstate';

const machine = createMachine({
  initial: 'asking',
  states: {
    asking: { after: { 1000: { target: 'asking', reenter: true }, 5000: 'gaveUp' } },
    gaveUp: {},
  },
});
export default defineSystem({
  roles: { shop: { machine } },
  properties: { ends: eventually(({ shop }) => shop[0].matches('gaveUp')) },
});
