/** The built command as it runs in production, with its journal in SQLite. */

import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { COMMAND } from '../../../../test/command.ts';
import { KEYS, ped } from '../kit/parties.ts';
import { abandonDuringPause, post, type Running, Site, TOKENS } from './sidecars.ts';

const site = new Site();
const issue = ped();
let sidecar: Running;
beforeAll(async () => {
  sidecar = await (await site.open()).start().listening();
});
afterAll(() => site.close());

const PROBLEM = 'application/problem+json';
const rpc = (method: string, params: object, token: string = TOKENS.coordinator) =>
  post(sidecar.url, { jsonrpc: '2.0', id: 7, method, params }, token);

async function prepared() {
  const child = issue();
  await sidecar.call('stage', child);
  expect((await rpc('sink.prepare', child)).body).toMatchObject({ id: 7, result: { decision: 'PREPARED' } });
  return child;
}

test('it listens on loopback, and tells anyone of its health and nobody anything else', async () => {
  expect(sidecar.url).toMatch(/^http:\/\/127\.0\.0\.1:/);
  expect(await (await fetch(`${sidecar.url}/health`)).json()).toEqual({ status: 'ok' });
  for (const token of [undefined, `${TOKENS.service}x`])
    expect(await post(`${sidecar.url}/sink/stage`, issue(), token)).toMatchObject({ status: 401, type: PROBLEM });
  const authorization = `Basic ${btoa(`anyone:${TOKENS.service}`)}`;
  const withPassword = await fetch(`${sidecar.url}/initialize`, {
    method: 'POST',
    headers: { authorization },
    body: '{}',
  });
  expect(await withPassword.json()).toMatchObject({ sinkId: 'bank', capabilities: { prepare: true } });
});

test('the coordinator cannot stage, and the service cannot prepare', async () => {
  expect(await rpc('sink.stage', issue())).toMatchObject({ status: 403, type: PROBLEM });
  expect(await rpc('sink.list', {})).toMatchObject({ status: 403 });
  expect(await rpc('sink.prepare', issue(), TOKENS.service)).toMatchObject({ status: 403, type: PROBLEM });
});

test("outside a test it has none of the harness's methods, and initialize changes neither keys nor time", async () => {
  const calls = { 'clock.advance': { ms: 1 }, 'fault.set': { consumeStore: 'down' }, 'sink.effects': {}, shutdown: {} };
  for (const [method, params] of Object.entries(calls))
    expect((await rpc(method, params)).body, method).toMatchObject({ error: { code: -32601 } });
  const { body } = await rpc('initialize', { now: 2 ** 50, keys: [], log: {} });
  expect(Object(body.result).capabilities).not.toHaveProperty('virtualClock');
  await prepared();
});

test('a prepare whose caller has hung up during a pause is dropped, and one that still waits is served', async () => {
  const [abandoned, awaited] = [issue(), issue()];
  for (const child of [abandoned, awaited]) await sidecar.call('stage', child);
  await abandonDuringPause((name) => sidecar.signal(name), `${sidecar.url}/sink/prepare`, abandoned);
  expect((await sidecar.call('prepare', awaited)).body).toMatchObject({ decision: 'PREPARED' });
  expect((await sidecar.call('status', abandoned)).body).toEqual({ state: 'NEVER_PREPARED' });
});

test('an act that is nested too deeply is refused as invalid', async () => {
  const act = JSON.parse(`${'{"in":'.repeat(300)}0${'}'.repeat(300)}`);
  const detail = expect.stringContaining('nested more than 256 levels');
  expect(await sidecar.call('stage', { ...issue(), act })).toMatchObject({ status: 400, body: { detail } });
});

test('in plain HTTP, HOLD and errors are problems', async () => {
  const child = await prepared();
  site.log.isDown = true;
  const [held, other] = [await sidecar.call('commit', child), issue()];
  await sidecar.call('stage', other);
  const notNow = await sidecar.call('prepare', other);
  site.log.isDown = false;
  expect([held, notNow]).toMatchObject([
    { status: 503, type: PROBLEM, body: { title: 'DECISION_LOG_UNREACHABLE', reasonCode: 'EF-048', decision: 'HOLD' } },
    { status: 503, type: PROBLEM, body: { kind: 'definite', reasonCode: 'LOG_UNREACHABLE' } },
  ]);
  const send = (body: string) => post(`${sidecar.url}/sink/status`, body, TOKENS.service);
  expect([await send('{'), await send('{"childId":1}'), await send(' '.repeat(2 ** 20 + 1))]).toMatchObject([
    { status: 400, type: PROBLEM },
    { status: 400, body: { detail: expect.stringContaining('childId') } },
    { status: 413 },
  ]);
  expect(sidecar.lines).toContainEqual(expect.objectContaining({ alert: true, compositeId: child.compositeId }));
});

