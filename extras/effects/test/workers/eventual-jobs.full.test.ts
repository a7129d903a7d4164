/** A queued job of which the file says only that it is done `eventually`. */
import { expect, test } from 'vitest';
import type { OlderFile } from '../../../../conformance/harness/effects-file/migration/older-schema.ts';
import { failedIn, tester } from '../tested.ts';
import { played } from './played.ts';
import { ORDER, SHIP, stock } from './stock.ts';

const { tested } = tester();

test('the next action waits for the job', async () => {
  const file = stock('right', { order: ORDER, ship: SHIP });
  const { exitCode, text } = await tested(file, { only: 'repeat', depth: 1 });
  expect(exitCode, text).toBe(0);
});

test("the job's statements get faults", async () => {
  const { result, text } = await tested(stock('wrong', { order: ORDER }), { only: 'kill-after', depth: 1 });
  expect(failedIn(result), text).toEqual(['EFFECT-INVARIANT.picked-once']);
});

test('a pass says so if the worker had no job, and only then', async () => {
  const notSeenBy = async (file: OlderFile) => {
    const { exitCode, text, result } = await tested(file, { only: 'repeat', depth: 1 });
    expect(exitCode, text).toBe(0);
    return result.unseen;
  };
  const jobless = stock('right', { 'sign-up': { call: 'POST /sign-up/{order}' } });
  const unannounced = { ...stock('right', { order: { call: ORDER.call } }), env: { STYLE: 'right', STATUS: '200' } };
  expect((await notSeenBy(jobless)).join('\n')).toMatch(/^faults at the worker: .* only polls of it/m);
  expect((await notSeenBy(unannounced)).join('\n')).not.toContain('faults at the worker');
});

test('an invariant that only a rare poll mends gets a warning, whatever heartbeats come first', async () => {
  const file = stock('right', { order: ORDER });
  const always = { 'nothing-queued': { sql: "select id from orders where state = 'queued'" } };
  const { warnings } = await played({ ...file, always, env: { STYLE: 'right', POLL: '300', BEAT: '10' } });
  expect(warnings.map(({ text }) => text).join()).toMatch(
    /the invariant nothing-queued stayed false .* "eventually": true/,
  );
});
