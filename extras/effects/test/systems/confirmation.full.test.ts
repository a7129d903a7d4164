/** A search runs on one system, confirms each cause on one new start, and reports all that it has seen. */
import { randomUUID } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { type EffectsOptions, testEffects } from '../../../../extras/effects/library/test-effects.ts';
import { NOTICES } from '../../../../runs/notices.ts';
import { folder as commandFolder } from '../../../../test/bin/folder.ts';
import { failedIn, flat, reasonIn, script, tester, unfenced } from '../tested.ts';
import { repaired, shopAndWallet } from './systems.ts';

const { tested, written, folder } = tester();
const MONEY = 'EFFECT-INVARIANT.money';

async function searched(env: object, options: EffectsOptions = {}) {
  const STARTS = join(folder, randomUUID());
  const file = unfenced(shopAndWallet('retries', { env: { ...env, STARTS } }));
  const outcome = await tested(file, { jobs: 1, failOnWarnings: true, only: 'reply-lost,request-lost', ...options });
  const money = outcome.result.cases.find(({ id }) => id === MONEY);
  return { ...outcome, text: flat(outcome.text), money, starts: readFileSync(STARTS).length };
}

test('one bug in two schedules costs one further start', async () => {
  const { exitCode, starts, money, text } = await searched({});
  expect([exitCode, starts], text).toEqual([1, 2]);
  expect(money?.finding).toMatchObject({ schedules: 2, reproduced: [2, 2] });
});

test('a bug without faults costs one further start, however many actions there are', async () => {
  const STARTS = join(folder, randomUUID());
  const file = shopAndWallet('retries', { env: { STARTS } });
  const actions = { ...file.actions, debit: { at: 'wallet', call: 'POST /debit/{order}' } };
  const { result, text } = await tested(unfenced({ ...file, actions }), { jobs: 1 });
  expect([failedIn(result), readFileSync(STARTS).length], text).toEqual([[MONEY], 3]);
});

test.each([
  ['its text', ''],
  ['its digest', '1'],
])('a right system that calls a script by %s is started once', async (_, BY_DIGEST) => {
  const { exitCode, starts, result, text } = await searched({ FIXED: '1', BY_DIGEST });
  expect([exitCode, starts, result.search?.levels[1]?.ran, result.oddities], text).toEqual([0, 1, 6, []]);
});

describe('a failure that does not repeat is a warning', () => {
  test.each([
    ['the run without faults', '1', 'no fault', 3],
    ['a schedule', '3', 'reply-lost at', 2],
  ])('with its run, if it was in %s', async (_, LOSES, schedule, expectedStarts) => {
    const { exitCode, starts, money, text } = await searched({ FIXED: '1', LOSES });
    expect([exitCode, starts], text).toEqual([2, expectedStarts]);
    expect(text).toMatch(new RegExp(`Warning a run failed once.* with ${schedule}.*sum money`));
    expect(money?.schedule.map((step) => step.text).join()).toContain('POST /debit');
  });

  test('also if it was in an order between two schedules', async () => {
    const { exitCode, starts, text } = await searched({ FIXED: '1', LOSES: '2' });
    expect([exitCode, starts], text).toEqual([2, 1]);
    expect(text).toMatch(/Warning an order without faults failed once.*sum money/);
  });
});

test('harm that is done to every order but the first is a warning', async () => {
  const { exitCode, text } = await searched({ FIXED: '1', BOOKS_ONCE: '1' }, { only: 'reply-lost' });
  expect(exitCode, text).toBe(2);
  expect(text).toMatch(/Warning orders without faults failed once the system had served others.*sum money/);
});

test.each([1, 2])('a failure that only shard %d has seen and confirmed fails the merge', async (unlucky) => {
  const { path, finality, remove } = commandFolder();
  onTestFinished(remove);
  const file = written(script(`if [ -e ${path}/unlucky ]; then curl -sf -d order={order} $BANK_URL/charges; fi`));
  const runShard = (index: number) =>
    testEffects(file, { depth: 1, jobs: 1, yesSandbox: true, shard: `${index}/2`, events: `${path}/${index}.ndjson` });
  await runShard(3 - unlucky);
  writeFileSync(`${path}/unlucky`, '');
  await runShard(unlucky);
  const { code, out, err } = finality(['runs', 'merge', '1.ndjson', '2.ndjson']);
  expect([code, out + err]).toEqual([1, expect.stringContaining('charge took effect twice')]);
});

test('an interruption reports the failure that was being confirmed', async () => {
  const end = new AbortController();
  const interrupt = (text: unknown) => String(text).startsWith('found:') && end.abort();
  NOTICES.subscribe(interrupt);
  onTestFinished(() => void NOTICES.unsubscribe(interrupt));
  const { exitCode, money, text } = await searched({}, { signal: end.signal });
  expect([exitCode, money?.verdict.verdict], text).toEqual([130, 'could not run']);
  expect(text).toMatch(/a run failed with reply-lost.*sum money.*not confirmed, since the run was interrupted/);
});

describe('a system that serves no order after a fault', () => {
  const options = { jobs: 1, only: 'request-lost' };

  test.each([
    ['its action', {}],
    ['a step before it', { given: [{ at: 'wallet', call: 'POST /accounts' }] }],
  ])('fails with its last error at %s, also in a replay', async (_, changes) => {
    const file = shopAndWallet('stays-down', changes);
    const { result, text, schedules } = await tested(file, options);
    expect([failedIn(result), reasonIn(result, 'EFFECT-WORKS')], text).toEqual([['EFFECT-WORKS'], 'edge/stays-down']);
    expect(flat(text)).toMatch(/after this fault, the next order fails.*Connection is closed\. \(wallet\)/);
    expect(flat(text)).toMatch(/wallet SET balance.*lost.*begins a new order.*Cause/);
    const schedule = written(schedules[0]?.schedule ?? {});
    expect((await tested(file, { schedule })).text).toContain('STILL FAILS');
    expect((await tested(repaired(file), { schedule })).text).toContain('FIXED');
  });

  test.each(['0', '300000'])('passes if it connects again after %s ms', async (PAUSE_MS) => {
    const { exitCode, text } = await tested(repaired(shopAndWallet('stays-down', { env: { PAUSE_MS } })), options);
    expect(exitCode, text).toBe(0);
    expect(text).not.toMatch(/Warning|failed once/);
  });
});
