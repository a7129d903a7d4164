/** The programs of extras/effects/test/corpus/effects/causes-wallets/. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { testEffects } from '../../../../extras/effects/library/test-effects.ts';
import { inCorpus } from '../../../../test/corpus.ts';
import { flat, tester } from '../tested.ts';
import { CAUSES_WALLETS } from './batches.ts';
import { caughtBy, savedFailureOf } from './caught-by.ts';
import { replayerOf } from './replay.ts';

const { written } = tester();

replayerOf(CAUSES_WALLETS).testReplays();

/** The path of a copy of the program's effects file, with one change. */
function fileWith(program: string, old: string | RegExp, replacement: string): string {
  const cwd = inCorpus(`effects/causes-wallets/${program}`);
  const file = readFileSync(`${cwd}/effects.yaml`, 'utf8');
  expect(file).toMatch(old);
  return written(`${file.replace(old, replacement)}cwd: ${JSON.stringify(cwd)}`, `${program}.yaml`);
}

test('an event that was handled comes again after a later action', async () => {
  const file = inCorpus('effects/causes-wallets/10-pay-later-shop/first.effects.yaml');
  const { text } = await testEffects(file, { only: 'webhook-twice', depth: 1, yesSandbox: true });
  expect(flat(text)).toMatch(
    /Cause webhook#2 payment.done ran "UPDATE orders.* Faults webhook-twice at cancel\/api earlier/,
  );
});

test('after a pending answer, the sign that is proposed for an unknown one is what tells of a failure', async () => {
  const { text } = await testEffects(fileWith('03-site-mail-queue', /done: .*/, 'pending: { /status: queued }'), {
    schedule: written(savedFailureOf('mail', caughtBy(CAUSES_WALLETS.folder, '03-site-mail-queue'))),
    yesSandbox: true,
  });
  expect(flat(text)).toContain('a sign such as {"/status":"error"}');
});
