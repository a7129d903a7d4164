/** One start of a command, in a process group of its own. When it ends, everything that it has started ends too. */

import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { excerpt } from '../../../../model/excerpt.ts';
import { killGroup } from '../../../process/targets/process-group.ts';
import { asOneProcess, shellWord } from '../../../process/targets/stdio.ts';
import type { Environment } from './environment.ts';
import { attempt, type Network } from './network.ts';

export interface Launch {
  readonly command: string;
  readonly cwd: string;
  readonly env: Environment;
  readonly network: Network;
  /** Told once if it prints more than the harness will read. */
  flooded(): void;
  /** Awaited if it exits by itself and leaves processes running, before those are ended. */
  readonly linger?: (() => Promise<void>) | undefined;
}

export interface Exit {
  /** Null if a signal ended it. */
  readonly code: number | null;
  readonly text: string;
}

const KEPT_CHARACTERS = 2 ** 20;
const MAX_OUTPUT = 64 * 2 ** 20;
/** For output that is still in the pipe, which a process outside the group may keep open. */
const CLOSING_MS = 250;
const MARK = 'FINALITY_PROCESS';

export class Program {
  readonly child: ChildProcessWithoutNullStreams;
  readonly exited: Promise<Exit>;
  exit: Exit | undefined;
  /** The harness has killed it. */
  isKilled = false;
  /** The ends of what it has printed. */
  readonly output = { stdout: '', stderr: '' };

  private endLinger: (() => void) | undefined;

  /** `mark` is unique to this start: its descendants are found by it. */
  constructor({ command, cwd, env, network, flooded, linger }: Launch, mark: string) {
    const script = `cd ${shellWord(cwd)} || exit 126\n${asOneProcess(command)}`;
    const [program = '', ...args] = [...network.prefix, '/bin/sh', '-c', script];
    const child = spawn(program, args, { detached: true, env: { ...env, [MARK]: mark } });
    this.child = child;
    child.stdin.on('error', () => {});
    let printed = 0;
    for (const name of ['stdout', 'stderr'] as const)
      child[name].setEncoding('utf8').on('data', (text: string) => {
        const all = this.output[name] + text;
        this.output[name] = all.length > 2 * KEPT_CHARACTERS ? all.slice(-KEPT_CHARACTERS) : all;
        if (printed <= MAX_OUTPUT && printed + text.length > MAX_OUTPUT) flooded();
        printed += text.length;
      });
    const closed = new Promise((resolve) => child.once('close', resolve));
    this.exited = new Promise<Exit>((resolve) => {
      child.once('error', (error) => resolve({ code: 127, text: `could not be started (${error.message})` }));
      child.once('exit', (code, signal) =>
        resolve({ code, text: code === null ? `was ended by ${signal}` : `exited with ${code}` }),
      );
    }).then(async (exit) => {
      const isDescendant = (pid: number) =>
        attempt(() => readFileSync(`/proc/${pid}/environ`, 'latin1'))?.includes(`${MARK}=${mark}\0`) === true;
      if (
        linger !== undefined &&
        child.pid !== undefined &&
        !this.isKilled &&
        startedAfter(child.pid).some(isDescendant)
      )
        await new Promise<void>((resolve) => {
          this.endLinger = resolve;
          linger().then(resolve, () => resolve());
        });
      if (child.pid !== undefined) killGroup(child.pid);
      if (child.pid !== undefined) killFound(child.pid, isDescendant);
      await Promise.race([closed, new Promise((resolve) => setTimeout(resolve, CLOSING_MS).unref())]);
      for (const stream of child.stdio) stream?.destroy();
      this.exit = exit;
      return exit;
    });
  }

  async kill(): Promise<void> {
    const { pid, exitCode, signalCode } = this.child;
    if (pid !== undefined && exitCode === null && signalCode === null) {
      this.isKilled = true;
      killGroup(pid);
    }
    this.endLinger?.();
    await this.exited;
  }

  /** The last line on stderr that names an error, as an uncaught exception does. */
  get error(): string | undefined {
    return errorIn(linesOf(this.output.stderr));
  }

  /** Its last words, for a report. */
  get said(): string {
    const { stdout, stderr } = this.output;
    const all = linesOf(stderr).length > 0 ? linesOf(stderr) : linesOf(stdout);
    return errorIn(all) ?? excerpt(all.slice(-3).join(' | '));
  }
}

const linesOf = (text: string): readonly string[] =>
  text
    .slice(-8_192)
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => !/^(at |Node\.js v|Picked up JAVA_TOOL_OPTIONS|[\^~{}\]]*$)/.test(line));

function errorIn(lines: readonly string[]): string | undefined {
  const line = lines.findLast((each) => /^[\w.]*(Error|Exception)\b/.test(each));
  return line === undefined ? undefined : excerpt(line);
}

/** For the end of a message about a program that did nothing. Node's `fetch` reserves some 10 GiB of addresses. */
export function memoryHint(): string {
  const bytes = /^Max address space +(\d+)/m.exec(
    attempt(() => readFileSync('/proc/self/limits', 'latin1')) ?? '',
  )?.[1];
  if (bytes === undefined) return '';
  return `. Its addresses are limited to ${Math.round(Number(bytes) / 2 ** 20)} MiB (ulimit -v), which can make the fetch of Node fail`;
}

/** Linux only; on other systems none is found. Numbers are given out in order, until they wrap around. */
function startedAfter(since: number): readonly number[] {
  const latest = Number(attempt(() => readFileSync('/proc/loadavg', 'latin1'))?.split(' ')[4] ?? since);
  if (latest >= since && latest - since < 64)
    return Array.from({ length: latest - since }, (_, index) => since + 1 + index);
  return (attempt(() => readdirSync('/proc')) ?? [])
    .map(Number)
    .filter((pid) => pid > since || (latest < since && pid <= latest));
}

/** Kills the processes that were started after `since` and are `wanted`, until none is left. */
export function killFound(since: number, wanted: (pid: number) => boolean): void {
  for (let round = 0; round < 20; round++) {
    const found = startedAfter(since).filter((pid) => pid !== process.pid && wanted(pid));
    if (found.length === 0) return;
    for (const pid of found) attempt(() => process.kill(pid, 'SIGKILL'));
  }
}
