/** A second request that comes before or after a job of which the file says nothing. */
import { expect, test } from 'vitest';
import { failedIn, tester } from '../tested.ts';
import { worker } from './paced.ts';

const { tested } = tester();

function followedBy(name: string, style: string, more = {}) {
  const actions = {
    pay: { call: 'POST /pay/{order}' },
    second: { call: `POST /${name}/{order}`, after: 'pay', makes: 'charge' },
  };
  return tested({ ...worker(style, 1, more), actions }, { only: 'reply-lost', jobs: 1 });
}

test.each([
  ['without a fault', 'settle_twice'],
  ['after a fault at a call that it also makes before the job', 'settle_without_a_key'],
])('fails if it charges twice only after the job, %s', async (_, name) => {
  const { result, text } = await followedBy(name, 'has-one-stage');
  expect(failedIn(result), text).toEqual(['SAGA-DOUBLE.charge']);
});

test('passes if it works only between the third turn and an expiry', async () => {
  const { exitCode, text } = await followedBy('collect', 'has-three-stages', { clock: '1h' });
  expect(exitCode, text).toBe(0);
});
