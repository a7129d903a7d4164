/** The simulators of composites, tasks and sagas count their faults, and a fault that was asked for must strike. */
import { describe, expect, test } from 'vitest';
import { checksOf } from '../../../../reports/index.ts';
import { simulationInputFrom } from '../../../../runs/kinds/index.ts';
import { inThisThread } from '../../../../runs/workers/jobs.ts';
import { blockValue, readBlock } from '../../../../sims/run/campaign/block-journal.ts';
import { addBlocks, type BlockResult } from '../../../../sims/run/campaign/block-result.ts';
import { Campaign } from '../../../../sims/run/campaign/campaign.ts';
import { searchCampaign } from '../../../../sims/run/campaign/search-campaign.ts';

const INVOICE = 'examples/invoice-strict.composite.json';
const PURCHASE = 'examples/a2a/purchase.task.json';
const ORDER = 'examples/workflows/order-payment-shipment.workflow.json';
const runner = inThisThread();

async function simulated(file: string, faults: string, runs: number, change: object = {}) {
  const { system, act, scenarios } = simulationInputFrom(file, { draft: 'reference', faults });
  const plan = { act, scenarios: scenarios.map((each) => ({ ...each, ...change })), seed: '1' };
  const { result } = await searchCampaign(runner, system, plan, runs, 1);
  const checks = checksOf({ kind: 'campaign', result }).filter(({ name }) => name.startsWith('fault '));
  return { result, missed: checks.map(({ name }) => name.split('"')[1]) };
}

describe('a fault that is asked for', () => {
  test('is counted as often as the trace shows it', async () => {
    const { result, missed } = await simulated(INVOICE, 'coordinator-crash', 50);
    const count = result.witnesses.find(({ id }) => id === 'coordinator crashed')?.count;
    expect(count).toBeGreaterThan(0);
    expect([result.faults, missed]).toEqual([[{ name: 'coordinator-crash', required: true, count }], []]);
  });

  test.each([
    ['a rogue act of an honest coordinator', INVOICE, 'loss,rogue', {}, 'rogue'],
    ['a crash where none is allowed', INVOICE, 'child-crash', { crashesPerParty: 0 }, 'child-crash'],
    ['a revocation after the task has ended', PURCHASE, 'none', { delays: [5_000] }, 'revocation'],
  ])('and never strikes is a check that is not exercised: %s', async (_name, file, faults, change, fault) => {
    expect((await simulated(file, faults, 50, change)).missed).toEqual([fault]);
  });

  test('strikes in a saga, and one run is too few to show them all', async () => {
    expect((await simulated(ORDER, 'restarts', 60)).missed).toEqual([]);
    expect((await simulated(ORDER, 'restarts', 1)).missed).not.toEqual([]);
  });
});

test('a block that an earlier release stored has no counts, so their sum says nothing about faults', () => {
  const { system, act, scenarios } = simulationInputFrom(PURCHASE, { draft: 'reference', faults: 'none' });
  const block = new Campaign(system, { act, scenarios, seed: '1' }).block(0, 5, false);
  const { struck, ...old } = blockValue(block) as BlockResult;
  const read = readBlock(old, { from: 0, runs: 5, wantHashes: false }) as BlockResult;
  expect(addBlocks(block, block).struck).toEqual(struck?.map((count) => 2 * count));
  expect(addBlocks(block, read)).toMatchObject({ runs: 10, struck: undefined });
});
