/** The read-only vote of XA. The last child has nothing to post: it says so, keeps nothing, and is not told the decision. */
import { branchesOf, defineDraft, outputs } from 'composite-finality';

const { observe, send } = outputs;
const vote = (repeat: boolean) => [
  observe({ type: 'prepared', readOnly: true, repeat }),
  send({ type: 'VOTE', vote: 'READ_ONLY' }),
];
/** A coordinator that has restarted tells every child. */
const report = [observe({ type: 'child.receipt', state: 'READ_ONLY' }), send({ type: 'REPORT', state: 'READ_ONLY' })];

export default defineDraft({
  extends: 'reference',
  machines: {
    lastChild: ({ redraw }) =>
      redraw((states) => {
        /** The last branch takes a prepare that has passed every check. */
        branchesOf(states.NEVER_PREPARED, 'PREPARE').splice(-1, 1, { target: 'READ_ONLY', actions: vote(false) });
        states.READ_ONLY = {
          tags: ['nothing_to_post'],
          on: { PREPARE: { actions: vote(true) }, DECISION: { actions: report } },
        };
      }),
    leg: ({ redraw }) =>
      redraw((states) => {
        states.DONE = { tags: ['voted', 'read_only'], on: { 'DRIVE.COMMIT': {}, 'DRIVE.ABORT': {} } };
        const actions = observe({ type: 'vote.received', vote: 'PREPARED' });
        states.ASKED.on['VOTE.READ_ONLY'] = { target: 'DONE', actions };
        states.COMMITTING.on.REPORT = [
          { guard: ({ event }) => event.state === 'READ_ONLY', target: 'DONE' },
          states.COMMITTING.on.REPORT,
        ];
      }),
  },
});
