/** The built log server and example coordinator, as processes. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { COMMAND } from '../../../command.ts';
import { abandonDuringPause, post } from '../sidecar/sidecars.ts';

const folder = mkdtempSync(join(tmpdir(), 'finality-log-server-'));
afterAll(() => rmSync(folder, { recursive: true }));
const built = (name: string): string => join(dirname(COMMAND[0]), `${name}.js`);

const requestOf = (method: string, compositeId: string, value?: string) => ({
  id: 1,
  method,
  params: { compositeId, compositeDigest: 'd', value, writer: 'one' },
});

async function logServer() {
  const server = spawn(process.execPath, [built('log-server'), '--store', 'sqlite:log.db'], { cwd: folder });
  onTestFinished(() => void server.kill('SIGKILL'));
  const url = String(await once(server.stdout, 'data')).trim();
  const call = async (...asked: Parameters<typeof requestOf>) =>
    Object((await post(url, requestOf(...asked))).body.result);
  return Object.assign(call, { url, signal: (name: NodeJS.Signals) => void server.kill(name) });
}

test('a write whose caller has hung up during a pause is dropped', async () => {
  const server = await logServer();
  await abandonDuringPause(server.signal, server.url, requestOf('log.cas', 'abandoned', 'COMMIT'));
  expect(await server('log.cas', 'awaited', 'COMMIT')).toMatchObject({ outcome: 'won' });
  expect(await server('log.read', 'abandoned')).toMatchObject({ value: 'EMPTY' });
});

test('two servers on one SQLite file are one log', async () => {
  const [one, two] = await Promise.all([logServer(), logServer()]);
  for (const id of Array.from({ length: 30 }, (_, index) => `trip-${index}`)) {
    expect(await two('log.read', id)).toMatchObject({ value: 'EMPTY' });
    const [first, second] = await Promise.all([one('log.cas', id, 'COMMIT'), two('log.cas', id, 'ABORT')]);
    expect([first.outcome, second.outcome].sort()).toEqual(['refused', 'won']);
    expect(second).toMatchObject({ value: first.value, registerId: first.registerId });
  }
});

test.each(['log-server', 'coordinator'])('%s prints its usage for --help and for a wrong option', (name) => {
  const run = (option: string) => spawnSync(process.execPath, [built(name), option], { encoding: 'utf8' });
  expect(run('--help')).toMatchObject({ status: 0, stdout: expect.stringContaining(`usage: ${name} --`) });
  expect(run('--stor')).toMatchObject({ status: 2, stderr: expect.stringMatching(/^error: .*--stor.*\nusage: /) });
});
