/** A pass covers what it claims, and a report says what it does not cover. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { ConformanceResult } from '../../../properties/results/result.ts';
import { seatWithInvariant } from './small-programs.ts';
import { CHARGE, failedIn, flat, HEAD, PROGRAMS, script, tester } from './tested.ts';

const { tested, folder } = tester();
const verdictOf = ({ cases }: ConformanceResult, id: string) => cases.find((each) => each.id === id)?.verdict;

describe('an effect whose calls got no fault', () => {
  const onlyRecoverCharges = script('', { run: 'true', recover: CHARGE, without: [] });

  test('is not judged, and the report says what to change', async () => {
    const { exitCode, result, text } = await tested(onlyRecoverCharges);
    expect(exitCode, text).toBe(2);
    expect(verdictOf(result, 'SAGA-DOUBLE.charge')).toMatchObject({
      verdict: 'could not run',
      why: expect.stringMatching(/made by charge\.do, which got no fault: only "recover"/),
    });
  });

  test('gets only a note if the user has excluded those faults', async () => {
    const { exitCode, result, text } = await tested(onlyRecoverCharges, { only: 'kill-at-exit' });
    expect(exitCode, text).toBe(0);
    expect(result.unseen).toContainEqual(expect.stringMatching(/^faults at charge\.do, .* left out$/));
  });
});

test('a file with only an invariant is told that no write of its record got a fault', async () => {
  const { exitCode, result, text } = await tested(seatWithInvariant('checks'), { only: 'repeat' });
  expect(exitCode, text).toBe(0);
  expect(result.unseen).toContainEqual(expect.stringContaining('the writes that make the record of one-holder'));
});

test('a limit for two customers is not passed if the second is never sent', async () => {
  const { exitCode, result, text } = await tested(
    {
      ...seatWithInvariant('checks'),
      given: [{ call: 'POST /holds/{order}' }],
      actions: { buy: { call: 'POST /buy/{order}', atMost: 1 } },
    },
    { only: 'followed,repeat' },
  );
  expect([exitCode, verdictOf(result, 'EFFECT-OVERSOLD.buy')?.verdict], text).toEqual([0, 'not applicable']);
});

test('a program that outlasts an outage is warned that it never gave up, also on the page', async () => {
  const html = join(folder, 'report.html');
  const file = script('', { run: `until ${CHARGE}; do :; done`, without: [], limits: { outageTries: 3 } });
  const { exitCode, result, text } = await tested(file, { only: 'down', html });
  expect([exitCode, verdictOf(result, 'SAGA-LEAK.charge')?.verdict], text).toEqual([0, 'not applicable']);
  expect(result.oddities).toEqual([expect.stringMatching(/limits\.outageTries \(3\).* never gave up/)]);
  const page = readFileSync(html, 'utf8');
  expect(page).toMatch(/<li>not tested: the program retried charge\.do until/);
  expect(page).toContain('<b>Tried:</b> 1 schedule with faults');
});

test.each([
  [{}, 2],
  [{ where: {} }, 0],
])('a book with %j, whose item names no order, gives exit code %i', async (where, expected) => {
  const actions = { cancel: { run: `echo '[{"id": 7}]' > {dir}/canceled.json` } };
  const books = { cancel: { run: 'cat {dir}/canceled.json', ...where } };
  const { exitCode, text } = await tested(
    { ...HEAD, version: 2, limits: { settleMs: 0 }, actions, books },
    { only: 'repeat' },
  );
  expect(exitCode, text).toBe(expected);
  expect(flat(text).includes(`one item of cancel was left out for lack of the order's name: say by "where"`)).toBe(
    expected === 2,
  );
});

test('a cancel that is refused promises nothing, so the job of a step may make its effect', async () => {
  const { exitCode, result, text } = await tested(
    {
      ...HEAD,
      version: 2,
      cwd: PROGRAMS,
      serve: { run: 'node jobs.mjs', port: 'env:PORT', fresh: true },
      limits: { settleMs: 50 },
      services: { shop: { env: 'SHOP_URL' } },
      effects: { order: { at: 'shop', do: 'POST /orders', same: 'job' } },
      given: [{ call: 'POST /{order}/start' }],
      actions: { cancel: { call: 'POST /{order}/cancel', undoes: 'order', failed: { status: 409 } } },
    },
    { only: 'rival' },
  );
  expect([exitCode, failedIn(result)], text).toEqual([0, []]);
});

test('"allOrNone" is not passed if its effects name their orders differently', async () => {
  const post = (path: string, name: string) => `curl -sf -d name=${name} $BANK_URL/${path}`;
  const { result, text } = await tested(
    script('', {
      run: `for n in 1 2; do ${post('charges', 'order$n')} && ${post('seats', 'booking$n')}; done; true`,
      outcome: { ended: [0] },
      without: [],
      limits: { settleMs: 0 },
      effects: {
        charge: { at: 'bank', same: 'name', do: 'POST /charges' },
        seat: { at: 'bank', same: 'name', do: 'POST /seats' },
      },
      allOrNone: ['charge', 'seat'],
    }),
    { only: 'refused' },
  );
  expect(verdictOf(result, 'EFFECT-ALL-OR-NONE'), text).toMatchObject({
    verdict: 'not applicable',
    why: expect.stringContaining('"same"'),
  });
  expect(result.oddities).toContainEqual(expect.stringContaining('"allOrNone" does not check seat'));
});
