import { expect, test } from 'vitest';
import { runConformance } from '../../../../index.ts';
import { KNOWN } from '../../../known.ts';
import { processorWith } from '../processor.ts';
import { blamedIn } from '../run.ts';

async function tested(traits: string[], sizes: object = {}) {
  const { createHooks, ledger, holds } = processorWith(...traits);
  const run = await runConformance('hooks', createHooks, {
    ledger: { ...ledger, ...sizes },
    cases: ['hooks-plain', 'hooks-many-orders'],
  });
  return { ...run, payments: holds.filter(({ state }) => state === 'paid').length };
}

test.each(['newest', 'oldest'])('a lookup that reads only the %s page fails, with its cause', KNOWN, async (page) => {
  const { result, text } = await tested([`lookup reads the ${page} page`]);
  expect(blamedIn(result), text).toEqual(['lookUp hooks/look-up-lags']);
  expect(text.replace(/\s+/g, ' ')).toMatch(/^(?=.*110 further orders).*the first page of a list/);
});

test.each([
  [[], {}, 110],
  [['card'], {}, 110],
  [['hall'], { maxFunds: 500 }, 110],
  [['hall'], { maxFunds: 20 }, 16],
  [[], { pastOrders: 5 }, 5],
])('right hooks with %j and %j pass without a warning after %i orders', async (traits, sizes, count) => {
  const { exitCode, result, text, payments } = await tested(traits, sizes);
  const ofOtherOrders = 5;
  expect([exitCode, result.oddities, payments], text).toEqual([0, [], count + ofOtherOrders]);
});

test.each([
  ['50 orders a day', 'reserve answers refused'],
  ['ledger reads one page', 'reads only one page'],
])('the trait "%s" only warns', async (trait, warning) => {
  const { exitCode, result, text } = await tested([trait]);
  expect([exitCode, result.oddities], text).toEqual([0, [expect.stringContaining(warning)]]);
});

test('without past orders the case is skipped, and the gap is named', async () => {
  const { result } = await tested([], { pastOrders: 0 });
  expect(result.cases.at(-1)?.verdict.verdict).toBe('not applicable');
  expect(result.unseen).toContainEqual(expect.stringContaining('`ledger.pastOrders: 110`'));
});
