/**
 * Starts or finds the vendor's own service, which the hooks call in place of a simulated provider. The suite knows nothing of its routes. A
 * `ServiceSource` says how each case gets the service, and there are three:
 *
 * - `runningService`, for `provider: 'http://localhost:3000'`: it runs already.
 * - `sharedService`, for `provider: { run: 'node server.js' }`: the harness starts one process, which the cases share.
 * - `serviceForEachCase`, for a service in an effects file: each case starts its own process.
 */
import { isListening, remoteHostOf, type TcpAddress } from '../../io/address.ts';
import { CannotStart, CouldNotRun } from '../../io/could-not-run.ts';
import { freePort } from '../../io/free-port.ts';
import type { Launch } from '../../io/launch/process.ts';
import { countProcesses, isBusy } from '../../io/launch/tree.ts';
import { clearTimeout, setTimeout } from '../../io/timers.ts';
import { Program } from '../../kit/hooks/program.ts';
import { HostChoice } from './host-choice.ts';
import { secretsHider } from './url-secrets.ts';

/** Returns how the command of the service is started on this port, with the URLs of the stores and the clock of the case. */
export type LaunchOf = (command: string, port: number) => Launch;

/** The process of a service that the harness has started. Its port stays the same. */
export interface ServiceProcess {
  /** Starts the service again if it has ended. */
  ensureRunning(): Promise<unknown>;
  /** Kills the service, and starts it in another way. Call this only between two calls, while no hold of the case is needed any more. */
  restart(launchOf: LaunchOf): Promise<unknown>;
  /** True if the process is computing at this moment. */
  isBusy(): boolean;
  /** How many processes the service's command has at this moment, such as its workers. */
  count(): number;
}

/** The service as one case has it. */
export interface VendorService {
  /** The URL that bypasses the relay. The user's `ledger` and `always` get it, so that they meet no fault. */
  readonly directUrl: string;
  /** The harness has started the service, so the service has the clock of the case. */
  readonly isStarted: boolean;
  readonly process?: ServiceProcess;
  close?(): Promise<void>;
}

export interface ServiceRequest {
  readonly launchOf: LaunchOf;
  readonly skipsTime: boolean;
}

export interface ServiceSource extends Pick<VendorService, 'isStarted'> {
  /** The name of the lock that keeps a case which skips time apart from all other cases of this service. */
  readonly lockName: string;
  /** Remembers for the whole run which `Host` header the service accepts. */
  readonly host: HostChoice;
  /** The host of a service that is not on this machine. */
  readonly remoteHost?: string | undefined;
  /** Hides the parts of the service's URL that may be a secret. */
  readonly withoutSecrets?: (text: string) => string;
  open(request: ServiceRequest): Promise<VendorService>;
}

const CONNECT_MS = 10_000;
const HOW_TO_LISTEN = 'it must listen on 127.0.0.1, at the port in the variable PORT';
/** A shared service keeps running for so long after its last case. The next case usually begins by then, and needs no new start. */
const KEEP_ALIVE_MS = 300;

export function addressOf({ protocol, hostname, port }: URL): TcpAddress {
  return { host: hostname.replace(/^\[|\]$/g, ''), port: Number(port) || (protocol === 'https:' ? 443 : 80) };
}

export function runningService(directUrl: string): ServiceSource {
  const url = new URL(directUrl);
  const address = addressOf(url);
  const remoteHost = remoteHostOf(address);
  return {
    isStarted: false,
    host: new HostChoice(),
    remoteHost,
    withoutSecrets: secretsHider(directUrl),
    lockName: `${remoteHost ?? 'localhost'}:${address.port}`,
    async open() {
      if (await isListening(address, CONNECT_MS)) return { directUrl, isStarted: false };
      throw new CouldNotRun('adapter', `the service at ${url.origin} cannot be reached: start it, or correct its URL`);
    },
  };
}

const urlOnceStarted = (program: Program): Promise<string> =>
  program.url().catch((error: Error) => {
    throw new CouldNotRun('adapter', `the service did not start: ${error.message}`);
  });

