/** A queued job of which the file says nothing. */
import { describe, expect, test } from 'vitest';
import { failedIn, tester } from '../tested.ts';
import { played } from './played.ts';
import { ORDER, PICKED_ONCE, SHIP, stock } from './stock.ts';

const { tested } = tester();

const RESERVE = { call: 'POST /reserve/{order}' };
const COLLECT = { call: 'POST /collect/{order}', after: 'reserve' };
const NO_STRAY_PICK = { 'no-stray-pick': { sql: 'select id from picks where id not in (select id from orders)' } };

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

  test('an action that works before the job too is also sent after it', async () => {
    const file = stock('right', { order: ORDER, cancel: { call: 'POST /cancel/{order}', after: 'order' } });
    const { points } = await played({ ...file, always });
    expect(points.map(({ id }) => id)).toContainEqual(
      expect.stringMatching(/^cancel\/\w+>database sql\(delete from picks where id = \?\)#1$/),
    );
  });

  test('the next action waits until a slow job has ended', async () => {
    const file = stock('right', { order: ORDER, ship: SHIP });
    const run = await played({ ...file, always, env: { STYLE: 'right', POLL: '1', PICK: '5' } });
    expect(run.gaps).toEqual({ ship: 1 });
  });

  test('each job of a chain is waited for, even behind the status 200', async () => {
    const again = { call: 'POST /pick-again/{order}', after: 'order' };
    const file = stock('right', { order: ORDER, again, ship: { ...SHIP, after: 'again' } });
    const run = await played({ ...file, always: NO_STRAY_PICK });
    expect(run.gaps).toEqual({ again: 1, ship: 1 });
  });

  test('an action that is refused even after the job still fails', async () => {
    const file = stock('right', { order: ORDER, ship: { ...SHIP, call: 'POST /ship/another-{order}' } });
    const { result, text } = await tested({ ...file, always }, { only: 'repeat', depth: 1 });
    expect(failedIn(result), text).toEqual(['EFFECT-WORKS']);
  });

  test('an earlier 202 without a job does not make the polls look rarer', async () => {
    const signUp = { call: 'POST /sign-up/{order}' };
    const file = stock('right', { 'sign-up': signUp, order: { ...ORDER, after: 'sign-up' } });
    const { jobTimes } = await played({ ...file, always });
    expect(jobTimes?.pickupMs).toBeGreaterThan(20_000);
    expect(jobTimes?.pickupMs).toBeLessThan(45_000);
  });

  test('a violation that only a late client meets is a warning', async () => {
    const file = stock('wrong', { reserve: RESERVE, collect: COLLECT });
    const { warnings } = await played({ ...file, always: NO_STRAY_PICK });
    expect(JSON.stringify(warnings)).toContain('EFFECT-INVARIANT.no-stray-pick failed when the client waited');
  });

  test('an effect that is missing only for a late client is no violation', async () => {
    const file = stock('right', { reserve: RESERVE, order: { ...ORDER, after: 'reserve', makes: 'label' } });
    const services = { carrier: { env: 'CARRIER_URL' } };
    const run = await played({ ...file, always, services, effects: { label: { at: 'carrier', do: 'POST /labels' } } });
    expect(run.gaps).toEqual({});
  });

  test('a heartbeat does not make the client wait', async () => {
    const file = stock('right', { reserve: RESERVE, collect: COLLECT });
    const run = await played({ ...file, always, env: { STYLE: 'right', POLL: '2', BEAT: '1' } });
    expect(run.gaps).toEqual({});
  });
});
