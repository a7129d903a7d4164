/** Real servers of each store: the command that starts one in the foreground, on a free port with temporary data. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import type { HttpCommands } from '../../../../../conformance/harness/process/targets/http.ts';
import { isListening } from '../../../../../conformance/io/address.ts';
import { signalIgnoringErrors } from '../../../../../conformance/io/launch/tree.ts';
import { removeUnlessMounted } from '../../../../../conformance/io/mounts.ts';
import { freePort } from '../../../../../test/free-port.ts';
import { fromCondaForge } from '../../../../../test/installed.ts';
import { type Certificates, makeCertificates } from './certificates.ts';

/** Of the ordinary role `app`. */
export const PASSWORD = 'open/sesame@4711';

export interface StartedBy extends HttpCommands {
  /** What a user types after `finality test log`. */
  readonly url: string;
  readonly start: string;
}

export class Servers {
  private readonly folder = mkdtempSync(join(tmpdir(), 'finality-log-'));
  private made = 0;
  /** Made once and copied, because making one takes seconds. */
  private clusterOfPostgres: string | undefined;
  private readonly foldersOfMysql = new Map<string, string>();
  private madeCertificates: Certificates | undefined;
  private readonly binOfPostgres: string | undefined;
  private readonly groups = new Set<number>();

  /** `binOfPostgres`: absent for Debian's. */
  constructor(binOfPostgres?: string) {
    this.binOfPostgres = binOfPostgres;
    ownedByPostgres(this.folder);
  }

  get certificates(): Certificates {
    if (this.madeCertificates === undefined) {
      const folder = this.folderFor('certificates');
      this.madeCertificates = makeCertificates(folder);
      ownedByPostgres(folder);
    }
    return this.madeCertificates;
  }

  end(): void {
    for (const pid of this.groups) signalIgnoringErrors(-pid, 'SIGKILL');
    removeUnlessMounted(this.folder);
  }

  /** Starts it as a user would before a test. It runs until `stop` or `end`. */
  async running<T extends StartedBy>(server: T): Promise<T & { stop(): Promise<void> }> {
    const data = this.folderFor('data');
    mkdirSync(data);
    const env = { ...process.env, FINALITY_DATA_DIR: data };
    const child = spawn('/bin/sh', ['-c', server.start], { detached: true, stdio: 'ignore', env });
    const pid = child.pid as number;
    const ended = once(child, 'exit');
    this.groups.add(pid);
    while (!(await isListening({ host: '127.0.0.1', port: portOf(server) }))) {
      if (child.exitCode) throw new Error(`exit ${child.exitCode}: ${server.start}`);
      await pause(20);
    }
    const stop = async () => {
      this.groups.delete(pid);
      signalIgnoringErrors(-pid, 'SIGKILL');
      await ended;
    };
    return { ...server, stop };
  }

  folderFor(what: string): string {
    return join(this.folder, `${what}-${++this.made}`);
  }

  async redis(...options: readonly string[]): Promise<StartedBy> {
    const port = await freePort();
    const start = `exec redis-server --bind 127.0.0.1 --port ${port} --dir "$FINALITY_DATA_DIR" ${options.join(' ')}`;
    return { url: `redis:redis://127.0.0.1:${port}`, start };
  }

  /** A primary, and a replica that runs until it is told to end. */
  async replicatedRedis(): Promise<StartedBy & { readonly end: string }> {
    const [primary, replica] = [await freePort(), await freePort()];
    const data = this.folderFor('replica');
    mkdirSync(data);
    const settings = '--appendonly yes --appendfsync always --save "" --repl-diskless-sync-delay 0';
    const second = `redis-server --bind 127.0.0.1 --port ${replica} --dir ${data} --replicaof 127.0.0.1 ${primary}`;
    const first = `exec redis-server --bind 127.0.0.1 --port ${primary} --dir "$FINALITY_DATA_DIR" ${settings}`;
    const tell = (what: string) => `redis-cli -p ${replica} ${what}`;
    return {
      url: `redis:redis://127.0.0.1:${primary}`,
      start: `${tell('ping')} 2>/dev/null || ${second} --daemonize yes; ${first}`,
      standby: `127.0.0.1:${replica}`,
      cut: tell('replicaof 127.0.0.1 1'),
      heal: tell(`replicaof 127.0.0.1 ${primary}`),
      failover: `redis-cli -p ${primary} shutdown nosave; ${tell('replicaof no one')}`,
      end: tell('shutdown nosave'),
    };
  }

