/** A child whose timer fires skips the read and writes ABORT at once, also when it tries again from HOLD. */
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        const { waiting, HOLD } = PREPARED.states;
        waiting.on['TIMER.reservation'] = { target: 'casing', actions: 'note expiry' };
        const retrying = HOLD.states.waiting;
        retrying.on['TIMER.retry'] = [{ guard: 'the TTL has expired', target: 'casing' }, retrying.on['TIMER.retry']];
      }),
  },
});
