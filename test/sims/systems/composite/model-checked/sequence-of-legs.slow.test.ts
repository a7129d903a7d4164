import { expect, test } from 'vitest';
import { defineDraft, outputs, verify } from '../../../../../index.ts';
import { STRICT_EXAMPLE_PATH } from '../../../../../runs/inputs/examples.ts';

/** On the order ALERT, a leg that has its child's vote does this. */
const alerting = (actions: unknown) =>
  defineDraft({
    extends: 'reference',
    machines: {
      head: ({ redraw }) => redraw((states) => void states.CHECKING.entry.unshift(outputs.tell('ALERT'))),
      leg: ({ redraw }) => redraw((states) => void Object.assign(states.VOTED.on, { ALERT: { actions } })),
    },
  });

test.each([
  ['nothing', outputs.send({ type: 'DECISION', value: 'ABORT', evidence: true }), true],
  ['an observation that the built-in legs lack', outputs.observe({ type: 'alert', code: 'HOLD_LIMIT' }), false],
])(
  'if a leg reports %s on an order, the search uses symmetry only if the sequence cannot matter',
  async (_name, actions, isSymmetric) => {
    const { result } = await verify(STRICT_EXAMPLE_PATH, {
      draft: alerting(actions),
      children: 2,
      allow: 'none',
      runs: 0,
      closure: false,
    });
    expect(result.reductions.includes('symmetry')).toBe(isSymmetric);
  },
);
