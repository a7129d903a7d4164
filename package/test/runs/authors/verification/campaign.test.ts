/** `sim` names each written transition that its runs never take. */
import { expect, test } from 'vitest';
import { defineDraft, outputs, simulate } from '../../../../../index.ts';
import { pathInPackage, STRICT_EXAMPLE_PATH } from '../../../../../runs/inputs/examples.ts';
import type { DraftInput } from '../../../../../runs/library/given.ts';

const SPARE = { actions: outputs.observe({ type: 'alert', code: 'spare' }) };

const ofChild = (isMixed: boolean, fields = {}) =>
  defineDraft({
    extends: 'reference',
    ...fields,
    machines: {
      child: ({ redraw }) =>
        redraw(({ PREPARED, NEVER_PREPARED }) => {
          if (isMixed) PREPARED.states.waiting.on['TIMER.reservation'] = { target: 'casing', actions: 'note expiry' };
          NEVER_PREPARED.on['TIMER.retry'] = SPARE;
        }),
    },
  });

async function remarksOn(document: string, draft: DraftInput, options = {}) {
  const { result } = await simulate(document, { draft, runs: 200, workers: 1, ...options });
  return (result.remarks ?? []).filter(({ id }) => ['never-ran', 'needs-more-faults'].includes(id));
}

test('an untaken transition is a warning, although another one is taken', async () => {
  const text = expect.stringContaining('child in NEVER_PREPARED on TIMER.retry is not taken in 200 runs');
  expect(await remarksOn(STRICT_EXAMPLE_PATH, ofChild(true))).toMatchObject([
    { id: 'never-ran', kind: 'warning', text },
  ]);
  const underOneFault = await remarksOn(STRICT_EXAMPLE_PATH, ofChild(false), { faults: 'none' });
  expect(underOneFault).toMatchObject([{ id: 'needs-more-faults', text }]);
});

test.each([true, false])('a transition may be declared unreachable (beside a taken one: %s)', async (isMixed) => {
  expect(await remarksOn(STRICT_EXAMPLE_PATH, ofChild(isMixed, { unreachable: { child: ['TIMER.retry'] } }))).toEqual(
    [],
  );
});

test.each([
  ['gate-drafts/patience.ts', 'a2a/hotel.task.json'],
  ['saga-drafts/deadline.ts', 'workflows/order-payment-shipment.workflow.json'],
])('the transitions of %s are tracked too', async (file, document) => {
  const { default: draft } = await import(pathInPackage(`examples/${file}`));
  const path = pathInPackage(`examples/${document}`);
  expect(await remarksOn(path, draft, { runs: 1 })).toContainEqual(expect.objectContaining({ id: 'never-ran' }));
  expect(await remarksOn(path, draft, { runs: 2_000 })).toEqual([]);
});