const isComputing = (program: Program | undefined): boolean => program?.pid !== undefined && isBusy(program.pid);

const processCountOf = (program: Program | undefined): number =>
  program?.pid === undefined ? 0 : countProcesses(program.pid);

/** Each case starts the service anew, with the data folder and the stores of that case. */
export const serviceForEachCase = (command: string, fixedPort: number | undefined): ServiceSource => ({
  isStarted: true,
  lockName: command,
  host: new HostChoice(),
  async open({ launchOf }) {
    let presentLaunchOf = launchOf;
    let isClosed = false;
    const program = new Program(
      (port) => presentLaunchOf(command, port),
      fixedPort ?? (await freePort()),
      HOW_TO_LISTEN,
    );
    const ensureRunning = async (): Promise<unknown> => isClosed || urlOnceStarted(program);
    async function restart(next: LaunchOf): Promise<unknown> {
      presentLaunchOf = next;
      await program.kill();
      return ensureRunning();
    }
    function close(): Promise<void> {
      isClosed = true;
      return program.kill();
    }
    const process = {
      ensureRunning,
      restart,
      isBusy: () => isComputing(program),
      count: () => processCountOf(program),
    };
    return { directUrl: await urlOnceStarted(program), isStarted: true, process, close };
  },
});

/** Two starts with the same description are alike, so a running process can serve for both. */
const descriptionOf = ({ env }: Launch): string => JSON.stringify([env, process.cwd()]);

/**
 * One process serves all cases that would start it in the same way. Its port stays the same, so that the user's ledger may keep its client.
 */
class SharedService {
  private readonly port = freePort();
  private running: { readonly program: Program; readonly launch: string } | undefined;
  private stopping: Promise<unknown> | undefined;
  /** How many cases have the service open. */
  private users = 0;
  private keepAliveTimer: NodeJS.Timeout | undefined;

  async open(command: string, { launchOf, skipsTime }: ServiceRequest): Promise<VendorService> {
    const port = await this.port;
    let launch = launchOf(command, port);
    let isClosed = false;
    clearTimeout(this.keepAliveTimer);
    /** A process that was kept alive is replaced if this case needs other variables, such as those of a clock. */
    if (this.users++ === 0 && this.running?.launch !== descriptionOf(launch)) this.stop();
    const ensureRunning = async (): Promise<string> => {
      await this.stopping;
      if (isClosed) throw new CannotStart('the case is over');
      const own = launch;
      this.running ??= { program: new Program(() => own, port, HOW_TO_LISTEN), launch: descriptionOf(own) };
      return urlOnceStarted(this.running.program);
    };
    const restart = (next: LaunchOf): Promise<string> => {
      launch = next(command, port);
      if (!isClosed) this.stop();
      return ensureRunning();
    };
    const close = async (): Promise<void> => {
      isClosed = true;
      if (--this.users > 0) return;
      /** A process whose clock was moved cannot serve another case. */
      if (skipsTime) this.stop();
      else this.keepAliveTimer = setTimeout(() => this.stop(), KEEP_ALIVE_MS);
      await this.stopping;
    };
    const directUrl = await ensureRunning().catch((error: unknown) => close().then(() => Promise.reject(error)));
    const process = {
      ensureRunning,
      restart,
      isBusy: () => isComputing(this.running?.program),
      count: () => processCountOf(this.running?.program),
    };
    return { directUrl, isStarted: true, process, close };
  }

  private stop(): void {
    this.stopping = this.running?.program.kill() ?? this.stopping;
    this.running = undefined;
  }
}

const sharedServices = new Map<string, SharedService>();

/** All suites of this process that have the same command share one `SharedService`. */
export const sharedService = (command: string): ServiceSource => ({
  isStarted: true,
  lockName: `${command} in ${process.cwd()}`,
  host: new HostChoice(),
  open(request) {
    const service = sharedServices.get(command) ?? new SharedService();
    sharedServices.set(command, service);
    return service.open(command, request);
  },
});
