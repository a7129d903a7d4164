/**
 * `Program` wraps one process that an effects file starts: the program under test, or another command such as `recover`. When the process ends, the
 * processes that it has started are ended too, so that nothing acts in a later run.
 *
 * `Process` is the harness's wrapper of a child process: `tree()` lists the ids of it and its descendants.
 */

import { type Exit, type Launch, MAX_OUTPUT, Process } from '../../../conformance/io/launch/process.ts';
import { killUntilNoneFound, readProcFile } from '../../../conformance/io/launch/tree.ts';
import { excerpt } from '../../../model/excerpt.ts';

export interface ProgramHandlers {
  /** Is called once if the process prints more than the harness will read. */
  flooded(): void;
  /** Is awaited if the process exits by itself and leaves others running, before those are ended. */
  readonly linger?: (() => Promise<void>) | undefined;
  /** Is awaited once the process is dead, if the harness has killed it. */
  readonly killed?: (() => Promise<void>) | undefined;
}

const hasOurVariable = (pid: number): boolean => readProcFile(`${pid}/environ`).includes('FINALITY_DATA_DIR=');

/** In the middle of an `exec`, a process shows neither an environment nor a command. The `exec` may also end between two readings. */
function keepsOurEnvironment(pid: number): boolean {
  if (hasOurVariable(pid)) return true;
  const isInExec = readProcFile(`${pid}/cmdline`) === '';
  return isInExec || hasOurVariable(pid);
}

export class Program {
  readonly process: Process;
  /** Resolves when the process and all that it has started have ended. */
  readonly exited: Promise<Exit>;
  /** Resolves when the handler `linger` is called. It never resolves otherwise. */
  readonly lingering: Promise<void>;
  exit: Exit | undefined;
  /** True if the harness has killed the process. */
  isKilled = false;

  private endLinger: (() => void) | undefined;

  constructor(launch: Omit<Launch, 'kind' | 'printed'>, { flooded, linger, killed }: ProgramHandlers) {
    let size = 0;
    const printed = ({ length }: string) => {
      if (size <= MAX_OUTPUT && size + length > MAX_OUTPUT) flooded();
      size += length;
    };
    this.process = new Process({ ...launch, kind: 'program', isStdoutResponse: true, printed });
    const { promise: lingering, resolve: noteLingering } = Promise.withResolvers<void>();
    this.lingering = lingering;
    this.exited = this.process.exited.then(async ({ code, text }) => {
      if (linger !== undefined && !this.isKilled && this.hasLeftProcesses)
        await new Promise<void>((resolve) => {
          this.endLinger = resolve;
          noteLingering();
          linger().then(resolve, () => resolve());
        });
      const closed = this.process.kill();
      killUntilNoneFound(() => this.leftProcesses());
      await closed;
      if (this.isKilled) await killed?.();
      /** Saved failures of `test effects` say "exited with 1", so the text drops the word "code". */
      this.exit = { code, text: text.replace('with code', 'with') };
      return this.exit;
    });
  }

  get isRunning(): boolean {
    return !this.isKilled && this.process.exit === undefined;
  }

  /** Whether the process, which has exited, has left others running. */
  get hasLeftProcesses(): boolean {
    return this.leftProcesses().length > 0;
  }

  async kill(): Promise<void> {
    if (this.process.exit === undefined) {
      this.isKilled = true;
      this.process.signal('SIGKILL');
    }
    this.endLinger?.();
    await this.exited;
  }

  /** A daemon that has cleared its environment, as Redis does, counts as a server of its own, and lives until the run ends. */
  leftProcesses(): readonly number[] {
    return this.process.tree().filter(keepsOurEnvironment);
  }

  /** The last line on stderr that names an error, as an uncaught exception does. */
  get error(): string | undefined {
    return errorIn(linesOf(this.process.output.stderr));
  }

  /** The last error that the process printed, or else its last three lines, for a report. */
  get lastOutput(): string {
    const { stdout, stderr } = this.process.output;
    const all = linesOf(stderr).length > 0 ? linesOf(stderr) : linesOf(stdout);
    return errorIn(all) ?? excerpt(all.slice(-3).join(' | '));
  }
}

/** Node prints an error without a stack in brackets, as in `[TypeError: fetch failed] {`. */
const ERROR_IN_BRACKETS = /^\[(\w*Error: .*)\](?: \{)?$/;

const linesOf = (text: string): readonly string[] =>
  text
    .slice(-8_192)
    .split('\n')
    .map((line) => line.trim().replace(ERROR_IN_BRACKETS, '$1'))
    .filter(
      (line) => !/^(at |Node\.js v|triggerUncaughtException\(|Picked up JAVA_TOOL_OPTIONS|[\^~{}\]]*$)/.test(line),
    );

function errorIn(lines: readonly string[]): string | undefined {
  const line = lines.findLast((each) => /^[\w.]*(Error|Exception)\b/.test(each));
  return line === undefined ? undefined : excerpt(line);
}

/** Returns a hint about `ulimit -v`, to be appended to a message about a program that did nothing. Node's `fetch` reserves some 10 GiB of addresses. */
export function addressLimitHint(): string {
  const bytes = /^Max address space +(\d+)/m.exec(readProcFile('self/limits'))?.[1];
  if (bytes === undefined) return '';
  return `. Its addresses are limited to ${Math.round(Number(bytes) / 2 ** 20)} MiB (ulimit -v), which can make the fetch of Node fail`;
}
