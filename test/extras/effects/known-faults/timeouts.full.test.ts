/** The programs of test/corpus/effects/timeouts/, each under the one schedule that catches it. */
import { expect, test } from 'vitest';
import { KNOWN } from '../../../known.ts';
import { flat, tester } from '../tested.ts';
import { TIMEOUTS, type Twin } from './batches.ts';
import { caughtBy, savedFailureOf } from './caught-by.ts';
import { replayerOf } from './replay.ts';

const { run, replay, expectCaught } = replayerOf(TIMEOUTS);
const { written } = tester();

for (const fault of TIMEOUTS.faults) {
  test(`effects/timeouts/${fault.name} breaks ${fault.rules}`, KNOWN, () => expectCaught(fault));

  test(`the twin of ${fault.name} holds under that schedule`, async () => {
    const repaired = await replay(fault.name, 'repaired');
    expect(repaired.exitCode, repaired.text).toBe(0);
  });
}

test('a request that stays pending after a pause gets a warning, unless its effect follows', async () => {
  const schedule = written(
    savedFailureOf('07-wallet-verification/first', caughtBy(TIMEOUTS.folder, '07-wallet-verification/second')),
  );
  const textOf = async (twin: Twin) => flat((await run('07-wallet-verification/first', twin, { schedule })).text);
  expect(await textOf('faulty')).toContain('deposit stayed pending, and no call for return came');
  expect(await textOf('repaired')).not.toContain('stayed pending');
});
