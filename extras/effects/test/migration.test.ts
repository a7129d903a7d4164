/** Effects files of versions 1 and 2, and their saved failures, in the current version. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { placeInFileText } from '../../../conformance/harness/effects-file/lookups.ts';
import { EFFECTS_FILE, readSpec } from '../../../conformance/harness/effects-file/reader/read.ts';
import type { Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { HOOKS_FILE } from '../../../conformance/hooks/file/file.ts';
import { pointIdWithoutNumber } from '../../../extras/effects/history/points.ts';
import { currentIdOf } from '../../../extras/effects/search/failure-migration.ts';
import { readDocument } from '../../../model/files/document.ts';
import { inCorpus } from '../../../test/corpus.ts';

const format = 'composite-finality/effects';
const serve = { run: 'shop', port: 'env:PORT' };
const SHOP = { format, version: 2, serve, actions: { pay: { call: 'POST /pay', atMost: 1 } } };

function specOf(file: object): Spec {
  const read = readSpec(file);
  return read.ok ? read.value : expect.fail(JSON.stringify(read.problems));
}

const readText = (text: string) => readDocument(new TextEncoder().encode(text), EFFECTS_FILE);

test('the program, the worker and the stores become services on one host, under a clock of two days', () => {
  const env = { QUEUE: '{dir}/queue' };
  const spec = specOf({
    ...SHOP,
    serve: { ...serve, env },
    worker: 'work --shop {port}',
    workers: 20,
    database: { kind: 'mysql', env: 'DB', useServerLogin: true },
    redis: { env: 'REDIS' },
    services: { bank: { env: 'BANK', run: 'bank {port}' } },
  });
  expect([spec.written.version, spec.oneHost, spec.clock]).toEqual([3, true, '2d']);
  expect(spec.written.services).toEqual({
    program: { ...serve, env },
    worker: { run: 'work --shop {program.port}', env, replicas: 2 },
    redis: { kind: 'redis', env: 'REDIS' },
    database: { kind: 'mysql', env: 'DB' },
    bank: { env: 'BANK', sandbox: 'bank {port}' },
  });
});

test.each([
  ['a script with {port}', { format, version: 1, run: 'job {port}', effects: { row: { list: { run: 'ls' } } } }, 'run'],
  ['an MCP server', { ...SHOP, serve: undefined, mcp: { run: 'x' }, actions: { pay: { tool: 'pay' } } }, 'mcp'],
  ['commands alone', { ...SHOP, serve: undefined, worker: 'w', actions: { pay: { run: 'pay' } } }, 'serve'],
  ['a running server with a worker', { ...SHOP, serve: { url: 'http://localhost:1' }, worker: 'w' }, 'serve'],
  ['a fixed port with a worker', { ...SHOP, serve: { run: 'x', port: 3000 }, worker: 'w', workers: 2 }, 'serve'],
  ['a client', { format, version: 2, serve, client: 'npm test', books: { pay: 'GET /paid' } }, 'serve'],
])('%s keeps its kind, and its migrated file opens as it is', (_, file, kind) => {
  const spec = specOf(file);
  expect([spec.kind, specOf(spec.written).kind]).toEqual([kind, kind]);
});

test.each(['client', 'clock', 'program', 'Worker', 'BANK'])('a provider may be named %s', (name) => {
  const spec = specOf({
    ...SHOP,
    worker: 'work',
    env: { URL: `{${name}.url}` },
    services: { bank: { env: 'BANK' }, [name]: {} },
    effects: { pay: { at: name, do: 'POST /charges' } },
    given: [{ at: name, call: 'POST /accounts' }],
  });
  expect([spec.effects[0]?.at, spec.given[0]?.at, spec.env?.URL]).toEqual([
    'provider-1',
    'provider-1',
    '{provider-1.url}',
  ]);
  expect(placeInFileText(spec, ['services', 'provider-1', 'key'])).toBe(`/services/${name}/key`);
});

test('version 1 keeps a server for each schedule, plain routes at /events, and the order in the variables of a list', () => {
  const seat = { prepare: 'POST /seats', commit: 'POST /a/events', abort: 'POST /b/events', list: { run: 'show' } };
  const spec = specOf({ format, version: 1, serve, env: { ORDER: '{order}' }, effects: { seat } });
  expect(spec.server?.fresh).toBe(true);
  expect(spec.effects[0]?.routes.filter(({ event }) => event)).toEqual([]);
  expect(spec.effects[0]?.routes.at(-1)?.run).toBe('export ORDER={order}; show');
});

const TEXT = `$schema: https://example.test/effects-2.schema.json
format: composite-finality/effects
version: 2
serve:
  run: shop
  port: env:PORT
  sign: { signature: hmac }
database:
  kind: postgres
  env: DB
services:
  bank:
    env: BANK
    run: bank {port}
actions: { pay: { call: POST /pay } }
`;

test.each([
  ['hmac }', 'stripe, prefix: x }', '/serve/sign/prefix', 7],
  ['  env: DB\n', '', '/database', 9],
  ['bank {port}', 'bank', '/services/bank/run', 14],
  ['  port: env:PORT\n', '', '/serve', 5],
  ['actions:', 'workers: 2\nactions:', '/workers', 15],
])('with %j as %j, the problem is at %s in line %i', (right, wrong, pointer, line) => {
  expect(readText(TEXT).ok).toBe(true);
  expect(readText(TEXT.replace(right, wrong))).toMatchObject({
    problems: [{ pointer, reason: expect.stringMatching(`^line ${line}: `) }],
  });
});

test('every older file of the corpus, and every effects file of each release opens', () => {
  const folders = [inCorpus('effects/version-2'), new URL('../../../test/released', import.meta.url).pathname];
  const paths = folders.flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).flatMap((name) =>
      /\.effects\.(json|yaml)$/.test(name) ? `${folder}/${name}` : [],
    ),
  );
  const opens = (bytes: Uint8Array) => readDocument(bytes, EFFECTS_FILE).ok || readDocument(bytes, HOOKS_FILE).ok;
  expect(paths.length).toBeGreaterThan(40);
  expect(paths.filter((path) => !opens(readFileSync(path)))).toEqual([]);
});

test.each([
  ['pay/sql(COMMIT)#2', 'pay/worker>database sql(COMMIT)#1'],
  ['pay/sql(COMMIT)#9', 'pay/program>database sql(COMMIT)#2'],
  ['pay/sql(COMMIT) and refund#1', 'pay/program>database sql(COMMIT) and refund#1'],
  ['pay/redis(SET lock)#1', 'pay/worker>redis SET lock#1'],
  ['pay/program>database sql(COMMIT)#7', 'pay/program>database sql(COMMIT)#7'],
  ['pay/charge.do#3', 'pay/charge.do#3'],
  ['pay/sql(ROLLBACK)#1', 'pay/sql(ROLLBACK)#1'],
])('the saved point %s is %s', (saved, current) => {
  const points = [
    'pay/program>database sql(COMMIT)#1',
    'pay/program>database sql(COMMIT) and refund#1',
    'pay/worker>database sql(COMMIT)#1',
    'pay/worker>redis SET lock#1',
    'pay/charge.do#1',
    'pay/program>database sql(COMMIT)#2',
  ].map((id) => ({ id, call: pointIdWithoutNumber(id), faults: [] }));
  expect(currentIdOf(saved, { points })).toBe(current);
});
