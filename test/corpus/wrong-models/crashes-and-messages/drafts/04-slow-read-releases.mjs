// A child that waits too long for an answer of the log releases its reservation. (Model-written.)
import { defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        const { reading } = PREPARED.states;
        reading.entry.push(outputs.start('answer'));
        reading.exit.push(outputs.disarm('answer'));
        reading.on['TIMER.answer'] = '#child.RELEASE_DUE';
      }),
  },
});
