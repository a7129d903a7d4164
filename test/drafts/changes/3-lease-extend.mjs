// a reservation is a lease. While it waits for votes, the coordinator sends EXTEND, and the child restarts its TTL.
// Expected: safety holds; the bound T_abort <= min TTL + delta and "cannot hold reservations indefinitely" break.
import { defineDraft, outputs } from 'composite-finality';
import { createMachine } from 'xstate';

const redraw = (machine, change) => {
  const config = structuredClone(machine.config);
  change(config.states);
  return createMachine(config).provide(machine.implementations);
};
export default defineDraft({
  extends: 'reference',
  machines: {
    leg: ({ machine }) =>
      redraw(machine, (s) => {
        s.VOTED.on.RESEND = { actions: [outputs.send({ type: 'EXTEND' })] };
      }),
    child: ({ machine }) =>
      redraw(machine, (s) => {
        s.PREPARED.states.waiting.on.EXTEND = { actions: [outputs.start('reservation')] };
      }),
  },
});
