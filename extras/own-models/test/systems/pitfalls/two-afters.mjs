// Both timers start together at one party. The shorter one always leaves the state first.
import { always, defineSystem } from 'composite-finality';
import { createMachine } from 'xstate';

const machine = createMachine({
  initial: 'held',
  states: { held: { after: { 100: 'renewed', 5000: 'lapsed' } }, renewed: {}, lapsed: {} },
});
export default defineSystem({
  roles: { lease: { machine } },
  properties: { kept: always(({ lease }) => !lease[0].matches('lapsed')) },
});
