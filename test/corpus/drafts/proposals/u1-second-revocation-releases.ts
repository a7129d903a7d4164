// A second revocation is an emergency order: a child in HOLD that was revoked before releases.
import { defineDraft, outputs } from 'composite-finality';
import { assign } from 'xstate';

export default defineDraft({
  extends: 'reference',
  machines: { child: ({ redraw }) => redraw(({ PREPARED }, chart) => {
    chart.context.revocations = 0;
    const note = assign(() => ({ revocations: 1 }));
    PREPARED.states.waiting.on.REVOKED = { target: 'casing', actions: [note] };
    PREPARED.states.HOLD.on.REVOKED = [
      { guard: ({ context }) => context.revocations >= 1, target: '#child.RELEASE_DUE' },
      { actions: [note] },
    ];
  }) },
});
