/**
 * A *deployment* is one installation of the program: its folder, its database and Redis, and its processes. It lives at a *site*,
 * which has the network and the ports of the providers. Starting a server is slow, so a deployment may be reused for the next run.
 * This class holds whatever outlives a run, and knows whether reuse is still safe.
 */
import { mkdtempSync } from 'node:fs';
import type { Socket } from 'node:net';
import { join } from 'node:path';
import type { Machine } from '../../harness/power/machine.ts';
import { killFound, pidsFrom } from '../../io/launch/tree.ts';
import type { SqliteWatch } from '../../io/power/sqlite-watch.ts';
import type { Followers } from '../clock/followers.ts';
import { isComputing } from '../clock/threads.ts';
import type { Database } from '../database/database.ts';
import type { Store } from '../database/store.ts';
import { DAY } from '../file/lengths.ts';
import type { OwnService, Spec } from '../file/spec.ts';
import type { RawRequest } from '../provider/request.ts';
import { CAN_TELL_CALLERS, hasConnection, senderAmong } from '../sandbox/callers.ts';
import { Instance } from '../sandbox/instance.ts';
import { removeFolder } from '../sandbox/janitor.ts';
import type { Program } from '../sandbox/program.ts';
import type { Site } from '../sandbox/site.ts';
import { Credentials } from './credentials.ts';

/** Every run under the clock moves it further ahead. Beyond this, a new deployment is started. */
const MAX_CLOCK_OFFSET_MS = 100 * DAY;

export class Deployment {
  readonly site: Site;
  readonly dir: string;
  readonly database: Database | undefined;
  /** Redis and the database, if the file has them. The setup of the database may need both. */
  readonly stores: readonly Store[];
  /** The processes that follow its virtual clock; undefined in real time. */
  readonly followers: Followers | undefined;
  /** One for the whole search. Once the program was seen never to rest, its use of the processor says nothing. */
  readonly processor: { isAlwaysBusy: boolean };
  /** Connects to a service that the harness has started, by its name. */
  readonly upstreams = new Map<string, () => Promise<Socket>>();
  readonly credentials = new Credentials();
  /** Every command that was started here. */
  readonly programs: Program[] = [];
  /** The servers and workers among them, which should run until the harness ends them. */
  readonly lasting = new Map<Program, OwnService['kind']>();
  /** Those that are not under test, such as a `list`, or a service without faults. */
  readonly bystanders: Program[] = [];
  readonly instances: readonly Instance[];
  /** The instance that the client drives. */
  readonly front: Instance;
  /** What has been looked up about each connection. */
  private readonly callers = new WeakMap<Socket, Instance>();
  private readonly senders = new WeakMap<Socket, string | undefined>();
  private readonly bystanderConnections = new WeakMap<Socket, boolean>();
  /** The statements and transactions that the worker has sent before any job was queued. */
  readonly routine = new Set<string>();

  /** The program has worked for one run after that run's end. Its runs may be mixed up, so it must not be reused. */
  isMixed = false;
  /** Only with `--power-loss`: the simulated machine, which can cut the power of this folder and these programs. */
  machine: Machine | undefined;
  /** Only if the program is known to use SQLite: it shows the transactions in this folder. */
  sqlite: SqliteWatch | undefined;
  /** The server is starting. Its syncs get no faults meanwhile, since the harness could not restart it from there. */
  isStarting = false;
  /** The nonces of earlier runs. Each name and id of a run contains its nonce. */
  private readonly nonces: string[] = [];

