/** A sink with `virtualClock` gets weeks on the clock of its process too, or else a warning. Most are the Python starter, changed. */
import { spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, onTestFinished, test } from 'vitest';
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

async function resultOf(target: string, options = {}) {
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

test('a sink with its journal in another folder gets the warning', async () => {
  expect(await tested([`os.environ["FINALITY_DATA_DIR"] = "${path}"`])).toEqual(warned(`the file ${path}/`));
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
