/** A Redis with the key `archive`, for the tests of one file. As a daemon, it descends from no process of the test. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach } from 'vitest';
import { isListening } from '../../../../conformance/io/address.ts';
import { waitUntil } from '../../../../conformance/io/clock.ts';
import { freePort } from '../../../../conformance/io/free-port.ts';
import { folder } from '../../../bin/folder.ts';

export async function foreignRedis() {
  const { path, remove } = folder();
  const [port, socket] = [await freePort(), join(path, 'archive.sock')];
  const redis = (...words: string[]) => execFileSync('redis-cli', ['-p', `${port}`, ...words], { encoding: 'utf8' });
  beforeAll(async () => {
    const options = {
      port,
      unixsocket: socket,
      bind: '127.0.0.1',
      dir: path,
      daemonize: 'yes',
      pidfile: join(path, 'pid'),
    };
    execFileSync(
      'redis-server',
      Object.entries(options).flatMap(([name, value]) => [`--${name}`, `${value}`]),
    );
    await waitUntil(() => isListening({ host: '127.0.0.1', port }), 30_000);
  });
  beforeEach(() => void redis('SET', 'archive', 'kept'));
  afterAll(() => {
    redis('SHUTDOWN', 'NOSAVE');
    remove();
  });
  return { port, socket, archive: () => redis('GET', 'archive').trim() };
}
