/** A request that a delegator has answered with an error is never a ground for a pass. */
import { expect, test } from 'vitest';
import { inProcessTarget } from '../../../../conformance/harness/process/targets/in-process.ts';
import { Adapter } from '../../../../examples/a2a/delegator/adapter.ts';
import { suiteOn } from './suite.ts';

async function resultOf(id: string, fails: (method: string, params: { ms?: number }) => boolean) {
  class Failing extends Adapter {
    override handle(method: string, params: unknown) {
      return fails(method, Object(params)) ? Promise.reject(new Error('out of range')) : super.handle(method, params);
    }
  }
  const { cases } = await suiteOn([], [id], { target: inProcessTarget('failing', () => new Failing(), true) });
  return cases[0];
}

test('a delegator whose clock refuses to skip months has not kept its budget for months', async () => {
  const result = await resultOf('months-pass', (_, { ms = 0 }) => ms > 3_600_000);
  expect(result?.verdict.verdict).toBe('could not run');
  expect(JSON.stringify(result)).toMatch(/clock\.advance failed: .*out of range/);
});

test('a delegator that refuses a write-off fails, since it keeps the budget', async () => {
  const result = await resultOf('killed-after-the-end', (method) => method === 'delegation.writeOff');
  expect(result?.verdict.verdict).toBe('failed');
});
