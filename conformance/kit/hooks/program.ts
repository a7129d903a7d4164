/**
 * Runs a command of the vendor's: hooks over HTTP or stdio, or a service. The first call starts it. Once it has ended,
 * was killed or has failed to start, the next call starts it again, with a new secret and usually a new port.
 */

import { randomBytes } from 'node:crypto';
import { excerpt } from '../../../model/excerpt.ts';
import { isListening } from '../../io/address.ts';
import { waitUntil, within } from '../../io/clock.ts';
import { CannotStart, unlessSignalAborts } from '../../io/could-not-run.ts';
import { freePort } from '../../io/free-port.ts';
import { errorLineOf } from '../../io/launch/error-line.ts';
import { type Launch, Process } from '../../io/launch/process.ts';
import { withExecIfPossible } from '../../io/launch/shell.ts';
import { LineReader } from '../../io/lines.ts';
import { type HookResponse, parseStdioResponse, stdioLineOfHookCall, type Transport } from './wire.ts';

/** How long a server may take to listen. The command may compile first. */
const START_MS = 60_000;
/** A command over stdio does not say when it is ready, so it counts as ready if it still runs after this time. */
const STDIO_START_MS = 100;

/** How long a killed process may take to give its port back. */
const PORT_RELEASE_MS = 5_000;

/**
 * A prefix for the command of a server, which would not notice that its caller was killed. It copies stdin, the
 * caller's pipe, to descriptor 9, because a background job gets no stdin. That job waits until the pipe closes, and
 * kills the process group.
 */
const KILL_WITH_CALLER = 'exec 9<&0; (read _ <&9; kill -KILL 0) >/dev/null 2>&1 & ';

export const QUOTE_PORT_ADVICE =
  "if it has $PORT, put it in single quotes, hooks:'COMMAND', or your own shell replaces that";

export class Program {
  private readonly launchAt: (port: number, secret: string) => Launch;
  private readonly fixedPort: number | undefined;
  private readonly howToListen: string | undefined;
  /** The start that calls wait for. Undefined if the next call must start the program. */
  private running: Promise<Process> | undefined;
  /** The process of the latest start. It may have ended; the next start kills what it has left behind. */
  private process: Process | undefined;
  /** The calls over stdio that wait for a response, by their id. */
  private readonly waiting = new Map<number, (response: HookResponse) => void>();
  private calls = 0;
  /** Counts the kills. A start that a kill overtakes must make no process, since nothing would end that process. */
  private kills = 0;
  /**
   * True once the program has responded, or has run until it was killed. A later start over stdio then counts as ready
   * at once. If that process ends, the call is `unknown` and not `CannotStart`, whatever the speed of the machine.
   */
  private isKnownToStart = false;
  port = 0;
  /** The secret of the latest start, by which hooks over HTTP know their caller. */
  secret = '';

  /**
   * `launchAt` says how to start the command with a port and a secret. A launch of the kind `peer` talks over stdio. Any other is ready when it
   * listens at the port. `howToListen` is the advice that the error of a failed start gives, for a service that is not hooks.
   */
  constructor(launchAt: (port: number, secret: string) => Launch, fixedPort?: number, howToListen?: string) {
    this.howToListen = howToListen;
    this.launchAt = launchAt;
    this.fixedPort = fixedPort;
  }

  /** Starts the program if necessary, and resolves with its base URL. */
  async url(): Promise<string> {
    await this.ensureRunning();
    return `http://127.0.0.1:${this.port}`;
  }

  /** The process id of the latest start. */
  get pid(): number | undefined {
    return this.process?.child.pid;
  }

  readonly overStdio: Transport = async (hook, call, signal) => {
    const { child } = await this.ensureRunning();
    const id = ++this.calls;
    const response = new Promise<HookResponse>((resolve) => this.waiting.set(id, resolve));
    child.stdin?.write(stdioLineOfHookCall(id, hook, call));
    return unlessSignalAborts(response, signal).finally(() => this.waiting.delete(id));
  };

