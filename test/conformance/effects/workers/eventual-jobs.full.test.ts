/** A queued job of which the file says at most that it is done `eventually`. It claims no effect and no book. */
import { describe, expect, test } from 'vitest';
import type { EffectsFile } from '../../../../conformance/roles/index.ts';
import { failedIn, HEAD, tester } from '../tested.ts';
import { PROGRAMS } from './files.ts';
import { played } from './played.ts';

const { tested } = tester();

const ORDER = { call: 'POST /order/{order}', pending: { status: 202 } };
const SHIP = { call: 'POST /ship/{order}', after: 'order' };
const RESERVE = { call: 'POST /reserve/{order}' };
const COLLECT = { call: 'POST /collect/{order}', after: 'reserve' };
const TABLES = [
  'create table orders(id text primary key, state text)',
  'create table picks(id text)',
  'create table reservations(id text)',
  'create table workers as select now() as seen',
];
const PICKED_ONCE = { sql: 'select id from picks group by id having count(*) > 1' };
const NO_STRAY_PICK = { 'no-stray-pick': { sql: 'select id from picks where id not in (select id from orders)' } };

const stock = (STYLE: 'right' | 'wrong', actions: NonNullable<EffectsFile['actions']>): EffectsFile => ({
  ...HEAD,
  version: 2,
  cwd: PROGRAMS,
  clock: '10m',
  env: { STYLE },
  serve: { run: 'python3 -B stock.py', port: 'env:PORT' },
  worker: 'python3 -B stock.py work',
  database: {
    kind: 'postgres',
    env: 'DATABASE_URL',
    setup: `psql {database.url} -c '${TABLES.join('; ')}'`,
  },
  effects: {},
  actions,
  always: {
    'picked-once': PICKED_ONCE,
    'nothing-stuck': { sql: "select id from orders where state = 'queued'", eventually: true },
  },
});

test('the next action waits for the job', async () => {
  const file = stock('right', { order: ORDER, ship: SHIP });
  const { exitCode, text } = await tested(file, { only: 'repeat', depth: 1 });
  expect(exitCode, text).toBe(0);
});

test("the job's statements get faults", async () => {
  const { result, text } = await tested(stock('wrong', { order: ORDER }), { only: 'kill-after', depth: 1 });
  expect(failedIn(result), text).toEqual(['EFFECT-INVARIANT.picked-once']);
});

test('a pass says so if the job began too late for any fault, and only then', async () => {
  const notSeenBy = async (file: EffectsFile) => {
    const { exitCode, text, result } = await tested(file, { only: 'repeat', depth: 1 });
    expect(exitCode, text).toBe(0);
    return result.unseen;
  };
  const announced = stock('right', { order: ORDER });
  const unannounced = { ...stock('right', { order: { call: ORDER.call } }), env: { STYLE: 'right', STATUS: '200' } };
  expect((await notSeenBy(unannounced))[0]).toMatch(/^faults at the worker: .* only polls of it/);
  expect((await notSeenBy(announced)).join('\n')).not.toContain('faults at the worker');
});

test('an invariant that a job mends is awaited until a rare poll, whatever heartbeats come first', async () => {
  const file = stock('right', { order: ORDER });
  const always = { 'nothing-queued': { sql: "select id from orders where state = 'queued'" } };
  const { pollMs } = await played({ ...file, always, env: { STYLE: 'right', POLL: '300', BEAT: '10' } });
  expect(pollMs).toBeGreaterThan(250_000);
});