test('a revocation that names nothing gets a 400, and so does an act whose number would be rounded', async () => {
  const send = (path: string, body: string) => post(`${sidecar.url}${path}`, body, TOKENS.service);
  const staged = (cents: string) => `{"compositeId":"a","childId":"b","act":{"cents":${cents}}}`;
  const asRpc = (cents: string) => `{"id":9007199254740993,"method":"sink.stage","params":${staged(cents)}}`;
  expect(await send('/sink/revoke', '{"handle_id":"h"}')).toMatchObject({ status: 400, type: PROBLEM });
  expect(await send('/sink/stage', staged('9007199254740993'))).toMatchObject({ status: 400, type: PROBLEM });
  expect((await send('/', asRpc('9007199254740993'))).body).toMatchObject({ error: { code: -32602 } });
  expect((await send('/', asRpc('9007199254740991'))).body.result).toEqual({});
});

test('its log has no token, no key and no act', () => {
  const secrets = [...Object.values(TOKENS), ...KEYS.flatMap((key) => ('k' in key ? key.k : [])), 'amount'];
  expect(sidecar.lines.filter(({ message }) => message === 'answered').length).toBeGreaterThan(5);
  expect(secrets.filter((secret) => sidecar.output.stderr.includes(secret))).toEqual([]);
});

test('a second one is refused; after SIGKILL the next one keeps the promise, and SIGTERM ends it cleanly', async () => {
  const second = site.start();
  expect((await second.exited).code).toBe(3);
  expect(second.output.stderr).toContain('another process has this journal open');
  const child = await prepared();
  await sidecar.kill();
  sidecar = await site.start().listening();
  site.log.decided.set(child.compositeId, 'COMMIT');
  expect((await sidecar.call('commit', child)).body).toMatchObject({ decision: 'EFFECTUATED' });
  sidecar.signal('SIGTERM');
  expect([(await sidecar.exited).code, site.provider.effects.get(child.compositeId)]).toEqual([0, 1]);
});

test.each([
  ['--callers broken.json', 65, 'broken.json is not JSON'],
  ['--host 0.0.0.0', 64, '--allow-plain-http'],
  ['--under-test sink', 64, 'leave out --log and --keys'],
])('%s is refused without a word of a secret', async (options, code, said) => {
  writeFileSync(join(site.folder, 'broken.json'), TOKENS.service);
  const refused = site.start(options);
  expect([(await refused.exited).code, refused.output.stderr]).toEqual([code, expect.stringContaining(said)]);
  expect(refused.output.stderr).not.toContain(TOKENS.service.slice(0, 10));
});

test('under test, the journal of the environment is refused', () => {
  const env = { ...process.env, FINALITY_SIDECAR_JOURNAL: 'sqlite:production.sqlite' };
  const words = [...COMMAND, 'sidecar', 'stdio:true', '--sink-id', 'bank', '--under-test', 'sink'];
  const { status, stderr } = spawnSync(process.execPath, words, {
    cwd: site.folder,
    env,
    encoding: 'utf8',
    timeout: 60_000,
  });
  expect([status, stderr]).toEqual([64, expect.stringContaining('FINALITY_SIDECAR_JOURNAL')]);
});

test('a promise that follows a backup by sqlite3 outlives SIGKILL, and the backup has the promise before it', async () => {
  sidecar = await site.forgetJournal().start('--journal sqlite:live.sqlite').listening();
  const before = await prepared();
  execFileSync('sqlite3', ['live.sqlite', '.backup copy.sqlite'], { cwd: site.folder });
  const after = await prepared();
  await sidecar.kill();
  for (const [file, child] of [
    ['live', after],
    ['copy', before],
  ] as const) {
    const next = await site.start(`--journal sqlite:${file}.sqlite`).listening();
    expect((await next.call('status', child)).body, file).toMatchObject({ state: 'PREPARED' });
    expect(next.lines.filter(({ alert }) => alert)).toEqual([]);
  }
});

test('the files of keys and callers may begin with a byte order mark', async () => {
  for (const name of ['keys.json', 'callers.json'])
    writeFileSync(join(site.folder, `bom-${name}`), `\ufeff${readFileSync(join(site.folder, name))}`);
  const started = await site.start('--keys bom-keys.json --callers bom-callers.json --journal sqlite:bom').listening();
  expect(await started.call('stage', issue())).toMatchObject({ status: 200 });
});
