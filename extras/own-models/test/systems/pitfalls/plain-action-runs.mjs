// A plain action, as in production code. It stands for a write to a database, and prints a line.
import { defineSystem, eventually } from 'composite-finality';
import { setup } from 'xstate';

const machine = setup({ actions: { save: () => process.stderr.write('SIDE EFFECT') } }).createMachine({
  initial: 'open',
  states: { open: { on: { PAY: { target: 'paid', actions: 'save' } } }, paid: {} },
});
export default defineSystem({
  roles: { order: { machine, spontaneous: [{ type: 'PAY' }] } },
  properties: { paid: eventually(({ order }) => order[0].matches('paid')) },
});