describe('if no invariant looks for the job', () => {
  const always = { 'picked-once': PICKED_ONCE };

  test('the next action waits for it all the same', async () => {
    const file = stock('right', { order: ORDER, ship: SHIP });
    const { exitCode, text } = await tested({ ...file, always }, { only: 'repeat', depth: 1 });
    expect(exitCode, text).toBe(0);
  });

  test('its statements get faults all the same', async () => {
    const file = stock('wrong', { order: ORDER });
    const { result, text } = await tested({ ...file, always }, { only: 'kill-after', depth: 1 });
    expect(failedIn(result), text).toEqual(['EFFECT-INVARIANT.picked-once']);
  });

  test('an action that works before the job too is sent after it', async () => {
    const file = stock('right', { order: ORDER, cancel: { call: 'POST /cancel/{order}', after: 'order' } });
    const { points } = await played({ ...file, always });
    expect(points.map(({ id }) => id)).toContain('cancel/sql(delete from picks where id = ?)#1');
  });

  test('the next action waits until a slow job has ended, and a warning names that wait', async () => {
    const file = stock('right', { order: ORDER, ship: SHIP });
    const run = await played({ ...file, always, env: { STYLE: 'right', POLL: '1', PICK: '5' } });
    expect(run.warnings.join()).toContain('say in the file what the job of order makes');
  });

  test('each job of a chain is waited for, even behind the status 200', async () => {
    const again = { call: 'POST /pick-again/{order}', after: 'order' };
    const file = stock('right', { order: ORDER, again, ship: { ...SHIP, after: 'again' } });
    const run = await played({ ...file, always: NO_STRAY_PICK });
    expect(run.awaitedActions).toEqual(['again']);
  });

  test('an action that is refused even after the job still fails', async () => {
    const file = stock('right', { order: ORDER, ship: { ...SHIP, call: 'POST /ship/another-{order}' } });
    const { result, text } = await tested({ ...file, always }, { only: 'repeat', depth: 1 });
    expect(failedIn(result), text).toEqual(['EFFECT-WORKS']);
  });

  test('an earlier 202 without a job does not make the polls look rarer', async () => {
    const signUp = { call: 'POST /sign-up/{order}' };
    const file = stock('right', { 'sign-up': signUp, order: { ...ORDER, after: 'sign-up' } });
    const { pollMs } = await played({ ...file, always });
    expect(pollMs).toBeGreaterThan(25_000);
    expect(pollMs).toBeLessThan(45_000);
  });

  test('a violation that shows only after the wait for a job that never came is a warning', async () => {
    const file = stock('wrong', { reserve: RESERVE, collect: COLLECT });
    const { warnings } = await played({ ...file, always: NO_STRAY_PICK });
    expect(warnings.join()).toContain('EFFECT-INVARIANT.no-stray-pick failed in a run that waited after reserve');
  });

  test('an effect that is missing only after that wait is no violation', async () => {
    const file = stock('right', { reserve: RESERVE, order: { ...ORDER, after: 'reserve', makes: 'label' } });
    const services = { carrier: { env: 'CARRIER_URL' } };
    const run = await played({ ...file, always, services, effects: { label: { at: 'carrier', do: 'POST /labels' } } });
    expect(run.joblessActions).toContain('reserve');
  });

  test('a heartbeat is not taken for the job of an earlier 202', async () => {
    const file = stock('right', { reserve: RESERVE, collect: COLLECT });
    const run = await played({ ...file, always, env: { STYLE: 'right', POLL: '2', BEAT: '1' } });
    expect(run.joblessActions).toContain('reserve');
  });
});

describe('a job that makes no call that the harness sees', () => {
  const signUp = { call: 'POST /sign-up/{order}' };
  const onSqlite = (PICKS: string, actions: NonNullable<EffectsFile['actions']>): EffectsFile => ({
    ...HEAD,
    version: 2,
    cwd: PROGRAMS,
    env: { PICKS, DB: '{dir}/shop.db' },
    serve: { run: 'python3 -B unseen-job.py', port: 'env:PORT' },
    worker: 'python3 -B unseen-job.py work',
    limits: { repairMs: 7_000 },
    effects: {},
    actions,
    always: { 'picked-once': { run: 'python3 -B unseen-job.py doubles' } },
  });

  test.each([
    ['alone', { order: ORDER }],
    ['after a 202 without a job', { 'sign-up': signUp, order: { ...ORDER, after: 'sign-up' } }],
  ])('fails without faults if it breaks an invariant, %s', async (_, actions) => {
    const { result, text } = await tested(onSqlite('2', actions), { only: 'repeat', depth: 1 });
    expect(failedIn(result), text).toEqual(['EFFECT-INVARIANT.picked-once']);
    expect(text).toMatch(/Faults +no fault/);
  });

  test('gets its whole time from when it breaks an invariant halfway', async () => {
    const file = onSqlite('2', { order: ORDER });
    const run = await played({ ...file, env: { ...file.env, TIDY: '5.5' } });
    expect(run.warnings.join()).not.toContain('picked-once');
  });

  describe('under a clock', () => {
    const tidyingAfter = (TIDY: string): EffectsFile => {
      const file = onSqlite('2', { order: ORDER });
      return { ...file, clock: '10m', env: { ...file.env, TIDY } };
    };

    test('fails if the invariant holds again only minutes later', async () => {
      const { result, text } = await tested(tidyingAfter('300'), { only: 'repeat', depth: 1 });
      expect(failedIn(result), text).toEqual(['EFFECT-INVARIANT.picked-once']);
      expect(text).toMatch(/Faults +no fault/);
    });

    test('gets as much time as without one', async () => {
      const run = await played(tidyingAfter('5.5'));
      expect(run.warnings.join()).not.toContain('picked-once');
    });
  });

  test('passes if it keeps the invariant', async () => {
    const { exitCode, text } = await tested(onSqlite('1', { order: ORDER }), { only: 'repeat', depth: 1 });
    expect(exitCode, text).toBe(0);
  });
});
