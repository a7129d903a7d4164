/** Replays each caught fault of `test/corpus/hooks/packages` by its recorded case, and runs a sample of the right designs. */

import { readFileSync } from 'node:fs';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { runConformance } from '../../../runs/library/conformance.ts';
import type { ConformanceOptions } from '../../../runs/library/conformance-plan.ts';
import { inCorpus } from '../../corpus.ts';
import { installIn } from '../../installed.ts';
import { KNOWN } from '../../known.ts';
import { sampleOf } from '../../search.ts';
import { fixAfter } from '../../sentences.ts';
import { isLeftOut } from '../left-out.ts';
import { expectPinnedVerdict } from './pinned-verdicts.ts';
import { testWithoutStories } from './without-stories.ts';

const BATCH = 'hooks/packages';
const read = (file: string) => JSON.parse(readFileSync(inCorpus(`${BATCH}/${file}`), 'utf8'));
const namesOf = (programs: readonly { stack: string; variant: string }[]) =>
  programs.map(({ stack, variant }) => `${stack}/${variant}`);

const plan = read('plan.json');
const caughtBy: Record<string, string> = read('caught-by.json');
const usedStacks = new Set<{ close?: () => unknown }>();

beforeAll(() => installIn(inCorpus(BATCH)));
afterEach(() => void vi.unstubAllEnvs());
afterAll(() => Promise.all([...usedStacks].map(({ close }) => close?.())));

async function testProgram(name: string, options: ConformanceOptions = {}) {
  const [folder, variant] = name.split('/');
  const stack = await import(inCorpus(`${BATCH}/${folder}/suite.js`));
  usedStacks.add(stack);
  vi.stubEnv('VARIANT', variant);
  return runConformance('hooks', stack.createHooks, { ...stack.options, ...options });
}

const replay = (name: string) =>
  testProgram(name, { cases: [caughtBy[name] ?? expect.unreachable('no case is recorded')], maxFailures: 1 });

for (const name of namesOf(plan.bugs).filter((each) => !isLeftOut(BATCH, each)))
  test(`${BATCH}/${name} is caught by ${caughtBy[name]}`, KNOWN, async () => {
    expectPinnedVerdict('packages', name, await replay(name));
  });

testWithoutStories('packages', caughtBy, testProgram);

test('a reserve that refuses and keeps a part of its seats is told to undo its writes', async () => {
  const { text } = await replay('seats/partial-hold-kept');
  const facts = { hook: 'reserve', response: 'refused' };
  expect(text).toMatch(fixAfter('hooks/wrong-balance', { after: 'plain call', response: 'refused' }, facts));
});

test('a post that debits outside its transaction is told to make one step of its writes', async () => {
  const { text } = await replay('wallet/debit-outside-transaction');
  expect(text).toMatch(fixAfter('hooks/wrong-balance', { after: 'kill', at: 'store' }, { interrupted: 'post' }));
});

test.each(sampleOf(namesOf(plan.right), 3, 2))('%s passes the default run', async (name) => {
  /** The services of `cards` and `seats` are test doubles, which keep their books in memory. */
  const { ok, text } = await testProgram(name, { acceptWarnings: ['service-not-killed', 'currency-ignored'] });
  expect(ok, text).toBe(true);
});
