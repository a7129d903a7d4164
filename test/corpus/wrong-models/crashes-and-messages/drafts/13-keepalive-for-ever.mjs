// The coordinator keeps the promises alive while it waits for an approval that nobody gives. Each keepalive starts the
// TTL again. (Model-written.)
import { defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  timers: { beat: { ttls: 0.2 } },
  machines: {
    head: ({ redraw }) =>
      redraw((states) => {
        states.COLLECTING.on['FOLD.ready_to_commit'] = 'APPROVING';
        states.APPROVING = {
          entry: [outputs.start('beat')],
          on: { 'TIMER.beat': { actions: [outputs.tell('BEAT'), outputs.start('beat')] }, CRASH: 'DOWN' },
        };
      }),
    leg: ({ redraw }) =>
      redraw(({ VOTED }) => {
        VOTED.on.BEAT = { actions: outputs.send({ type: 'KEEPALIVE' }) };
      }),
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        PREPARED.states.waiting.on.KEEPALIVE = { actions: outputs.start('reservation') };
      }),
  },
});
