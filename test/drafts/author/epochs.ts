/** Takeover with epochs: each start has a higher epoch, and the log refuses a write of a lower one than it has seen. */
import { defineDraft, outputs } from 'composite-finality';
import { assign, enqueueActions } from 'xstate';

export default defineDraft({
  extends: 'reference+restart_policy=resume',
  machines: {
    head: ({ redraw }) =>
      redraw((states, chart) => {
        chart.context.epoch = 0;
        states.DOWN.exit.push(assign(({ context }) => ({ epoch: Math.min(context.epoch + 1, 2) })));
        states.COMMITTING.entry = [
          enqueueActions(({ context, enqueue }) =>
            enqueue(outputs.call({ operation: 'cas', value: 'COMMIT', guarded: true, epoch: context.epoch })),
          ),
        ];
        states.RECOVERING.states.reading.entry = [
          enqueueActions(({ context, enqueue }) => enqueue(outputs.call({ operation: 'read', epoch: context.epoch }))),
        ];
      }),
    log: ({ redraw }) =>
      redraw(({ EMPTY }, chart) => {
        chart.context.epoch = 0;
        EMPTY.on.READ = {
          actions: [
            assign(({ context, event }) => ({ epoch: Math.max(context.epoch, event.epoch ?? 0) })),
            outputs.answer('READ.EMPTY'),
          ],
        };
        EMPTY.on['CAS.COMMIT'] = [
          {
            guard: ({ context, event }) => event.epoch < context.epoch,
            actions: outputs.answer('CAS.refused_no_value'),
          },
          EMPTY.on['CAS.COMMIT'],
        ];
      }),
  },
});
