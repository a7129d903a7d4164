/** Files as a user first writes them get their verdict, or are told which member they lack. With that member they get it. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { inCorpus } from '../../../test/corpus.ts';
import { KNOWN } from '../../../test/known.ts';
import { fixOf } from './sentences.ts';
import { CHARGE, failedIn, flat, HEAD, only, PROGRAMS, reasonIn, script, tester, unfenced } from './tested.ts';

const { tested, written } = tester();

const served = (program: string, serve: object = {}) => ({
  ...HEAD,
  cwd: inCorpus('effects/reports'),
  env: { DB: '{dir}/app.db', WEBHOOK_SECRET: 'made-up' },
  serve: { run: `python3 -B ${program}.py`, port: 'env:PORT', ...serve },
});

const event = (type: string) => ({ call: 'POST /webhook', body: { type, order: '{order}' } });

/** `isWhole`: the file has the members that its first version lacks. */
const FILES: Readonly<Record<string, (program: string, isWhole: boolean) => object>> = {
  D01: (program, isWhole) => ({
    ...served(program),
    services: {
      connector: {
        env: 'CONNECTOR_URL',
        routes: { 'GET /charges/:id': { available: isWhole ? '{payback.balance}' : 900 } },
      },
    },
    effects: {
      refund: { do: { call: 'POST /refund', body: { charge: '{order}', amount: 200, available: 900 } } },
      payback: {
        at: 'connector',
        same: 'charge',
        do: 'POST /refunds',
        ...(isWhole && { amount: 'amount', balance: { start: 900, expected: 'available' } }),
      },
    },
    ...(!isWhole && only('repeat')),
  }),
  D02: (program, isWhole) => ({
    ...served(program),
    services: {
      psp: {
        env: 'PSP_URL',
        key: 'header:Idempotency-Key',
        ...(isWhole && { webhook: { to: 'POST /webhook', body: { id: '{id}' } } }),
      },
    },
    effects: {
      order: {
        prepare: { call: 'POST /checkout', body: { cart: '{order}' } },
        commit: { call: 'POST /return/:id', ...(isWhole && { pending: { status: 202 } }) },
        list: 'GET /orders?cart={order}',
      },
      payment: { at: 'psp', same: 'cart', do: 'POST /payments', read: 'GET /payments/:id', states: { stands: 'paid' } },
    },
  }),
  D05: (program) => ({
    ...served(program),
    effects: {
      order: {
        prepare: { call: 'POST /orders', body: { order: '{order}' } },
        commit: event('payment.succeeded'),
        abort: event('payment.failed'),
        list: { call: 'GET /orders?order={order}', state: '/status', held: ['pending'], stands: ['paid'] },
      },
    },
  }),
  D07: (program, isWhole) => ({
    ...served(program, isWhole ? { sign: { secret: 'env:WEBHOOK_SECRET' } } : {}),
    services: { mail: { env: 'MAIL_URL', key: 'header:Idempotency-Key' } },
    effects: {
      order: {
        do: { call: 'POST /webhook', body: { id: 'evt-{order}', data: { payment: '{order}' } } },
        list: 'GET /orders?payment={order}',
      },
      mail: { at: 'mail', same: 'payment', do: 'POST /send', optional: true },
    },
  }),
};
const report = (program: string, isWhole: boolean) => tested(FILES[program.slice(0, 3)]?.(program, isWhole) ?? {});

describe('public bug reports, as model-written programs', () => {
  const verdicts: readonly (readonly [program: string, fails: readonly string[], reason: string | undefined])[] = [
    ['D01.bad', ['SAGA-DOUBLE.payback'], 'twice/repeated'],
    ['D01.good', [], undefined],
    ['D02.bad', ['SAGA-LEAK.payment'], 'seen/sequence'],
    ['D02.good', [], undefined],
    ['D02.async', [], undefined],
    ['D05.bad', ['EFFECT-ACK.order'], 'seen/sequence'],
    ['D05.good', [], undefined],
    ['D07.bad', ['SAGA-DOUBLE.order'], 'twice/repeated'],
    ['D07.good', [], undefined],
  ];
  for (const [program, fails, reason] of verdicts)
    it(`effects/reports/${program} breaks [${fails}]`, fails.length > 0 ? KNOWN : {}, async () => {
      const { result, exitCode, text } = await report(program, true);
      expect([failedIn(result), exitCode, reasonIn(result, fails[0] ?? '')], text).toEqual([
        fails,
        fails.length,
        reason,
      ]);
    });

  it.each([
    ['D01.good', 'by "unique" or "balance" of the effect'],
    ['D02.async', fixOf('served/accepted')],
    ['D07.good', fixOf('works/signature', { secret: 'WEBHOOK_SECRET' })],
  ])('the first file of %s is told what it lacks', async (program, remedy) => {
    expect(flat((await report(program, false)).text)).toMatch(remedy);
  });
});