  async etcd(...options: readonly string[]): Promise<StartedBy> {
    const [clients, peers] = [`http://127.0.0.1:${await freePort()}`, `http://127.0.0.1:${await freePort()}`];
    const urls = `--listen-client-urls ${clients} --advertise-client-urls ${clients} --listen-peer-urls ${peers}`;
    const cluster = `--initial-advertise-peer-urls ${peers} --initial-cluster default=${peers}`;
    const quick = '--heartbeat-interval 40 --election-timeout 200';
    const start = `exec etcd --data-dir "$FINALITY_DATA_DIR/etcd" ${[urls, cluster, quick, ...options].join(' ')}`;
    return { url: `etcd:${clients}`, start };
  }

  /** Three nodes; the standby is the one that can be cut off. They run until they are told to end. */
  etcdCluster(): Omit<StartedBy, 'start'> & { readonly up: string; readonly end: string } {
    const data = this.folderFor('cluster');
    mkdirSync(data);
    const script = fileURLToPath(new URL('etcd-cluster.sh', import.meta.url));
    const tell = (what: string) => `sh '${script}' ${what} fin${process.pid} '${data}'`;
    const [up, cut, heal, end] = [tell('up'), tell('cut'), tell('heal'), tell('down')];
    return { url: 'etcd:http://10.98.70.2:2379', standby: '10.98.72.2:2379', cut, heal, up, end };
  }

  async nats(...options: readonly string[]): Promise<StartedBy> {
    const port = await freePort();
    const start = `PATH="$PATH:/usr/sbin" exec nats-server -js -sd "$FINALITY_DATA_DIR" -a 127.0.0.1 -p ${port} ${options.join(' ')}`;
    return { url: `nats:nats://127.0.0.1:${port}`, start };
  }

  /** `sql` is run at each start, once the user `app` exists. */
  async mysql(
    flavor: 'mariadb' | 'mysql',
    settings: readonly string[] = [],
    sql = '',
  ): Promise<StartedBy & { readonly socket: string }> {
    const port = await freePort();
    const data = this.folderFor(flavor);
    const program = flavor === 'mariadb' ? 'mariadbd' : join(fromCondaForge('mysql-server=9.6.0'), 'mysqld');
    const small = flavor === 'mariadb' ? ['--innodb-log-file-size=8M'] : ['--mysqlx=OFF', '--performance-schema=OFF'];
    const template = this.foldersOfMysql.get(flavor) ?? this.folderFor('installed');
    if (!this.foldersOfMysql.has(flavor)) {
      const [installer, how] =
        flavor === 'mariadb' ? ['mariadb-install-db', '--skip-test-db'] : [program, '--initialize-insecure'];
      execFileSync(installer, ['--no-defaults', `--datadir=${template}`, how, ...small, ...AS_ROOT], { stdio: 'pipe' });
      /** Each copy draws a server id of its own. */
      rmSync(join(template, 'auto.cnf'), { force: true });
      this.foldersOfMysql.set(flavor, template);
    }
    execFileSync('cp', ['-a', template, data]);
    const user = `CREATE USER IF NOT EXISTS app IDENTIFIED BY '${PASSWORD}';\nGRANT ALL ON test.* TO app;`;
    writeFileSync(`${data}.sql`, `CREATE DATABASE IF NOT EXISTS test;\n${user}\n${sql}\n`);
    const socket = join(data, 'socket');
    const places = [`--datadir=${data}`, `--port=${port}`, '--bind-address=127.0.0.1', `--socket=${socket}`];
    const options = ['--no-defaults', ...places, `--init-file=${data}.sql`, ...small, ...settings, ...AS_ROOT];
    const start = `PATH="$PATH:/usr/sbin" exec ${program} ${options.join(' ')}`;
    return { url: `mysql:mysql://app:${encodeURIComponent(PASSWORD)}@127.0.0.1:${port}/test`, start, socket };
  }

  /** `data` is also the folder of its socket. */
  async postgres(...settings: readonly string[]): Promise<StartedBy & { readonly data: string }> {
    const port = await freePort();
    const data = this.folderFor('postgres');
    this.clusterOfPostgres ??= this.initdb();
    execFileSync('cp', ['-a', this.clusterOfPostgres, data]);
    const options = settings.map((each) => `-c ${each}`).join(' ');
    const start = `exec ${this.program('postgres')} -D ${data} -h 127.0.0.1 -p ${port} -k ${data} ${options}`;
    return { url: `postgres:postgres://finality:secret-word@127.0.0.1:${port}/postgres`, start, data };
  }

