/** What the routes of a file send to a real server, and what they conclude from its answers. */

import { text } from 'node:stream/consumers';
import * as fc from 'fast-check';
import { describe, expect, test, vi } from 'vitest';
import { HOOKS_FILE, withoutSamples } from '../../../../conformance/hooks/file/file.ts';
import type { Row } from '../../../../conformance/kit/sink/options.ts';
import { orThrow } from '../../../../runs/input-error.ts';
import { CALL, KEY, opened, served } from '../../../../test/conformance/hooks/opened.ts';
import { seedOr } from '../../../../test/search.ts';
import { STILL, scene } from '../kit/scene.ts';

const LIST = { call: 'GET /p?order={order}', state: '/s', held: ['held'], stands: ['paid'], gone: ['void'] };
const BODY = { order: '{order}', amount: 900, to: 'sample' };
const ACT = { amount: 1250, to: 'ACME' };
const first = (body: object, bind?: object) => ({ prepare: { call: 'POST /p', body, bind } });
const capture = (body: object, bind?: object) => ({ commit: { call: 'POST /p/:id/pay', body, bind } });
const ROUTES = { ...first(BODY), commit: 'POST /p/:id/pay', abort: 'POST /p/:id/void', list: LIST };
const ONLY_POST = {
  prepare: undefined,
  commit: undefined,
  abort: undefined,
  do: { call: 'POST /p/pay', body: { ref: '{order}' } },
};

function fileOf(routes: object, url = 'http://127.0.0.1:1', headers = {}) {
  const program = { serve: { url, headers }, env: { TOKEN: 'made-up' } };
  const effects = { pay: { ...ROUTES, ...routes } };
  return JSON.parse(JSON.stringify({ format: 'composite-finality/effects', version: 2, ...program, effects }));
}

/** An API with one payment, whose id has 64 bits. `shown` answers at `list` in its place. */
async function provider() {
  const writes: Record<'path' | 'body' | 'token', string>[] = [];
  const shown = vi.fn<() => readonly [status: number, body?: string] | undefined>();
  const url = await served(async (request, response) => {
    const { method, url: path = '', headers } = request;
    if (method === 'POST') writes.push({ path, body: await text(request), token: headers.authorization ?? '' });
    const item = `{"id":1000000000000000001,"s":"${writes.at(-1)?.path.endsWith('/pay') ? 'paid' : 'held'}"}`;
    const [status, body] = method === 'POST' ? [201, item] : (shown() ?? [200, `[${writes.length > 0 ? item : ''}]`]);
    response.writeHead(status).end(body);
  });
  async function pay(routes: object, act: object, headers = {}): Promise<string> {
    writes.length = 0;
    const hooks = await opened('a.json', fileOf(routes, url, headers));
    const call = { ...CALL, act: { ...act } };
    const { outcome, reference } = Object(await hooks.reserve?.(call));
    return outcome === 'done'
      ? Object(await hooks.post({ ...call, reservationReference: reference })).outcome
      : outcome;
  }
  return { url, writes, shown, pay };
}

