/** No model-written right hooks are blamed. They share the cases among them, and each past false alarm is replayed. */
import { expect, test } from 'vitest';
import { KNOWN } from '../../known.ts';
import { sizeOf } from '../../search.ts';
import { seedFor } from '../seed-for.ts';
import { RIGHT_HOOKS, testHooks } from './model-written-hooks.ts';
import { shareOf } from './shares.ts';

/** Each case meets two of the programs. */
const SHARES = Math.floor(RIGHT_HOOKS.length / 2);

test.each(RIGHT_HOOKS)('$batch: $name is not blamed', async (hooks) => {
  const share = { cases: shareOf(RIGHT_HOOKS.indexOf(hooks), SHARES), runs: 2 };
  const options = sizeOf<object>({ sample: share, whole: {} });
  const { exitCode, text } = await testHooks(hooks, { ...options, seed: seedFor(hooks.name) });
  expect(exitCode, text).toBe(0);
});

for (const hooks of RIGHT_HOOKS) {
  const { batch, name, failedAtFirst } = hooks;
  if (failedAtFirst === undefined) continue;
  test(`hooks/${batch}/${name} passes ${failedAtFirst}, which once blamed it`, KNOWN, async () => {
    const { exitCode, text } = await testHooks(hooks, { cases: ['hooks-plain', failedAtFirst] });
    expect(exitCode, text).toBe(0);
  });
}
