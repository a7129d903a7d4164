/** The fields `has` and `webhook` of a provider in an effects file. */
import { expect, test } from 'vitest';
import { fixAfter } from '../../../sentences.ts';
import { blamedIn, testFile } from '../run.ts';

const hold = {
  at: 'bank',
  prepare: 'POST /holds',
  commit: 'POST /holds/:id/capture',
  abort: 'POST /holds/:id/void',
  read: 'GET /holds/:id',
};
const webhook = { to: 'POST /events', secret: 'env:SECRET', header: 'Signature', events: ['hold.committed'] };

function tested(style: string, { without = [], ...ofBank }: Record<string, unknown>, ...ids: string[]) {
  const connector = { run: `node connector.mjs ${style}`, port: 'env:PORT' };
  const bank = { env: 'BANK_URL', key: 'header:Idempotency-Key', ...ofBank };
  const file = {
    version: 3,
    services: { connector, bank },
    effects: { hold },
    without: ['kill-before', 'kill-after', without].flat(),
  };
  return testFile(file, { cases: ids.map((id) => `hooks-${id}`) });
}

test.concurrent.each([
  ['hasty', [], ['post hooks/unclear-as-done']],
  ['hasty', ['pending', 'pending-fails'], []],
  ['gloomy', [], ['post hooks/unclear-as-refusal']],
  ['gloomy', ['pending'], []],
])('a %s connector at a bank without %j', async (style, without, blamed) => {
  const { exitCode, result, text } = await tested(style, { without }, 'post-meets-faults');
  expect([exitCode, blamedIn(result)], text).toEqual([blamed.length, blamed]);
  expect(fixAfter('hooks/unclear-as-done', { after: 'unusual reply' }).test(text)).toBe(blamed.length > 0);
});

test('a connector that reads the state is not blamed', async () => {
  const has = ['pending', 'pending-fails', 'needs-action', 'hold-expired', 'error-stored', 'key-busy'];
  const { text } = await tested('asks', { has }, 'reserve-meets-faults', 'post-meets-faults');
  expect(text).toContain('held: 2 passed');
});

test('a connector that learns of a capture by a signed webhook passes, and fails without the webhook', async () => {
  expect((await tested('notified', { webhook }, 'plain', 'at-once', 'restarts')).text).toContain('held: 3 passed');
  expect(blamedIn((await tested('notified', {}, 'plain')).result)).toEqual(['lookUp hooks/look-up-lags']);
});

test('a field that hooks cannot obey is named', async () => {
  const { exitCode, result } = await tested('asks', { port: 4100 }, 'plain');
  expect([exitCode, result.unseen[1]]).toEqual([0, expect.stringContaining('/services/bank/port')]);
});
