/** A ledger without `free`, and a ledger with a scale. */
import { expect, test } from 'vitest';
import { runConformance } from '../../../../index.ts';
import { effortOf, weaknesses } from '../../../../reports/policy/effort.ts';
import { KNOWN } from '../../../known.ts';
import { processorWith } from '../processor.ts';

function tested(traits: string[], ids: string[], sizes: object = {}) {
  const { createHooks, ledger } = processorWith(...traits);
  return runConformance('hooks', createHooks, {
    ledger: { ...ledger, ...sizes },
    cases: ids.map((id) => `hooks-${id}`),
  });
}

test('a processor of cards passes, and no orders compete for its funds', KNOWN, async () => {
  const { exitCode, result, text } = await tested(['card'], ['plain', 'last-funds']);
  expect([exitCode, result.cases.at(-1)?.verdict.verdict], text).toEqual([0, 'not applicable']);
  expect(result.unseen).toContainEqual(expect.stringContaining('compete for the last funds'));
});

test('a policy notices a ledger that has lost `free`, and accepts one that has gained it', async () => {
  const effortWith = async (...traits: string[]) =>
    effortOf((await tested(traits, ['plain'])).record ?? expect.unreachable());
  const [card, wallet] = [await effortWith('card'), await effortWith()];
  expect(weaknesses({ with: ['ledger'] }, card)).toEqual(['it ran without `free` in its ledger']);
  expect([weaknesses({ with: ['ledger'] }, wallet), weaknesses(card, wallet), weaknesses(card, card)]).toEqual([
    [],
    [],
    [],
  ]);
  expect(weaknesses(card, {})).toEqual([
    expect.stringContaining('ledger.maxFunds must be at least'),
    expect.stringContaining('ledger.pastOrders must be at least'),
    'it ran without a loss of power, a ledger of held and paid',
  ]);
});

test.each([500, 20])('a hall of %i seats passes', KNOWN, async (maxFunds) => {
  const { text } = await tested(['hall'], ['plain', 'last-funds', 'alike', 'balance'], { maxFunds });
  expect(text).toContain('held: 4 passed');
});

test('without its scale, the error of a hall names the field', async () => {
  const { exitCode, text } = await tested(['hall'], ['plain']);
  expect([exitCode, text]).toEqual([3, expect.stringContaining('`ledger.maxFunds`')]);
});
