/** Replays each caught fault of `test/corpus/hooks/queues` by its recorded case. A right design takes minutes, so only the search runs those. */

import { readFileSync } from 'node:fs';
import { afterEach, beforeAll, expect, test, vi } from 'vitest';
import { runConformance } from '../../../runs/library/conformance.ts';
import type { ConformanceOptions } from '../../../runs/library/conformance-plan.ts';
import { inCorpus } from '../../corpus.ts';
import { installIn } from '../../installed.ts';
import { KNOWN } from '../../known.ts';
import { searchRows } from '../../search.ts';
import { expectPinnedVerdict } from './pinned-verdicts.ts';
import { blamedIn } from './run.ts';
import { testWithoutStories } from './without-stories.ts';

const BATCH = 'hooks/queues';
const RIGHT_DESIGN_MS = 3_600_000;
const read = (file: string) => JSON.parse(readFileSync(inCorpus(`${BATCH}/${file}`), 'utf8'));

const plan: Record<string, { folder: string; isRight: boolean }> = read('plan.json');
const caughtBy: Record<string, string> = read('caught-by.json');
const root = process.cwd();

beforeAll(() => installIn(inCorpus(BATCH)));
afterEach(() => {
  vi.unstubAllEnvs();
  process.chdir(root);
});

/**
 * Each program has its own `setup`, and so its own stores. The designs keep their accounts in different tables, so the sweep of one would
 * throw at a hold that another has left.
 */
async function testProgram(name: string, options: ConformanceOptions = {}) {
  const folder = inCorpus(`${BATCH}/${plan[name]?.folder}`);
  const suite = await import(`${folder}/suite.js`);
  vi.stubEnv('VARIANT', name);
  process.chdir(folder);
  const { books, queue } = suite.options.database;
  const database = {
    books: { ...books, setup: `VARIANT=${name} ${books.setup}` },
    queue: { ...queue, setup: `true ${name}` },
  };
  return runConformance('hooks', suite.createHooks, { ...suite.options, database, ...options });
}

for (const [name, id] of Object.entries(caughtBy))
  test(`${BATCH}/${name} is caught by ${id}`, KNOWN, async () => {
    const run = await testProgram(name, { cases: [...new Set(['hooks-plain', id])], maxFailures: 1 });
    expectPinnedVerdict('queues', name, run);
  });

testWithoutStories('queues', caughtBy, testProgram);

/** A skip leaves the next sweep of BullMQ in Redis, where it is due long after the real time. */
test(
  'a sweep of a queue runs in hooks-time also after earlier cases and suites have moved the clock',
  KNOWN,
  async () => {
    for (const earlier of [['hooks-post-statements'], []]) {
      const cases = ['hooks-plain', ...earlier, 'hooks-time'];
      const { result, text } = await testProgram('node/sweep-fixed-age', { cases });
      expect(blamedIn(result), text).toEqual(['reserve hooks/hold-ends-early']);
    }
  },
);

for (const name of searchRows(Object.keys(plan).filter((each) => plan[each]?.isRight)))
  test(`${name} passes the default run`, { timeout: RIGHT_DESIGN_MS }, async () => {
    const { ok, text } = await testProgram(name, { acceptWarnings: ['currency-ignored'] });
    expect(ok, text).toBe(true);
  });
