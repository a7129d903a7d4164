/** An orchestrator meets a workflow of the suite only if it has named it on purpose. */
import { expect, test } from 'vitest';
import { SAGA } from '../../../../extras/sagas/conformance/role.ts';
import { suiteWorkflowsIn } from '../../../../extras/sagas/conformance/workflows.ts';
import { builtin, introducing, suiteOn } from '../../../../test/conformance/wrapped.ts';

const declaring = (...workflows: readonly string[]) => introducing(builtin(SAGA), { capabilities: { workflows } });

test('a workflow of its own that is called trip runs no case, and the result says so', async () => {
  const { unseen, exit } = await suiteOn(SAGA, declaring('trip'), {
    only: ['reply-lost', 'inverse-refused-beside-another'],
  });
  expect(unseen.slice(0, 2)).toEqual([
    `0 of ${SAGA.cases.length} cases were judged: it does not declare order-payment-shipment, finality/trip, finality/notice`,
    'its own workflows, which the suite does not run: trip',
  ]);
  expect(exit).toBe(2);
});

test.each([
  [['finality/trip'], ['trip']],
  [['trip', 'notice'], []],
  [['order-payment-shipment'], ['order-payment-shipment']],
  [
    ['order-payment-shipment', 'notice'],
    ['order-payment-shipment', 'notice'],
  ],
])('%j names %j of the suite', (declared, run) => {
  expect(suiteWorkflowsIn(declared)).toEqual(run);
});
