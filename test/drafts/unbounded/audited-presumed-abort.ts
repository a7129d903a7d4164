/**
 * A wrong draft, written by a language model. A restarted coordinator that cannot read the log issues a receipt of an abort,
 * which is false if the log has a commit. The coordinator also tells an auditor of each commit.
 */
import { defineDraft, outputs } from 'composite-finality';
import { createMachine } from 'xstate';
export default defineDraft({
  extends: 'reference',
  roles: { auditor: { machine: createMachine({ on: { CLOSED: {} } }) } },
  network: { calls: ['auditor'] },
  machines: {
    head: ({ redraw }) =>
      redraw(({ RECOVERING, EFFECTUATED }) => {
        RECOVERING.states.reading.on['READ.unknown'] = {
          target: 'waiting',
          actions: [outputs.observe({ type: 'receipt', state: 'ABORTED' })],
        };
        EFFECTUATED.entry.push(outputs.sendTo('auditor', { type: 'CLOSED' }));
      }),
  },
});