describe('the provider gets exactly the signed act, or nothing', () => {
  type Leaf = readonly [path: readonly string[], value: unknown];
  const leaves = (value: unknown, path: readonly string[] = []): Leaf[] =>
    typeof value === 'object' && value !== null
      ? Object.entries(value).flatMap(([name, inner]) => leaves(inner, [...path, name]))
      : [[path, value]];
  const mapLeaves = (value: unknown, change: (leaf: unknown) => unknown): unknown => {
    if (typeof value !== 'object' || value === null) return change(value);
    if (Array.isArray(value)) return value.map((each) => mapLeaves(each, change) ?? null);
    return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, mapLeaves(each, change)]));
  };
  const received = {
    body: (body: string) => leaves(JSON.parse(body)),
    form: (body: string) =>
      [...new URLSearchParams(body)].map(([name, value]): Leaf => [name.replaceAll(']', '').split('['), value]),
  };
  const name = fc.oneof(
    { weight: 15, arbitrary: fc.constantFrom('a', 'b', 'to', 'a.b', 'é&=', 'constructor') },
    fc.constantFrom('a[b]', ''),
  );
  function objectOf(leaf: fc.Arbitrary<unknown>, depth = 2): fc.Arbitrary<Record<string, unknown>> {
    const inner = depth === 0 ? leaf : fc.oneof(leaf, objectOf(leaf, depth - 1));
    return fc.dictionary(name, fc.oneof(inner, inner, fc.array(inner, { maxLength: 2 })), { minKeys: 1, maxKeys: 3 });
  }
  const value = fc.oneof(
    fc.maxSafeInteger(),
    fc.double({ noNaN: true, noDefaultInfinity: true }),
    fc.string({ unit: 'grapheme' }),
    fc.constantFrom(true, null, '{order}', '{env.TOKEN}'),
  );
  const templates = objectOf(fc.constantFrom(900, 900, 'sample', '{order}'));
  /** Undefined leaves a member out of the act. */
  const values = fc.iterator(fc.option(value, { nil: undefined, freq: 15 }), { minLength: Infinity });

  test.each(['body', 'form'] as const)(
    'as a %s',
    async (part) => {
      const { writes, pay } = await provider();
      const seen = { done: 0, refused: 0 };
      const law = fc.property(
        templates,
        values,
        fc.option(objectOf(value), { freq: 2 }),
        async (template, drawn, more) => {
          const routes = {
            prepare: { call: 'POST /p', [part]: template },
            commit: { call: 'POST /p/:id/pay', [part]: template },
          };
          const file = HOOKS_FILE.read(fileOf(routes));
          fc.pre(file.ok);
          expect(JSON.stringify(withoutSamples(orThrow('', file)))).not.toMatch(/900|sample/);
          const alike = mapLeaves(template, (leaf) => (leaf === '{order}' ? undefined : drawn.next().value));
          const act = JSON.parse(JSON.stringify({ ...Object(alike), ...more }));
          const outcome = await pay(routes, act);
          seen[outcome === 'done' ? outcome : 'refused']++;
          if (outcome !== 'done') return void expect([outcome, writes]).toEqual(['refused', []]);
          const keys = leaves(template).flatMap(([path, leaf]): Leaf[] => (leaf === '{order}' ? [[path, KEY]] : []));
          const signed =
            part === 'body'
              ? leaves(act)
              : leaves(act).flatMap(([path, leaf]): Leaf[] => (leaf === null ? [] : [[path, `${leaf}`]]));
          const sorted = (all: readonly Leaf[]) => all.map((each) => JSON.stringify(each)).sort();
          const [held = [], captured = []] = writes.map(({ body }) => sorted(received[part](body)));
          expect(held).toEqual(sorted([...signed, ...keys]));
          expect(held).toEqual(expect.arrayContaining(captured));
        },
      );
      await fc.assert(law, { seed: seedOr(1250), numRuns: 200 });
      expect(Math.min(seen.done, seen.refused)).toBeGreaterThan(30);
    },
    60_000,
  );
});

test.each([
  [capture({ amount_to_capture: 900 }), '"/body/amount_to_capture": "act.amount"'],
  [capture({ total: { value: '9.00' } }), '"/body/total/value"'],
  [capture({ payee: 'SAMPLE' }), '"/body/payee": "act.to"'],
  [first({ amount: 900, payee: { ref: '{order}', iban: 'DE00' } }), '"/body/payee/iban": "act.payee.iban"'],
  [{ commit: 'POST /p/:id/pay?cents=900' }, '"/call": "constant"'],
  [{ list: { ...LIST, call: 'GET /accounts/sample/p?order={order}' } }, '"/call": "constant"'],
  [{ list: { ...LIST, where: { '/cents': 900 } } }, '"/where/~1cents": "act.amount"'],
  [capture({ total: '9.00 {currency}' }), '"/body/total": "constant"'],
  [first({ target: 'sample/{order}', ...BODY }), '"/body/target": "constant"'],
  [first({ data: '{"ref":"{order}","amount":900}' }), '"/body/data": "constant"'],
  [capture({}, { '/amount': 'constant' }), 'as in "/body/amount"'],
  [capture({ token: '{env.OTHER}' }), 'Set OTHER'],
])('%j is refused with the edit to make', (routes, edit) => {
  expect(HOOKS_FILE.read(fileOf(routes))).toMatchObject({ problems: [{ remedy: expect.stringContaining(edit) }] });
});

