/** The demonstration under the search. `SYSTEM_PAGES` is a folder for the pages. */
import { copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { GENERATOR } from '../../../../../extras/production/conformance/system/generator.ts';
import type { ConformanceResult } from '../../../../../properties/results/result.ts';
import { runConformance } from '../../../../../runs/library/conformance.ts';
import { folder } from '../../../../../test/bin/folder.ts';
import { searchRows, seedOr, sizeOf } from '../../../../../test/search.ts';
import { demoFile, leftRunning } from './systems.ts';

const { finality, path, written, remove } = folder();
afterAll(remove);
afterEach(() => expect(leftRunning()).toEqual([]));

const RUNS = sizeOf({ sample: 20, whole: 200 });

/** It takes minutes on an idle machine. */
const LONG = { timeout: 1_800_000 };

test(`the demonstration holds under ${RUNS} schedules, with PostgreSQL killed in mid-commit`, LONG, async () => {
  const caseOf = vi.spyOn(GENERATOR, 'caseOf');
  const { ok, result, text } = await runConformance('system', 'builtin:postgres', {
    searchOnly: true,
    runs: RUNS,
    seed: String(seedOr(1)),
    jobs: 3,
  });
  const struck = caseOf.mock.calls.flatMap(([, { injected }]) => injected.map(({ at, fault }) => `${fault} at ${at}`));
  caseOf.mockRestore();
  const inMidCommit = struck.filter((each) => /^store-killed-(during|after) .*(COMMIT PREPARED|INSERT)/.test(each));
  process.stdout.write(`${struck.length} faults struck; in mid-commit: ${inMidCommit.join(', ')}\n`);
  expect([ok, result.random?.runs], text).toEqual([true, RUNS]);
  expect(inMidCommit).not.toEqual([]);
});

/**
 * As `builtin:reference+releasesByTimer`, with longer reservations. A busy machine can take the demonstration's one second for a composite,
 * which then splits without any fault, or aborts before its fault.
 */
function plantedFile(): string {
  const file = JSON.parse(readFileSync(demoFile('node'), 'utf8'));
  file.sinks.hotel.run += ' --release-on-timer';
  return written('planted.system.json', JSON.stringify({ ...file, limits: { ttlMs: 3_000 } }));
}

test.each(['one', ...searchRows(['two', 'three'])])(
  'the planted split is found from seed %s, shrunk, drawn and replayed',
  (seed) => {
    const search = ['--search-only', '--runs', '60', '--seed', seed, '--jobs', '2', '--max-failures', '2'];
    const run = finality(['test', 'system', plantedFile(), ...search, '--json', '--html', 'split.html']);
    const { random }: ConformanceResult = JSON.parse(run.out);
    const split = random?.found.find(({ breaks }) => breaks?.includes('CEF-THM-T1'));
    process.stdout.write(`seed ${seed}: schedule ${split?.run}, shrunk to ${JSON.stringify(split?.faults)}\n`);
    /** The shortest: without a fault the act closes, and one that keeps COMMIT from the hotel until its timer splits it. */
    expect([run.code, split]).toMatchObject([1, { isReproduced: true, scenario: { composites: [{}] }, faults: [{}] }]);
    expect(readFileSync(join(path, 'split.html'), 'utf8')).toMatch(/<figure data-timeline.*POSTS/s);
    if (process.env.SYSTEM_PAGES)
      copyFileSync(join(path, 'split.html'), join(process.env.SYSTEM_PAGES, `${seed}.html`));
    const again = finality(['replay', split?.id ?? '']);
    expect([again.code, again.out]).toEqual([1, expect.stringContaining('CEF-THM-T1')]);
  },
);
