/**
 * A `Member` is one process of a system over all its starts, each on a new port. deployment.ts starts and kills it. The class keeps the end of its output,
 * from which `lastWords` picks a line for an error message.
 */

import { CannotStart } from '../../../../conformance/harness/process/targets/target.ts';
import { isListening } from '../../../../conformance/io/address.ts';
import { sleep, within } from '../../../../conformance/io/clock.ts';
import { freePort } from '../../../../conformance/io/free-port.ts';
import { Process } from '../../../../conformance/io/launch/process.ts';
import { excerpt } from '../../../../model/excerpt.ts';

const LOG_KEPT = 16 * 1024;
/** The last output of a process may arrive this long after its exit. */
const LAST_WORDS_MS = 25;
const GRACE_MS = 2_000;
/** Matches the message of an error, and not a line of its stack. */
const ERROR_LINE = /^(?!\s).*(?:error|exception|fatal|panic)(?: \[\w+\])?:/i;

export interface MemberOptions {
  readonly name: string;
  readonly isStore: boolean;
  readonly folder: string;
  readonly dataDir: string;
  readonly env: NodeJS.ProcessEnv;
  readonly startMs: number;
  /** The process prints this text once it serves. */
  readonly ready?: string | undefined;
  command(port: number): string;
}

export class Member {
  readonly name: string;
  readonly options: MemberOptions;
  state: 'down' | 'starting' | 'up' = 'down';
  /** This counter rises with every kill and exit, so that a response for an earlier process can be recognized. */
  incarnation = 0;
  port = 0;
  /** The last part of its stdout and stderr. */
  output = '';
  /** How the process has ended, if it was not killed. */
  exit: string | undefined;
  private process: Process | undefined;
  private gone: Promise<unknown> = Promise.resolve();
  private isOver = false;

  constructor(options: MemberOptions) {
    this.name = options.name;
    this.options = options;
  }

  /** Resolves once the process listens. The caller sets `state` to `up`. */
  async start(): Promise<void> {
    const { name, folder, dataDir, startMs, ready = '' } = this.options;
    await this.gone;
    this.port = await freePort();
    if (this.isOver) throw new CannotStart('the run is over');
    const { incarnation, port } = this;
    let isReady = ready === '';
    const printed = (text: string) => {
      isReady ||= (this.output.slice(1 - ready.length) + text).includes(ready);
      this.output = (this.output + text).slice(-LOG_KEPT);
    };
    const started = new Process({
      command: this.options.command(port),
      kind: 'program',
      cwd: folder,
      env: this.options.env,
      dataDir,
      printed,
    });
    this.process = started;
    this.exit = undefined;
    this.gone = started.exited.then(async ({ text }) => {
      if (this.incarnation === incarnation) await sleep(LAST_WORDS_MS);
      if (this.incarnation === incarnation) this.kill(text);
    });
    const isServing = await started.ready(async () => isReady && isListening({ host: '127.0.0.1', port }), startMs);
    if (started.exit !== undefined) await this.gone;
    if (this.incarnation !== incarnation)
      throw new CannotStart(`${name} ${this.exit ?? 'was killed'} before it listened${this.lastWords}`);
    if (isServing) return;
    const what = isReady ? 'listen on 127.0.0.1:{port}' : `print "${ready}"`;
    throw new CannotStart(`${name} does not ${what} within ${startMs} ms (limits.startMs)${this.lastWords}`);
  }

  get lastWords(): string {
    const lines = this.output.trim().split('\n');
    const line = lines.slice(-40).findLast((each) => ERROR_LINE.test(each)) ?? lines.at(-1);
    return line ? `; its output has: ${excerpt(line)}` : '';
  }

  /** Sends SIGKILL at once. The processes of PostgreSQL leave their group, so a store's whole tree is killed. */
  kill(exit?: string): void {
    void (this.options.isStore ? this.process?.killTree() : this.process?.kill());
    this.process = undefined;
    this.exit = exit;
    this.state = 'down';
    this.incarnation++;
  }

  /** A store gets a moment to give back its shared memory. */
  async end(): Promise<void> {
    this.isOver = true;
    if (this.options.isStore && this.process !== undefined) {
      this.process.signal('SIGTERM');
      await within(this.gone, GRACE_MS);
    }
    this.kill();
    await within(this.gone, GRACE_MS);
  }
}