  /** Of a primary that runs. */
  async standbyOf(primary: StartedBy): Promise<StartedBy> {
    const port = await freePort();
    const data = this.folderFor('standby');
    const source = `'host=127.0.0.1 port=${portOf(primary)} user=finality'`;
    const copy = `${this.program('pg_basebackup')} -R -N -c fast -D ${data} -d ${source}`;
    const start = `${copy} && exec ${this.program('postgres')} -D ${data} -h 127.0.0.1 -p ${port} -k ''`;
    return { url: `postgresql://finality@127.0.0.1:${port}/postgres`, start };
  }

  /** A primary, and a standby that gets what the primary has written a moment later. They run until they are told to end. */
  async replicatedPostgres(): Promise<Omit<StartedBy, 'start'> & { readonly up: string; readonly end: string }> {
    const [primary, standby] = [await freePort(), await freePort()];
    const [first, second] = [this.folderFor('primary'), this.folderFor('standby')];
    this.clusterOfPostgres ??= this.initdb();
    execFileSync('cp', ['-a', this.clusterOfPostgres, first]);
    const run = (program: string, words: string) => `${this.program(program)} ${words}`;
    const start = (data: string, port: number) =>
      run('pg_ctl', `-D ${data} -w -l ${data}.log -o "-h 127.0.0.1 -p ${port} -k ''" start`);
    const source = (port: number) => `host=127.0.0.1 port=${port} user=finality`;
    const follow = (port: number) =>
      `psql '${source(standby)} dbname=postgres' -c "ALTER SYSTEM SET primary_conninfo = '${source(port)}'" -c 'SELECT pg_reload_conf()'`;
    const stop = (data: string) => run('pg_ctl', `-D ${data} -m immediate stop`);
    const copy = run('pg_basebackup', `-R -c fast -D ${second} -d '${source(primary)}'`);
    return {
      url: `postgres:postgres://finality@127.0.0.1:${primary}/postgres`,
      standby: `127.0.0.1:${standby}`,
      up: `${start(first, primary)} && ${copy} && ${start(second, standby)}`,
      cut: follow(1),
      heal: follow(primary),
      failover: `${stop(first)}; ${run('pg_ctl', `-D ${second} -w promote`)}`,
      end: `${stop(second)}; ${stop(first)} || true`,
    };
  }

  /** With the superuser `finality` and the ordinary role `app`. */
  private initdb(): string {
    const data = this.folderFor('cluster');
    const run = (command: string, input = '') =>
      execFileSync('/bin/sh', ['-c', command], { cwd: this.folder, input, stdio: 'pipe' });
    run(`${this.program('initdb')} -D ${data} -A trust -U finality -N --locale=C -E UTF8`);
    const role = `CREATE ROLE app LOGIN PASSWORD '${PASSWORD}'; GRANT CREATE ON SCHEMA public TO app\n`;
    run(`${this.program('postgres')} --single -F -D ${data} postgres`, role);
    return data;
  }

  /** PostgreSQL refuses to run as root. */
  private program(name: string): string {
    const user = isRoot() ? 'setpriv --reuid=nobody --regid=nogroup --clear-groups ' : '';
    return `${user}${join(this.binOfPostgres ?? postgresFolder(), name)}`;
  }
}

function ownedByPostgres(folder: string): void {
  if (isRoot()) execFileSync('chown', ['-R', 'nobody:nogroup', folder]);
}

export const portOf = ({ url }: Pick<StartedBy, 'url'>): number => Number(/:(\d+)(?:[/?]|$)/.exec(url)?.[1]);

export const isRoot = (): boolean => process.getuid?.() === 0;

/** MariaDB wants to be told that it is meant. */
const AS_ROOT = isRoot() ? ['--user=root'] : [];

function postgresFolder(): string {
  const debian = '/usr/lib/postgresql';
  const versions = existsSync(debian) ? readdirSync(debian).map((version) => join(debian, version, 'bin')) : [];
  const found = [...versions, ...(process.env.PATH ?? '').split(':')].find((folder) =>
    existsSync(join(folder, 'initdb')),
  );
  if (found === undefined) throw new Error('there is no initdb on this machine');
  return found;
}