test('declared sources, other literals, variables and long ids reach the provider as they are', async () => {
  const { writes, pay } = await provider();
  const routes = {
    ...first({ amount: 900, to: 'iban:{to}', metadata: { order: '{order}', source: 'shop' } }),
    ...capture({ cents: 900, v: 2, final: true, by: 'kit' }, { '/body/cents': 'act.amount', '/body/v': 'constant' }),
  };
  expect(await pay(routes, ACT, { Authorization: 'Bearer {env.TOKEN}' })).toBe('done');
  expect(writes.map(Object.values)).toEqual([
    ['/p', `{"amount":1250,"to":"iban:ACME","metadata":{"order":"${KEY}","source":"shop"}}`, 'Bearer made-up'],
    ['/p/1000000000000000001/pay', '{"cents":1250,"v":2,"final":true,"by":"kit"}', 'Bearer made-up'],
  ]);
});

test.each([
  ['has a member that the key would replace', {}, { order: 'A-17' }],
  ['lacks a member of the capture', capture({ cents: '{cents}' }), {}],
  ['disagrees with a literal of the capture', capture({ currency: 'EUR' }), { currency: 'USD' }],
  ['disagrees with a literal of a query', { prepare: { call: 'POST /p?to=alice', body: { ref: '{order}' } } }, {}],
  ['would lead to another path', { commit: 'POST /of/{to}/:id/pay' }, { to: '..' }],
  ['has an object for a text', capture({ note: 'for {to}' }), { to: { iban: 'A' } }],
])('an act that %s is refused before anything is held', async (_, routes, more) => {
  const { writes, pay } = await provider();
  expect([await pay(routes, { ...ACT, ...more }), writes]).toEqual(['refused', []]);
});

test.each([
  [{}, 'unknown'],
  [{ call: 'GET /orders/{order}/payments' }, 'unknown'],
  [{ absent: 404 }, 'absent'],
  [{ call: 'GET /p/{order}' }, 'absent'],
])('a 404 at the list %j is %s, and after a 2xx unknown', async (list, outcome) => {
  const { url, shown } = await provider();
  const hooks = await opened('a.json', fileOf({ ...ONLY_POST, list: { ...LIST, ...list } }, url));
  shown.mockReturnValue([404]);
  const answers = [await hooks.lookUp(CALL), await hooks.post(CALL), await hooks.lookUp(CALL)];
  expect(answers).toMatchObject([{ outcome }, { outcome: 'unknown' }, { outcome: 'unknown' }]);
});

test.each([
  [404, ''],
  [200, '[]'],
])('a post that was accepted is not repeated for %i %s, also after a restart', async (...reply) => {
  const [{ url, shown, writes }, rows] = [await provider(), new Map<string, Row>()];
  async function life(): Promise<unknown> {
    const hooks = await opened('a.json', fileOf({ ...ONLY_POST, list: { ...LIST, call: 'GET /p/:id' } }, url));
    const { sink, issue, commit } = await scene(
      () => ({ hooks: { ...hooks, lookup: hooks.lookUp }, clock: STILL }),
      rows,
    );
    const child = issue();
    await sink.handle('sink.stage', child);
    return Object(await commit(child).finally(sink.close)).decision;
  }
  shown.mockReturnValueOnce(reply).mockReturnValueOnce(reply);
  expect([await life(), await life(), await life(), writes.length]).toEqual(['POSTING', 'POSTING', 'EFFECTUATED', 1]);
});

test('a sample in a header is refused, and its member of the act is sent', async () => {
  const file = HOOKS_FILE.read(fileOf({}, undefined, { Account: 'sample', Accept: 'text/plain' }));
  expect(file).toMatchObject({
    problems: [{ pointer: '/serve/headers/Account', remedy: expect.stringContaining('{to}') }],
  });
  const { writes, pay } = await provider();
  expect([await pay({}, ACT, { Authorization: '{to}' }), writes[0]?.token]).toEqual(['done', 'ACME']);
});

