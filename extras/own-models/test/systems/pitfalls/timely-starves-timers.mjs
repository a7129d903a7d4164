// A user can always click, so under `timely` no timer of any party ever fires.
import { always, defineSystem } from 'composite-finality';
import { createMachine } from 'xstate';

const user = createMachine({
  initial: 'list',
  states: { list: { on: { CLICK: 'item' } }, item: { on: { CLICK: 'list' } } },
});
const hold = createMachine({ initial: 'kept', states: { kept: { after: { 100: 'lapsed' } }, lapsed: {} } });
export default defineSystem({
  roles: { user: { machine: user, spontaneous: [{ type: 'CLICK' }] }, hold: { machine: hold } },
  network: { timely: true },
  properties: { kept: always(({ hold }) => hold[0].matches('kept')) },
});
