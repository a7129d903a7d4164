/** A child whose timer finds the log empty asks the coordinator, and waits one more TTL if that still collects. At most twice. */
import { defineDraft, outputs } from 'composite-finality';
import { assign } from 'xstate';

const { disarm, send, start } = outputs;

export default defineDraft({
  extends: 'reference',
  timers: { answer: { ttls: 0.1 } },
  machines: {
    leg: ({ redraw }) =>
      redraw(({ VOTED }) => {
        VOTED.on.STILL_THERE = { actions: send({ type: 'WAIT' }) };
      }),
    child: ({ redraw }) =>
      redraw(({ PREPARED }, chart) => {
        chart.context.graces = 0;
        const { reading } = PREPARED.states;
        reading.on['READ.EMPTY'] = [
          { guard: ({ context }) => context.expired && context.graces < 2, target: 'asking' },
          reading.on['READ.EMPTY'],
        ];
        PREPARED.states.asking = {
          entry: [send({ type: 'STILL_THERE' }), start('answer')],
          exit: [disarm('answer')],
          on: {
            WAIT: {
              target: 'waiting',
              actions: [
                assign(({ context }) => ({ graces: context.graces + 1, expired: false })),
                start('reservation'),
              ],
            },
            'TIMER.answer': 'casing',
          },
        };
      }),
  },
});
