/** `finality test effects`, `replay` and `learn` as a user types them. */
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { folder } from '../../../test/bin/folder.ts';
import { fullTest } from '../../../test/level.ts';
import { causeOf } from './sentences.ts';
import { CAN_CONTAIN, fileOf, only, PROGRAMS } from './tested.ts';

const { path, finality, written, remove } = folder();
afterAll(remove);
cpSync(PROGRAMS, path, { recursive: true });

const SANDBOX = CAN_CONTAIN ? [] : ['--yes-sandbox'];
const shop = (MUTANT: string) =>
  written(
    'shop.effects.json',
    JSON.stringify({ ...fileOf('checkout'), cwd: '.', env: { MUTANT }, ...only('reply-cut') }),
  );
const test = (...args: readonly string[]) =>
  finality(['test', 'effects', 'shop.effects.json', '--depth', '1', ...SANDBOX, ...args]);

describe('a failure', () => {
  it('is shown with its calls, cause and fix, is in every report, stops the gate, and is replayed', () => {
    shop('unknownIsFailure');
    const { code, out } = test('--junit', 'junit.xml', '--html', 'report.html');
    expect(code).toBe(1);
    expect(out).toContain(`FAIL  pay is left held although the program reported failure  (SAGA-LEAK.pay)
> 1  program POST /payments, key order-1/authorize: pay pay_1 is held; the reply was cut after its headers
> 2  program exited with 1, which means "failed"
  Cause   `);
    expect(out).toMatch(causeOf('left/unclear', { call: 'POST /payments', said: 'the program reported failure' }));
    expect(out).toContain('  Faults  reply-cut at pay.prepare#1\n');
    expect(out).toContain('  Also    reply-cut at pay.commit#1: pay is left standing');
    for (const report of ['junit.xml', 'report.html'])
      expect(readFileSync(join(path, report), 'utf8')).toContain('pay is left held');
    finality(['gate', '--write-policy', 'policy.json', 'latest']);
    expect(finality(['gate', '--policy', 'policy.json', 'latest']).code).toBe(1);
    const replay = /Replay {2}finality (.*)/.exec(out)?.[1]?.split(' ') ?? [];
    expect(finality(replay)).toMatchObject({ code: 1, out: expect.stringContaining('STILL FAILS') });
    shop('');
    expect(finality(replay)).toMatchObject({ code: 0, out: expect.stringContaining('FIXED') });
  });

  fullTest('from elsewhere runs no program by itself, and diverges if its call is gone', () => {
    const steps = [{ at: 'pay.commit#9', fault: 'reply-cut' }];
    const failure = { format: 'composite-finality/effects-failure', version: 1, target: shop(''), breaks: [], steps };
    written('foreign.json', JSON.stringify(failure));
    expect(finality(['replay', 'foreign.json'])).toMatchObject({
      code: 64,
      err: expect.stringContaining('only if you name it'),
    });
    expect(test('--schedule', 'foreign.json')).toMatchObject({ code: 2, out: expect.stringContaining('DIVERGED') });
  });
});

fullTest('shards add up to the result of one machine', () => {
  shop('unknownIsFailure');
  for (const index of [1, 2]) test('--shard', `${index}/2`, '--events', `${index}.ndjson`);
  const merged = finality(['runs', 'merge', '1.ndjson', '2.ndjson', '--json']);
  expect([merged.code, merged.out]).toEqual([1, test('--json').out]);
});

it('an option of other roles is refused, and so is one of effects elsewhere', () => {
  expect(test('--probe', 'x')).toMatchObject({ code: 64, err: expect.stringContaining('--probe would do nothing') });
  expect(finality(['test', 'sink', 'builtin:reference', '--all']).code).toBe(64);
});

describe('finality learn', () => {
  fullTest('drafts a file that can be tested, with the undos that only a refusal shows', () => {
    const { code, out, err } = finality([
      'learn',
      ...SANDBOX,
      '--url',
      'PAY_URL',
      'SEATS_URL',
      '--',
      'node',
      'checkout.mjs',
      '{order}',
    ]);
    expect(code, err).toBe(0);
    const draft = JSON.parse(out);
    expect(draft.effects).toEqual({
      payments: {
        at: 'pay',
        same: 'order',
        prepare: 'POST /payments',
        commit: 'POST /payments/:id/capture',
        abort: 'POST /payments/:id/void',
      },
      seats: { at: 'seats', same: 'order', do: 'POST /seats', undo: 'POST /releases' },
    });
    expect(draft).toMatchObject({ version: 3, clock: '2d' });
    expect(draft.guessed).toContain('seats: POST /seats is its do, POST /releases is its undo');
    written('shop.effects.json', JSON.stringify({ ...draft, ...only('refused') }));
    expect(test()).toMatchObject({ code: 0, out: expect.stringContaining('"guessed"') });
  });

  fullTest('finds host names and the Stripe preset by itself', () => {
    const { out, err } = finality([
      'learn',
      ...SANDBOX,
      '--',
      'curl',
      '-sf',
      '-d',
      'confirm=true',
      'https://api.stripe.test/v1/payment_intents',
    ]);
    expect(JSON.parse(out), err).toMatchObject({
      services: { stripe: { host: 'api.stripe.test', preset: 'stripe' } },
      effects: { pay: { at: 'stripe' } },
    });
  });

  fullTest('writes no secret into the draft, and says where it went', () => {
    const env = ['--env', 'API_TOKEN=hunter2hunter2', 'REGION=eu'];
    const curl = [
      'curl',
      '-sf',
      '-u',
      'sk_test_madeup1234:',
      '-d',
      'a=1',
      'https://api.stripe.test/v1/payment_intents',
    ];
    const { out, err } = finality(['learn', ...SANDBOX, ...env, '--', ...curl]);
    expect(out + err).not.toMatch(/hunter2|madeup/);
    const { guessed, ...draft } = JSON.parse(out);
    expect([draft.env, draft.passEnv]).toEqual([{ REGION: 'eu' }, ['API_TOKEN']]);
    expect(guessed.join('\n')).toMatch(/API_TOKEN looks like a secret.*\n"run" held a secret/);
  });

  it('says what to do about a program that calls nothing', () => {
    expect(finality(['learn', ...SANDBOX, '--', 'true'])).toMatchObject({
      code: 3,
      err: expect.stringContaining('--url'),
    });
  });
});
