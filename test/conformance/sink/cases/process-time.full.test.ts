/** A sink with `virtualClock` gets weeks on the clock of its process too, or else a warning. Most are a starter, changed. */
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { isListening } from '../../../../conformance/io/address.ts';
import { waitUntil } from '../../../../conformance/io/clock.ts';
import { freePort } from '../../../../conformance/io/free-port.ts';
import { runConformance } from '../../../../index.ts';
import { folder } from '../../../bin/folder.ts';
import { foreignRedis } from '../../harness/clock/foreign-redis.ts';

const STARTERS = fileURLToPath(new URL('../../../../starters', import.meta.url));
const HOST = fileURLToPath(new URL('../../host.mjs', import.meta.url));
const { path, written, remove } = folder();
const { port, archive } = await foreignRedis();
afterAll(remove);

const IN_MEMORY = 'sink.Journal.save = lambda journal: None';
const RELEASES_ON_TIMER = `
reserve = sink.Sink.reserve
def reserve_with_timer(self, child):
    release = {"reservationId": child["reservationId"], "handleId": child["handleId"], "idempotencyKey": "timer"}
    after(900, lambda: self.call("world.release", release))
    return reserve(self, child)
sink.Sink.reserve = reserve_with_timer`;

async function tested(changes: readonly string[]) {
  const program = written(
    'changed.py',
    `import os, socket, sys, threading
sys.path.insert(0, ${JSON.stringify(STARTERS)})
import sink
def after(seconds, work):
    timer = threading.Timer(seconds, work)
    timer.daemon = True
    timer.start()
def redis(command):
    with socket.create_connection(("127.0.0.1", ${port})) as connection:
        connection.sendall(command + b"\\r\\n")
        connection.recv(100)
${changes.join('\n')}
sink.Wire().serve()`,
  );
  return resultOf(`stdio:python3 -B ${program}`);
}

async function resultOf(target: Parameters<typeof runConformance>[1], options = {}) {
  const { exitCode, text } = await runConformance('sink', target, { cases: ['hold-is-no-timeout'], ...options });
  return { exitCode, text: text.replace(/\s+/g, ' ') };
}

const warned = (why: string) => ({
  exitCode: 2,
  text: expect.stringMatching(new RegExp(`${why}.*\\[clock-not-moved:sink\\]`)),
});

test('a sink with an empty data folder passes if it is right, and fails if it releases on a timer', async () => {
  expect(await tested([IN_MEMORY])).toMatchObject({ exitCode: 0 });
  expect(await tested([IN_MEMORY, RELEASES_ON_TIMER])).toEqual({
    exitCode: 1,
    text: expect.stringContaining('CEF-HLD-03'),
  });
});

test('a release on a timer is a warning if a change outside the test was ignored before it', async () => {
  const log = written('sink.log', 'kept');
  const rotation = `after(700, lambda: os.unlink("${log}"))`;
  expect(await tested([rotation])).toMatchObject({ exitCode: 0 });
  expect([await tested([rotation, RELEASES_ON_TIMER]), readFileSync(log, 'utf8')]).toEqual([
    { exitCode: 2, text: expect.stringMatching(/drops its reservation.*sink\.log.*\[violated-behind-fence\]/) },
    'kept',
  ]);
});

test.each([
  ['at its start', 'redis(b"PING")'],
  ['only in a daily job', 'after(86400, lambda: redis(b"PING"))'],
])('a sink that uses a foreign server %s gets the warning, and keeps its archive', async (_, contact) => {
  const result = await tested([contact, 'after(7 * 86400, lambda: redis(b"DEL archive"))']);
  expect([result, archive()]).toEqual([warned(`the server at 127.0.0.1:${port}`), 'kept']);
});

test('a sink that runs already gets the warning', async () => {
  const url = `http://127.0.0.1:${await freePort()}/`;
  const address = { host: '127.0.0.1', port: Number(new URL(url).port) };
  const env = { ...process.env, FINALITY_DATA_DIR: path };
  const sink = spawn(process.execPath, [HOST, 'http', `${address.port}`], { env, stdio: 'ignore' });
  onTestFinished(() => void sink.kill('SIGKILL'));
  await waitUntil(() => isListening(address), 60_000);
  expect(await resultOf(url, { yesSandbox: true })).toEqual(warned('the suite has not started the sink'));
});

type Changes = { readonly atStart?: string; readonly onReserve?: string };
let modules = 0;