  constructor(
    [first, ...further]: Spec['ownServices'],
    site: Site,
    database: Database | undefined,
    redis: Store | undefined,
    followers: Followers | undefined,
    processor: Deployment['processor'],
  ) {
    const spares = further.filter(({ replicas }) => replicas > 1).map((service) => new Instance(service, true));
    this.front = new Instance(first);
    this.instances = [this.front, ...further.map((service) => new Instance(service)), ...spares];
    this.processor = processor;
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

  /** Whether it can serve another run: its instances are up, and no earlier run has left a mark. */
  get isServing(): boolean {
    if (this.offset > MAX_CLOCK_OFFSET_MS) return false;
    const isAsAtStart = ({ isSpare, program, isRunning }: Instance) => (isSpare ? program === undefined : isRunning);
    return !this.isMixed && this.instances.every(isAsAtStart);
  }

  get workers(): readonly Instance[] {
    return this.instances.filter(({ isWorker }) => isWorker);
  }

  /** The instance that has opened this connection to the harness. A connection that no other one has counts as the front's. */
  callerOf(socket: Socket | null): Instance {
    const { front, callers } = this;
    if (socket === null || !CAN_TELL_CALLERS) return front;
    const isCaller = (each: Instance) => each !== front && each.service.hasFaults && hasConnection(each.pids, socket);
    const caller = callers.get(socket) ?? this.instances.find(isCaller) ?? front;
    callers.set(socket, caller);
    return caller;
  }

  /** One command may start several services. This tells which of them has the connection; undefined if there is only one. */
  senderOf(socket: Socket): string | undefined {
    if (!this.senders.has(socket))
      this.senders.set(socket, senderAmong(this.callerOf(socket).program?.process.tree() ?? [], socket));
    return this.senders.get(socket);
  }

  isOfBystander(socket: Socket): boolean {
    const isCaller = ({ isRunning, process }: Program) => isRunning && hasConnection(process.tree(), socket);
    const isOfBystander = this.bystanderConnections.get(socket) ?? this.bystanders.some(isCaller);
    this.bystanderConnections.set(socket, isOfBystander);
    return isOfBystander;
  }

  /** Whether any of its programs uses a processor, or waits for one. */
  get isComputing(): boolean {
    if (this.processor.isAlwaysBusy) return false;
    return this.programs.some(({ exit, process }) => exit === undefined && process.tree().some(isComputing));
  }

  /** Returns a warning for each server or worker that has ended by itself since the last call. */
  takeDeaths(): readonly string[] {
    const dead = [...this.lasting].filter(([{ isKilled, process }]) => !isKilled && process.exit !== undefined);
    for (const [program] of dead) this.lasting.delete(program);
    return dead.map(
      ([{ process, said }, name]) =>
        `the ${name} died by itself, which ends all its open work: it ${process.exit?.text} (${said || 'it printed nothing'})`,
    );
  }

  /** Saves the contents of the stores, unless they are saved already. */
  async keep(): Promise<void> {
    for (const store of this.stores) await store.keep();
  }

  /** Puts the saved contents back for the next run. Returns false if some store cannot do that. */
  async restore(): Promise<boolean> {
    return !(await Promise.all(this.stores.map((store) => store.restore()))).includes(false);
  }

  /** Whether a statement is waiting for another one in some store. */
  async isBlocked(): Promise<boolean> {
    return (await Promise.all(this.stores.map((store) => store.isBlocked()))).includes(true);
  }

  /** Told of each call to a provider. One that names an order or an id of an earlier run is late work of that run. */
  notice({ url, body }: RawRequest): void {
    this.isMixed ||= this.nonces.some((nonce) => url.includes(nonce) || body.includes(nonce));
  }

  /** Called at the end of a run. Until the next one, every call to a provider is cut off, and all but a GET count as late work. */
  leave(nonce: string): void {
    const markAsMixed = () => {
      this.isMixed = true;
    };
    for (const instance of this.instances) instance.incarnation = 1;
    this.nonces.push(nonce, nonce.toUpperCase());
    this.site.visitor = {
      request: (_, { method }, response) => {
        if (method !== 'GET') markAsMixed();
        response.destroy();
      },
      unknownHost: markAsMixed,
      refused: markAsMixed,
    };
  }

  async end(): Promise<void> {
    await this.machine?.end();
    this.sqlite?.close();
    await Promise.all(this.programs.map((program) => program.kill().then(() => program.process.killTree())));
    /** A process may have left its parent's tree. It is found as one that is younger than our first, and in the site's network. */
    const firstPid = this.programs[0]?.process.child.pid;
    if (firstPid !== undefined) killFound(() => pidsFrom(firstPid).filter(this.site.network.has));
    this.site.clear();
    removeFolder(this.dir);
    for (const store of this.stores) await store.close();
  }
}
