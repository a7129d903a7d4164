/** A server that stands for the user's own: on a port, with TLS, and with a database `shop`. */
import { execFileSync } from 'node:child_process';
import { chownSync, mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, onTestFinished } from 'vitest';
import type { DatabaseKind } from '../../../../conformance/harness/effects-file/flow-schema.ts';
import type { Spec } from '../../../../conformance/harness/effects-file/spec.ts';
import { MYSQL } from '../../../../conformance/harness/stores/mysql.ts';
import { POSTGRES } from '../../../../conformance/harness/stores/postgres.ts';
import {
  createServerWorkspace,
  SERVER_START_TIMEOUT_MS,
} from '../../../../conformance/harness/stores/server-workspace.ts';
import type { Process } from '../../../../conformance/io/launch/process.ts';
import type { StoreContext } from '../../../../extras/effects/database/context.ts';
import type { Store } from '../../../../extras/effects/database/store.ts';
import { machineNetwork } from '../../../../extras/effects/sandbox/network.ts';
import { Topology } from '../../../../extras/effects/sandbox/topology.ts';
import { freePort } from '../../../../test/free-port.ts';

export const KINDS = ['postgres', 'mysql'] as const;

export async function usersServer(kind: DatabaseKind) {
  const engine = { postgres: POSTGRES, mysql: MYSQL }[kind];
  const [parent, port, processes] = [mkdtempSync(join(tmpdir(), 'server-test-')), await freePort(), [] as Process[]];
  afterAll(async () => {
    processes.at(-1)?.signal(engine.stopSignal);
    await processes.at(-1)?.exited;
    rmSync(parent, { recursive: true, force: true });
  });
  const premises = createServerWorkspace(parent, engine.folders(), processes);
  const { folder } = premises;
  const [certificate, key] = [join(folder, 'cert.pem'), join(folder, 'key.pem')];
  const request = 'req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost'.split(' ');
  execFileSync('openssl', [...request, '-out', certificate, '-keyout', key], { stdio: 'ignore' });
  chownSync(key, statSync(folder).uid, statSync(folder).gid);
  const more = {
    postgres: ['--listen_addresses=127.0.0.1', '--ssl=on', `--ssl_cert_file=${certificate}`, `--ssl_key_file=${key}`],
    mysql: ['--skip-networking=0', '--bind-address=127.0.0.1', `--ssl-cert=${certificate}`, `--ssl-key=${key}`],
  }[kind];
  const started = await engine.start({
    ...premises,
    start: (program, words) => premises.start(program, [...words, ...more, `--port=${port}`]),
  });
  const { user, password } = started.account;
  const rows = async (sql: string, database?: string) => {
    const link = await engine.connect({ user, password, address: { host: '127.0.0.1', port } }, database);
    return link.rows(sql).finally(() => link.close());
  };
  await started.server.ready(() => rows('create database shop').then(Boolean, () => false), SERVER_START_TIMEOUT_MS);
  await rows("create table credits as select 'a' as id union select 'b' union select 'c'", 'shop');
  const url = (name = 'shop', as = user) => `${engine.scheme}://${as}:${password}@127.0.0.1:${port}/${name}`;
  const login = ['--no-defaults', '-h127.0.0.1', `-P${port}`, `-u${user}`, `-p${password}`];
  /** By the server's own client, which shares no code with the harness. */
  const run = (input: string, name: string) =>
    kind === 'postgres'
      ? execFileSync('psql', ['-qvON_ERROR_STOP=1', url(name)], { input })
      : execFileSync('mariadb', [...login, '--default-character-set=utf8mb4', name], { input });
  const dump = (name: string) =>
    String(
      kind === 'postgres'
        ? execFileSync('pg_dump', ['--create', url(name)])
        : execFileSync('mariadb-dump', [
            ...login,
            '--routines',
            '--events',
            '--dump-history',
            '--skip-dump-date',
            '-B',
            name,
          ]),
    )
      .replaceAll(name, 'NAME')
      .replace(/^\\(un)?restrict .*/gm, '');
  /** The databases and logins that look like those of the harness. */
  const leftovers = async () =>
    [...(await rows(engine.databases)), ...(await rows(engine.logins))]
      .map(({ name }) => String(name))
      .filter((name) => name.startsWith('finality'));
  const socket = kind === 'postgres' ? folder : join(folder, 'socket');
  return { parent, socket, certificate, port, user, password, url, rows, run, dump, leftovers };
}

/** Opens the store for a run that tries no faults, until the test ends. Returns its URL. */
export async function opened(store: Store, parent: string): Promise<string> {
  const spec = { oneHost: true, services: [], ownServices: [], installed: [store.service] } as unknown as Spec;
  const topology = new Topology(spec, machineNetwork());
  await topology.open(undefined);
  const nothing = () => {};
  const site = { folder: join(parent, 'site'), topology };
  const deployment = { credentials: new Set() };
  const polls = { isLearningRoutine: false };
  const host = { spec, site, lookups: { missStore: nothing }, deployment, polls, outputs: {}, refuse: nothing };
  onTestFinished(() => store.close().then(() => topology.close()));
  await store.open(host as unknown as StoreContext);
  return String(store.value('url'));
}
