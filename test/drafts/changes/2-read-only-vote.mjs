// XA's read-only vote. A child with nothing to post answers READ_ONLY, keeps nothing and is not told the decision.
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
    child: ({ machine }) =>
      redraw(machine, (s) => {
        s.READ_ONLY = {};
        s.PREPARING.on['READ.EMPTY'] = {
          target: 'READ_ONLY',
          actions: [outputs.send({ type: 'VOTE', vote: 'READ_ONLY' })],
        };
      }),
    leg: ({ machine }) =>
      redraw(machine, (s) => {
        s.ASKED.on['VOTE.READ_ONLY'] = 'DONE';
        s.DONE = { tags: ['voted', 'effectuated', 'ended'], on: { 'DRIVE.COMMIT': {}, 'DRIVE.ABORT': {} } };
      }),
  },
});
