/** Last agent: the last child is asked only when all others have voted, and writes COMMIT itself. */
import { branchesOf, defineDraft, outputs } from 'composite-finality';
import { assign } from 'xstate';

const { call, send, tell } = outputs;

export default defineDraft({
  extends: 'reference',
  switches: { commit_writers: 'any_participant' },
  folds: { others_voted: { legs: 'all', tags: ['voted', 'agent'] } },
  machines: {
    head: ({ redraw }) =>
      redraw(({ COLLECTING }) => {
        COLLECTING.initial = 'voting';
        COLLECTING.states = {
          voting: { on: { 'FOLD.others_voted': 'delegated' } },
          delegated: { entry: [tell('DELEGATE')] },
        };
      }),
    leg: ({ redraw }) =>
      redraw((states) => {
        // No leg knows that its child is the last one, so the child has to say so.
        states.ASKED.on.ASK_ME_LAST = 'AGENT';
        states.AGENT = { tags: ['agent'], on: { DELEGATE: 'DELEGATED' } };
        const decide = [
          outputs.observe({ type: 'prepare.sent' }),
          send({ type: 'YOU_DECIDE' }),
          send({ type: 'PREPARE' }),
        ];
        const { 'VOTE.PREPARED': yes, 'VOTE.REJECTED': no } = states.ASKED.on;
        states.DELEGATED = {
          tags: ['asked'],
          entry: decide,
          on: { RESEND: { actions: decide }, 'VOTE.PREPARED': yes, 'VOTE.REJECTED': no },
        };
      }),
    lastChild: ({ redraw }) =>
      redraw(({ NEVER_PREPARED, PREPARING, PREPARED }, chart) => {
        chart.context.decides = false;
        NEVER_PREPARED.on.YOU_DECIDE = { actions: assign({ decides: true }) };
        NEVER_PREPARED.on.PREPARE = [
          { guard: ({ context }) => !context.decides, actions: send({ type: 'ASK_ME_LAST' }) },
          ...branchesOf(NEVER_PREPARED, 'PREPARE'),
        ];
        for (const branch of branchesOf(PREPARING, 'READ.EMPTY')) branch.target = 'PREPARED.deciding';
        const { 'CAS.refused_handle': _, ...answers } = PREPARED.states.casing.on;
        PREPARED.states.deciding = {
          entry: [call({ operation: 'cas', value: 'COMMIT' })],
          on: { ...answers, 'CAS.won': '#child.POST_DUE' },
        };
      }),
  },
});