it.each([
  [401, 'who is this', 'works/login'],
  [404, 'no such page', 'works/no-route'],
  [400, 'Idempotency-Key is missing', 'works/no-key'],
  [400, 'no amount', 'works/refused'],
])('a server that answers %i "%s" without faults gets the reason %s', async (status, body, reason) => {
  const answer = `ask.method === 'GET' ? out.end() : out.writeHead(${status}).end('${body}')`;
  const { result } = await tested({
    ...HEAD,
    serve: { run: `node -e "http.createServer((ask, out) => ${answer}).listen({port})"` },
    effects: { pay: { do: 'POST /pay', list: 'GET /' } },
  });
  expect(reasonIn(result, 'EFFECT-WORKS')).toBe(reason);
});

it('a server that refuses everything is not asked at each gap, and its list is not waited for', async () => {
  const log = written('', 'methods.txt');
  const answer = `fs.appendFileSync('${log}', ask.method + ' '), out.writeHead(401).end()`;
  const file = unfenced({
    ...HEAD,
    serve: { run: `node -e "http.createServer((ask, out) => (${answer})).listen({port})"` },
    effects: { pay: { do: 'POST /pay', list: 'GET /' } },
  });
  const { exitCode, text } = await tested(file);
  const methods = readFileSync(log, 'utf8').split(' ');
  const countOf = (method: string) => methods.filter((each) => each === method).length;
  expect(exitCode, text).toBeGreaterThan(0);
  expect(text).toContain('GET / got an error: 401');
  /** It is run once under the clock, and once in real time. A wait would read the list whenever its time has doubled. */
  expect(countOf('POST')).toBe(2);
  expect(countOf('GET')).toBeLessThan(12);
});

it('a request that names an object which the provider lacks is told to make it in a step', async () => {
  const { result } = await tested({
    ...served('', { run: 'node capture.mjs' }),
    services: { stripe: { env: 'STRIPE_URL', preset: 'stripe' } },
    effects: { hook: { do: { call: 'POST /webhook', body: { intent: 'pi_1' } } }, pay: { at: 'stripe' } },
  });
  expect(reasonIn(result, 'EFFECT-WORKS')).toBe('works/no-object');
});

it('a list that cannot tell orders apart is not asked about two', async () => {
  const answer = `fs.writeFileSync(process.env.HOME + '/' + ask.url.slice(1), 'paid'), out.end()`;
  const { exitCode, text } = await tested({
    ...HEAD,
    serve: { run: `node -e "http.createServer((ask, out) => (${answer})).listen({port})"` },
    effects: { pay: { do: 'POST /{order}', list: { run: 'cat {dir}/order*', count: 'paid' } } },
    ...only('repeat', 'overlap-other'),
  });
  expect(exitCode, text).toBe(0);
});

it('a program that trusts the status of a reply that is cut gets no warning', async () => {
  const { exitCode, text } = await tested(script('', { run: `${CHARGE} || [ $? = 18 ]`, ...only('reply-cut') }));
  expect([exitCode, text]).toEqual([0, expect.not.stringContaining('SAGA-UNKNOWN')]);
});

describe('a worker that polls more slowly than the harness waits for quiet', () => {
  const worker = (isOver: string) => {
    const charge = `${CHARGE.replace('-sf', '-s -o /dev/null -w %{http_code}')} | grep -q ${isOver}`;
    return tested(
      script('', {
        run: 'touch {dir}/job',
        worker: `while sleep 0.6; do [ -e {dir}/job ] && ${charge} && rm {dir}/job; done`,
        limits: { settleMs: 200, repairMs: 4_000 },
        ...only('refused', 'down', 'kill-before'),
      }),
    );
  };

  it('holds if it keeps its job until the provider has taken or declined it', async () => {
    const { exitCode, text } = await worker('-e 200 -e 402');
    expect(exitCode, text).toBe(0);
  });

  it('fails if it drops the job after an error', async () => {
    expect(failedIn((await worker('.')).result)).toEqual(['SAGA-SUCCESS.charge']);
  });
});

it.each([
  ['lastWins', ['EFFECT-ACK.order']],
  ['impatient', ['SAGA-LEAK.payment']],
  ['right', []],
])('one late webhook shows both an order and a time that a handler counts on: %s', async (MUTANT, fails) => {
  const { result, exitCode, text } = await tested({
    ...HEAD,
    cwd: PROGRAMS,
    serve: { run: 'node ordered.mjs', port: 'env:PORT', env: { MUTANT } },
    services: {
      psp: { env: 'PSP_URL', key: 'header:Idempotency-Key', webhook: { to: 'POST /hook', secret: 'made-up' } },
    },
    effects: {
      order: {
        prepare: 'POST /hold/{order}',
        commit: 'POST /capture/{order}',
        list: { call: 'GET /orders', state: '/status', held: ['held'], stands: ['done'] },
      },
      payment: { at: 'psp', same: 'cart', prepare: 'POST /payments', commit: 'POST /payments/:id/capture' },
    },
    ...only('webhook-late'),
  });
  expect([failedIn(result), exitCode], text).toEqual([fails, fails.length]);
  expect(reasonIn(result, fails[0] ?? '')).toBe(fails.length === 0 ? undefined : 'seen/sequence');
});
