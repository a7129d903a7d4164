/** No model-written right hooks are blamed. They share the cases among them, and each past false alarm is replayed. */
import { expect, test } from 'vitest';
import { sizeOf } from '../../search.ts';
import { seedFor } from '../seed-for.ts';
import { RIGHT_HOOKS, testHooks } from './model-written-hooks.ts';
import { shareOf } from './shares.ts';

/** Each case meets two of the programs. */
const SHARES = Math.floor(RIGHT_HOOKS.length / 2);

test.each(RIGHT_HOOKS)('$batch: $name is not blamed', async (hooks) => {
  const falseAlarms = hooks.failedAtFirst === undefined ? [] : [hooks.failedAtFirst];
  const share = { cases: shareOf(RIGHT_HOOKS.indexOf(hooks), SHARES, falseAlarms), runs: 2 };
  const options = sizeOf<object>({ sample: share, whole: {} });
  const { exitCode, text } = await testHooks(hooks, { ...options, seed: seedFor(hooks.name) });
  expect(exitCode, text).toBe(0);
});
