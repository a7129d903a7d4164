/** Real stores of a decision log, with what an administrator can do to them and read from them. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import pg from 'pg';
import { waitUntil, within } from '../../../../conformance/io/clock.ts';
import { readProcFile, signalIgnoringErrors } from '../../../../conformance/io/launch/tree.ts';
import { removeUnlessMounted } from '../../../../conformance/io/mounts.ts';
import { freePort } from '../../../../test/free-port.ts';
import { portOf, Servers, type StartedBy } from '../conformance/log/servers.ts';

const START_MS = 120_000;
/** A server that is killed in mid-answer may leave a request open for ever. */
const ANSWER_MS = 5_000;

async function untilItAnswers(ask: () => Promise<unknown>): Promise<void> {
  const answers = () => within(ask(), ANSWER_MS).then(Boolean, () => false);
  if (!(await waitUntil(answers, START_MS))) throw new Error('the store does not start');
}

/** By PostgreSQL's names. After an immediate shutdown, it recovers as from a crash. */
const SHUTDOWNS = { fast: 'SIGINT', immediate: 'SIGQUIT' } as const;

export class Postgres {
  port = 0;
  /** The folder of its data and its socket. */
  folder = '';
  /** False while it is stopped or paused. */
  isUp = false;
  private readonly servers = new Servers();
  private server: (StartedBy & { readonly data: string; stop(): Promise<void> }) | undefined;

  get url(): string {
    return this.urlOf('finality');
  }

  urlOf(role: string, port = this.port): string {
    return `postgres://${role}@127.0.0.1:${port}/postgres`;
  }

  /** After `shutDown`, it starts with the same data and port. */
  async start(): Promise<this> {
    this.server = await this.servers.running(this.server ?? (await this.servers.postgres()));
    this.port = portOf(this.server);
    this.folder = this.server.data;
    await untilItAnswers(() => this.sql('SELECT 1'));
    this.isUp = true;
    return this;
  }

  async shutDown(mode: keyof typeof SHUTDOWNS): Promise<void> {
    this.isUp = false;
    signalIgnoringErrors(this.postmaster, SHUTDOWNS[mode]);
    if (!(await waitUntil(async () => !existsSync(this.pidFile), START_MS))) throw new Error('the store does not stop');
    await this.server?.stop();
  }

  /** Each process of PostgreSQL leads a group of its own, so they are signalled one by one. */
  setPaused(isPaused: boolean): void {
    const { postmaster } = this;
    const name = isPaused ? 'SIGSTOP' : 'SIGCONT';
    signalIgnoringErrors(postmaster, name);
    const children = readProcFile(`${postmaster}/task/${postmaster}/children`).match(/\d+/g) ?? [];
    for (const child of children) signalIgnoringErrors(Number(child), name);
    this.isUp = !isPaused;
  }

  /** As the administrator, in a session of its own. */
  async sql(text: string): Promise<readonly Record<string, unknown>[]> {
    const client = new pg.Client(this.url).on('error', () => {});
    await client.connect();
    return (await client.query(text).finally(() => client.end())).rows;
  }

  /** While it is away, every commit that has written waits for it. */
  async setStandbyAway(isAway: boolean): Promise<void> {
    await this.sql(`ALTER SYSTEM SET synchronous_standby_names = '${isAway ? 'standby' : ''}'`);
    await this.sql('SELECT pg_reload_conf()');
  }

  /** From now on it waits so long before each sync of its WAL. */
  async delaySyncs(ms: number): Promise<void> {
    await this.sql(`ALTER SYSTEM SET commit_delay = ${1000 * ms}`);
    await this.sql('ALTER SYSTEM SET commit_siblings = 0');
    await this.sql('SELECT pg_reload_conf()');
  }

  /** Sessions of clients, by the server's own count. `waiting`: for the standby or for a lock. */
  async sessions(): Promise<{ readonly all: number; readonly waiting: number }> {
    const [counts] = await this.sql(`SELECT count(*)::int AS all,
      count(*) FILTER (WHERE wait_event = 'SyncRep' OR wait_event_type = 'Lock')::int AS waiting
      FROM pg_stat_activity WHERE backend_type = 'client backend'`);
    return { all: Number(counts?.all), waiting: Number(counts?.waiting) };
  }

  async close(): Promise<void> {
    this.servers.end();
  }

  private get pidFile(): string {
    return join(this.folder, 'postmaster.pid');
  }

  private get postmaster(): number {
    return Number.parseInt(readFileSync(this.pidFile, 'utf8'), 10);
  }
}

export interface EtcdNode {
  readonly name: string;
  readonly port: number;
  readonly peer: string;
  process?: ChildProcess;
}

/** Three nodes on loopback. */
export class EtcdCluster {
  readonly nodes: EtcdNode[] = [];
  private readonly folder = mkdtempSync(join(tmpdir(), 'finality-etcd-'));

  get url(): string {
    return `etcd://${this.nodes.map(({ port }) => `127.0.0.1:${port}`).join()}`;
  }

  async start(): Promise<this> {
    for (const name of ['a', 'b', 'c'])
      this.nodes.push({ name, port: await freePort(), peer: `http://127.0.0.1:${await freePort()}` });
    await Promise.all(this.nodes.map((node) => this.startNode(node)));
    return this;
  }

  /** Resolves once it has a quorum. */
  async startNode(node: EtcdNode): Promise<void> {
    const client = `http://127.0.0.1:${node.port}`;
    const options = {
      name: node.name,
      'data-dir': join(this.folder, node.name),
      'initial-cluster': this.nodes.map(({ name, peer }) => `${name}=${peer}`).join(),
      'listen-peer-urls': node.peer,
      'initial-advertise-peer-urls': node.peer,
      'listen-client-urls': client,
      'advertise-client-urls': client,
    };
    const args = Object.entries(options).map(([name, value]) => `--${name}=${value}`);
    node.process = spawn('etcd', args, { stdio: 'ignore' });
    await untilItAnswers(async () => (await fetch(`${client}/health`)).ok);
  }

  async killNode({ process }: EtcdNode): Promise<void> {
    if (process?.exitCode !== null || process.signalCode !== null) return;
    const ended = once(process, 'exit');
    process.kill('SIGKILL');
    await ended;
  }

  setPaused(isPaused: boolean): void {
    for (const { process } of this.nodes) process?.kill(isPaused ? 'SIGSTOP' : 'SIGCONT');
  }

  /** The most descriptors that a node has open, by its own metrics. */
  async descriptors(): Promise<number> {
    const counts = this.nodes.map(async ({ port }) => {
      const answer = await fetch(`http://127.0.0.1:${port}/metrics`);
      return Number(/^process_open_fds (\d+)/m.exec(await answer.text())?.[1]);
    });
    return Math.max(
      ...(await Promise.all(counts.map(async (count) => (await within(count, ANSWER_MS).catch(() => 0)) || 0))),
    );
  }

  async close(): Promise<void> {
    await Promise.all(this.nodes.map((node) => this.killNode(node)));
    removeUnlessMounted(this.folder);
  }
}
