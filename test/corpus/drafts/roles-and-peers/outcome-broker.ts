// Written by a language model for a blind trial.
// Change: the coordinator also publishes a recorded decision to a broker, whose fan-out makes waiting children read the log.
import { defineDraft, messages, outputs } from 'composite-finality';
import { setup } from 'xstate';

type Events = { type: 'PUBLISH' } | { type: 'DECIDED' };
const { send } = messages<Events>();

const broker = setup({ types: { events: {} as Events } }).createMachine({
  initial: 'idle',
  states: {
    idle: { on: { PUBLISH: { target: 'published', actions: send('child', 'DECIDED') } } },
    published: {},
  },
});

export default defineDraft({
  extends: 'reference',
  roles: { broker: { machine: broker } },
  machines: {
    head: ({ redraw }) =>
      redraw(({ COMMITTED, ABORTED }) => {
        for (const state of [COMMITTED, ABORTED]) state.entry.push(outputs.sendTo('broker', { type: 'PUBLISH' }));
      }),
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        PREPARED.states.waiting.on.DECIDED = 'reading';
      }),
  },
});
