/** The real servers of `examples/connections`, each on a free port of loopback, until the test file ends. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, vi } from 'vitest';
import { removeUnlessMounted } from '../../../../conformance/io/mounts.ts';
import { freePort } from '../../../../test/free-port.ts';

export const CONNECTIONS = fileURLToPath(new URL('../../../../examples/connections', import.meta.url));
const START = { timeout: 300_000, interval: 100 };

export function servers() {
  const folder = mkdtempSync(join(tmpdir(), 'servers-test-'));
  const groups: number[] = [];
  afterAll(() => {
    for (const group of groups) process.kill(-group, 'SIGKILL');
    removeUnlessMounted(folder);
  });

  async function started(port: number, [program = '', ...words]: readonly string[], env: object = {}): Promise<number> {
    const options = { cwd: folder, env: { ...process.env, HOME: folder, ...env }, detached: true };
    const child = spawn(program, words, { ...options, stdio: 'ignore' });
    await once(child, 'spawn');
    groups.push(Number(child.pid));
    await vi.waitFor(async () => {
      const socket = connect(port, '127.0.0.1');
      await once(socket, 'connect').finally(() => socket.destroy());
    }, START);
    return port;
  }

  return {
    async rabbitmq(): Promise<number> {
      const [port, mapperPort, nodePort] = [await freePort(), await freePort(), await freePort()];
      /** Erlang would start its port mapper as a daemon, on every address. */
      await started(mapperPort, ['epmd', '-address', '127.0.0.1', '-port', String(mapperPort)]);
      writeFileSync(join(folder, 'plugins'), '[].');
      return started(port, ['/usr/lib/rabbitmq/bin/rabbitmq-server'], {
        ERL_EPMD_PORT: mapperPort,
        RABBITMQ_NODENAME: 'rabbit@localhost',
        RABBITMQ_NODE_IP_ADDRESS: '127.0.0.1',
        RABBITMQ_NODE_PORT: port,
        RABBITMQ_DIST_PORT: nodePort,
        RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: '-kernel inet_dist_use_interface {127,0,0,1}',
        RABBITMQ_MNESIA_BASE: join(folder, 'rabbitmq'),
        RABBITMQ_LOG_BASE: folder,
        RABBITMQ_ENABLED_PLUGINS_FILE: join(folder, 'plugins'),
      });
    },
    async mongodb(): Promise<number> {
      const [port, data] = [await freePort(), mkdtempSync(join(folder, 'mongodb-'))];
      return started(port, ['mongod', '--bind_ip=127.0.0.1', `--port=${port}`, `--dbpath=${data}`, '--nounixsocket']);
    },
    async bus(): Promise<number> {
      const port = await freePort();
      return started(port, ['node', join(CONNECTIONS, 'bus.mjs'), 'serve'], { BUS_ADDRESS: `127.0.0.1:${port}` });
    },
  };
}
