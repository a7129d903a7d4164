/** Generated schedules, a team's own workflow, and a target that names an older version of the contract. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { SAGA } from '../../../../extras/sagas/conformance/role.ts';
import { workflowSchema } from '../../../../model/saga/workflow-document.ts';
import { builtin, introducing, suiteOn } from '../../../../test/conformance/wrapped.ts';
import { byLevel } from '../../../../test/level.ts';
import { seedOr, sizeOf } from '../../../../test/search.ts';

test('the reference holds generated schedules', async () => {
  const { exit } = await suiteOn(SAGA, builtin(SAGA), {
    only: ['all-goes-well'],
    jobs: 4,
    search: { runs: byLevel({ run: 30, full: sizeOf({ sample: 60, whole: 400 }) }), seed: String(seedOr(1)) },
  });
  expect(exit).toBe(0);
});

test("the search runs a team's own workflow, and finds a fault in it", async () => {
  const file = new URL('../../../../examples/workflows/order-payment-shipment.workflow.json', import.meta.url);
  const workflow = { ...workflowSchema.parse(JSON.parse(readFileSync(file, 'utf8'))), workflow: 'our-own' };
  const exitOf = async (name: string) => {
    const target = introducing(builtin(SAGA, name), { capabilities: { workflows: ['our-own'], virtualClock: true } });
    return (await suiteOn(SAGA, target, { only: ['all-goes-well'], workflow, search: { runs: 8, mostFailures: 1 } }))
      .exit;
  };
  expect([await exitOf('reference'), await exitOf('reference+believesTheInverse')]).toEqual([0, 1]);
});

test.each([
  ['takesErrorsForRefusals', 'error-after-the-effect'],
  ['newKeyWhenBusy', 'key-in-use'],
  ['trustsForgottenKeys', 'key-forgotten'],
])('%s fails %s, also if it names version 0.1', async (mutant, id) => {
  const target = builtin(SAGA, `reference+${mutant}`);
  for (const each of [target, introducing(target, { protocolVersion: '0.1' })])
    expect((await suiteOn(SAGA, each, { only: [id] })).exit).toBe(1);
});