test.each([
  capture({ total: '{amount}.00', cents: '{amount}00', ref: '2026-{order}', note: 'samples of {order}' }),
  capture({ note: 'room 12 for {order}' }, { '/body/note': 'constant' }),
  { commit: 'POST /p/:id/pay?to={to}&via=/pay' },
])('the text around the placeholders of %j is a constant', async (routes) => {
  expect(await (await provider()).pay(routes, ACT)).toBe('done');
});

test.each([
  ['null', '', 'absent'],
  ['{"data":null,"total":0}', '/data', 'absent'],
  ['{"data":null,"error":"busy"}', '/data', 'unknown'],
])('the list %s shows no payment', async (body, each, outcome) => {
  const { url, shown } = await provider();
  const hooks = await opened('a.json', fileOf({ ...ONLY_POST, list: { call: LIST.call, ...(each && { each }) } }, url));
  shown.mockReturnValue([200, body]);
  expect(await hooks.lookUp(CALL)).toMatchObject({ outcome });
});

test('a list that cannot be read is not quoted', async () => {
  const { url, shown } = await provider();
  const hooks = await opened('a.json', fileOf({ list: { ...LIST, each: '/data' } }, url));
  shown.mockReturnValue([200, '{"client_secret":"made-up"}']);
  expect(await hooks.lookUp(CALL)).toEqual({ outcome: 'unknown', why: expect.not.stringContaining('made-up') });
});

test('a post that was answered with See Other is not absent while the list lags', async () => {
  const url = await served(({ method }, response) => response.writeHead(method === 'POST' ? 303 : 200).end('[]'));
  const hooks = await opened('a.json', fileOf(ONLY_POST, url));
  await hooks.post(CALL);
  expect(await hooks.lookUp(CALL)).toMatchObject({ outcome: 'unknown' });
});

test.each([
  [200, 'absent'],
  [503, 'unknown'],
])('a hold that has left the page is voided by its id: after %i it is %s', async (status, outcome) => {
  const voided = vi.fn(() => status);
  const url = await served(({ url }, response) =>
    response.writeHead(url === '/p/7/void' ? voided() : url === '/p' ? 422 : 200).end('[]'),
  );
  const hooks = await opened('a.json', fileOf({}, url));
  expect(await hooks.release?.({ ...CALL, act: ACT, reservationReference: '7' })).toMatchObject({ outcome });
  expect(voided).toHaveBeenCalledOnce();
});

test.each(['GET /p/:id', LIST.call])(
  'a payment that has failed does not speak for the next one at %s',
  async (call) => {
    const made: { id: number; s: string }[] = [];
    let listed = 1;
    const url = await served(({ method, url = '' }, response) => {
      if (method === 'POST') made.push({ id: made.length, s: made.length === 0 ? 'void' : 'paid' });
      const shown = made.slice(0, listed).filter(({ id }) => url.includes('?') || url === `/p/${id}`);
      response.end(JSON.stringify(method === 'POST' ? made.at(-1) : shown));
    });
    const hooks = await opened('a.json', fileOf({ ...ONLY_POST, list: { ...LIST, call } }, url));
    const { sink, issue, commit } = await scene(() => ({ hooks: { ...hooks, lookup: hooks.lookUp }, clock: STILL }));
    const child = issue();
    await sink.handle('sink.stage', child);
    for (let tries = 0; tries < 4; tries++) await commit(child);
    listed = Infinity;
    const { decision } = Object(await commit(child));
    expect([decision, ...made.map(({ s }) => s)]).toEqual(['EFFECTUATED', 'void', 'paid']);
  },
);

test('a post that was accepted is not absent while its own look at the list still hangs', async () => {
  const hanging: (() => void)[] = [];
  const url = await served(({ method }, response) => {
    if (method === 'GET' && hanging.length === 0) hanging.push(() => response.end('[]'));
    else response.end(method === 'GET' ? '[]' : '{"id":7}');
  });
  const hooks = await opened('a.json', fileOf(ONLY_POST, url));
  const posting = hooks.post(CALL);
  await vi.waitFor(() => expect(hanging).toHaveLength(1), 20_000);
  expect(await hooks.lookUp(CALL)).toMatchObject({ outcome: 'unknown', acceptedAs: '7' });
  hanging[0]?.();
  await posting;
});
