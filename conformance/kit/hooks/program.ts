/** A command of the vendor's: hooks over HTTP or stdio, or a service. If it has ended, the next call starts it again. */

import { randomBytes } from 'node:crypto';
import { excerpt } from '../../../model/excerpt.ts';
import { isListening } from '../../io/address.ts';
import { within } from '../../io/clock.ts';
import { CannotStart, unlessEnded } from '../../io/could-not-run.ts';
import { freePort } from '../../io/free-port.ts';
import { type Launch, Process } from '../../io/launch/process.ts';
import { asOneProcess } from '../../io/launch/shell.ts';
import { Lines } from '../../io/lines.ts';
import { answerIn, type Heard, lineFor, type Transport } from './wire.ts';

/** The command may compile first. */
const START_MS = 60_000;
/** A command over stdio does not say when it is ready. One that is misspelt has ended by then. */
const FALSE_START_MS = 100;

/** A server does not notice that its caller was killed. This ends its group when the caller's pipe closes. */
const GUARD = 'exec 9<&0; (read _ <&9; kill -KILL 0) >/dev/null 2>&1 & ';

export const QUOTE_PORT = "if it has $PORT, put it in single quotes, hooks:'COMMAND', or your own shell replaces that";

export class Program {
  private readonly launchAt: (port: number) => Launch;
  private readonly fixedPort: number | undefined;
  private readonly howToListen: string | undefined;
  private running: Promise<Process> | undefined;
  private process: Process | undefined;
  private readonly waiting = new Map<number, (heard: Heard) => void>();
  private calls = 0;
  /**
   * It has answered, or has run until it was killed. If it ends at a later start, the call is `unknown`, however soon that
   * happens: what a failure is called must not depend on the speed of the machine.
   */
  private hasRun = false;
  port = 0;
  /** Of this start, for hooks over HTTP. */
  secret = '';

  /** A launch of the kind `peer` talks over stdio. Any other is ready when it listens at the port. `howToListen` replaces the advice for hooks. */
  constructor(launchAt: (port: number) => Launch, fixedPort?: number, howToListen?: string) {
    this.howToListen = howToListen;
    this.launchAt = launchAt;
    this.fixedPort = fixedPort;
  }

  /** Resolves with its base URL once it runs. */
  async url(): Promise<string> {
    await this.up();
    return `http://127.0.0.1:${this.port}`;
  }

  /** Of its present start. */
  get pid(): number | undefined {
    return this.process?.child.pid;
  }

  readonly overStdio: Transport = async (hook, call, signal) => {
    const { child } = await this.up();
    const id = ++this.calls;
    const heard = new Promise<Heard>((resolve) => this.waiting.set(id, resolve));
    child.stdin?.write(lineFor(id, hook, call));
    return unlessEnded(heard, signal).finally(() => this.waiting.delete(id));
  };

  async kill(): Promise<void> {
    const { process } = this;
    this.hasRun ||= process !== undefined && process.exit === undefined;
    this.running = undefined;
    await process?.killTree();
  }

  private up(): Promise<Process> {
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
    const before = this.process;
    /** Its end must not be taken for that of this start. */
    this.process = undefined;
    await before?.killTree();
    this.port = this.fixedPort ?? (await freePort());
    this.secret = randomBytes(24).toString('hex');
    const launch = this.launchAt(this.port);
    const process = new Process(
      launch.kind === 'peer' ? launch : { ...launch, command: GUARD + asOneProcess(launch.command) },
    );
    this.process = process;
    void process.exited.then(({ text }) => {
      if (this.process === process) this.running = undefined;
      for (const resolve of this.waiting.values()) resolve({ outcome: 'unknown', why: `it ${text}` });
    });
    const isReady =
      launch.kind === 'peer'
        ? await this.hasBegun(process)
        : await process.ready(() => isListening({ host: '127.0.0.1', port: this.port }), START_MS);
    if (isReady) return process;
    const isSilent = process.exit === undefined;
    const how = process.exit?.text ?? `does not listen at 127.0.0.1:${this.port} after ${START_MS / 1000} s`;
    await process.killTree();
    const last = process.output.stderr.trim().split('\n').at(-1) ?? '';
    if (this.howToListen !== undefined) {
      const reason = /^\S*Error\b.*/m.exec(process.output.stderr)?.[0] ?? last;
      throw new CannotStart(`the command ${how}${reason && `: ${excerpt(reason)}`} (${this.howToListen})`);
    }
    const hint =
      launch.kind === 'peer'
        ? ''
        : ' (it must serve HTTP at the port in PORT, or at {port} in the command of a file; else write stdio:COMMAND)';
    const quoting = launch.kind !== 'peer' && isSilent ? `; ${QUOTE_PORT}` : '';
    throw new CannotStart(`the command ${how}${last === '' ? hint : `: ${excerpt(last)}`}${quoting}`);
  }

  private async hasBegun(process: Process): Promise<boolean> {
    const ended = this.listen(process);
    return this.hasRun || (await within(ended, FALSE_START_MS)) === undefined;
  }

  /** Hands the answers on its stdout to the calls that wait, until it has ended. */
  private listen({ child, exited }: Process): Promise<object> {
    const line = (text: string): void => {
      const answer = answerIn(text);
      if (answer === undefined) return;
      this.hasRun = true;
      this.waiting.get(answer.id)?.(answer);
    };
    const lines = new Lines({ line, bad: () => {} });
    child.stdout?.on('data', (chunk: Buffer) => lines.write(chunk));
    return exited;
  }
}
