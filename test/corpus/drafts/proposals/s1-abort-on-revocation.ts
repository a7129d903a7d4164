// The coordinator aborts as soon as it hears that the composite's handle is revoked while it collects votes.
import { defineDraft, outputs } from 'composite-finality';
import { assign } from 'xstate';

export default defineDraft({
  extends: 'reference',
  machines: { head: ({ redraw }) => redraw(({ COLLECTING }) => {
    COLLECTING.on['HANDLE.revoked'] = { guard: 'EH_C is news', target: 'ABORTING', actions: ['note revocation', { type: 'note reason', params: { reason: 'EF-041' } }] };
  }) },
});
