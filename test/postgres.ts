/** A PostgreSQL server of a test's own: a temporary folder, a socket in it, no port, gone at the end. */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { chownSync, existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import pg from 'pg';

const DEBIAN = join('/', 'usr', 'lib', 'postgresql');

/** Debian keeps the server off the PATH; undefined where none is installed. */
export function serverFolder(): string | undefined {
  const onPath = (process.env.PATH ?? '').split(delimiter);
  const versions = existsSync(DEBIAN) ? readdirSync(DEBIAN).sort((a, b) => Number(b) - Number(a)) : [];
  return [...onPath, ...versions.map((version) => join(DEBIAN, version, 'bin'))].find(
    (folder) => existsSync(join(folder, 'initdb')) && existsSync(join(folder, 'postgres')),
  );
}

export const PASSWORD = 's3cret/with#signs';

export class Postgres {
  readonly folder: string;
  private server: ChildProcess;
  private readonly begin: () => ChildProcess;
  private readonly clients = new Map<string, pg.Client>();

  private constructor(folder: string, begin: () => ChildProcess) {
    this.folder = folder;
    this.begin = begin;
    this.server = begin();
  }

  static async start(binaries: string): Promise<Postgres> {
    const folder = mkdtempSync(join(tmpdir(), 'finality-pg-'));
    const password = join(folder, 'password');
    writeFileSync(password, PASSWORD);
    /** The server refuses to run as root. */
    const nobody = process.getuid?.() === 0 ? idsOf('nobody') : undefined;
    if (nobody !== undefined) for (const path of [folder, password]) chownSync(path, nobody.uid, nobody.gid);
    const data = join(folder, 'data');
    const options = ['--username=finality', '--auth=scram-sha-256', `--pwfile=${password}`, '--no-sync'];
    const locale = ['--encoding=UTF8', '--locale=C'];
    execFileSync(join(binaries, 'initdb'), ['-D', data, ...options, ...locale], { ...nobody, cwd: folder });
    const settings = ['-c', 'listen_addresses=', '-c', 'fsync=off'];
    const server = ['-D', data, '-k', folder, ...settings];
    const begin = () => spawn(join(binaries, 'postgres'), server, { ...nobody, cwd: folder, stdio: 'ignore' });
    const postgres = new Postgres(folder, begin);
    await postgres.answers();
    return postgres;
  }

  private async answers(): Promise<void> {
    for (let tries = 0; ; tries++) {
      try {
        await this.query('select 1', 'postgres');
        return;
      } catch (error) {
        if (tries > 300 || this.server.exitCode !== null) throw error;
        await pause(100);
      }
    }
  }

  /** As after an update: whoever is connected is thrown out. */
  async restart(whileAway: () => Promise<void>): Promise<void> {
    await this.end();
    await whileAway();
    this.server = this.begin();
    await this.answers();
  }

  /** Makes a database and returns its URL. */
  async create(database: string): Promise<string> {
    await this.query(`create database ${database}`, 'postgres');
    return this.urlOf(database);
  }

  urlOf(database: string, { user = 'finality', password = PASSWORD } = {}): string {
    return `postgres://${user}:${encodeURIComponent(password)}@/${database}?host=${encodeURIComponent(this.folder)}`;
  }

  async query(sql: string, database: string): Promise<readonly Readonly<Record<string, unknown>>[]> {
    const client = this.clients.get(database) ?? new pg.Client({ connectionString: this.urlOf(database) });
    if (!this.clients.has(database)) {
      client.on('error', () => {});
      await client.connect();
      this.clients.set(database, client);
    }
    return (await client.query(sql)).rows;
  }

  async stop(): Promise<void> {
    await this.end();
    rmSync(this.folder, { recursive: true, force: true });
  }

  /** At once, whoever is connected. */
  private async end(): Promise<void> {
    await Promise.all([...this.clients.values()].map((client) => client.end()));
    this.clients.clear();
    if (this.server.exitCode === null) {
      const ended = new Promise((resolve) => this.server.once('exit', resolve));
      this.server.kill('SIGINT');
      await ended;
    }
  }
}

function idsOf(user: string): { readonly uid: number; readonly gid: number } {
  const id = (which: string) => Number(execFileSync('id', [which, user], { encoding: 'utf8' }));
  return { uid: id('-u'), gid: id('-g') };
}
