/** Real servers of each store: the command that starts one in the foreground, on a free port with temporary data. */
import { execFileSync, spawn } from 'node:child_process';
import { chownSync, existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import type { HttpCommands } from '../../../conformance/process/targets/http.ts';
import { killGroup } from '../../../conformance/process/targets/process-group.ts';
import { isListening } from '../../../conformance/process/targets/tcp-proxy.ts';
import { freePort } from '../../free-port.ts';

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
  private folderOfMariadb: string | undefined;

  private readonly groups: number[] = [];

  end(): void {
    for (const pid of this.groups) killGroup(pid);
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }

  /** Starts it as a user would before a test. It runs until `end`. */
  async running<T extends StartedBy>(server: T): Promise<T> {
    const data = this.folderFor('data');
    mkdirSync(data);
    const env = { ...process.env, FINALITY_DATA_DIR: data };
    const child = spawn('/bin/sh', ['-c', server.start], { detached: true, stdio: 'ignore', env });
    this.groups.push(child.pid as number);
    while (!(await isListening({ host: '127.0.0.1', port: portOf(server) }))) {
      if (child.exitCode) throw new Error(`exit ${child.exitCode}: ${server.start}`);
      await pause(20);
    }
    return server;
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

  async etcd(): Promise<StartedBy> {
    const [clients, peers] = [`http://127.0.0.1:${await freePort()}`, `http://127.0.0.1:${await freePort()}`];
    const urls = `--listen-client-urls ${clients} --advertise-client-urls ${clients} --listen-peer-urls ${peers}`;
    const cluster = `--initial-advertise-peer-urls ${peers} --initial-cluster default=${peers}`;
    return { url: `etcd:${clients}`, start: `exec etcd --data-dir "$FINALITY_DATA_DIR/etcd" ${urls} ${cluster}` };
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

  async nats(): Promise<StartedBy> {
    const port = await freePort();
    const start = `PATH="$PATH:/usr/sbin" exec nats-server -js -sd "$FINALITY_DATA_DIR" -a 127.0.0.1 -p ${port}`;
    return { url: `nats:nats://127.0.0.1:${port}`, start };
  }

  async mariadb(...settings: readonly string[]): Promise<StartedBy> {
    const port = await freePort();
    const data = this.folderFor('mariadb');
    this.folderOfMariadb ??= this.installDb();
    execFileSync('cp', ['-a', this.folderOfMariadb, data]);
    const options = ['--no-defaults', `--datadir=${data}`, `--port=${port}`, '--bind-address=127.0.0.1', ...settings];
    const start = `PATH="$PATH:/usr/sbin" exec mariadbd ${options.join(' ')} --socket=${data}/socket ${asRoot()}`;
    return { url: `mysql:mysql://root@127.0.0.1:${port}/test`, start };
  }

  private installDb(): string {
    const data = this.folderFor('installed');
    const options = ['--no-defaults', `--datadir=${data}`, '--auth-root-authentication-method=normal', asRoot()];
    execFileSync('mariadb-install-db', options.filter(Boolean), { stdio: 'pipe' });
    return data;
  }

  async postgres(...settings: readonly string[]): Promise<StartedBy> {
    const port = await freePort();
    const data = this.folderFor('postgres');
    this.clusterOfPostgres ??= this.initdb();
    execFileSync('cp', ['-a', this.clusterOfPostgres, data]);
    const options = settings.map((each) => `-c ${each}`).join(' ');
    const server = `${postgresFolder()}/postgres -D ${data} -h 127.0.0.1 -p ${port} -k '' ${options}`;
    const start = isRoot() ? `exec setpriv --reuid=nobody --regid=nogroup --clear-groups ${server}` : `exec ${server}`;
    return { url: `postgres:postgres://finality:secret-word@127.0.0.1:${port}/postgres`, start };
  }

  /** A primary, and a standby that gets what the primary has written a moment later. They run until they are told to end. */
  async replicatedPostgres(): Promise<Omit<StartedBy, 'start'> & { readonly up: string; readonly end: string }> {
    const [primary, standby] = [await freePort(), await freePort()];
    const [first, second] = [this.folderFor('primary'), this.folderFor('standby')];
    this.clusterOfPostgres ??= this.initdb();
    execFileSync('cp', ['-a', this.clusterOfPostgres, first]);
    const run = (program: string, words: string) =>
      `${isRoot() ? 'setpriv --reuid=nobody --regid=nogroup --clear-groups ' : ''}${postgresFolder()}/${program} ${words}`;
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

  private initdb(): string {
    const data = this.folderFor('cluster');
    const options = ['-D', data, '-A', 'trust', '-U', 'finality', '-N', '--locale=C', '-E', 'UTF8'];
    if (!isRoot()) {
      execFileSync(`${postgresFolder()}/initdb`, options);
      return data;
    }
    /** PostgreSQL refuses to run as root. */
    const id = (flag: string) => Number(execFileSync('id', [flag, 'nobody'], { encoding: 'utf8' }));
    chownSync(this.folder, id('-u'), id('-g'));
    execFileSync(`${postgresFolder()}/initdb`, options, { uid: id('-u'), gid: id('-g'), cwd: this.folder });
    return data;
  }
}

export const portOf = ({ url }: Pick<StartedBy, 'url'>): number => Number(/:(\d+)(?:[/?]|$)/.exec(url)?.[1]);

export const isRoot = (): boolean => process.getuid?.() === 0;

/** MariaDB wants to be told that it is meant. */
const asRoot = (): string => (isRoot() ? '--user=root' : '');

function postgresFolder(): string {
  const debian = '/usr/lib/postgresql';
  const versions = existsSync(debian) ? readdirSync(debian).map((version) => join(debian, version, 'bin')) : [];
  const found = [...versions, ...(process.env.PATH ?? '').split(':')].find((folder) =>
    existsSync(join(folder, 'initdb')),
  );
  if (found === undefined) throw new Error('there is no initdb on this machine');
  return found;
}
