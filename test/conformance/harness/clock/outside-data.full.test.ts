/** Which data counts as outside the test, for programs that have closed all their connections and files again. */
import { execFile, execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { watchContacts } from '../../../../conformance/harness/clock/contacts.ts';
import { Followers } from '../../../../conformance/harness/clock/followers.ts';
import { dataOutsideTest, isSystemService } from '../../../../conformance/harness/clock/outside-data.ts';
import { SharedClock } from '../../../../conformance/harness/clock/shared-clock.ts';
import { freePort } from '../../../../conformance/io/free-port.ts';
import { folder } from '../../../bin/folder.ts';
import { foreignRedis } from './foreign-redis.ts';

const program = (name: string): string => fileURLToPath(new URL(`programs/${name}`, import.meta.url));
const [ofTest, elsewhere] = [folder(), folder()];
const { port, socket } = await foreignRedis();
/** Nothing writes to this file. One that the test makes would be younger than the run. */
const OLD_FILE = program('visitor.go');

beforeAll(() => {
  const options = { cwd: ofTest.path, env: { ...process.env, CGO_ENABLED: '0' } };
  execFileSync('go', ['build', program('visitor.go')], options);
}, 300_000);
afterAll(() => {
  for (const each of [ofTest, elsewhere]) each.remove();
});

async function dataOf(command: string, user = {}) {
  const followers = new Followers(new SharedClock(ofTest.path));
  watchContacts(followers.clock);
  try {
    const env = { ...process.env, ...followers.clock.environment };
    await promisify(execFile)('/bin/sh', ['-c', command], { cwd: ofTest.path, env });
    expect(followers.whyNot).toBeUndefined();
    return dataOutsideTest({ followers, folder: ofTest.path, ...user });
  } finally {
    followers.close();
  }
}

describe.each([
  ['the library', `python3 ${program('visitor.py')}`],
  ['the launcher', './visitor'],
])('by %s', (_, visitor) => {
  test('a foreign server is found on its port, unless the test has given it', async () => {
    const command = `${visitor} tcp 127.0.0.1:${port}`;
    expect(await dataOf(command)).toBe(`the server at 127.0.0.1:${port}`);
    expect(await dataOf(command, { givenUrls: [`redis://127.0.0.1:${port}`] })).toBeUndefined();
  });

  test('a foreign server is found on its Unix socket, also by a relative path', async () => {
    expect(await dataOf(`${visitor} unix ${socket}`)).toBe(`the server at ${socket}`);
    expect(await dataOf(`cd ${dirname(socket)} && ${visitor.replace('./', `${ofTest.path}/`)} unix archive.sock`)).toBe(
      `the server at ${socket}`,
    );
  });

  test('servers of the test, addresses without a server, and UDP do not count', async () => {
    const [ownPort, ownSocket] = [await freePort(), join(elsewhere.path, 'own.sock')];
    const servers = [createServer().listen(ownPort, '127.0.0.1'), createServer().listen(ownSocket)];
    await Promise.all(servers.map((server) => once(server, 'listening')));
    const inVain = `tcp 127.0.0.1:${await freePort()} unix ${elsewhere.path}/none.sock`;
    const found = await dataOf(`${visitor} tcp 127.0.0.1:${ownPort} unix ${ownSocket} ${inVain} udp 127.0.0.1:${port}`);
    for (const server of servers) server.close();
    expect(found).toBeUndefined();
  });

  test('an old file counts only if it is opened as a database is', async () => {
    expect(await dataOf(`${visitor} update ${relative(ofTest.path, OLD_FILE)}`)).toBe(`the file ${OLD_FILE}`);
    const young = elsewhere.written('young.db', 'rows');
    expect(
      await dataOf(`${visitor} read ${OLD_FILE} append ${OLD_FILE} update ${young} update /dev/null`),
    ).toBeUndefined();
  });

  test('any written file counts for a program without data in the folder', async () => {
    const journal = elsewhere.written('journal', 'rows');
    expect(await dataOf(`${visitor} append ${journal}`, { suspectsAnyFile: true })).toBe(`the file ${journal}`);
    expect(await dataOf(`${visitor} read ${journal} append /dev/null`, { suspectsAnyFile: true })).toBeUndefined();
  });
});

test('what a package manager contacts does not count', async () => {
  const connecting = `require('node:net').connect(${port}, '127.0.0.1').end().resume()`;
  expect(await dataOf(`node -e "${connecting}"`)).toBe(`the server at 127.0.0.1:${port}`);
  expect(await dataOf(`node -e "process.title = 'npm start'; ${connecting}"`)).toBeUndefined();
});

test.each([
  [{ host: '192.0.2.1', port: 53 }, true],
  [{ host: '192.0.2.1', port: 5432 }, false],
  [{ path: '/dev/log' }, true],
  [{ path: '/var/run/nscd/socket' }, true],
  [{ path: '/run/systemd/userdb/io.systemd.DynamicUser' }, true],
  [{ path: '/run/postgresql/.s.PGSQL.5432' }, false],
])('%o is a service of the system: %s', (address, expected) => {
  expect(isSystemService(address)).toBe(expected);
});
