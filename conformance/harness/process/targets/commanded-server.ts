/**
 * The database server behind a target, which the harness starts and kills by the user's commands (`--start-cmd`, `--kill-cmd`).
 * A run calls `prepare`, then its cases call `kill` and `start`, and `end` leaves the server as it was found:
 *
 * - If nothing listened at first, the server is *ours*. It gets a data folder of the harness, and is killed at the end.
 * - Otherwise the server ran before the test. It keeps its own data, and runs on afterwards.
 *
 * Under `--power-loss`, the data folder of a server that is ours has a `Disk`. The server then runs below a supervisor, a program
 * that intercepts its writes and syncs, so that a power cut can drop what was not synced.
 */

import { excerpt } from '../../../../model/excerpt.ts';
import { type Address, addressText, endOfConnection, isListening } from '../../../io/address.ts';
import { preciseTime, sleep } from '../../../io/clock.ts';
import { CouldNotRun, NotJudged } from '../../../io/could-not-run.ts';
import { type Exit, Process, runScript } from '../../../io/launch/process.ts';
import { Disk } from '../../../io/power/disk.ts';
import { KILL_TIMEOUT_MS, type ServerCommands } from './http.ts';
import { CannotStart, type Server, type ServerNetwork } from './target.ts';

const START_TIMEOUT_MS = 60_000;
/** How long a killed server may take to drop its connections. */
const DISCONNECT_TIMEOUT_MS = 10_000;
const STANDBY_COMMAND_TIMEOUT_MS = 120_000;
/** The start is retried, since a server may refuse to start as long as something of the killed one is left. */
const START_RETRY_MS = 500;
/** After a power cut no process is left, so this many failed starts in a row mean that the server cannot use its data. */
const MAX_STARTS_AFTER_POWER_CUT = 3;

/** `cut` partitions the standby from the other nodes, `heal` undoes that, and `failover` makes the standby the primary. */
const STANDBY_COMMANDS = ['cut', 'heal', 'failover'] as const;
type StandbyCommand = (typeof STANDBY_COMMANDS)[number];

/**
 * A kill leads from `up` to `down`. `start` leads back to `up` before the server listens, and a start that times out leaves it so.
 * If the start command still fails at the last of `MAX_STARTS_AFTER_POWER_CUT` attempts, the state is `down with damaged data`.
 */
type State = 'up' | 'down' | 'down with damaged data';

export class CommandedServer implements Server {
  readonly cannotCrash: string | null;
  readonly cannotLosePower: string | null;
  readonly network: ServerNetwork | null;
  readonly standby?: NonNullable<Server['standby']>;
  /** Empty unless the server is ours. */
  dataDir = '';
  private readonly commands: ServerCommands;
  /**
   * Returns where the server may listen. Null if that is unknown. The server then counts as listening, so it is never ours, and each
   * command must return only once it has taken effect.
   */
  private readonly addresses: (() => readonly Address[]) | null;
  private state: State = 'up';
  private preparation: Promise<void> | undefined;
  /** The latest run of the start command. */
  private startProcess: Process | undefined;
  private lastStandbyCommand: StandbyCommand | undefined;
  /** True once `restore` has begun. Cases can run no command from then on. */
  private isRunOver = false;
  /** Commands run one after the other, so that the end of a run waits for the one that an interrupted case began. */
  private queue: Promise<unknown> = Promise.resolve();

  constructor(
    at: Address | (() => readonly Address[]) | null,
    commands: ServerCommands,
    network: ServerNetwork | null,
  ) {
    this.addresses = at === null || typeof at === 'function' ? at : () => [at];
    this.commands = commands;
    this.network = network;
    if (commands.standby !== undefined) {
      const given = STANDBY_COMMANDS.filter((name) => commands[name] !== undefined);
      this.standby = Object.fromEntries(
        given.map((name) => [name, () => this.enqueue(() => this.runStandbyCommand(name))]),
      );
    }
    this.cannotCrash =
      commands.start === undefined
        ? 'it cannot be killed: give --start-cmd, and --kill-cmd if the server does not stay in the foreground'
        : null;
    const isNeverOurs = at === null;
    this.cannotLosePower = isNeverOurs
      ? 'the server behind the adapter ran before the test: let the adapter start it in FINALITY_DATA_DIR, and leave out --start-cmd'
      : null;
  }

  /** Starts the server in `dataDir`, unless one listens already. Only the first call acts. */
  prepare(dataDir: string): Promise<void> {
    this.preparation ??= this.enqueue(async () => {
      if (this.commands.start === undefined || (await this.seemsUp())) return;
      this.dataDir = dataDir;
      await this.launch(() => this.isRunOver);
    });
    return this.preparation;
  }

  start(): Promise<void> {
    return this.enqueue(() => this.restartIfDown());
  }

  kill(): Promise<void> {
    return this.enqueue(async () => {
      const wasFoundListening = this.addresses !== null && !this.isOurs;
      const startNeedsOurFolder = this.commands.start?.includes('FINALITY_DATA_DIR');
      if (wasFoundListening && startNeedsOurFolder)
        throw new CannotStart(
          'it ran before the test, and --start-cmd would start it with other data, so it is not killed: end it, or use another port',
        );
      await this.killAndWait();
    });
  }

  async mustBeRunning(): Promise<void> {
    if (!this.hasStartFailed || (await this.seemsUp())) return;
    this.markDataDamaged();
    throw await this.startError();
  }

