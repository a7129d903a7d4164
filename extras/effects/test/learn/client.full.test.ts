/** A script or a test as the client of a server, and `finality learn` with a server that runs. */
import { cpSync } from 'node:fs';
import { afterAll, describe, expect, it } from 'vitest';
import type { OlderFile } from '../../../../conformance/harness/effects-file/migration/older-schema.ts';
import { folder } from '../../../../test/bin/folder.ts';
import { CAN_CONTAIN, failedIn, flat, HEAD, only, PROGRAMS, tester } from '../tested.ts';

const { tested } = tester();
const { path, finality, written, remove } = folder();
afterAll(remove);
cpSync(PROGRAMS, path, { recursive: true });

const SANDBOX = CAN_CONTAIN ? [] : ['--yes-sandbox'];
const SCRIPT = 'node market-client.mjs';
const TEST = 'node --test market-checks.mjs';
const login = { email: '{order}@example.test', password: 'secret' };

const market = (MUTANT: string, members: Partial<OlderFile>): OlderFile => ({
  ...HEAD,
  version: 2,
  cwd: PROGRAMS,
  serve: { run: 'node market.mjs', port: 'env:PORT', env: { MUTANT } },
  services: { bank: { env: 'BANK_URL', key: 'header:Idempotency-Key' } },
  effects: { charge: { at: 'bank', do: 'POST /charges', undo: 'POST /charges/:id/refund' } },
  limits: { settleMs: 30, rivalMs: 300 },
  ...only('rival', 'kill-after'),
  ...members,
});

const headers = { authorization: 'Bearer {token}' };
const books = { charge: { call: 'GET /carts/{cart}', headers, state: '/state', stands: ['paid'] } };
const WRITTEN: Partial<OlderFile> = {
  given: [
    { call: 'POST /register', body: login },
    { call: 'POST /login', body: login, keep: { token: '/token' } },
    { call: 'POST /carts', headers, body: { seat: 'A1' }, keep: { cart: '/id' } },
  ],
  actions: {
    pay: { call: 'POST /carts/{cart}/pay', headers, makes: 'charge' },
    refund: { call: 'POST /carts/{cart}/refund', headers, undoes: 'charge', after: 'pay' },
    cancel: { call: 'POST /carts/{cart}/cancel', headers },
  },
};

describe('a client', () => {
  it('finds a race and a fault at a restart by the same schedules as written actions', async () => {
    const found = [];
    for (const members of [WRITTEN, { client: SCRIPT }, { client: TEST }]) {
      const { result } = await tested(market('race restart', { ...members, books }), { jobs: 1 });
      const failures = result.cases.flatMap(({ id, finding }) => (finding ? `${id}: ${finding.faults}` : []));
      found.push({ failures, levels: result.search?.levels });
    }
    expect(found[0]?.failures).toEqual([
      'SAGA-DOUBLE.charge: kill-after at pay/charge.do#1',
      'EFFECT-BOOKS.charge: rival at pay/charge.do and cancel#1',
    ]);
    expect(found).toEqual([found[0], found[0], found[0]]);
  });

  it('passes the right shop, and says what was sent in its place', async () => {
    const { result, exitCode } = await tested(market('', { client: TEST, ...only('kill-after') }), { jobs: 1 });
    expect(exitCode).toBe(0);
    expect(result.unseen?.join('\n')).toContain(
      'without faults POST /register, POST /login, POST /carts, and as actions cancel (POST /carts/{cart}/cancel), pay',
    );
  });

  it('does not take a refund that gives nothing back for a request without an effect', async () => {
    const { result } = await tested(market('keepsMoney', { client: SCRIPT }));
    expect(failedIn(result)).toEqual(['SAGA-LEAK.charge']);
  });

  it('has a step played as an action if the file names it', async () => {
    const file = market('', { client: SCRIPT, actions: { carts: { idempotent: false } }, ...only('kill-after') });
    const { result, exitCode } = await tested(file);
    expect([exitCode, result.unseen?.join('\n')]).toEqual([
      0,
      expect.stringContaining('pay (POST /carts/{cart}/pay, after carts)'),
    ]);
  });

  it('has failures that replay, shards that agree, and requests that learn prints', () => {
    const file = (MUTANT: string) =>
      written('market.json', JSON.stringify(market(MUTANT, { client: SCRIPT, ...only('kill-after') })));
    const test = (...args: readonly string[]) =>
      finality(['test', 'effects', 'market.json', '--depth', '1', '--jobs', '1', ...SANDBOX, ...args]);
    file('restart');
    const replay = /Replay {2}finality (.*)/.exec(test().out)?.[1]?.split(' ') ?? [];
    expect(finality(replay)).toMatchObject({ code: 1, out: expect.stringContaining('STILL FAILS') });
    for (const index of [1, 2]) test('--shard', `${index}/2`, '--events', `${index}.ndjson`);
    const merged = finality(['runs', 'merge', '1.ndjson', '2.ndjson', '--json']);
    expect([merged.code, merged.out]).toEqual([1, test('--json').out]);
    file('');
    expect(finality(replay)).toMatchObject({ code: 0, out: expect.stringContaining('FIXED') });
    const { client, actions } = JSON.parse(finality(['learn', 'market.json', ...SANDBOX]).out);
    expect([client, actions.refund]).toEqual([
      undefined,
      { call: 'POST /carts/{cart}/refund', after: 'pay', undoes: 'charge' },
    ]);
  });

  const curl = (rest: string) => `curl -sf -d '{"email":"{order}"}' ${rest} $BASE_URL/register`;
  it.each<[string, Partial<OlderFile>, RegExp]>([
    ['signs its requests', { client: curl('-H "X-Signature: abc"') }, /POST \/register.*looks like a signature/],
    [
      'signs under another name',
      { client: curl(`-H "X-Proof: ${'a1'.repeat(32)}"`) },
      /x-proof looks like a signature/,
    ],
    ['sends nothing', { client: 'true' }, /sent no request.*BASE_URL/],
    ['fails', { client: 'echo Error: no luck >&2; exit 1' }, /client exited with 1.*no luck/],
    ['has no such action', { client: SCRIPT, actions: { buy: { atMost: 1 } } }, /no such action.*cancel, pay, refund/],
  ])('is refused if it %s', async (_, members, message) => {
    const error = await tested(market('', members)).catch((thrown: unknown) => thrown);
    expect(error).toMatchObject({ exitCode: 3 });
    expect(flat(String(error))).toMatch(message);
  });
});

it('learn watches a test, and its draft tells the right shop from the wrong one', () => {
  const serve = ['--serve', 'node market.mjs', '--url', 'BANK_URL'];
  const { out, err } = finality(['learn', ...SANDBOX, ...serve, '--', ...TEST.split(' ')]);
  expect(out + err).not.toContain('hunter2');
  const draft = JSON.parse(out);
  expect(draft).toMatchObject({
    services: { bank: { has: expect.arrayContaining(['refund-fails']), webhook: { to: 'POST /hooks/bank' } } },
    actions: { pay: { makes: 'charges' }, refund: { undoes: 'charges', after: 'pay' } },
    books: { charges: { call: 'GET /carts/{cart}', state: '/state', stands: ['paid'] } },
  });
  const verdict = (MUTANT: string) => {
    const file = { ...draft, env: { MUTANT }, limits: { settleMs: 30 }, ...only('kill-after') };
    return finality(['test', 'effects', written('draft.json', JSON.stringify(file)), '--depth', '1', ...SANDBOX]).code;
  };
  expect([verdict(''), verdict('restart')]).toEqual([0, 1]);
});
