/** A document or a saved failure beside a draft of another kind. */
import { expect, test } from 'vitest';
import { replay, simulate, verify } from '../../../../index.ts';
import { pathInPackage, STRICT_EXAMPLE_PATH, taskExample } from '../../../../runs/inputs/examples.ts';

const TASK = taskExample('purchase');
const WORKFLOW = pathInPackage('examples/workflows/order-payment-shipment.workflow.json');

test.each([
  ['"saga-reference" is no draft of the delegation gate', TASK, 'saga-reference'],
  ['"gate-reference" is no draft of sagas', WORKFLOW, 'gate-reference'],
])('the document keeps its kind, so %s', async (message, document, draft) => {
  await expect(verify(document, { draft })).rejects.toThrow(message);
  await expect(simulate(document, { draft, runs: 1 })).rejects.toThrow(message);
});

async function failureOf(document: string, draft: string): Promise<object> {
  const [failure] = (await simulate(document, { draft, runs: 60, workers: 1 })).failures;
  expect(failure).toBeDefined();
  return failure as object;
}

test('the failure of a task is replayed only under a draft of the gate', async () => {
  const failure = await failureOf(TASK, 'gate-published');
  expect((await replay(failure, { draft: 'reference' })).result.draft).toBe('gate-reference');
  await expect(replay(failure, { draft: 'saga-reference' })).rejects.toThrow('is no draft of the delegation gate');
});

test('the failure of a composite is not replayed under a draft of the gate', async () => {
  const failure = await failureOf(STRICT_EXAMPLE_PATH, 'published');
  await expect(replay(failure, { draft: 'gate-reference' })).rejects.toMatchObject({
    name: 'InputError',
    message: expect.stringContaining('gate-reference'),
  });
});
