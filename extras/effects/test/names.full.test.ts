/** A name of an effects file is played or reported, and a slip in one never turns a red run green. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { OlderFile } from '../../../conformance/harness/effects-file/migration/older-schema.ts';
import { readSpec } from '../../../conformance/harness/effects-file/reader/read.ts';
import { seedOr, sizeOf } from '../../../test/search.ts';
import { parcels } from './small-programs.ts';
import { CHARGE, failedIn, fileOf, flat, only, reasonIn, script, tester } from './tested.ts';

const { tested } = tester();

const SHOP: OlderFile = { ...fileOf('shop'), limits: { settleMs: 50 }, ...only('refused') };
const renamed = (file: OlderFile, name: string, slip: string): OlderFile =>
  JSON.parse(JSON.stringify(file).replace(name, slip));
const charge = (more: object) => ({ effects: { charge: { at: 'bank', same: 'order', do: 'POST /charges', ...more } } });

const BATCH = script('', {
  run: 'for n in 1 2; do curl -sf -H "Idempotency-Key: $n" -d order=$n $BANK_URL/charges || exit 75; done',
});
const BY_TEXT = script('', { run: `${CHARGE} >/dev/null && echo SETTLED`, outcome: { ended: [0], done: ['SETLED'] } });
const MAIL = { at: 'bank', do: 'POST /mails', optional: true };

describe('a name that could change the verdict is no pass', () => {
  it.each<readonly [string, OlderFile, RegExp]>([
    [
      '"same" of a batch',
      renamed(BATCH, '"same":"order"', '"same":"order_id"'),
      /line \d+ .* "order_id".* nearest is "order"/,
    ],
    [
      'a placeholder',
      script('echo {orderId}'),
      /line 4 of the file: \{orderId\} is no placeholder.* nearest is "order"/,
    ],
    ['the URL of a service', script('echo {bnak.url}'), /nearest is "bank.url"/],
    ['a text of "outcome"', BY_TEXT, /never printed "SETLED"; the nearest is "SETTLED"/],
    [
      'a field in "answer"',
      script('', charge({ answer: { for: '{request.oder}' } })),
      /"oder"; the nearest is "order"/,
    ],
    [
      'a field of "when"',
      script('', charge({ undo: { call: 'POST /charges', when: { oder: 'back' } } })),
      /"oder"; the nearest is "order"/,
    ],
    ['a route', script('', charge({ do: 'POST /charge' })), /the nearest is "POST \/charge"/],
    ['the pointer to a state', renamed(SHOP, '"/state"', '"/status"'), /"\/status"; the nearest is "\/state"/],
    ['the word for a state', renamed(SHOP, '"paid"', '"payd"'), /was "payd"; the nearest is "paid"/],
    [
      'the pointer to the id that "list" needs',
      renamed(
        renamed(SHOP, 'GET /orders?order={order}', 'GET /orders?order={id}'),
        '"POST /orders?order={order}"',
        '{"call":"POST /orders?order={order}","id":"/ID"}',
      ),
      /an id at "\/ID"; the nearest is "\/id"/,
    ],
    ['an effect that no "through" has', renamed(SHOP, '"buy":{', '"buy":{"through":[],'), /"charge" under "through"/],
  ])('%s', async (_, file, named) => {
    const { exitCode, text } = await tested(file);
    expect([exitCode, flat(text)]).toEqual([2, expect.stringMatching(named)]);
  });
});

describe('any other gets a warning', () => {
  it.each<readonly [string, OlderFile, string]>([
    ['braces of another language', script("echo | awk '{print}'"), '{print} is no placeholder'],
    ['"same" of a single order', script('', charge({ same: 'cart' })), 'no request for charge had "cart"'],
    ['exit codes in quotes', script('', { run: `${CHARGE} >/dev/null`, outcome: { done: ['0'] } }), '"0" is in quotes'],
    ['a variable that is not set', script('', { passEnv: ['NEVER_SET_HERE'] }), 'NEVER_SET_HERE is not set'],
    ['a member that does nothing', script('', charge({ idempotent: false })), '"idempotent" does nothing beside "at"'],
  ])('%s', async (_, file, warning) => {
    const { exitCode, result } = await tested(file);
    expect([exitCode, result.oddities]).toEqual([0, [expect.stringContaining(warning)]]);
  });

  it('an optional effect that is never made, whose rule is no pass', async () => {
    const { result } = await tested(script('', { effects: { ...script('').effects, mail: MAIL } }));
    expect(result.oddities).toEqual([expect.stringContaining('no call was for mail')]);
    expect(result.cases.find(({ id }) => id === 'SAGA-DOUBLE.mail')?.verdict.verdict).toBe('not applicable');
  });
});

it('a key that no request has is named, also in the cause of the double', async () => {
  const { result } = await tested(
    script('', {
      run: 'curl -sf -d order=1 -d request_id=1 $BANK_URL/charges || exit 75',
      services: { bank: { env: 'BANK_URL', key: 'body:requestId' } },
    }),
  );
  expect(reasonIn(result, 'SAGA-DOUBLE.charge')).toBe('twice/key-elsewhere');
  expect(result.oddities[0]).toMatch(/^line \d+ .* body:requestId.* nearest is "request_id"/);
});

describe('a server that makes an effect twice without a fault', () => {
  it('is not blamed and does not pass, if "same" tells parts of the order apart', async () => {
    const { exitCode, text } = await tested(parcels('parcels'));
    expect([exitCode, flat(text)]).toEqual([2, expect.stringMatching(/line \d+ .*"\{order\}:1", "\{order\}:2"/)]);
  });

  it('passes with the remedy that the report names', async () => {
    const { exitCode, text } = await tested({ ...parcels('parcels', { atLeastOnce: true }), ...only('repeat') });
    expect(exitCode, text).toBe(0);
  });

  it.each([
    ['equal values of "same"', parcels('twice')],
    ['no "same"', parcels('parcels', { same: undefined })],
  ])('fails with %s', async (_, file) => {
    const { result } = await tested(file);
    expect(failedIn(result)).toEqual(['SAGA-DOUBLE.parcel']);
  });
});

describe('a slip in any one word of a red file does not make it green', () => {
  const RED: Readonly<Record<string, OlderFile>> = {
    'a program': script('', {
      run: `${CHARGE} >/dev/null && echo SETTLED || echo DECLINED`,
      outcome: { done: ['SETTLED'], failed: ['DECLINED'], ended: [0] },
    }),
    'a service': {
      ...fileOf('shop'),
      env: { MUTANT: 'noIntent' },
      recover: 'true',
      limits: { runMs: 5_000, settleMs: 50 },
      effects: { ...SHOP.effects, buy: { ...SHOP.effects.buy, idempotent: false, through: ['charge'] } },
      ...only('reply-lost'),
    },
  };

  it.each(Object.entries(RED))('of %s', async (_, file) => {
    expect((await tested(file)).exitCode).toBe(1);
    /** The other members choose the program, or keep the test short. */
    const { services, effects, outcome } = file;
    const text = JSON.stringify({ services, effects, outcome });
    const words = fc.shuffledSubarray([...text.matchAll(/(?<=["/{:?])[A-Za-z][\w-]*/g)], {
      minLength: 20,
    });
    const [chosen = []] = await fc.sample(words, { seed: seedOr(21), numRuns: 1 });
    for (const { index, 0: word } of sizeOf({ sample: chosen.slice(0, 5), whole: chosen })) {
      if (['true', 'false'].includes(word)) continue;
      const slipped = { ...file, ...JSON.parse(`${text.slice(0, index + 1)}x${text.slice(index + 1)}`) };
      if (readSpec(slipped).ok) expect((await tested(slipped)).exitCode, `${word} at ${index}`).not.toBe(0);
    }
  });
});
