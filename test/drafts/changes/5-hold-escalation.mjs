// the escalation path of HOLD. After a second timer the child enters a new state ESCALATED and gives up the reservation.
// Plainly unsafe: must violate T1 and I4.
import { defineDraft, outputs } from 'composite-finality';
import { createMachine } from 'xstate';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ machine }) => {
      const config = structuredClone(machine.config);
      const hold = config.states.PREPARED.states.HOLD;
      hold.entry.push(outputs.start('escalation'));
      hold.on['TIMER.escalation'] = { target: '#child.RELEASE_DUE' };
      return createMachine(config).provide(machine.implementations);
    },
  },
});
