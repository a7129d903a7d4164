/** Holds of days and weeks. The wallets that end such a hold too early are in `WALLET_BUGS`. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { SIDECAR_FILE, withoutSamples } from '../../../../conformance/hooks/file/file.ts';
import { openHooks } from '../../../../conformance/kit/hooks/open.ts';
import { type Conformance, runConformance } from '../../../../index.ts';
import { fixAfter } from '../../../sentences.ts';
import { ledger, wallet } from '../file-wallet.ts';
import { blamedIn, inFolder, PROGRAMS, testFile, warningsIn } from '../run.ts';

const cases = ['hooks-time'];
const flat = ({ text }: Conformance) => text.replace(/\s+/g, ' ');

test.each(['refuses more than a week', 'throws for more than a week', 'looks past expired holds'])(
  'a right wallet that %s passes, and no gap is left',
  async (trait) => {
    const run = await runConformance('hooks', wallet(trait), { ledger, cases });
    expect(run.exitCode, run.text).toBe(0);
    expect(run.result.unseen.join()).not.toContain('a hold');
  },
);

test('a right wallet that prunes keys after a week gets only the warning', async () => {
  const { exitCode, result, text } = await runConformance('hooks', wallet('prunes old keys'), { ledger, cases });
  expect([exitCode, blamedIn(result), warningsIn(result)], text).toEqual([2, [], ['forgets-keys']]);
});

test('a payment that was reversed must not give its money back again when the time of its hold is over', async () => {
  const wrong = await runConformance('hooks', wallet('a refunded hold expires'), { ledger, cases });
  expect(blamedIn(wrong.result), wrong.text).toEqual([expect.stringContaining('hooks/wrong-balance')]);
  const right = await runConformance('hooks', wallet('refunds'), { ledger, cases });
  expect(right.exitCode, right.text).toBe(0);
});

test('a wallet that never checks its funds is not blamed for a hold that ends early', async () => {
  const { result, text } = await runConformance('hooks', wallet('overdraws'), { ledger, cases });
  expect(blamedIn(result), text).not.toContain('reserve hooks/hold-ends-early');
});

test('a token that expires on the way is not blamed, and the stages before it still count', async () => {
  const right = await runConformance('hooks', wallet('token for two weeks'), { ledger, cases });
  expect(right.exitCode, right.text).toBe(0);
  expect(right.result.unseen).toContainEqual(expect.stringContaining('once 33 days had passed'));
  const wrong = await runConformance('hooks', wallet('token for two weeks', 'expires after a week'), { ledger, cases });
  expect(blamedIn(wrong.result), wrong.text).toEqual(['reserve hooks/hold-ends-early']);
});

test.each([{ ledger }, {}])('only a timer that overflows is named as one (%#)', async (options) => {
  const reportOf = async (trait: string) => flat(await runConformance('hooks', wallet(trait), { ...options, cases }));
  expect(await reportOf('timer for each hold')).toMatch(fixAfter('hooks/hold-ends-early', { timer: 'overflows' }));
  expect(await reportOf('expires after 30 days')).toMatch(fixAfter('hooks/hold-ends-early', { after: 'wait' }));
});

/** The API ends a hold after `hours`, and its file states `hold`. */
const fileOfApi = (hours: number, hold?: string) => ({
  version: 3,
  services: {
    api: {
      run: 'node expiring-api.mjs',
      port: 'env:PORT',
      env: { BOOKS: '{dir}/journal', LIFE: String(hours) },
      ...(hold && { expires: { hold } }),
    },
  },
  effects: {
    pay: {
      prepare: { call: 'POST /holds/{order}', body: { amount: 900 } },
      commit: 'POST /holds/{order}/capture',
      abort: 'POST /holds/{order}/void',
      list: { call: 'GET /holds/{order}', state: '/state', held: ['held'], stands: ['captured'], gone: ['voided'] },
    },
  },
});

test.each<[number, string | undefined, unknown[]]>([
  [Infinity, undefined, [0]],
  [168, undefined, [2, 'hold-length-not-stated']],
  [3, undefined, [2, 'hold-length-not-stated']],
  [0.5, undefined, [1]],
  [168, '7d', [0]],
  [3, '3h', [0]],
  [167, '7d', [1]],
  [1.5, '90m', [0]],
  [0.25, '15m', [0]],
  [0.2, '15m', [1]],
  [0.1, '6m', [2, 'clock-not-moved:hooks']],
])('the routes of an API that keeps a hold for %s hours, whose file states %s', async (hours, hold, end) => {
  const { exitCode, result, text } = await testFile(fileOfApi(hours, hold), { cases });
  expect([exitCode, ...warningsIn(result)], text).toEqual(end);
  expect(text).not.toContain('what the file says at');
});

test('a hold of unstated length has ended, although its post takes the money anew', async () => {
  const file = fileOfApi(168);
  Object.assign(file.services.api.env, { CAPTURES_EXPIRED: 'yes' });
  Object.assign(file.effects.pay.prepare.body, { amount: '{amount}', account: '{account}' });
  const ledger = {
    act: { account: '{account}', amount: '{amount}' },
    open: { run: 'true' },
    balance: { run: 'curl -sf {api.url}/accounts/{account}' },
  };
  const { exitCode, result, text } = await testFile({ ...file, ledger }, { cases });
  expect([exitCode, ...warningsIn(result)], text).toEqual([2, 'hold-length-not-stated']);
});

test.each([
  ['7d', 7 * 86_400_000],
  ['15m', 900_000],
])('in production, the routes refuse a hold that is longer than %s', (hold, holdMs) =>
  inFolder(async (dataDir) => {
    const written = { format: 'composite-finality/effects', cwd: PROGRAMS, ...fileOfApi(168, hold) };
    const path = join(dataDir, 'api.json');
    writeFileSync(path, JSON.stringify(written));
    const file = SIDECAR_FILE.read(written);
    const readFile = () => (file.ok ? withoutSamples(file.value) : expect.unreachable());
    const hooks = await openHooks(path, { dataDir, timeoutMs: 10_000, readFile });
    const ids = {
      reservationReference: '',
      compositeId: 'trip',
      childId: 'pay',
      handleId: 'handle',
      act: { amount: 5 },
    };
    const reserve = (key: string, askedMs: number) =>
      hooks.reserve?.({ ...ids, idempotencyKey: key, reservationId: key, holdMs: askedMs });
    const responses = [await reserve('a', holdMs), await reserve('b', holdMs + 1)];
    await hooks.close();
    expect(responses).toMatchObject([{ outcome: 'done' }, { outcome: 'refused' }]);
  }),
);
