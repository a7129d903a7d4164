/**
 * The vendor's service may take seconds to start, so cases share its processes where they can. For example, `hooks-plain` starts
 * `node server.js`, and `hooks-repeats` finds it running. `hooks-time` needs the variables of a clock, and so gets new processes.
 *
 * | When                                                              | The processes                   |
 * | ----------------------------------------------------------------- | ------------------------------- |
 * | a case opens the service while another case has it open           | are shared                      |
 * | a case opens it alone, with the variables of the last start       | are taken over, if still alive  |
 * | a case opens it alone, with other variables                       | are replaced                    |
 * | the last case closes it, and has moved the clock or had its own   | are killed                      |
 * | the last case closes it otherwise                                 | are killed after a short time   |
 *
 * A case that kills the service or moves its clock has it alone, by a lock (`../fixture/case-locks.ts`).
 */
import { MAX_REPLICAS } from '../../harness/effects-file/system-schema.ts';
import type { StartedProvider } from '../../harness/hooks-options.ts';
import { CannotStart } from '../../io/could-not-run.ts';
import { freePort } from '../../io/free-port.ts';
import type { Launch } from '../../io/launch/process.ts';
import { clearTimeout, setTimeout } from '../../io/timers.ts';
import type { Environment } from '../../kit/hooks/environment.ts';
import { ServiceReplicas, urlAtPort } from './service-replicas.ts';

/**
 * Returns how the command of the service is started on this port, with the URLs of the stores and the clock of the case. A `Launch` is a command with its
 * folder and its variables.
 */
export type LaunchOf = (command: string, port: number) => Launch;

/** What the user has said about a service that the harness starts. */
export interface ServiceCommand extends StartedProvider {
  /** The port at which the command listens. By default, each replica gets a free one. */
  readonly port?: number | undefined;
  /** The folder and the variables of the command. By default, they are those of this process. */
  readonly environment?: Environment;
  readonly isFreshForEachCase?: boolean;
}

/** The processes of a service that the harness has started. Their ports stay the same. */
export interface ServiceProcess {
  /** The URL of each replica that runs. */
  urls(): readonly string[];
  /** Kills all processes of the service. `ensureRunning` starts them again. */
  kill(): Promise<void>;
  /** Asks all processes of the service to end. Call `kill` afterwards. */
  terminate(): Promise<void>;
  /** Starts the service anew with only its first replica, for the rest of the case. */
  runAlone(): Promise<unknown>;
  /** Kills all replicas but the first, which goes on. */
  killFurtherReplicas(): Promise<void>;
  /** Starts the replicas that the case has gone without so far. */
  startAllReplicas(): Promise<unknown>;
  /** True if the command of the service has started several processes that use the network. */
  hasWorkers(): boolean;
  /** Starts the service again if it has ended. */
  ensureRunning(): Promise<unknown>;
  /** Kills the service, and starts it in another way. Call this only between two calls, while no hold of the case is needed any more. */
  restart(launchOf: LaunchOf): Promise<unknown>;
  /** True if the process is computing at this moment. */
  isBusy(): boolean;
  /** The processes that the service's command has at this moment, such as its workers. */
  running(): readonly number[];
}

/** The service as one case has it. */
export interface VendorService {
  /** The URL of the first replica, which bypasses the relay. The user's `ledger` and `always` get it, so that they meet no fault. */
  readonly directUrl: string;
  /** The harness has started the service, so the service has the clock of the case. */
  readonly isStarted: boolean;
  readonly process?: ServiceProcess;
  close?(): Promise<void>;
}

/** What a case gives a source in order to get its service. */
export interface ServiceRequest {
  readonly launchOf: LaunchOf;
  readonly skipsTime: boolean;
  readonly replicas: number;
  /** Only the first replica runs, until the case asks for the others. */
  readonly startsAlone: boolean;
  /** The URLs of the stores, by which a shared service knows whether it has made its tables there already. */
  readonly stores: string;
}

/** A shared service keeps running for so long after its last case. The next case usually begins by then, and needs no new start. */
const KEEP_ALIVE_MS = 300;

