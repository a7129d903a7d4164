/** The shops in extras/effects/test/corpus/effects/webhook-shops/, whose webhook completes the order. */
import { expect, test } from 'vitest';
import { KNOWN } from '../../../../test/known.ts';
import { searchRows } from '../../../../test/search.ts';
import { WEBHOOK_SHOPS } from './batches.ts';
import { replayerOf } from './replay.ts';

const replayer = replayerOf(WEBHOOK_SHOPS);

replayer.testReplays();
replayer.testSearches();

/** The first run blamed this twin, because the played customer paid an intent that no response had shown. */
test('the twin of course-inbox holds when requests overlap', KNOWN, async () => {
  // A repeated enrolment makes a second payment intent without a key. The customer pays only one, so no money moves twice.
  const warningRules = { failOnWarnings: true, acceptWarnings: ['retry-without-key:pay'] };
  const { exitCode, text } = await replayer.run('course-inbox', 'repaired', {
    only: 'overlap,together',
    ...warningRules,
  });
  expect(exitCode, text).toBe(0);
});

for (const { name } of searchRows(WEBHOOK_SHOPS.faults))
  test(`the twin of ${name} holds under every single fault`, async () => {
    const { exitCode, text } = await replayer.run(name, 'repaired', { jobs: 4 });
    expect(exitCode, text).toBe(0);
  });
