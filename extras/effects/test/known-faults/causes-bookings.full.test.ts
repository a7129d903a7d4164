/** The programs of extras/effects/test/corpus/effects/causes-bookings/. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { testEffects } from '../../../../extras/effects/library/test-effects.ts';
import { inCorpus } from '../../../../test/corpus.ts';
import { tester } from '../tested.ts';
import { CAUSES_BOOKINGS } from './batches.ts';
import { replayerOf } from './replay.ts';

const { written } = tester();

replayerOf(CAUSES_BOOKINGS).testReplays();

test('without a key, a refusal after a kill may mean "done already", so the money that stands is a warning', async () => {
  const cwd = inCorpus('effects/causes-bookings/16-pool-payouts');
  const file = readFileSync(`${cwd}/effects.yaml`, 'utf8').replace(/^key: .*/m, `cwd: ${JSON.stringify(cwd)}`);
  const { exitCode, result } = await testEffects(written(file, 'keyless.yaml'), {
    only: 'kill-after',
    depth: 1,
    yesSandbox: true,
  });
  /** The wallet runs out after a few orders, and a used process must not hide the warning. After a kill before the transfer, the refusal is true. */
  expect([exitCode, result.oddities]).toEqual([2, [expect.stringContaining('while transfer stands at api')]]);
});