  /** Undoes what an interrupted case has left: a faulty network, a killed server, a partitioned standby. */
  async restore(): Promise<void> {
    if (this.isRunOver) return;
    this.isRunOver = true;
    await this.queue;
    this.network?.restore(this.lastStandbyCommand === 'failover' ? 'standby' : 'primary');
    await this.restartIfDown();
    /** A partition is not healed after a failover, since the new primary would then follow the old one. */
    if (this.lastStandbyCommand === 'cut' && this.commands.heal !== undefined)
      await runScript(this.commands.heal, STANDBY_COMMAND_TIMEOUT_MS);
  }

  async end(): Promise<void> {
    try {
      await this.restore();
    } finally {
      if (this.isOurs) await this.killAndWait().finally(() => this.disk?.close());
    }
  }

  private get isOurs(): boolean {
    return this.dataDir !== '';
  }

  /** Undefined without `--power-loss`. */
  private get disk(): Disk | undefined {
    return Disk.at(this.dataDir);
  }

  /** An exit with 0 is no failure, since the command may have left a daemon. */
  private get hasStartFailed(): boolean {
    const exit = this.startProcess?.exit;
    return exit !== undefined && exit.code !== 0;
  }

  /** Makes the next start begin on a new `Disk`, so that other cases can run. Does nothing without `--power-loss`. */
  private markDataDamaged(): void {
    if (this.disk !== undefined) this.state = 'down with damaged data';
  }

  private async startError(): Promise<CannotStart> {
    const lastLine = await this.startProcess?.lastLine();
    const output = lastLine === undefined ? '' : `; its output ends with: ${excerpt(lastLine)}`;
    return new CannotStart(`the server ${this.startProcess?.exit?.text}${output}`);
  }

  private enqueue(work: () => Promise<void>): Promise<void> {
    const result = this.queue.then(() => {
      if (this.isRunOver) throw new CouldNotRun('limit', 'the run is over');
      return work();
    });
    this.queue = result.catch(() => {});
    return result;
  }

  private async runStandbyCommand(name: StandbyCommand): Promise<void> {
    this.lastStandbyCommand = name;
    const { code } = await runScript(this.commands[name] ?? '', STANDBY_COMMAND_TIMEOUT_MS);
    if (code !== 0) throw new NotJudged(describeFailure(name, code));
  }

  /** True if something listens at one of the addresses, or if they are unknown. */
  private async seemsUp(): Promise<boolean> {
    if (this.addresses === null) return true;
    return (await Promise.all(this.addresses().map((address) => isListening(address)))).includes(true);
  }

  private async restartIfDown(): Promise<void> {
    if (this.state === 'up') return;
    if (this.state === 'down with damaged data') await this.disk?.replace();
    this.state = 'up';
    await this.launch(() => false);
  }

  /** Runs the start command until the server listens. Throws if the time is over or the start `isGivenUp`. */
  private async launch(isGivenUp: () => boolean): Promise<void> {
    const { start: command = '' } = this.commands;
    const deadline = preciseTime() + START_TIMEOUT_MS;
    /** A server on a `Disk` loses power with every kill, so each start but its first follows a power cut. */
    const isAfterPowerCut = this.startProcess !== undefined && this.disk !== undefined;
    const canStopWaiting = async () => isGivenUp() || (await this.seemsUp());
    for (let starts = 1; preciseTime() < deadline && !isGivenUp(); starts++) {
      /** A server that is not ours outlives the harness, so its output must not go into a pipe of the harness. */
      this.startProcess = new Process({ command, kind: 'script', dataDir: this.dataDir, keepsOutput: this.isOurs });
      if ((await this.startProcess.ready(canStopWaiting, deadline - preciseTime())) && !isGivenUp()) return;
      if (isAfterPowerCut && this.hasStartFailed && starts >= MAX_STARTS_AFTER_POWER_CUT) {
        this.markDataDamaged();
        throw await this.startError();
      }
      await sleep(START_RETRY_MS);
    }
    const where = this.addresses?.().map(addressText).join(', ');
    throw new CannotStart(`nothing listens at ${where} ${START_TIMEOUT_MS / 1000} s after: ${command}`);
  }

  /**
   * The proof of the kill is that a connection, opened beforehand, ends. Polling the port would miss the kill if a service manager
   * such as systemd restarts the server at once.
   */
  private async killAndWait(): Promise<void> {
    const [address = null] = this.addresses?.() ?? [];
    const { kill } = this.commands;
    const hasDisconnected = address === null ? Promise.resolve(true) : endOfConnection(address, DISCONNECT_TIMEOUT_MS);
    /** Only the wait matters: once this second connection is through, the first one is open too. */
    if (address !== null) await isListening(address);
    const code = kill === undefined ? 0 : (await runScript(kill, KILL_TIMEOUT_MS)).code;
    /** Without an address only the exit code shows whether anything was killed. It is null if the command has killed its own shell. */
    if (address === null && code !== 0 && code !== null) throw new NotJudged(describeFailure('kill', code));
    /** A start command that stays in the foreground is the server, or its shell. */
    await this.startProcess?.kill();
    /** Other processes of the server may be blocked in a call that the supervisor has paused, and would not notice the kill. */
    await this.disk?.kill();
    if (address !== null && !(await hasDisconnected))
      throw new CannotStart(`${addressText(address)} still answers after it was killed: give --kill-cmd`);
    if (this.state === 'up') this.state = 'down';
  }
}

const describeFailure = (command: string, code: Exit['code']): string =>
  `--${command}-cmd ${code === null ? 'was killed' : `exited with code ${code}`}: run it by itself to see why`;
