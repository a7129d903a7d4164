/** No model-written right hooks are blamed. They share the cases among them, and each past false alarm is replayed. */
import { expect, test } from 'vitest';
import { KNOWN } from '../../known.ts';
import { sizeOf } from '../../search.ts';
import { seedFor } from '../seed-for.ts';
import { type Hooks, RIGHT_HOOKS, testHooks } from './model-written-hooks.ts';
import { shareOf } from './shares.ts';

/** Each case meets two of the programs. */
const SHARES = Math.floor(RIGHT_HOOKS.length / 2);

/** These keep their own books without a limit on the funds, so nothing can be measured, and they have no ledger. */
const WITHOUT_MEASURABLE_FUNDS = ['own-books-sqlite', 'link-arbiter'];

/** No hooks of the corpus that serve HTTP check the header `Finality-Secret`. */
const acceptedFor = ({ name, target }: Hooks) => ({
  acceptWarnings: [
    ...(target.includes('stdio:') ? [] : ['obeys-any-caller']),
    ...(WITHOUT_MEASURABLE_FUNDS.includes(name) ? ['books-not-seen'] : []),
  ],
});

test.each(RIGHT_HOOKS)('$batch: $name is not blamed', async (hooks) => {
  const share = { cases: shareOf(RIGHT_HOOKS.indexOf(hooks), SHARES), runs: 2 };
  const options = sizeOf<object>({ sample: share, whole: {} });
  const { exitCode, text } = await testHooks(hooks, { ...options, ...acceptedFor(hooks), seed: seedFor(hooks.name) });
  expect(exitCode, text).toBe(0);
});

for (const hooks of RIGHT_HOOKS) {
  const { batch, name, failedAtFirst } = hooks;
  if (failedAtFirst === undefined) continue;
  test(`hooks/${batch}/${name} passes ${failedAtFirst}, which once blamed it`, KNOWN, async () => {
    const { exitCode, text } = await testHooks(hooks, { cases: ['hooks-plain', failedAtFirst], ...acceptedFor(hooks) });
    expect(exitCode, text).toBe(0);
  });
}
