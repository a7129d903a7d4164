/** The program as it is set up at a site: its folder, its database and its processes. It may outlive a run, and serve the next. */
import { mkdtempSync } from 'node:fs';
import type { Socket } from 'node:net';
import { join } from 'node:path';
import { killFound, pidsFrom } from '../../../../io/launch/tree.ts';
import type { Machine } from '../../../power/machine.ts';
import type { Followers } from '../clock/followers.ts';
import type { Database } from '../database/database.ts';
import type { Store } from '../database/store.ts';
import { DAY } from '../file/lengths.ts';
import { SECOND_WORKER, type WorkerName } from '../history/events.ts';
import type { RawRequest } from '../provider/request.ts';
import { removeFolder } from '../sandbox/janitor.ts';
import type { Program } from '../sandbox/program.ts';
import type { Site } from '../sandbox/site.ts';
import { Credentials } from './credentials.ts';

const OLDEST_REUSED = 100 * DAY;

export class Deployment {
  readonly site: Site;
  readonly dir: string;
  readonly database: Database | undefined;
  /** Redis and the database, if the file has them. The setup of the database may need both. */
  readonly stores: readonly Store[];
  /** Of its clock, if it has one. */
  readonly followers: Followers | undefined;
  /** Connects to a service that the harness has started, by its name. */
  readonly upstreams = new Map<string, () => Promise<Socket>>();
  readonly credentials = new Credentials();
  readonly programs: Program[] = [];
  /** Those that should run until the harness ends them. */
  readonly lasting = new Map<Program, 'server' | 'worker'>();
  /** The latest start of the program under test. */
  target: Program | undefined;
  /** The latest start of each instance of the worker. */
  readonly workers = new Map<WorkerName, Program>();
  /** For each connection of the program that was looked up, the worker that has it. */
  readonly callers = new WeakMap<Socket, WorkerName | undefined>();
  /** The statements and transactions that the worker has sent before any job was queued. */
  readonly routine = new Set<string>();
  /** The starts of actions that are commands. */
  readonly commands: Program[] = [];
  /** Work of one run has come after that run's end, so no later run here can be trusted. */
  isMixed = false;
  /** With `--power-loss`: the power of its folder and its programs. */
  machine: Machine | undefined;
  /** The server was started, and has yet to respond. It could not be started again from there, so its syncs get no faults. */
  isStarting = false;
  /** What the names and ids of earlier runs contain. */
  private readonly nonces: string[] = [];

  constructor(site: Site, database: Database | undefined, redis: Store | undefined, followers?: Followers) {
    this.followers = followers;
    this.site = site;
    this.database = database;
    this.stores = [redis ?? [], database ?? []].flat();
    this.dir = mkdtempSync(join(site.folder, 'run-'));
  }

  /** How far its clock is ahead, in ms. */
  get offset(): number {
    return this.followers?.clock.offset ?? 0;
  }

  get isServing(): boolean {
    if (this.offset > OLDEST_REUSED) return false;
    const isUp = (program: Program | undefined) => program?.isKilled === false && program.process.exit === undefined;
    const areWorkersAsAtStart = !this.workers.has(SECOND_WORKER) && [...this.workers.values()].every(isUp);
    return !this.isMixed && isUp(this.target) && areWorkersAsAtStart;
  }

  /** A sentence for each that has ended by itself since this was last asked. */
  takeDeaths(): readonly string[] {
    const dead = [...this.lasting].filter(([{ isKilled, process }]) => !isKilled && process.exit !== undefined);
    for (const [program] of dead) this.lasting.delete(program);
    return dead.map(
      ([{ process, said }, name]) =>
        `the ${name} died by itself, which ends all its open work: it ${process.exit?.text} (${said || 'it printed nothing'})`,
    );
  }

  async keep(): Promise<void> {
    for (const store of this.stores) await store.keep();
  }

  async restore(): Promise<boolean> {
    return !(await Promise.all(this.stores.map((store) => store.restore()))).includes(false);
  }

  async isBlocked(): Promise<boolean> {
    return (await Promise.all(this.stores.map((store) => store.isBlocked()))).includes(true);
  }

  /** Told of each request to a provider. */
  notice({ url, body }: RawRequest): void {
    this.isMixed ||= this.nonces.some((nonce) => url.includes(nonce) || body.includes(nonce));
  }

  /** Between two runs there are no providers. */
  leave(nonce: string): void {
    const mix = () => {
      this.isMixed = true;
    };
    this.nonces.push(nonce, nonce.toUpperCase());
    this.site.visitor = {
      request: (_, { method }, response) => {
        if (method !== 'GET') mix();
        response.destroy();
      },
      unknownHost: mix,
      refused: mix,
    };
  }

  async end(): Promise<void> {
    await this.machine?.end();
    await Promise.all(this.programs.map((program) => program.kill().then(() => program.process.killTree())));
    const first = this.programs[0]?.process.child.pid;
    if (first !== undefined) killFound(() => pidsFrom(first).filter(this.site.network.has));
    this.site.clear();
    removeFolder(this.dir);
    for (const store of this.stores) await store.close();
  }
}
