/**
 * A *deployment* is one installation of the program: its folder, its stores, and its processes. It lives at a *site*,
 * which has the network and the ports of the providers. Starting a server is slow, so a deployment may be reused for the next run.
 * This class holds whatever outlives a run, and knows whether reuse is still safe.
 */

import { mkdirSync, mkdtempSync } from 'node:fs';
import type { Socket } from 'node:net';
import { dirname, join } from 'node:path';
import type { Followers } from '../../../conformance/harness/clock/followers.ts';
import { isComputing } from '../../../conformance/harness/clock/threads.ts';
import { DAY } from '../../../conformance/harness/effects-file/lengths.ts';
import { instanceNamesOf, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { Fence } from '../../../conformance/harness/fence/fence.ts';
import type { RawRequest } from '../../../conformance/harness/mocks/request.ts';
import { removeFolder } from '../../../conformance/io/launch/janitor.ts';
import { killUntilNoneFound, pidsStartedSince } from '../../../conformance/io/launch/tree.ts';
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import { Database } from '../database/database.ts';
import type { InstalledServer } from '../database/store.ts';
import type { EdgeContext } from '../edges/context.ts';
import { ServiceEdge } from '../edges/service-edge.ts';
import { CAN_IDENTIFY_CALLING_PROCESS, hasConnection } from '../sandbox/callers.ts';
import { Instance } from '../sandbox/instance.ts';
import type { Program } from '../sandbox/program.ts';
import type { Site } from '../sandbox/site.ts';
import { Credentials } from './credentials.ts';
import type { SimulatedMachine } from './shared-power.ts';
import type { SqliteWatch } from './sqlite-watch.ts';

/** Every run under the clock moves it further ahead. Beyond this, a new deployment is started. */
const MAX_CLOCK_OFFSET_MS = 100 * DAY;

export type OpenableServer = InstalledServer & { open(host: EdgeContext): Promise<void> };

export class Deployment {
  readonly site: Site;
  readonly dir: string;
  /** The databases, Redis servers and message brokers. */
  readonly stores: readonly OpenableServer[];
  readonly databases: readonly Database[];
  /** Holds the virtual clock, and tracks the processes that use it. It is undefined in real time. */
  readonly followers: Followers | undefined;
  /** Keeps those processes from changing data outside the test while their clock is ahead of real time. */
  readonly fence: Fence | undefined;
  /** This object is shared by the whole search. Once the program was seen never to become idle, its use of the processor says nothing. */
  readonly processor: { isAlwaysBusy: boolean };
  /** Connects to a sandbox that the harness has started, by the name of its provider. */
  readonly upstreams = new Map<string, () => Promise<Socket>>();
  readonly credentials = new Credentials();
  /** Every command that was started here. */
  readonly programs: Program[] = [];
  /** The servers and workers among them, which should run until the harness ends them, each with its name in a warning. */
  readonly longRunning = new Map<Program, string>();
  /** The commands that are not under test, such as a query or a provider's test server. */
  readonly untestedPrograms: Program[] = [];
  readonly instances: readonly Instance[];
  /** The instance that the client drives. */
  readonly front: Instance;
  /** What has been looked up about each connection. */
  private readonly callers = new WeakMap<Socket, Instance>();
  private readonly untestedConnections = new WeakMap<Socket, boolean>();
  /** The statements and transactions that any service has sent before the first request. */
  readonly routineCalls = new Set<string>();

  /** The program has worked for one run after that run's end. Its runs may be mixed up, so it must not be reused. */
  isContaminated = false;
  /** Only with `--power-loss`: the simulated machine, which can cut the power of this folder and these programs. */
  machine: SimulatedMachine | undefined;
  /** Only if the program is known to use SQLite: it shows the transactions in this folder. */
  sqlite: SqliteWatch | undefined;
  /** The server is starting. Its syncs get no faults meanwhile, since the harness could not restart it from there. */
  isStarting = false;
  /** The nonces of earlier runs. Each name and id of a run contains its nonce. */
  private readonly nonces: string[] = [];
  private readonly firstOffset: number;
  private edges: readonly ServiceEdge[] | undefined;

  constructor(
    spec: Spec,
    site: Site,
    stores: readonly OpenableServer[],
    followers: Followers | undefined,
    processor: Deployment['processor'],
  ) {
    this.processor = processor;
    this.followers = followers;
    this.firstOffset = this.offset;
    this.fence = followers && new Fence({ folder: dirname(site.folder), followers, isLifted: spec.longSkips });
    if (site.isContained) this.fence?.admitAllPorts();
    /** The previous deployment may have left the clock ahead of real time. */
    this.fence?.allowsLead(this.offset);
    this.site = site;
    this.stores = stores;
    this.databases = stores.filter((store) => store instanceof Database);
    this.dir = mkdtempSync(join(site.folder, 'run-'));
    this.instances = this.instancesOf(spec);
    this.front = this.instances[0] as Instance;
  }

  /** How far its clock is ahead, in ms. */
  get offset(): number {
    return this.followers?.clock.offset ?? 0;
  }

  /** Whether it can serve another run: its instances are up, and no earlier run has left a mark. */
  get canServeAnotherRun(): boolean {
    if (this.offset - this.firstOffset > MAX_CLOCK_OFFSET_MS) return false;
    return !this.isContaminated && this.instances.every(({ isRunning }) => isRunning);
  }

  get workers(): readonly Instance[] {
    return this.instances.filter(({ isWorker }) => isWorker);
  }

  /** Returns the instances of the service with this name, or else of the first service. */
  replicasOf(name: string = this.front.service.name): readonly Instance[] {
    return this.instances.filter(({ service }) => service.name === name);
  }

  /** The database of this name, or else the first one. */
  databaseAt(name: string | undefined): Database | undefined {
    return this.databases.find(({ service }) => service.name === name) ?? this.databases[0];
  }

  /** Whether some database has a prepared transaction that nobody has decided. */
  async hasUndecidedTransaction(): Promise<boolean> {
    return (await Promise.all(this.databases.map((database) => database.hasPrepared()))).includes(true);
  }

  /** From now on, the calls between the services of a system belong to this run. */
  openRelaysBetweenServices(host: EdgeContext): void {
    const callees = host.spec.ownServices.filter(({ kind, run }) => kind === 'server' && run !== undefined);
    this.edges ??= callees.map((service) => new ServiceEdge(service, host));
    for (const edge of this.edges) edge.serve(host);
  }

  /** The instance that has opened this connection to the harness. A connection that no other one has counts as the front's. */
  callerOf(socket: Socket | null): Instance {
    const { front, callers } = this;
    const { topology } = this.site;
    if (socket === null || !CAN_IDENTIFY_CALLING_PROCESS) return front;
    const isCaller = (each: Instance) =>
      topology.hasOwnHosts
        ? each.name === topology.originOf(socket)
        : each !== front && hasConnection(each.pids, socket);
    const caller = callers.get(socket) ?? this.instances.find(isCaller) ?? front;
    callers.set(socket, caller);
    return caller;
  }

  isOfUntestedProgram(socket: Socket): boolean {
    const isCaller = ({ isRunning, process }: Program) => isRunning && hasConnection(process.tree(), socket);
    const isOfBystander = this.untestedConnections.get(socket) ?? this.untestedPrograms.some(isCaller);
    this.untestedConnections.set(socket, isOfBystander);
    return isOfBystander;
  }

  /** Whether any of its programs uses a processor, or waits for one. */
  get isComputing(): boolean {
    if (this.processor.isAlwaysBusy) return false;
    return this.programs.some(({ exit, process }) => exit === undefined && process.tree().some(isComputing));
  }

  /** Returns a warning for each server or worker that has ended by itself since the last call. */
  takeExitWarnings(): readonly Remark[] {
    const dead = [...this.longRunning].filter(([{ isKilled, process }]) => !isKilled && process.exit !== undefined);
    for (const [program] of dead) this.longRunning.delete(program);
    return dead.map(([{ process, lastOutput: said }, name]) =>
      remark(
        'process-died',
        `${name} died by itself, which ends all its open work: it ${process.exit?.text} (${said || 'it printed nothing'})`,
      ),
    );
  }

  /** Saves the contents of the stores, unless they are saved already. */
  async saveStoreContents(): Promise<void> {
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

  /** Is called with each call to a provider or to another service. One that names an order or an id of an earlier run is late work of that run. */
  notice({ url, body }: RawRequest): void {
    this.isContaminated ||= this.nonces.some((nonce) => url.includes(nonce) || body.includes(nonce));
  }

  /**
   * Is called at the end of a run, and replaces `site.visitor`, which handles whatever reaches the site's ports. Until the next run, every call to a provider
   * is cut off, and all but a GET count as late work.
   */
  detachFromRun(nonce: string): void {
    const markAsContaminated = () => {
      this.isContaminated = true;
    };
    for (const instance of this.instances) instance.incarnation = 1;
    this.nonces.push(nonce, nonce.toUpperCase());
    this.site.currentHandler = {
      request: (_, { method }, response) => {
        if (method !== 'GET') markAsContaminated();
        response.destroy();
      },
      unknownHost: markAsContaminated,
      refused: markAsContaminated,
    };
  }

  async end(): Promise<void> {
    await this.machine?.end();
    this.sqlite?.close();
    await Promise.all(this.programs.map((program) => program.kill().then(() => program.process.killTree())));
    /** A process may have left its parent's tree. It is found as one that is younger than our first, and in the site's network. */
    const firstPid = this.programs[0]?.process.child.pid;
    const isLeftOver = (pid: number) =>
      this.site.topology.has(pid) && !this.stores.some(({ pids }) => pids?.includes(pid));
    if (firstPid !== undefined) killUntilNoneFound(() => pidsStartedSince(firstPid).filter(isLeftOver));
    for (const edge of this.edges ?? []) edge.close();
    this.site.clear();
    removeFolder(this.dir);
    this.fence?.close();
    if (this.fence !== undefined) removeFolder(this.fence.journal.folder);
    for (const store of this.stores) await store.close();
  }

  /** Creates the instances. The first has the deployment's folder, and each other one a folder inside it, unless they share one host. */
  private instancesOf({ ownServices, oneHost }: Spec): readonly Instance[] {
    const named = ownServices.flatMap((service) => instanceNamesOf(service).map((name) => ({ service, name })));
    return named.map(({ service, name }, index) => {
      const dir = index === 0 || oneHost === true ? this.dir : join(this.dir, '.hosts', name);
      mkdirSync(dir, { recursive: true });
      return new Instance(service, { name, host: this.site.topology.hostOf(name), dir });
    });
  }
}
