/** A server that is started and killed by commands: the store behind a target. It is left as it was found. */

import { excerpt } from '../../../../model/excerpt.ts';
import { type Address, addressText, endOfConnection, isListening } from '../../../io/address.ts';
import { preciseTime, sleep } from '../../../io/clock.ts';
import { CouldNotRun, NotJudged } from '../../../io/could-not-run.ts';
import { type Exit, Process, runScript } from '../../../io/launch/process.ts';
import { Disk } from '../../../io/power/disk.ts';
import { type HttpCommands, KILLING_MS } from './http.ts';
import { CannotStart, type Network, type Server } from './target.ts';

const STARTING_MS = 60_000;
const GOING_MS = 10_000;
/** For a command that cuts, heals or fails over. */
const STANDBY_MS = 120_000;
/** A server may refuse to start as long as something of the killed one is left. */
const AGAIN_MS = 500;
/** After a power cut nothing is left, so so many refusals in a row are final. */
const MOST_REFUSALS = 3;

export class CommandedServer implements Server {
  readonly cannotCrash: string | null;
  readonly cannotLosePower: string | null;
  readonly network: Network | null;
  readonly standby?: NonNullable<Server['standby']>;
  private readonly commands: HttpCommands;
  /** Where it may listen. Null if that is not known: then the commands must return once the server is up, and once it is gone. */
  private readonly at: (() => readonly Address[]) | null;
  private preparing: Promise<void> | undefined;
  /** Empty for a server that ran before the test: it goes on after the test, with its own data. */
  dataDir = '';
  private starting: Process | undefined;
  private isDown = false;
  /** It has refused to start on what a power cut has left. */
  private hasSpoiltData = false;
  private lastTold: 'cut' | 'heal' | 'failover' | undefined;
  private isOver = false;
  /** Commands run one after the other, so that the end of a run waits for the one that an interrupted case began. */
  private queue: Promise<unknown> = Promise.resolve();

  constructor(at: Address | (() => readonly Address[]) | null, commands: HttpCommands, network: Network | null) {
    this.at = at === null || typeof at === 'function' ? at : () => [at];
    this.commands = commands;
    this.network = network;
    if (commands.standby !== undefined)
      this.standby = Object.fromEntries(
        (['cut', 'heal', 'failover'] as const).flatMap((what) =>
          commands[what] === undefined ? [] : [[what, () => this.queued(() => this.tellStandby(what))]],
        ),
      );
    this.cannotCrash =
      commands.start === undefined
        ? 'it cannot be killed: give --start-cmd, and --kill-cmd if the server does not stay in the foreground'
        : null;
    this.cannotLosePower =
      at === null
        ? 'the server behind the adapter ran before the test: let the adapter start it in FINALITY_DATA_DIR, and leave out --start-cmd'
        : null;
  }

  /** Starts it if nothing listens there. `dataDir` is kept for all its lives. */
  prepare(dataDir: string): Promise<void> {
    this.preparing ??= this.queued(async () => {
      if (this.commands.start === undefined || (await this.isUp())) return;
      this.dataDir = dataDir;
      await this.started(() => this.isOver);
    });
    return this.preparing;
  }

  start(): Promise<void> {
    return this.queued(() => this.restarted());
  }

  kill(): Promise<void> {
    return this.queued(async () => {
      if (this.at !== null && !this.isOurs && this.commands.start?.includes('FINALITY_DATA_DIR'))
        throw new CannotStart(
          'it ran before the test, and --start-cmd would start it with other data, so it is not killed: end it, or use another port',
        );
      await this.killed();
    });
  }

  async mustBeRunning(): Promise<void> {
    if (this.hasFailed && !(await this.isUp())) throw await this.refusal();
  }

  /** Undoes what a case that was cut short has left: a killed server, a standby that is cut off. No command is run afterwards. */
  async restore(): Promise<void> {
    if (this.isOver) return;
    this.isOver = true;
    await this.queue;
    this.network?.restore(this.lastTold === 'failover' ? 'standby' : 'primary');
    await this.restarted();
    /** After a failover, healing would make the new primary follow the old one. */
    if (this.lastTold === 'cut' && this.commands.heal !== undefined) await runScript(this.commands.heal, STANDBY_MS);
  }

