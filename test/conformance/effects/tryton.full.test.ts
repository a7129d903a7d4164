/** Tryton's stock module, as Debian has it, through psycopg2. `.ci/full` installs it. */
import { expect, it } from 'vitest';
import { testEffects } from '../../../runs/library/effects.ts';
import { failedIn, reasonIn } from './tested.ts';

const SEARCH_MS = 1_200_000;

const searched = (name: string) =>
  testEffects(new URL(`../../../examples/tryton/${name}.effects.yaml`, import.meta.url), {
    depth: 1,
    jobs: 2,
    failFast: true,
    yesSandbox: true,
  });

it('never assigns the last lamp twice', { timeout: SEARCH_MS }, async () => {
  const { exitCode, result, text } = await searched('assign');
  expect(exitCode, text).toBe(0);
  expect(result.cases.find(({ id }) => id === 'EFFECT-OVERSOLD.assign')?.verdict.verdict).toBe('passed');
});

it('closes a period without a move that is booked at the same time', { timeout: SEARCH_MS }, async () => {
  const { result, text } = await searched('close');
  const rule = 'EFFECT-INVARIANT.closed-stock-is-right';
  expect([failedIn(result), reasonIn(result, rule)], text).toEqual([[rule], 'seen/overlap']);
  expect(result.cases.find(({ id }) => id === rule)?.finding?.reproduced, text).toEqual([3, 3]);
});
