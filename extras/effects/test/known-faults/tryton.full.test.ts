/** Tryton's stock module, as Debian has it, through psycopg2. `.ci/full` installs it. */
import { expect } from 'vitest';
import type { EffectsTested } from '../../../../extras/effects/library/test-effects.ts';
import { searchTest } from '../../../../test/search.ts';
import { failedIn, reasonIn } from '../tested.ts';
import { TRYTON } from './batches.ts';
import { replayerOf } from './replay.ts';

const SEARCH = { jobs: 2, failFast: true };

const { run, testReplays } = replayerOf(TRYTON);

function expectWrongStock({ result, text }: EffectsTested): void {
  const rule = 'EFFECT-INVARIANT.closed-stock-is-right';
  expect([failedIn(result), reasonIn(result, rule)], text).toEqual([[rule], 'seen/overlap']);
  expect(result.cases.find(({ id }) => id === rule)?.finding?.reproduced, text).toEqual([2, 2]);
}

/** Each job sets up a database of its own, which takes minutes. */
testReplays();

searchTest('the search finds the missing move', async () =>
  expectWrongStock(await run('today/close', 'faulty', SEARCH)),
);

searchTest('never assigns the last lamp twice', async () => {
  const { exitCode, result, text } = await run('assign', 'repaired', SEARCH);
  expect(exitCode, text).toBe(0);
  expect(result.cases.find(({ id }) => id === 'EFFECT-OVERSOLD.assign')?.verdict.verdict).toBe('passed');
});
