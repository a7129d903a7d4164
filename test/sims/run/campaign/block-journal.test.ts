import { describe, expect, it } from 'vitest';
import { inThisThread } from '../../../../runs/workers/jobs.ts';
import { MAIN_SCENARIOS } from '../../../../sims/composite/built-in-scenarios.ts';
import { blockValue, journaled, readBlock } from '../../../../sims/run/campaign/block-journal.ts';
import { Campaign, scenarioOf } from '../../../../sims/run/campaign/campaign.ts';
import { rerunSchedule } from '../../../../sims/run/failures/corpus.ts';
import { strictAct } from '../../act-fixture.ts';
import { composite } from '../../fixture.ts';

const plan = { act: strictAct(), scenarios: MAIN_SCENARIOS, seed: 'journal' };
const system = composite('reference+M-17');
const job = { kind: 'block', draft: system.name, plan, from: 0, runs: 400, wantHashes: true } as const;
const block = new Campaign(system, plan).block(0, 400, true);
const kept = JSON.parse(JSON.stringify(blockValue(block)));

describe('what is kept of a block', () => {
  it('is read back whole, with everything that a violating run needs to be played again', () => {
    expect(block.failing.length).toBeGreaterThan(10);
    expect(readBlock(kept, job)).toEqual(block);
  });

  it('is nothing where it is of another block, or not a block', () => {
    for (const other of [
      { ...kept, from: 400 },
      { ...kept, runs: 399 },
      { ...kept, hashes: '' },
      { ...kept, violations: ['none'] },
      null,
      1,
    ])
      expect(readBlock(other, job)).toBeUndefined();
  });

  it('is not done again, and what does not fit is', async () => {
    const done: string[] = [];
    const known = new Map<string, unknown>();
    const journal = {
      recalled: (key: string) => known.get(key),
      keep: (key: string, value: unknown) => {
        done.push(key);
        known.set(key, JSON.parse(JSON.stringify(value)));
      },
    };
    const runner = journaled(inThisThread(), journal);
    expect([await runner.do(job), await runner.do(job)]).toEqual([block, block]);
    expect(done).toHaveLength(1);
    known.set(done[0] ?? '', { nonsense: true });
    expect(await runner.do(job)).toEqual(block);
    expect(done).toHaveLength(2);
  });
});

describe('a corpus', () => {
  const property = 'T1' as const;
  const failing = block.failing.find((each) => each.property === property);
  if (failing === undefined) throw new Error('M-17 violates T1 in 400 runs');
  const { run, tape } = failing;
  const schedule = {
    id: 'T1-0123456789',
    property,
    act: plan.act,
    scenario: scenarioOf(plan, run),
    tape: Object.fromEntries(Object.entries(tape).map(([site, values]) => [site, [...values]])),
  };

  it('fails while the rule is broken, with its schedule, and holds once it is back', () => {
    const again = rerunSchedule(system, schedule);
    expect(again.failure).toMatchObject({
      id: schedule.id,
      property,
      replay: `finality replay ${schedule.id} --draft reference+M-17`,
    });
    expect(rerunSchedule(composite(), schedule).failure).toBeNull();
  });
});
