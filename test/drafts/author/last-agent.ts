/** Last agent: the last child is not asked to prepare. Once the others have voted, it is asked to decide: it writes COMMIT, and then posts. */
import { defineDraft, outputs } from 'composite-finality';

const { observe, send, call, tell, start } = outputs;

export default defineDraft({
  extends: 'reference+commit_writers=any_participant',
  machines: {
    head: ({ redraw }) =>
      redraw((states) => {
        states.COLLECTING.on['FOLD.ready_to_commit'] = 'DELEGATED';
        states.DELEGATED = {
          entry: [tell('DELEGATE'), start('agent')],
          on: { 'TIMER.agent': 'ABORTING', CRASH: '#head.DOWN' },
        };
      }),
    leg: ({ redraw }) =>
      redraw((states) => {
        states.ASKED.on['VOTE.LAST'] = 'LAST';
        states.LAST = { tags: ['voted'], on: { DELEGATE: { actions: send({ type: 'DECIDE' }) } } };
      }),
    lastChild: ({ redraw }) =>
      redraw((states) => {
        states.NEVER_PREPARED.on.PREPARE = { actions: send({ type: 'VOTE', vote: 'LAST' }) };
        states.NEVER_PREPARED.on.DECIDE = {
          target: '#child.PREPARED.deciding',
          actions: [observe({ type: 'reserved' }), observe({ type: 'prepared' }), start('reservation')],
        };
        states.PREPARED.states.deciding = {
          entry: [call({ operation: 'cas', value: 'COMMIT' })],
          on: {
            'CAS.won': '#child.POST_DUE',
            'CAS.refused.COMMIT': '#child.POST_DUE',
            'CAS.refused.ABORT': '#child.RELEASE_DUE',
            'CAS.unknown': 'HOLD',
            'CAS.refused_no_value': 'HOLD',
          },
        };
      }),
  },
});