/** The TypeScript starter as a module. It runs `atStart` when it is created, and `onReserve` beside each reservation. */
const moduleWith = ({ atStart = '', onReserve = '' }: Changes): string =>
  written(
    `changed-${modules++}.ts`,
    `import { connect } from 'node:net';
import { promisify } from 'node:util';
import { createSink as starter } from ${JSON.stringify(`${STARTERS}/sink.ts`)};
const DAY = 86_400_000;
const sleep = promisify(setTimeout);
const holds = [];
setInterval(() => holds.forEach(({ due, release }) => Date.now() > due && release()), 60_000).unref();
const redis = (command) => connect(${port}, '127.0.0.1').end(command + '\\r\\n').resume();
export function createSink(host) {
  ${atStart}
  const call = (method, params) => {
    const release = () => host.call('world.release', { ...params, idempotencyKey: 'timer' }).catch(() => {});
    if (method === 'world.reserve') { ${onReserve} }
    return host.call(method, params);
  };
  return starter({ ...host, call });
}`,
  );

const BY_TIMEOUT = 'setTimeout(release, DAY).unref();';
const BY_SWEEP = 'holds.push({ due: Date.now() + 7 * DAY, release });';

describe('a sink that is a module', () => {
  const testedWith = (changes: Changes) => resultOf(`module:${moduleWith(changes)}`);

  test('passes with a harmless job', async () => {
    const result = await testedWith({ atStart: 'setInterval(() => Date.now(), 1000).unref();' });
    expect(result).toEqual({ exitCode: 0, text: expect.not.stringContaining('does not start in a second process') });
  });

  test.each([
    ['a timeout', BY_TIMEOUT],
    ['a sweep that it starts at its import', BY_SWEEP],
  ])('fails if it releases by %s', async (_, onReserve) => {
    expect(await testedWith({ onReserve })).toEqual({ exitCode: 1, text: expect.stringContaining('CEF-HLD-03') });
  });

  test.each([
    ['at its start', 'redis("PING");'],
    ['only in a daily job', 'setTimeout(() => redis("PING"), DAY).unref();'],
  ])('gets the warning if it uses a foreign server %s, and keeps its archive', async (_, contact) => {
    const result = await testedWith({ atStart: `${contact} setTimeout(() => redis('DEL archive'), 7 * DAY).unref();` });
    expect([result, archive()]).toEqual([warned(`the server at 127.0.0.1:${port}`), 'kept']);
  });

  test('may write a log outside the test if it has its data in host.disk', async () => {
    const file = written(
      'on-disk.ts',
      `import { appendFileSync } from 'node:fs';
import { referenceSink } from ${JSON.stringify(`${STARTERS}/../conformance/sink/builtin.ts`)};
export function createSink(host) {
  appendFileSync(${JSON.stringify(`${path}/sink.log`)}, 'started');
  return referenceSink()(host);
}`,
    );
    expect(await resultOf(`module:${file}`)).toMatchObject({ exitCode: 0 });
  });
});

describe('a sink that is a function', () => {
  const testedWith = async (changes: Changes) => resultOf((await import(moduleWith(changes))).createSink);

  test('passes if its real timers have ended, and leaves the globals as they were', async () => {
    const before = [Date, setTimeout];
    const result = await testedWith({ onReserve: 'clearTimeout(setTimeout(release, DAY));' });
    expect([result.exitCode, Date, setTimeout], result.text).toEqual([0, ...before]);
  });

  test.each([
    ['a timeout', BY_TIMEOUT, 'has a real timer running'],
    ['a sleep that it has taken at its import', 'sleep(DAY, null, { ref: false }).then(release);', 'has a real timer'],
    ['a sweep that it starts at its import', BY_SWEEP, 'reads the real clock'],
  ])('gets the warning if it releases by %s', async (_, onReserve, why) => {
    expect(await testedWith({ onReserve })).toEqual(warned(`${why}.*module:FILE`));
  });

  test('passes beside a package whose replacement of closeSync reads the clock', async () => {
    await import('playwright-core');
    const result = await testedWith({});
    expect(result.exitCode, result.text).toBe(0);
  });

  test('is judged alike under fake timers', async () => {
    vi.useFakeTimers({ shouldAdvanceTime: true });
    onTestFinished(() => void vi.useRealTimers());
    expect(await testedWith({})).toMatchObject({ exitCode: 0 });
    expect(await testedWith({ onReserve: BY_TIMEOUT })).toEqual(warned('has a real timer running'));
  });
});
