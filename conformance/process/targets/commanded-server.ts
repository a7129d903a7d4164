/** A server that is started and killed by commands: the store behind a target. */
import { type ChildProcess, spawn } from 'node:child_process';
import { preciseTime, sleep } from '../clock.ts';
import { ended, type HttpCommands } from './http.ts';
import { killGroup } from './process-group.ts';
import { CannotStart, type Network, type Server } from './target.ts';
import { type Address, endOfConnection, isListening } from './tcp-proxy.ts';

const STARTING_MS = 60_000;
const GOING_MS = 10_000;
const LOOK_MS = 50;
/** A server may refuse to start as long as something of the killed one is left. */
const AGAIN_MS = 500;

export class CommandedServer implements Server {
  readonly cannotCrash: string | null;
  readonly network: Network | null;
  readonly standby: NonNullable<Server['standby']>;
  private readonly commands: HttpCommands;
  /** Null if it is not known: then the commands must return once the server is up, and once it is gone. */
  private readonly at: Address | null;
  private dataDir = '';
  private starting: ChildProcess | undefined;
  /** A server that ran before the test goes on after it. */
  private isOurs = false;

  constructor(at: Address | null, commands: HttpCommands, network: Network | null) {
    this.at = at;
    this.commands = commands;
    this.network = network;
    this.standby = Object.fromEntries(
      (['cut', 'heal', 'failover'] as const).flatMap((what) => {
        const command = commands[what];
        return command === undefined ? [] : [[what, () => done(command)]];
      }),
    );
    this.cannotCrash =
      commands.start === undefined
        ? 'it cannot be killed: give --start-cmd, and --kill-cmd if the server does not stay in the foreground'
        : null;
  }

  /** Starts it if nothing listens there. `dataDir` is kept for all its lives. */
  async prepare(dataDir: string): Promise<void> {
    if (this.dataDir !== '' || this.commands.start === undefined) return;
    this.dataDir = dataDir;
    if (this.at === null || (await isListening(this.at))) return;
    this.isOurs = true;
    await this.start();
  }

  async start(): Promise<void> {
    const { at } = this;
    const { start = '' } = this.commands;
    const until = preciseTime() + STARTING_MS;
    for (; preciseTime() < until; await sleep(AGAIN_MS)) {
      const starting = spawn('/bin/sh', ['-c', start], {
        detached: true,
        stdio: 'ignore',
        env: { ...process.env, FINALITY_DATA_DIR: this.dataDir },
      });
      starting.unref();
      this.starting = starting;
      let failed = false;
      starting.once('error', () => {
        failed = true;
      });
      starting.once('exit', (code) => {
        failed = code !== 0;
      });
      for (; !failed && preciseTime() < until; await sleep(LOOK_MS)) if (at === null || (await isListening(at))) return;
    }
    throw new CannotStart(`nothing listens at ${at?.host}:${at?.port} ${STARTING_MS / 1000} s after: ${start}`);
  }

  /** An open connection shows that the server has ended, also if a supervisor starts it again at once. */
  async kill(): Promise<void> {
    const { at } = this;
    const { kill } = this.commands;
    const gone = at === null ? Promise.resolve(true) : endOfConnection(at, GOING_MS);
    if (at !== null) await isListening(at);
    if (kill !== undefined) await done(kill);
    /** A start command that stays in the foreground is the server, or its shell. */
    if (this.starting?.pid !== undefined) killGroup(this.starting.pid);
    this.starting = undefined;
    if (!(await gone))
      throw new CannotStart(`${at?.host}:${at?.port} still answers after it was killed: give --kill-cmd`);
  }

  async end(): Promise<void> {
    if (this.isOurs) await this.kill();
  }
}

const done = (command: string): Promise<void> =>
  ended(spawn('/bin/sh', ['-c', command], { detached: true, stdio: 'ignore' }));
