/** A rival that computes is not idle, however long that takes on a busy machine. */
import { expect, test } from 'vitest';
import { slowLogin } from './small-programs.ts';
import { failedIn, tester } from './tested.ts';

const { tested, written } = tester();

function raced(style: string) {
  const steps = [{ at: 'pay/charge.do and its copy#1', fault: 'rival' }];
  const failure = { format: 'composite-finality/effects-failure', version: 1, target: '', breaks: [], steps };
  return tested(slowLogin(style), { schedule: written(failure) });
}

test('a race is forced although the rival computes for longer than limits.rivalMs before its first call', async () => {
  const { result, text } = await raced('checks-then-charges');
  expect(failedIn(result), text).toEqual(['SAGA-DOUBLE.charge']);
});

test('a rival that spins on a lock does not hold up the first request for ever', async () => {
  const { exitCode, text } = await raced('spins');
  expect(exitCode, text).toBe(0);
});
