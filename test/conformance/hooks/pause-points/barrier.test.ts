import { expect, test } from 'vitest';
import { Barrier } from '../../../../conformance/hooks/pause-points/barrier.ts';

test('the statement of a poll recurs, and that of a job which runs once does not', async () => {
  const barrier = new Barrier();
  const waits = [['poll', 'lock the hold'], ['poll']];
  const wait = async () => {
    for (const label of waits.shift() ?? []) await barrier.pass({ label, isWrite: true, continuesWrite: false });
  };
  expect(await barrier.recurringLabels(wait)).toEqual(new Set(['poll']));
});
