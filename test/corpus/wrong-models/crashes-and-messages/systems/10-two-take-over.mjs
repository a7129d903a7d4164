// A standby takes over if no other party leads, but it first warms up. Two can warm up at once. (Model-written.)
import { always, defineSystem } from 'composite-finality';
import { createMachine } from 'xstate';

const node = createMachine({
  initial: 'standby',
  states: { standby: { on: { TAKE_OVER: 'warming' } }, warming: { after: { 500: 'leading' } }, leading: {} },
});
const seesNoLeader = ({ node }, self) => node.every((each) => each.id === self.id || !each.matches('leading'));

export default defineSystem({
  roles: {
    node: {
      machine: node,
      count: 3,
      symmetric: true,
      spontaneous: [{ event: { type: 'TAKE_OVER' }, when: seesNoLeader }],
    },
  },
  properties: { oneLeader: always(({ node }) => node.filter((each) => each.matches('leading')).length <= 1) },
});
