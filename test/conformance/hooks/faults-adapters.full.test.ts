/** Replays each caught fault of `test/corpus/hooks/adapters` by its recorded case. `.ci/search` also runs the right designs. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runConformance } from '../../../runs/library/conformance.ts';
import type { ConformanceOptions } from '../../../runs/library/conformance-plan.ts';
import { inCorpus } from '../../corpus.ts';
import { KNOWN } from '../../known.ts';
import { searchTest } from '../../search.ts';
import { expectPinnedVerdict } from './pinned-verdicts.ts';
import { testWithoutStories } from './without-stories.ts';

const caughtBy: Record<string, string> = JSON.parse(readFileSync(inCorpus('hooks/adapters/caught-by.json'), 'utf8'));
const { migrate, setUp } = await import(inCorpus('hooks/adapters/stacks.mjs'));

function testProgram(name: string, options: ConformanceOptions) {
  const { hooks, ...ofProgram } = setUp(name, { kind: 'postgres', setup: migrate });
  return runConformance('hooks', hooks, { ...ofProgram, ...options });
}

test.each(Object.entries(caughtBy))('hooks/adapters/%s is caught by %s', KNOWN, async (name, id) => {
  expectPinnedVerdict('adapters', name, await testProgram(name, { cases: [id], maxFailures: 1 }));
});

testWithoutStories('adapters', caughtBy, testProgram);

/**
 * The hooks in Python do not check the header `Finality-Secret`. The service of the other two stacks is a test double, which keeps its books in memory.
 * The database of `table` belongs to its hooks.
 */
const ACCEPTED: Record<string, string[]> = {
  'python/right': ['obeys-any-caller'],
  'http/right': ['service-not-killed'],
  'table/right': ['service-not-killed', 'needs-one-replica'],
};

for (const name of ['python/right', 'redis/right', 'redis/right-watch', 'http/right', 'table/right'])
  searchTest(`${name} passes the default run`, async () => {
    const acceptWarnings = ['currency-ignored', ...(ACCEPTED[name] ?? [])];
    const { ok, text } = await testProgram(name, { acceptWarnings });
    expect(ok, text).toBe(true);
  });
