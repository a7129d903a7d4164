/** Systems of one's own in `finality explore`: the way to a violation, and failures that are saved and opened. */

import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { openSavedFailure } from '../../../../bin/commands/explore/opened-failure.ts';
import { ExplorationServer } from '../../../../bin/commands/explore/server.ts';
import unfenced from '../../../../examples/systems/lease-unfenced.ts';
import inMemory from '../../../../examples/systems/quorum-log-in-memory.ts';
import partitioned from '../../../../examples/systems/three-phase-partitioned.ts';
import { twoPhase } from '../../../../examples/systems/two-phase.ts';
import { genericExploration } from '../../../../extras/own-models/commands/explore.ts';
import { loadUserSystem } from '../../../../extras/own-models/library/own-system.ts';
import { replay, simulate, verify } from '../../../../index.ts';
import { parsed } from '../../../../model/input.ts';
import { systemFrom } from '../../../../runs/inputs/recorded-system.ts';
import { systemNamed } from '../../../../runs/kinds/engines.ts';
import { GenericExplorer } from '../../../../sims/generic/explorer.ts';
import type { GenericSystem } from '../../../../sims/generic/system.ts';
import { ASSETS } from '../../../../test/reports/html/assets.ts';

const made = (system: object) => loadUserSystem('inline-system.ts', system) as GenericSystem;
const right = twoPhase(3);
const lossy = { ...right, network: { loses: true, repeats: true } };
const example = (path: string) => import(new URL(path, import.meta.url).href);
const late = (await example('../../../../test/sims/generic/timed-charge.mjs')).shop(49);
const torn = (await example('../systems/pitfalls/send-then-write.mjs')).default;
const WRONG = { hasty: twoPhase(3, 2), lossy, unfenced, partitioned, inMemory, late, torn };
const server = new ExplorationServer({ port: 0, assets: ASSETS, named: systemNamed });
let address = '';
beforeAll(async () => {
  address = await server.start();
});
afterAll(() => server.stop());

const served = (system: object): string => server.add(genericExploration(new GenericExplorer(made(system))));
const page = async (path: string): Promise<string> => (await fetch(`${address}${path}`)).text();
const link = (text: string, label: string): string =>
  new RegExp(`href="([^"]*)"[^>]*>${label}`).exec(text)?.[1]?.replaceAll('&amp;', '&') ?? '/missing';

describe('a system', () => {
  it.each([
    ['hasty', 'agree'],
    ['lossy', 'ends'],
  ] as const)('%s leads to a violation of %s, which is saved as a failure that replays', async (name, property) => {
    const first = await page(served(WRONG[name]));
    expect(first).toContain(`<b>${property}</b> can be violated in`);
    const last = await page(link(first, 'Go to the violation'));
    expect(last).toContain(`<h1>${property} is violated</h1>`);
    const failure = JSON.parse(await page(link(last, 'Save as a failure file')));
    expect((await replay(failure, { draft: WRONG[name] })).result).toMatchObject({
      verdict: 'STILL FAILS',
      property,
    });
    expect((await replay(failure, { draft: right })).result.verdict).toBe('FIXED');
  });

  it('marks the step that misses a deadline', () => {
    const next = new GenericExplorer(made(late)).at([])?.next ?? [];
    expect(next.filter(({ violates }) => violates.includes('ends'))).toMatchObject([
      { step: 'the deadline of ends passes' },
    ]);
  });

  it('has a card for each party, with its state and context, and no violation ahead if it is right', async () => {
    const first = await page(served(right));
    expect(first.match(/class="party"/g)).toHaveLength(4);
    expect(first).toMatch(/collecting.{0,40}needed: 3/);
    expect(first).toContain('No step violates a property in the');
  });
});

describe('a failure opens at its violation', () => {
  it.each(Object.entries(WRONG))('of sim and of verify: %s', async (_, system) => {
    const found = [
      await simulate(system, { runs: system === late ? 3 : 2_000, workers: 1 }),
      await verify(system, { maxStates: 30_000 }),
    ];
    for (const { failures } of found) {
      expect(failures.length).toBeGreaterThan(0);
      for (const failure of failures) {
        const opened = await openSavedFailure(failure, () => parsed(systemFrom('inline-system.ts', 'system', system)));
        if (!opened.ok) throw new Error(opened.problems[0]?.reason);
        const { exploration, taken, origin } = opened.value;
        expect(origin).toBe(`This is the failure ${failure.id}.`);
        expect(exploration.placeAfter(taken)?.violated).toContain(failure.property);
      }
    }
  });
});
