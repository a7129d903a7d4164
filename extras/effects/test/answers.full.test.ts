/** What a file says about the answers of a real server, and what the run asks if it says nothing. */
import { describe, expect, it } from 'vitest';
import type { FaultName } from '../../../conformance/harness/search/faults.ts';
import { failedIn, flat, HEAD, only, PROGRAMS, reasonIn, script, tester, withCodes } from './tested.ts';

const { tested } = tester();

const served = (env: object, meanings: object, faults: readonly FaultName[], more: object = {}) =>
  tested({
    ...HEAD,
    cwd: PROGRAMS,
    serve: { run: 'node answers.mjs', port: 'env:PORT', env },
    key: 'header:Idempotency-Key',
    services: { bank: { env: 'BANK_URL', key: 'header:Idempotency-Key' } },
    effects: { pay: { do: { call: 'POST /pay', ...meanings } }, charge: { at: 'bank', do: 'POST /charges' } },
    limits: { settleMs: 200 },
    ...only(...faults),
    ...more,
  });

const IN_BODY = { done: { '/state': 'Settled' }, failed: { '/state': 'Failed' }, unknown: { '/state': 'Unclear' } };

describe('an outcome in the body of a 200', () => {
  it('is asked for, and not blamed, if the file does not explain it', async () => {
    const { exitCode, text } = await served({}, {}, ['refused']);
    expect(exitCode).toBe(2);
    expect(flat(text)).toMatch(
      /"state":"Failed".* unlike without faults.* say what this answer means.* such as \{"\/state":"Failed"\}/,
    );
  });

  it('is judged if it does: a decline passes, and a lost reply that is called a failure leaks', async () => {
    const { result } = await served({ MUTANT: 'yes' }, IN_BODY, ['refused', 'reply-lost']);
    expect(failedIn(result)).toEqual(['SAGA-LEAK.charge']);
    expect(result.search?.levels[1]).toMatchObject({ ran: 2, failed: 1, notJudged: 0 });
  });

  it('and the right twin holds under every fault', async () => {
    expect((await served({}, {}, [], { answers: IN_BODY, without: [] })).exitCode).toBe(0);
  });

  it('stays a failure if it is the usual answer, with another time', async () => {
    expect(failedIn((await served({ STYLE: 'untrue' }, {}, ['refused'])).result)).toEqual(['SAGA-SUCCESS.charge']);
  });

  it('is asked for if it does not fit "done"', async () => {
    const { exitCode, text } = await served({}, { done: { '/state': 'Setled' } }, []);
    expect([exitCode, flat(text)]).toEqual([2, expect.stringContaining('which does not fit "done"')]);
  });
});

describe('a redirect', () => {
  it('is an outcome by its Location', async () => {
    const meanings = { done: { location: '/settled' }, failed: { location: '/failed' } };
    expect((await served({ STYLE: 'redirect' }, meanings, ['refused'])).exitCode).toBe(0);
  });

  it('to another page than usual is asked for', async () => {
    const { exitCode, text } = await served({ STYLE: 'redirect' }, {}, ['refused']);
    expect([exitCode, flat(text)]).toEqual([2, expect.stringContaining('303 to /failed')]);
  });

  it('that asks for the request again is not followed', async () => {
    const { exitCode, text } = await served({ STYLE: 'slash' }, {}, []);
    expect([exitCode, flat(text)]).toEqual([2, expect.stringContaining('307 to /pay/')]);
  });
});

describe('a pending request', () => {
  const pending = { pending: { '/state': 'Queued' } };

  it('claims nothing after a fault', async () => {
    expect((await served({ STYLE: 'queued' }, pending, ['refused'], { limits: { settleMs: 2_000 } })).exitCode).toBe(0);
  });

  it('must be done in the end without one', async () => {
    const { result } = await served({ STYLE: 'queued', MUTANT: 'yes' }, pending, []);
    expect(failedIn(result)).toEqual(['SAGA-SUCCESS.charge']);
  });
});

it('the key has the form that the file chooses, and keeps it in a repeat', async () => {
  expect((await served({ STYLE: 'quoted' }, IN_BODY, ['repeat'], { keyForm: 'quoted' })).exitCode).toBe(0);
});

it('a server that rejects the form of the key gets another, unless the file chooses one', async () => {
  expect((await served({ STYLE: 'quoted' }, IN_BODY, ['repeat'])).exitCode).toBe(0);
  const { result } = await served({ STYLE: 'quoted' }, IN_BODY, ['repeat'], { keyForm: 'plain' });
  expect(failedIn(result)).toEqual(['EFFECT-WORKS']);
});

describe('at least once', () => {
  const mail = (onError: number) =>
    tested(
      script('', {
        run: `curl -sf -d to=ann $BANK_URL/mails || exit ${onError}`,
        effects: { mail: { at: 'bank', do: 'POST /mails', atLeastOnce: true } },
        ...only('reply-lost', 'request-lost'),
      }),
    );

  it('allows a second mail', async () => expect((await mail(75)).exitCode).toBe(0));
  it('does not allow none', async () => expect(failedIn((await mail(0)).result)).toEqual(['SAGA-SUCCESS.mail']));
});

it('a retry without a fault casts doubt on the mock, and shows its answer', async () => {
  const run = 'for try in 1 2; do curl -s -d order={order} $BANK_URL/charges | grep -q "<Sent>" && break; done; true';
  const { result, text } = await tested(script('', { run }));
  expect(reasonIn(result, 'SAGA-DOUBLE.charge')).toBe('twice/mock-answer');
  expect(withCodes({ result, text })).toMatch(/reply: answered 200; text: \{.*"status":"done"/);
});

it('a variable has one value for the server and for its list', async () => {
  const { exitCode, text } = await tested({
    ...HEAD,
    env: { DB: '{dir}/{order}.db' },
    serve: { run: `echo paid >$DB; node -e "http.createServer((_, out) => out.end()).listen({port})"` },
    effects: { pay: { do: 'POST /pay', list: { run: 'cat $DB', count: 'paid' } } },
    ...only('repeat'),
  });
  expect(exitCode, text).toBe(0);
});
