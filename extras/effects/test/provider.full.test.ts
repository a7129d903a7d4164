/** Each fault that only some providers have catches a faulty program, and spares its right twin. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { OlderFile } from '../../../conformance/harness/effects-file/migration/older-schema.ts';
import { PRESETS } from '../../../conformance/harness/mocks/presets/index.ts';
import { type FaultName, PROVIDER_FAULTS } from '../../../conformance/harness/search/faults.ts';
import { sizeOf } from '../../../test/search.ts';
import { failedIn, fileOf, flat, HEAD, only, PROGRAMS, reasonIn, script, tester } from './tested.ts';

const { tested } = tester();
const till = fileOf('till');

const MUTANTS: readonly (readonly [mutant: string, faults: FaultName[], rule: string, reason: string])[] = [
  ['newKeyAfterError', ['error-stored', 'error-after'], 'SAGA-DOUBLE', 'twice/new-key-after-error'],
  ['busyIsFailure', ['key-busy', 'reply-lost'], 'SAGA-LEAK', 'left/key-busy'],
  ['trustsSearch', ['search-lags', 'kill-after'], 'SAGA-DOUBLE', 'twice/search-lags'],
  ['trustsKey', ['key-forgotten'], 'SAGA-DOUBLE', 'twice/key-forgotten'],
  ['neverWaits', ['pending'], 'SAGA-LEAK', 'left/undecided'],
  ['ignoresStatus', ['pending-fails'], 'SAGA-SUCCESS', 'missing/undecided'],
  ['ignoresStatus', ['needs-action'], 'SAGA-SUCCESS', 'missing/undecided'],
  ['ignoresStatus', ['hold-expired'], 'SAGA-SUCCESS', 'missing/refused'],
  ['neverWaits', ['refund-fails', 'refused'], 'SAGA-LEAK', 'left/undo-failed-later'],
  ['refundsPart', ['refused'], 'SAGA-LEAK', 'left/undo-in-part'],
  ['refundsHold', ['refused'], 'SAGA-LEAK', 'left/undo-wrong-amount'],
  ['refundsOrder', ['refused'], 'SAGA-LEAK', 'left/undo-not-found'],
];

describe('a till on the Stripe preset', () => {
  it('has a mutant for every such fault of payments', () => {
    expect(MUTANTS.map(([, [fault]]) => fault)).toEqual(
      expect.arrayContaining(PROVIDER_FAULTS.filter((each) => !PRESETS.a2a.providerFaults.includes(each))),
    );
  });

  it.each(MUTANTS)('with %s is caught by %s', async (MUTANT, faults, rule, reason) => {
    const depth = faults[0] === 'refund-fails' ? 2 : 1;
    const { result } = await tested(
      { ...till, env: { MUTANT }, ...only(...faults) },
      { depth, failFast: true, jobs: 1 },
    );
    expect([failedIn(result), reasonIn(result, `${rule}.pay`)]).toEqual([[`${rule}.pay`], reason]);
    expect(result.cases.find(({ id }) => id === `${rule}.pay`)?.finding?.faults).toContain(faults[0]);
  });

  it('holds when it is right', async () => {
    const faults = MUTANTS.flatMap(([, each]) => each);
    const { exitCode, text } = await tested(
      { ...till, ...only(...faults) },
      { depth: sizeOf({ sample: 1, whole: 2 }) },
    );
    expect(exitCode, text).toBe(0);
  });

  it('holds when it is right, and a refund fails after a refusal', async () => {
    const { exitCode, text } = await tested({ ...till, ...only('refund-fails', 'refused') }, { depth: 2 });
    expect(exitCode, text).toBe(0);
  });
});

describe('a script that repeats its charge under one key', () => {
  const bank = { env: 'BANK_URL', key: 'header:Idempotency-Key' };
  const withBank = (more: object, changes: Partial<OlderFile> = {}) =>
    script('', { services: { bank: { ...bank, ...more } }, ...changes });

  it('only gets a warning if a stored error keeps the outcome from it', async () => {
    const { exitCode, result } = await tested(
      withBank({ has: ['error-stored', 'key-busy'] }, only('error-stored', 'key-busy')),
    );
    expect([exitCode, result.search?.levels.at(-1)?.ran]).toEqual([0, 2]);
    expect(result.oddities).toEqual([expect.stringContaining('stays unknown after a stored error')]);
  });

  it('gets none of these faults from a provider of which the file does not say them', async () => {
    const { result } = await tested(withBank({}, only(...PROVIDER_FAULTS, 'error-after')));
    expect(result.search?.levels.at(-1)?.ran).toBe(1);
  });

  it('is not judged if its key is in a body that cannot be read', async () => {
    const run = 'curl -sf -H "Content-Encoding: compress" -d id=7 $BANK_URL/charges || exit 75';
    const { exitCode, text } = await tested(withBank({ key: 'body:id' }, { run }));
    expect([exitCode, flat(text)]).toEqual([2, expect.stringContaining('cannot be unpacked')]);
  });
});

it('a Checkout session is paid after the first lookup, unless its customer never acts', async () => {
  const sessions = '$URL/v1/checkout/sessions';
  const run = `id=$(curl -s -d mode=payment ${sessions} | grep -o 'cs_[0-9a-z_]*' | head -1)
    curl -s ${sessions}/$id | grep '"unpaid"' || exit 75
    curl -s ${sessions}/$id | grep '"paid"'`;
  const services = { stripe: { env: 'URL', preset: 'stripe', has: ['needs-action'] } };
  const { exitCode, text } = await tested({
    ...HEAD,
    run,
    services,
    effects: { pay: { at: 'stripe' } },
    ...only('needs-action'),
  });
  expect(exitCode, text).toBe(0);
});

describe('before a sandbox', () => {
  /** Its URL. It answers each path with a fixed text. */
  async function sandbox(answers: Readonly<Record<string, string>>): Promise<string> {
    const server = createServer(({ url = '' }, response) => response.end(answers[url])).listen(0, '127.0.0.1');
    onTestFinished(() => void server.close());
    await once(server, 'listening');
    return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  }
  const PAY = 'curl -sf -d amount=900 -d confirm=true $URL/v1/payment_intents';
  const atStripe = async (run: string, status: string) => {
    const upstream = await sandbox({
      '/v1/payment_intents': JSON.stringify({ id: 'pi_1', amount: 900, status, latest_charge: 'ch_9' }),
      '/v1/refunds': JSON.stringify({ id: 're_1', object: 'refund', amount: 100, status: 'succeeded' }),
    });
    const services = { stripe: { env: 'URL', preset: 'stripe', upstream }, post: { env: 'POST' } };
    const effects = {
      pay: { at: 'stripe', without: ['refused'] },
      parcel: { at: 'post', do: 'POST /', optional: true },
    };
    return (await tested({ ...HEAD, run, services, effects, ...only('refused') })).result;
  };

  it('a 200 that needs action is no payment', async () => {
    expect(reasonIn(await atStripe(PAY, 'requires_action'), 'SAGA-SUCCESS.pay')).toBe('missing/undecided');
  });

  it('a refund is as large as the answer says', async () => {
    const run = `${PAY}; curl -sf -d a=b $POST || { curl -s -d charge=ch_9 $URL/v1/refunds; exit 1; }`;
    expect(reasonIn(await atStripe(run, 'succeeded'), 'SAGA-LEAK.pay')).toBe('left/undo-in-part');
  });

  it('each answer without an id is one effect, if nothing needs the id', async () => {
    const services = { bank: { env: 'BANK_URL', upstream: await sandbox({ '/charges': '<Sent/>' }) } };
    expect(failedIn((await tested(script('', { services }))).result)).toEqual(['SAGA-DOUBLE.charge']);
  });

  it('an id is found in XML by a pattern', async () => {
    const services = { bank: { env: 'BANK_URL', upstream: await sandbox({ '/charges': '<Sent><Id>m1</Id></Sent>' }) } };
    const effects = { charge: { at: 'bank', do: { call: 'POST /charges', idPattern: '<Id>(.+?)</Id>' } } };
    const { exitCode, text } = await tested(script('', { services, effects }));
    expect(exitCode, text).toBe(0);
  });
});

it.each([
  ['readsAfresh', ['SAGA-DOUBLE.payback']],
  ['right', []],
])('a second click on a form that refunds a part: %s', async (MUTANT, fails) => {
  const { result, exitCode } = await tested({
    ...HEAD,
    cwd: PROGRAMS,
    serve: { run: 'node refunds.mjs', port: 'env:PORT', env: { MUTANT } },
    services: { bank: { env: 'BANK_URL', routes: { 'GET /charges/:id': { available: '{payback.balance}' } } } },
    effects: {
      refund: { do: { call: 'POST /refund', body: { charge: '{order}', amount: 200, available: 900 } } },
      payback: {
        at: 'bank',
        same: 'charge',
        do: 'POST /refunds',
        amount: 'amount',
        balance: { start: 900, expected: 'available' },
      },
    },
    ...only('repeat', 'overlap', 'reply-lost', 'refused'),
  });
  expect([failedIn(result), exitCode]).toEqual([fails, fails.length]);
});
