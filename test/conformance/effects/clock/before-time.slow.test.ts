/** What is wrong when the program has come to rest stays wrong, although the time at the end of a run lets it expire. */
import { expect, test } from 'vitest';
import { seatWithBook, seatWithInvariant } from '../small-programs.ts';
import { failedIn, tester } from '../tested.ts';

const { tested } = tester();
const clock = '10m';

test.each([
  ['EFFECT-INVARIANT.one-holder', seatWithInvariant],
  ['SAGA-DOUBLE.seat', seatWithBook],
])('a second hold that expires breaks %s', async (label, fileOf) => {
  const { result, text } = await tested({ ...fileOf('overbooks'), clock }, { only: 'repeat' });
  expect(failedIn(result), text).toEqual([label]);
});

test('"recover" may repair an invariant first, as it may without a clock', async () => {
  const recover = 'curl -sf http://127.0.0.1:{port}/repair';
  const { exitCode, text } = await tested({ ...seatWithInvariant('overbooks'), clock, recover }, { only: 'repeat' });
  expect(exitCode, text).toBe(0);
});
