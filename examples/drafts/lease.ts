/**
 * A reservation is a lease: while the coordinator waits for votes it sends EXTEND, and the child starts its TTL again.
 * That is safe, but a promise can outlast the bound T_abort.
 */
import { defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    leg: ({ redraw }) =>
      redraw(({ VOTED }) => {
        VOTED.on.RESEND = { actions: outputs.send({ type: 'EXTEND' }) };
      }),
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        PREPARED.states.waiting.on.EXTEND = { actions: outputs.start('reservation') };
      }),
  },
  /** The prover cannot tell that the coordinator's deadline ends the extensions, so closure is only searched. */
  acceptWarnings: ['lost-proof:T2'],
});
