/** A worker whose only job is to let holds expire. Waiting for that job would let the holds lapse before they are looked at. */
import { describe, expect, test } from 'vitest';
import { failedIn, tester } from '../tested.ts';
import { seat } from './seats.ts';

const { tested } = tester();

const HOLD = { call: 'POST /hold/{order}' };
const ONE_HOLDER = { sql: "select id from holds where state = 'held' offset 1" };
const NOTHING_HELD = { sql: "select id from holds where state = 'held'", eventually: true };

test('a second hold is seen, although the worker lets both expire at the end', async () => {
  const file = seat('wrong', { actions: { hold: HOLD }, always: { 'one-holder': ONE_HOLDER } });
  const { result, text } = await tested(file, { only: 'repeat', depth: 1 });
  expect(failedIn(result), text).toEqual(['EFFECT-INVARIANT.one-holder']);
});

test('a second hold that needs no fault is seen, and its expiry is not taken for a job', async () => {
  const file = seat('twice', { actions: { hold: HOLD }, always: { 'one-holder': ONE_HOLDER } });
  const { result, text } = await tested(file, { only: 'repeat', depth: 1 });
  expect(failedIn(result), text).toEqual(['EFFECT-INVARIANT.one-holder']);
  expect(text).toMatch(/Faults +no fault/);
  expect(text).toMatch(/Fix .*"limits.repairMs".*"eventually"/s);
});

test('an invariant with "eventually" does not keep the next action waiting until the hold has expired', async () => {
  const file = seat('right', {
    actions: { hold: HOLD, confirm: { call: 'POST /confirm/{order}', after: 'hold' } },
    always: { 'one-holder': ONE_HOLDER, 'nothing-held': NOTHING_HELD },
  });
  const { exitCode, text } = await tested(file, { only: 'followed', depth: 1 });
  expect(exitCode, text).toBe(0);
});

describe('a response with the status 202 does not make the harness wait until the hold has expired', () => {
  const always = { 'one-holder': ONE_HOLDER, 'nothing-held': NOTHING_HELD };

  test('before the next action', async () => {
    const actions = { hold: HOLD, confirm: { call: 'POST /confirm/{order}', after: 'hold' } };
    const file = seat('right', { actions, always, env: { STYLE: 'right', STATUS: '202' } });
    const { exitCode, text } = await tested(file, { only: 'followed', depth: 1 });
    expect(exitCode, text).toBe(0);
  });

  test('before the invariants are read', async () => {
    const actions = { hold: { ...HOLD, pending: { status: 202 } } };
    const file = seat('wrong', { actions, always, env: { STYLE: 'wrong', STATUS: '202' } });
    const { result, text } = await tested(file, { only: 'repeat', depth: 1 });
    expect(failedIn(result), text).toEqual(['EFFECT-INVARIANT.one-holder']);
  });

  test('if it belongs to an earlier action', async () => {
    const actions = { 'sign-up': { call: 'POST /sign-up/{order}' }, hold: { ...HOLD, after: 'sign-up' } };
    const { result, text } = await tested(seat('wrong', { actions, always }), { only: 'repeat', depth: 1 });
    expect(failedIn(result), text).toEqual(['EFFECT-INVARIANT.one-holder']);
  });
});