/** Returns a port for each replica. The system may offer a port twice, since nothing listens there yet. */
async function freePorts(count: number): Promise<readonly number[]> {
  const ports = new Set<number>();
  while (ports.size < count) ports.add(await freePort());
  return [...ports];
}

/** Two starts with the same description are alike, so running processes can serve for both. */
const descriptionOf = (launches: readonly Launch[]): string =>
  JSON.stringify([launches.map(({ env }) => env), process.cwd()]);

export class StartedService {
  private readonly command: string;
  /** The ports stay the same for all cases, so that the user's ledger may keep its client. */
  private readonly ports: Promise<readonly number[]>;
  private readonly isShared: boolean;
  /** `launch` is the `descriptionOf` the start. */
  private running: { readonly replicas: ServiceReplicas; readonly launch: string } | undefined;
  /** The latest kill, for which the next start must wait. */
  private stopping: Promise<void> | undefined;
  /** The `stores` of the last start, in which the service has made its tables. */
  private storesStartedOn: string | undefined;
  /** How many cases have the service open. */
  private users = 0;
  private keepAliveTimer: NodeJS.Timeout | undefined;

  constructor({ run, port, isFreshForEachCase }: ServiceCommand) {
    this.command = run;
    this.ports = port === undefined ? freePorts(MAX_REPLICAS) : Promise.resolve([port]);
    this.isShared = isFreshForEachCase !== true;
  }

  /** Each case calls this once. The variables `count` and `launchOf` say how that case starts the service after a kill. */
  async open({
    launchOf: firstLaunchOf,
    skipsTime,
    replicas,
    startsAlone,
    stores,
  }: ServiceRequest): Promise<VendorService> {
    const ports = (await this.ports).slice(0, replicas);
    let count = startsAlone ? 1 : ports.length;
    let launchOf = firstLaunchOf;
    let isClosed = false;
    const launchAt = (port: number): Launch => launchOf(this.command, port);
    clearTimeout(this.keepAliveTimer);
    const isFirstUser = this.users === 0;
    this.users++;
    if (isFirstUser && this.running?.launch !== descriptionOf(ports.map(launchAt))) this.stop();
    const ensureRunning = async (): Promise<void> => {
      await this.stopping;
      if (isClosed) throw new CannotStart('the case is over');
      this.running ??= { replicas: new ServiceReplicas(ports, launchAt), launch: descriptionOf(ports.map(launchAt)) };
      await this.running.replicas.ensureRunning(count, this.storesStartedOn === stores);
      this.storesStartedOn = stores;
    };
    const kill = async (): Promise<void> => {
      if (!isClosed) this.stop();
      await this.stopping;
    };
    const close = async (): Promise<void> => {
      isClosed = true;
      this.users--;
      if (this.users > 0) return;
      if (skipsTime || !this.isShared) this.stop();
      else this.keepAliveTimer = setTimeout(() => this.stop(), KEEP_ALIVE_MS);
      await this.stopping;
    };
    await ensureRunning().catch((error: unknown) => close().then(() => Promise.reject(error)));
    const process: ServiceProcess = {
      urls: () => ports.slice(0, count).map(urlAtPort),
      ensureRunning,
      kill,
      terminate: async () => this.running?.replicas.terminate(),
      restart(next) {
        launchOf = next;
        return kill().then(ensureRunning);
      },
      runAlone() {
        count = 1;
        return kill().then(ensureRunning);
      },
      killFurtherReplicas: async () => {
        count = 1;
        await this.running?.replicas.kill(count);
      },
      startAllReplicas() {
        count = ports.length;
        return ensureRunning();
      },
      isBusy: () => this.running?.replicas.isBusy() === true,
      running: () => this.running?.replicas.running() ?? [],
      hasWorkers: () => this.running?.replicas.hasWorkers() === true,
    };
    return { directUrl: urlAtPort(ports[0] ?? 0), isStarted: true, process, close };
  }

  private stop(): void {
    this.stopping = this.running?.replicas.kill() ?? this.stopping;
    this.running = undefined;
  }
}
