/** A yes to a prepare is a promise: for a resource, for actions, and for the same file as hooks. */
import { describe, expect, test } from 'vitest';
import { testEffects } from '../../../../extras/effects/library/test-effects.ts';
import { decideGate, EMPTY_BASELINE, policyOf } from '../../../../reports/index.ts';
import { runConformance } from '../../../../runs/library/conformance.ts';
import { failedIn, reasonIn, tester } from '../tested.ts';
import { HERE, reported } from './files.ts';

const { tested, written } = tester();
const RULE = 'EFFECT-PROMISE.stock';
const WAITS = { only: 'time-passes,rival,together,repeat', jobs: 1, failFast: true };

const asResource = (env: object, hold?: string) => ({
  ...reported('tcc'),
  cwd: HERE,
  env: { DATA: '{dir}', ...env },
  services: { warehouse: { run: 'node participant.mjs', port: 'env:PORT', expires: hold && { hold } } },
});

function asActions(env: object, hold?: string) {
  const { effects, ...file } = asResource(env, hold);
  const { prepare, commit, list } = Object(effects.stock);
  const actions = { try: { ...prepare, holds: 'stock' }, confirm: { ...commit, after: 'try', makes: 'stock' } };
  return { ...file, actions, books: { stock: list } };
}

describe.each([
  ['a resource', asResource],
  ['actions', asActions],
])('as %s', (_, fileOf) => {
  test.each([
    ['a timer whose refusal is a 409', { TIMER_MINUTES: '5', REFUSAL: '409' }, undefined],
    ['a 409 for an old reservation that stays open', { STALE_MINUTES: '1', REFUSAL: '409' }, undefined],
    ['a timer that is shorter than expires.hold', { TIMER_MINUTES: '10' }, '15m'],
    ['a timer of 15 minutes, in a file without a clock', { TIMER_MINUTES: '15' }, undefined],
    ['a release by the next order', { SWEEP_MINUTES: '1' }, undefined],
  ])('%s fails', async (_, env, hold) => {
    const { result, text } = await tested(fileOf(env, hold), WAITS);
    expect([failedIn(result), reasonIn(result, RULE)], text).toEqual([[RULE], 'promise/expired']);
  });

  test('a timer that keeps expires.hold passes, also under a longer clock', async () => {
    const { exitCode, text } = await tested({ ...fileOf({ TIMER_MINUTES: '5' }, '5m'), clock: '1h' }, WAITS);
    expect(exitCode, text).toBe(0);
  });

  test.each(['422', '409'])('a reservation that a restart forgets fails, with a %s', async (REFUSAL) => {
    const { result, text } = await tested(fileOf({ IN_MEMORY: '1', REFUSAL }), { only: 'restart', jobs: 1 });
    expect(reasonIn(result, RULE), text).toBe('promise/forgotten');
  });
});

test.each([
  ['wrong', 1],
  ['right', 0],
] as const)('the %s participant gets the same verdict as hooks', async (twin, exitCode) => {
  const file = reported('tcc', twin);
  const asHooks = await runConformance('sink', `hooks:${written(file)}`, { cases: ['hooks-time'] });
  const asEffects = await tested(file, WAITS);
  expect([asHooks.exitCode, asEffects.exitCode], `${asHooks.text}\n${asEffects.text}`).toEqual([exitCode, exitCode]);
});

test.each(['422', '409'])('a commit may get a %s if the provider declines, but not for its error', async (REFUSAL) => {
  function withBank(env: object) {
    const file = asResource({ ...env, REFUSAL });
    const services = { ...file.services, bank: { env: 'BANK_URL', key: 'header:Idempotency-Key' } };
    const effects = { ...file.effects, charge: { at: 'bank', do: 'POST /charges' } };
    return tested({ ...file, services, effects }, { only: 'refused,error-before,down', jobs: 1 });
  }
  const [wrong, right] = [await withBank({ GIVES_UP: '1' }), await withBank({})];
  expect(reasonIn(wrong.result, RULE), wrong.text).toBe('promise/refused');
  expect(right.exitCode, right.text).toBe(0);
});

test('a policy refuses a new or a shorter expires.hold', async () => {
  async function recordWith(hold?: string) {
    const path = written(asResource({}, hold), 'gated.effects.json');
    const { record } = await testEffects(path, { only: 'opposite', depth: 1, jobs: 1, yesSandbox: true });
    return record ?? expect.unreachable();
  }
  const shorter = { path: 'now', record: await recordWith('1m'), changed: [], absent: [] };
  for (const before of [await recordWith(), await recordWith('15m')]) {
    const { reasons } = decideGate(policyOf([before]), EMPTY_BASELINE, [shorter], '2027-01-01');
    expect(reasons).toContainEqual(
      expect.objectContaining({ answer: 'no', why: expect.stringContaining('expires.hold') }),
    );
  }
});
