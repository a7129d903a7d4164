/** The programs of extras/effects/test/corpus/effects/timeouts/, each under the one schedule that catches it. */
import { expect, test } from 'vitest';
import { flat, tester } from '../tested.ts';
import { TIMEOUTS, type Twin } from './batches.ts';
import { caughtBy, savedFailureOf } from './caught-by.ts';
import { replayerOf } from './replay.ts';

const { run, testReplays } = replayerOf(TIMEOUTS);
const { written } = tester();

testReplays();

test('a request that stays pending after a pause gets a warning, unless its effect follows', async () => {
  const schedule = written(
    savedFailureOf('07-wallet-verification/first', caughtBy(TIMEOUTS.folder, '07-wallet-verification/second')),
  );
  const textOf = async (twin: Twin) => flat((await run('07-wallet-verification/first', twin, { schedule })).text);
  expect(await textOf('faulty')).toContain('deposit stayed pending, and no call for return came');
  expect(await textOf('repaired')).not.toContain('stayed pending');
});
