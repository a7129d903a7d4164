/** The weaker formula on EH_C that the review proposes, for a log that does not check the handle itself. */
import { always, defineDraft } from 'composite-finality';
import { assign } from 'xstate';

export default defineDraft({
  extends: 'reference+ehc_check=before_cas',
  machines: {
    head: ({ redraw }) =>
      redraw(({ COMMITTING }, chart) => {
        /** The check and the sending of the write are one step, so this is the handle at t_chk. */
        chart.context.handleAtCheck = 'unchecked';
        COMMITTING.entry.push(assign(({ context }) => ({ handleAtCheck: context.handle })));
      }),
  },
  properties: {
    currentAtCheck: always(
      ({ head, log }) =>
        !log.some((it) => it.matches('COMMIT')) || head.some((it) => it.context.handleAtCheck === 'current'),
      'If the log holds COMMIT, EH_C was current at the last check before the write.',
    ),
  },
});
