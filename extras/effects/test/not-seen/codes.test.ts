/** The plans of earlier releases have their limits only as texts. */
import { expect, test } from 'vitest';
import { unseenText } from '../../../../extras/effects/history/unseen.ts';
import { unseenOfText } from '../../../../extras/effects/search/plan-migration.ts';
import { scopeOf } from '../../../../extras/effects/search/scope.ts';
import { specOfOlder } from '../../../../test/conformance/harness/effects-file/older-files.ts';
import { script } from '../tested.ts';

test('each text of a plan gives its code and its facts back', () => {
  const file = script('', {
    version: 2,
    worker: 'work',
    allow: [5672, { port: 9000, faults: false }, '/run/a.sock'],
    redis: { env: 'URL' },
  });
  const plan = scopeOf(specOfOlder(file), true);
  expect(plan.limitations.map(unseenOfText)).toEqual(plan.unseen);
});

test('a text that no code has stays as it is', () => {
  const text = 'a limit (of {some} release) at $1';
  expect(unseenText(unseenOfText(text))).toBe(text);
});
