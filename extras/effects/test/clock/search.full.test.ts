/** What the search finds with a clock, and what it says without one. */
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { provideLibrary } from '../../../../conformance/harness/clock/compiled.ts';
import { failedIn, flat, only, reasonIn, script, tester } from '../tested.ts';
import { BASE, twin } from './files.ts';

const { tested, folder } = tester();
const BANK = { services: { bank: { env: 'BANK_URL' } }, effects: { charge: { at: 'bank', do: 'POST /charges' } } };
const paying = (route: string) => ({
  ...BANK,
  actions: { pay: { call: `POST /${route}/{order}`, pending: { status: 202 } } },
});

describe.each([
  [
    'a lock that ends under a slow call',
    { ...paying('locked'), ...only('time-passes', 'rival') },
    /twice.*31 seconds pass/,
  ],
  ['a lease that ends under a slow worker', paying('queued'), /twice.*3[01] seconds pass/],
  ['a request that is forgotten before its repeat', paying('remembered'), /twice.*6 minutes pass/],
  [
    'a retry after the provider has forgotten its key',
    {
      ...BANK,
      services: { bank: { env: 'BANK_URL', key: 'header:Idempotency-Key', expires: { key: '24h' } } },
      actions: paying('retried').actions,
      ...only('reply-lost'),
    },
    /twice.*hours.* pass/,
  ],
  [
    'an expired reservation that is confirmed, behind a login that expires too',
    {
      given: [{ call: 'POST /login/{order}' }],
      actions: {
        reserve: { call: 'POST /reserve/{order}', holds: 'seat', atMost: 1 },
        confirm: { call: 'POST /confirm/{order}', makes: 'seat', atMost: 1, after: 'reserve' },
      },
      books: { seat: { call: 'GET /books/{order}', state: '/state', held: ['held'], stands: ['sold'] } },
      ...only('time-passes', 'together', 'followed'),
    },
    /confirm succeeded for 2 customers.*11 minutes pass/,
  ],
])('%s', (_, members, story) => {
  const file = {
    ...BASE,
    clock: '2d',
    env: {},
    serve: { run: 'python3 leases.py {port}' },
    ...only('time-passes'),
    ...members,
  };

  it('is found', async () => {
    const { text } = await tested(twin(file, false), { failFast: true, jobs: 2 });
    expect(flat(text)).toMatch(story);
  });

  it('is not held against the right twin', async () => {
    const { exitCode, text } = await tested(twin(file, true), { jobs: 2 });
    expect(exitCode, text).toBe(0);
  });
});

describe('a job that waits for an age', () => {
  const file = {
    ...BASE,
    run: 'sh seat.sh book {order}',
    recover: 'sh seat.sh sweep {order}',
    services: { seats: { env: 'SEATS_URL', key: 'header:Idempotency-Key' } },
    effects: { seat: { at: 'seats', do: 'POST /seats/:id', undo: 'POST /seats/:id/release' } },
    ...only('reply-lost'),
  };

  it('acts under a clock', async () => {
    expect(flat((await tested({ ...file, clock: '2d' })).text)).toMatch(/SAGA-SUCCESS.seat.*16 minutes pass.*release/);
  });

  it('does not pass if the file has no clock, and the report says what went wrong under one', async () => {
    const { exitCode, result } = await tested(
      { ...file, ...only('reply-lost', 'time-passes') },
      { failOnWarnings: true },
    );
    expect(exitCode).toBe(2);
    expect(result.oddities.join()).toMatch(/"recover" never changed anything.*"clock"/);
    expect(result.oddities.join()).toMatch(/under the clock, the run without faults went wrong: seat is missing/);
  });
});

describe('where the clock cannot be had', () => {
  it.each([
    ['a program with a cleared environment', script('env -i date'), 'date does not follow the clock'],
    ['a server outside', script('', { allow: ['/no/such/socket'] }), '("allow") does not follow the clock'],
  ])('%s gets the other faults, and no pass', async (_, file, why) => {
    const { exitCode, text, result } = await tested({
      ...file,
      version: 2,
      clock: '2d',
      ...only('reply-lost', 'time-passes'),
    });
    expect([exitCode, result.search?.levels[1]?.ran], text).toEqual([2, 1]);
    expect(flat(text)).toContain(why);
  });

  it('a machine without a compiler is told what to install', () => {
    onTestFinished(() => void vi.unstubAllEnvs());
    vi.stubEnv('PATH', folder).stubEnv('XDG_CACHE_HOME', folder);
    expect(provideLibrary(`${folder}/clock.so`)).toContain('install gcc');
  });
});

