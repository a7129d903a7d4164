/** The server that each engine needs, started for a test, and how a saga on it finds the server. */

import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { SAGA } from '../../../../extras/sagas/conformance/role.ts';
import { freePort } from '../../../../test/free-port.ts';
import { installed } from '../../../../test/installed.ts';
import { Postgres, serverFolder } from '../../../../test/postgres.ts';
import { startServer } from './server-process.ts';

interface Server {
  readonly env: Readonly<Record<string, string>>;
  stop(): Promise<void>;
}

async function startPostgres(): Promise<Server> {
  const binaries = serverFolder();
  if (binaries === undefined) throw new Error('there is no PostgreSQL server: apt-get install postgresql');
  const postgres = await Postgres.start(binaries);
  /** DBOS does not take a URL without a host; the folder of the socket outranks it. */
  const url = postgres.urlOf('dbos').replace('@/', '@localhost/');
  return { env: { DBOS_SYSTEM_DATABASE_URL: url }, stop: () => postgres.stop() };
}

/** From npm, 237 MB. */
async function startRestate(): Promise<Server> {
  const name = `@restatedev/restate-server-${process.platform}-${process.arch}`;
  const program = join(installed('restate-1.8.1', [`${name}@1.8.1`]), 'node_modules', name, 'bin', 'restate-server');
  const [ingress, admin, node] = [await freePort(), await freePort(), await freePort()];
  const env = {
    ...process.env,
    DO_NOT_TRACK: '1',
    RESTATE_DISABLE_TELEMETRY: 'true',
    RESTATE_BIND_IP: '127.0.0.1',
    RESTATE_LISTEN_MODE: 'tcp',
    RESTATE_INGRESS__BIND_ADDRESS: `127.0.0.1:${ingress}`,
    RESTATE_ADMIN__BIND_ADDRESS: `127.0.0.1:${admin}`,
    RESTATE_BIND_ADDRESS: `127.0.0.1:${node}`,
    RESTATE_ADVERTISED_ADDRESS: `http://127.0.0.1:${node}`,
    RESTATE_ROCKSDB_TOTAL_MEMORY_SIZE: '512MB',
    RESTATE_DEFAULT_NUM_PARTITIONS: '1',
  };
  const stop = await startServer(`http://127.0.0.1:${admin}/health`, (folder) =>
    spawn(program, ['--base-dir', folder, '--node-name', 'test'], { stdio: 'ignore', env }),
  );
  return {
    env: { RESTATE_INGRESS_URL: `http://127.0.0.1:${ingress}`, RESTATE_ADMIN_URL: `http://127.0.0.1:${admin}` },
    stop,
  };
}

/** The development server of the command `temporal`, with its data in memory. */
async function startTemporal(): Promise<Server> {
  const [port, http] = [await freePort(), await freePort()];
  const words = `server start-dev --headless --ip 127.0.0.1 --port ${port} --http-port ${http}`.split(' ');
  const env = { ...process.env, TEMPORAL_VERSION_CHECK_DISABLED: '1' };
  const stop = await startServer(`http://127.0.0.1:${http}/api/v1/namespaces/default`, (cwd) =>
    spawn('temporal', words, { stdio: 'ignore', cwd, env }),
  );
  return { env: { TEMPORAL_ADDRESS: `127.0.0.1:${port}` }, stop };
}

export const ENGINES = { dbos: startPostgres, restate: startRestate, temporal: startTemporal };

/** The folder with Temporal's SDK, which is too heavy for a dependency. */
export const withTemporalSdk = (): string => installed('temporal-1.28.0', SAGA.starters.temporal?.needs ?? []);