  async kill(): Promise<void> {
    const { process } = this;
    this.isKnownToStart ||= process !== undefined && process.exit === undefined;
    this.running = undefined;
    this.kills++;
    await process?.killTree();
  }

  private ensureRunning(): Promise<Process> {
    if (this.running !== undefined) return this.running;
    const starting = this.start();
    this.running = starting;
    /** A start can fail before there is a process whose end would allow the next one, as when no port is free. */
    starting.catch(() => {
      if (this.running === starting) this.running = undefined;
    });
    return starting;
  }

  private async start(): Promise<Process> {
    const { process: before, kills } = this;
    // The end of the previous process must not be taken for that of this start.
    this.process = undefined;
    await before?.killTree();
    this.port = this.fixedPort ?? (await freePort());
    this.secret = randomBytes(24).toString('hex');
    const launch = this.launchAt(this.port, this.secret);
    const isStdio = launch.kind === 'peer';
    if (!isStdio && this.fixedPort !== undefined) await this.awaitFreePort();
    if (kills !== this.kills) throw new CannotStart('the command was killed before it had started');
    const process = new Process(
      isStdio ? launch : { ...launch, command: KILL_WITH_CALLER + withExecIfPossible(launch.command) },
    );
    this.process = process;
    void process.exited.then(({ text }) => {
      if (this.process === process) this.running = undefined;
      for (const resolve of this.waiting.values()) resolve({ outcome: 'unknown', why: `it ${text}` });
    });
    if (isStdio) this.readResponses(process);
    const isReady = isStdio
      ? await this.survivesStart(process)
      : await process.ready(() => this.isPortInUse(), START_MS);
    if (isReady) return process;
    const exitText = process.exit?.text;
    const how = exitText ?? `does not listen at 127.0.0.1:${this.port} after ${START_MS / 1000} s`;
    await process.killTree();
    const advice = this.adviceOnStart(process.output.stderr, { isStdio, hasEnded: exitText !== undefined });
    throw new CannotStart(`the command ${how}${advice}`);
  }

  private isPortInUse(): Promise<boolean> {
    return isListening({ host: '127.0.0.1', port: this.port });
  }

  /** A server that listens there already would be taken for the command, and would get its calls. */
  private async awaitFreePort(): Promise<void> {
    if (await waitUntil(async () => !(await this.isPortInUse()), PORT_RELEASE_MS)) return;
    throw new CannotStart(
      `another process listens at 127.0.0.1:${this.port}, where the command must listen. End that process, which may be a container that outlives the command. Or start the server yourself, and give its URL`,
    );
  }

  /** Returns the end of the message of a failed start: the program's own error message, and what to do. */
  private adviceOnStart(stderr: string, { isStdio, hasEnded }: { isStdio: boolean; hasEnded: boolean }): string {
    const errorLine = errorLineOf(stderr);
    const quoted = errorLine && `: ${excerpt(errorLine)}`;
    if (this.howToListen !== undefined) return `${quoted} (${this.howToListen})`;
    if (isStdio) return quoted;
    const hint =
      ' (it must serve HTTP at the port in PORT, or at {port} in the command of a file; else write stdio:COMMAND)';
    return `${quoted || hint}${hasEnded ? '' : `; ${QUOTE_PORT_ADVICE}`}`;
  }

  private async survivesStart({ exited }: Process): Promise<boolean> {
    return this.isKnownToStart || (await within(exited, STDIO_START_MS)) === undefined;
  }

  /** Hands the responses on the program's stdout to the calls that wait for them. */
  private readResponses({ child }: Process): void {
    const line = (text: string): void => {
      const answer = parseStdioResponse(text);
      if (answer === undefined) return;
      this.isKnownToStart = true;
      this.waiting.get(answer.id)?.(answer);
    };
    const lines = new LineReader({ onLine: line });
    child.stdout?.on('data', (chunk: Buffer) => lines.write(chunk));
  }
}
