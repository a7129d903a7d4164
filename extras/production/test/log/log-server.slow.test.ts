/** The built log server and example coordinator, as processes. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { COMMAND } from '../../../../test/command.ts';
import { abandonDuringPause, post, TOKENS } from '../sidecar/sidecars.ts';

const folder = mkdtempSync(join(tmpdir(), 'finality-log-server-'));
afterAll(() => rmSync(folder, { recursive: true }));
writeFileSync(
  join(folder, 'callers.json'),
  JSON.stringify({ coordinator: [TOKENS.coordinator], service: [TOKENS.service] }),
);
const built = (name: string): string => join(dirname(COMMAND[0]), `${name}.js`);

const requestOf = (method: string, compositeId: string, value?: string) => ({
  id: 1,
  method,
  params: { compositeId, compositeDigest: 'd', value, writer: 'one' },
});

async function logServer() {
  const server = spawn(
    process.execPath,
    [built('log-server'), '--store', 'sqlite:log.db', '--callers', 'callers.json'],
    { cwd: folder },
  );
  onTestFinished(() => void server.kill('SIGKILL'));
  const url = String(await once(server.stdout, 'data')).trim();
  const call = async (...asked: Parameters<typeof requestOf>) =>
    Object((await post(url, requestOf(...asked), TOKENS.coordinator)).body.result);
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

test('only the coordinator writes COMMIT, and a stranger can neither read nor write', async () => {
  const server = await logServer();
  const statusOf = async (token: string | undefined, method: string, value?: string) =>
    (await post(server.url, requestOf(method, 'guarded', value), token)).status;
  for (const token of [undefined, `${TOKENS.coordinator}x`]) {
    expect(await statusOf(token, 'log.read')).toBe(401);
    expect(await statusOf(token, 'log.cas', 'ABORT')).toBe(401);
    const plain = await post(
      `${server.url}/composites/guarded/decision?digest=d`,
      { value: 'COMMIT', writer: 'one' },
      token,
    );
    expect(plain.status).toBe(401);
  }
  expect(await statusOf(TOKENS.service, 'log.cas', 'COMMIT')).toBe(401);
  expect(await server('log.read', 'guarded')).toMatchObject({ value: 'EMPTY' });
  expect(await statusOf(TOKENS.service, 'log.cas', 'ABORT')).toBe(200);
  expect(await server('log.read', 'guarded')).toMatchObject({ value: 'ABORT' });
});

test.each([
  ['log-server', '--store sqlite:log.db'],
  ['coordinator', '--data joins --log http://127.0.0.1:1'],
])('%s does not start without its callers, and quotes no token', (name, line) => {
  writeFileSync(join(folder, 'broken.json'), TOKENS.service);
  for (const callers of [[], ['--callers', 'broken.json']]) {
    const args = [built(name), ...line.split(' '), ...callers];
    const { status, stderr } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });
    expect([status, stderr]).toEqual([2, expect.stringMatching(/^error: --callers: /)]);
    expect(stderr).not.toContain(TOKENS.service.slice(0, 10));
  }
});