it('does not wait for a program that sleeps for an hour', async () => {
  const { exitCode, text } = await tested(script('sleep 3600', { version: 2, clock: '2d' }));
  expect(exitCode, text).toBe(0);
});

describe('without a clock', () => {
  it.each([0, 2])('two commands meet, also if the rival needs %d s to start', async (seconds) => {
    const book = (...stands: string[]) => ({ run: 'cat {dir}/{order} 2>/dev/null || true', state: '/state', stands });
    const { result, text } = await tested({
      ...BASE,
      services: { model: { env: 'MODEL_URL', routes: { 'POST /generate': {} } } },
      actions: {
        perform: { run: 'sh run.sh perform 0 {dir}/{order}', makes: 'ended' },
        cancel: { run: `sh run.sh cancel ${seconds} {dir}/{order}`, makes: ['cancellation', 'ended'] },
      },
      books: { ended: book('complete', 'cancelled'), cancellation: book('cancelled') },
      ...only('rival'),
    });
    expect(failedIn(result), text).toEqual(['EFFECT-ACK.cancellation']);
  });

  it('a cancel overtakes its try', async () => {
    const list = { call: 'GET /state/{order}', state: '/state', held: ['try'], stands: ['confirm'], gone: ['cancel'] };
    const { result, text } = await tested({
      ...BASE,
      serve: { run: 'python3 unfenced.py', port: 'env:PORT' },
      effects: {
        stock: { prepare: 'POST /try/{order}', commit: 'POST /confirm/{order}', abort: 'POST /cancel/{order}', list },
      },
      ...only('overtaken'),
    });
    expect(failedIn(result), text).toEqual(['SAGA-LEAK.stock']);
  });

  it.each([
    [`-c "commit prepared 'g$$'"`, []],
    ['', ['SAGA-LEAK.prepared-transaction']],
  ])('a prepared transaction must be decided: %s', async (decision, failed) => {
    const { result, text, exitCode } = await tested({
      ...BASE,
      run: `psql $DB -v ON_ERROR_STOP=1 -c "insert into t values ('{order}') on conflict do nothing" -c begin -c "prepare transaction 'g$$'" ${decision}`,
      database: { kind: 'postgres', env: 'DB', setup: 'psql $DB -c "create table t(o text primary key)"' },
      effects: { row: { list: { sql: "select * from t where o = '{order}'" } } },
      ...only('kill-at-exit'),
    });
    expect([exitCode, failedIn(result)], text).toEqual([failed.length, failed]);
    for (const id of failed) expect(reasonIn(result, id)).toBe('left/prepared');
  });

  it.each([0, 1.1])('two events have the same second, also if %d s of work lie between them', async (seconds) => {
    const work = `node -e 'for (const end = Date.now() + ${1000 * seconds}; Date.now() < end; );'`;
    const webhook = { to: 'POST /events', events: ['charge.succeeded', 'charge.refunded'] };
    const pay = "curl -sf $URL/v1/payment_intents -d 'amount=900&currency=usd&confirm=true&metadata[order]={order}'";
    const { result, text } = await tested({
      ...BASE,
      serve: { run: 'node mirror.mjs', port: 'env:PORT', env: { DIR: '{dir}' } },
      services: { stripe: { preset: 'stripe', env: 'URL', webhook } },
      effects: { pay: { at: 'stripe' } },
      actions: {
        pay: { run: pay, keep: { pi: '/id' } },
        refund: {
          run: `${work}; curl -sf $URL/v1/refunds -d payment_intent={pi}`,
          undoes: 'pay',
          after: 'pay',
        },
      },
      books: { pay: 'GET /{pi}' },
      ...only('webhook-twice'),
    });
    expect(failedIn(result), text).toEqual(['SAGA-LEAK.pay']);
  });

  it('pending work that begins after two seconds is waited for', async () => {
    const { exitCode, text } = await tested({
      ...BASE,
      ...paying('later'),
      services: { bank: { env: 'BANK_URL', key: 'header:Idempotency-Key' } },
      serve: { run: 'python3 till.py', port: 'env:PORT' },
      ...only('repeat'),
    });
    expect(exitCode, text).toBe(0);
  });
});
