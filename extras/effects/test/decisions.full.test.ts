/** A server must not acknowledge both the commit and the abort of one hold, in whichever form its file describes it. */
import { expect, test } from 'vitest';
import { gatewayAsActions } from './small-programs.ts';
import { failedIn, tester } from './tested.ts';

const { tested } = tester();

test('actions that capture and void one hold do not both succeed', async () => {
  const { result, text } = await tested(gatewayAsActions('races'), { only: 'rival', failFast: true, jobs: 1 });
  expect(failedIn(result), text).toEqual(['EFFECT-EXCLUSIVE.charge']);
});

test('both may succeed if the void refunds what was captured', async () => {
  const { exitCode, result, text } = await tested(gatewayAsActions('refunds'), { only: 'rival,followed' });
  expect(exitCode, text).toBe(0);
  expect(result.cases.find(({ id }) => id === 'EFFECT-EXCLUSIVE.charge')?.verdict.verdict).toBe('passed');
});