  async end(): Promise<void> {
    try {
      await this.restore();
    } finally {
      if (this.isOurs) await this.killed().finally(() => Disk.at(this.dataDir)?.close());
    }
  }

  private get isOurs(): boolean {
    return this.dataDir !== '';
  }

  /** A start command may exit with 0, and leave a daemon. */
  private get hasFailed(): boolean {
    const exit = this.starting?.exit;
    return exit !== undefined && exit.code !== 0;
  }

  /** The error for a start command that has failed. The next start begins on a new disk, so that other cases can run. */
  private async refusal(): Promise<CannotStart> {
    this.hasSpoiltData = Disk.at(this.dataDir) !== undefined;
    this.isDown ||= this.hasSpoiltData;
    const lastLine = await this.starting?.lastLine();
    const said = lastLine === undefined ? '' : `; its output ends with: ${excerpt(lastLine)}`;
    return new CannotStart(`the server ${this.starting?.exit?.text}${said}`);
  }

  private queued(work: () => Promise<void>): Promise<void> {
    const result = this.queue.then(() => {
      if (this.isOver) throw new CouldNotRun('limit', 'the run is over');
      return work();
    });
    this.queue = result.catch(() => {});
    return result;
  }

  private async tellStandby(what: 'cut' | 'heal' | 'failover'): Promise<void> {
    this.lastTold = what;
    const { code } = await runScript(this.commands[what] ?? '', STANDBY_MS);
    if (code !== 0) throw new NotJudged(failure(what, code));
  }

  private async isUp(): Promise<boolean> {
    return this.at === null || (await Promise.all(this.at().map((each) => isListening(each)))).includes(true);
  }

  private async restarted(): Promise<void> {
    if (!this.isDown) return;
    if (this.hasSpoiltData) await Disk.at(this.dataDir)?.replace();
    this.hasSpoiltData = false;
    this.isDown = false;
    await this.started(() => false);
  }

  private async started(isGivenUp: () => boolean): Promise<void> {
    const { start = '' } = this.commands;
    const until = preciseTime() + STARTING_MS;
    const isAfterCut = this.starting !== undefined && Disk.at(this.dataDir) !== undefined;
    for (let tries = 1; preciseTime() < until && !isGivenUp(); tries++, await sleep(AGAIN_MS)) {
      /** A server that ran before the test outlives the harness, and with it any pipe. */
      this.starting = new Process({ command: start, kind: 'script', dataDir: this.dataDir, keepsOutput: this.isOurs });
      const isOver = async () => isGivenUp() || (await this.isUp());
      if ((await this.starting.ready(isOver, until - preciseTime())) && !isGivenUp()) return;
      if (isAfterCut && this.hasFailed && tries >= MOST_REFUSALS) throw await this.refusal();
    }
    const where = this.at?.().map(addressText).join(', ');
    throw new CannotStart(`nothing listens at ${where} ${STARTING_MS / 1000} s after: ${start}`);
  }

  /** An open connection shows that the server has ended, also if a supervisor starts it again at once. */
  private async killed(): Promise<void> {
    const [at = null] = this.at?.() ?? [];
    const { kill } = this.commands;
    const gone = at === null ? Promise.resolve(true) : endOfConnection(at, GOING_MS);
    if (at !== null) await isListening(at);
    const code = kill === undefined ? 0 : (await runScript(kill, KILLING_MS)).code;
    /** Without an address only the exit code shows whether anything was killed. The command may kill its own shell. */
    if (at === null && code !== 0 && code !== null) throw new NotJudged(failure('kill', code));
    /** A start command that stays in the foreground is the server, or its shell. */
    await this.starting?.kill();
    /** While a sync is held, its other processes wait for the supervisor too, and cannot notice that it has gone. */
    await Disk.at(this.dataDir)?.kill();
    if (at !== null && !(await gone))
      throw new CannotStart(`${addressText(at)} still answers after it was killed: give --kill-cmd`);
    this.isDown = true;
  }
}

const failure = (what: string, code: Exit['code']): string =>
  `--${what}-cmd ${code === null ? 'was killed' : `exited with code ${code}`}: run it by itself to see why`;
