/** What is wrong when the program has come to rest stays wrong, although the time at the end of a run lets it expire. */
import { describe, expect, test } from 'vitest';
import { seatWithBook, seatWithInvariant } from '../small-programs.ts';
import { failedIn, flat, HEAD, reasonIn, tester } from '../tested.ts';

const { tested } = tester();
const clock = '10m';

test.each([
  ['EFFECT-INVARIANT.one-holder', seatWithInvariant],
  ['SAGA-DOUBLE.seat', seatWithBook],
])('a second hold that expires breaks %s', async (label, fileOf) => {
  const { result, text } = await tested({ ...fileOf('overbooks'), clock }, { only: 'repeat' });
  expect(failedIn(result), text).toEqual([label]);
});

test('"recover" may repair an invariant first, as it may without a clock', async () => {
  const recover = 'curl -sf http://127.0.0.1:{port}/repair';
  const { exitCode, text } = await tested({ ...seatWithInvariant('overbooks'), clock, recover }, { only: 'repeat' });
  expect(exitCode, text).toBe(0);
});

describe('an invariant that only the expiry of a hold makes true', () => {
  const testedWith = (seconds: number, more = {}) => {
    const always = { 'nothing-held': { run: `echo $(( $(cat {dir}/since) + ${seconds} > $(date +%s) ))`, ...more } };
    const actions = { hold: { run: 'date +%s > {dir}/since; true {order}' } };
    const file = { ...HEAD, version: 2, clock, limits: { settleMs: 50 }, actions, always };
    return tested(file, { only: 'repeat' });
  };

  test('fails, and the fix names "eventually"', async () => {
    const { result, text } = await testedWith(300);
    expect(failedIn(result), text).toEqual(['EFFECT-INVARIANT.nothing-held']);
    expect(flat(text)).toContain('give it "eventually": true');
  });

  test('passes with "eventually"', async () => {
    const { exitCode, text } = await testedWith(300, { eventually: true });
    expect(exitCode, text).toBe(0);
  });

  test('fails with "eventually" too if the hold outlasts the clock', async () => {
    const { result, text } = await testedWith(86_400, { eventually: true });
    expect(failedIn(result), text).toEqual(['EFFECT-INVARIANT.nothing-held']);
    expect(flat(text)).not.toContain('give it "eventually"');
  });
});

test("a second row that expires in a script's own store breaks SAGA-DOUBLE", async () => {
  /** Each start adds a row. The first is kept, and the others lapse after five minutes. */
  const run = 'date +%s >> {dir}/rows';
  const list = {
    run: `awk -v now="$(date +%s)" 'NR == 1 || now - $1 < 300 { print "row" }' {dir}/rows`,
    count: 'row',
  };
  const file = { ...HEAD, version: 2, clock, run, limits: { settleMs: 50 }, effects: { seat: { list } } };
  const { result, text } = await tested(file, { only: 'kill-at-exit' });
  expect(failedIn(result), text).toEqual(['SAGA-DOUBLE.seat']);
  expect(text).toContain('has 2 seat');
});

test('a script that keeps one row stays right', async () => {
  const list = { run: 'cat {dir}/rows', count: 'row' };
  const file = { ...HEAD, version: 2, clock, run: 'echo row > {dir}/rows', effects: { seat: { list } } };
  const { exitCode, result, text } = await tested(file, { only: 'kill-at-exit' });
  expect([exitCode, result.oddities], text).toEqual([0, []]);
});

test('a second hold that expires at its provider breaks SAGA-DOUBLE', async () => {
  const hold = 'curl -sf -d order={order} $BANK_URL/holds';
  const file = {
    ...HEAD,
    version: 2,
    clock,
    run: `id=$({ ${hold} || ${hold}; } | grep -o 'charge_[[:alnum:]_]*' | head -1); curl -sf --retry 1 --retry-all-errors -X POST $BANK_URL/holds/$id/capture`,
    limits: { settleMs: 50 },
    services: { bank: { env: 'BANK_URL', expires: { hold: '5m' } } },
    effects: {
      charge: {
        at: 'bank',
        prepare: 'POST /holds',
        commit: 'POST /holds/:id/capture',
        abort: 'POST /holds/:id/void',
        answer: { id: '{id}' },
      },
    },
  };
  const { result, text } = await tested(file, { only: 'reply-lost' });
  expect(failedIn(result), text).toContain('SAGA-DOUBLE.charge');
  expect(reasonIn(result, 'SAGA-DOUBLE.charge'), text).toBe('twice/no-lookup');
});

const rows = { run: 'cat {dir}/rows', count: 'row' };

test.each([
  ['a script', { run: 'touch {dir}/asked', effects: { seat: { list: rows } } }],
  [
    'an action',
    { actions: { book: { run: 'touch {dir}/asked; true {order}', makes: 'seat' } }, books: { seat: rows } },
  ],
])('the record of %s may be unreadable until a timer has written it', async (_, members) => {
  const worker = 'until [ -e {dir}/asked ]; do sleep 1; done; sleep 120; echo row > {dir}/rows; sleep infinity';
  const file = { ...HEAD, version: 2, clock, worker, limits: { settleMs: 50 }, ...members };
  const { exitCode, result, text } = await tested(file, { only: 'repeat,kill-at-exit' });
  expect(exitCode, text).toBe(0);
  expect(result.search?.time?.mode).toBe('virtual');
});
