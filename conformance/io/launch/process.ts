/**
 * Starts a shell command in a process group of its own, keeps its output, and kills it with all that it has started. Every program under test and every command
 * of a user runs as a `Process`. A `Launch` describes one start.
 *
 * A command may run below a *supervisor*, a C program that intercepts its system calls. The supervisor serves the simulated power cut of a data folder, and the
 * *fence*, which keeps the command from changing anything outside the test. `supervision.ts` has the registries of both.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import type { Socket } from 'node:net';
import { StringDecoder } from 'node:string_decoder';
import { waitUntil, within } from '../clock.ts';
import { killGroup, recordGroupForCleanup } from './janitor.ts';
import { shellWord, withExecIfPossible } from './shell.ts';
import { type CommandFence, OPEN_FENCES, SUPERVISION_BY_DATA_DIR, type Supervision } from './supervision.ts';
import {
  findTaggedProcesses,
  killUntilNoneFound,
  newProcessTag,
  type ProcessTag,
  shellPrefixSettingTag,
  signalIgnoringErrors,
} from './tree.ts';

export interface Launch {
  /** The command, as `/bin/sh -c` reads it. */
  readonly command: string;
  /**
   * | Kind      | For                         | stdout              | The shell                | Keeps the harness alive |
   * | --------- | --------------------------- | ------------------- | ------------------------ | ----------------------- |
   * | `program` | a program under test        | kept in `output`    | is replaced, if possible | yes                     |
   * | `peer`    | one that speaks over stdout | read by the caller  | is replaced, if possible | yes                     |
   * | `script`  | a start or kill command     | ignored, as stderr  | stays                    | no                      |
   *
   * A script may exit with 0 and leave a daemon. That is no failure for `ready`, and `kill` does not hunt for the daemon.
   */
  readonly kind: 'program' | 'peer' | 'script';
  /** Keeps the output of a script in `output`. The script then has pipes, so what it leaves behind must end before the harness does. */
  readonly keepsOutput?: boolean;
  /** The command's stdout is its response, so at least its last `MAX_OUTPUT` characters are kept, and not just `KEPT_CHARACTERS`. */
  readonly isStdoutResponse?: boolean;
  readonly cwd?: string;
  /** The command's environment. The default is that of the harness. */
  readonly env?: NodeJS.ProcessEnv;
  /** The command gets this folder as FINALITY_DATA_DIR, and runs below its supervisor if it has one. `killLeftoverProcesses` finds processes by it. */
  readonly dataDir?: string;
  /** The command only looks at the data folder, so it is not supervised, and outlives a power cut. */
  readonly isObserver?: boolean;
  /** The command reads the target's state. It is supervised, since it may write too, but its syncs must not save the target's writes. */
  readonly isQuery?: boolean;
  /** A wrapper for the shell, such as `nsenter` with its arguments. */
  readonly prefix?: readonly string[];
  /** The user and group that the command runs as, if the harness is root. */
  readonly user?: number | undefined;
  /** The tag by which the command's processes are found (`tree.ts`). A caller sets it if it must know the tag before the process exists. */
  readonly tag?: ProcessTag;
  /** Is called with each piece of the output that is kept. */
  readonly printed?: (text: string) => void;
}

export interface Exit {
  /** Null if a signal ended it. */
  readonly code: number | null;
  /** Continues a sentence: "exited with code 1". */
  readonly text: string;
}

export const MAX_OUTPUT = 64 * 2 ** 20;
const KEPT_CHARACTERS = 2 ** 20;
/** After SIGKILL the kernel needs a moment, and a long one on a busy machine. */
const DYING_MS = 30_000;
/** A process that keeps a pipe open for longer has left the group. */
const CLOSING_MS = 250;
/** What a shell exits with if it finds no such program. */
const NOT_FOUND = 127;

/** The data folder of every command that was started with one, by the tag of the command. */
const dataDirs = new Map<ProcessTag, string>();

/** The lowest number of a process that was started with each data folder. The processes before that one need not be read. */
const firstPids = new Map<string, number>();

/** Each is called before a process with a data folder starts. */
export const START_LISTENERS = new Set<(dataDir: string, tag: ProcessTag) => void>();

export class Process {
  readonly child: ChildProcess;
  /** Resolves when the command itself has ended. What the command has started may still run. */
  readonly exited: Promise<Exit>;
  exit: Exit | undefined;
  /** The last part of what the command has printed. */
  readonly output = { stdout: '', stderr: '' };
  private readonly launch: Launch;
  private readonly tag: ProcessTag;
  /** Resolves once stdout and stderr have closed. */
  private readonly closed: Promise<readonly unknown[]>;
  private killing: Promise<void> | undefined;

  constructor(launch: Launch) {
    const { kind, dataDir, tag = newProcessTag() } = launch;
    this.launch = launch;
    this.tag = tag;
    if (dataDir !== undefined) {
      dataDirs.set(tag, dataDir);
      for (const listener of START_LISTENERS) listener(dataDir, tag);
    }
    const child = spawnShell(launch, tag);
    this.child = child;
    if (dataDir !== undefined && child.pid !== undefined)
      firstPids.set(dataDir, Math.min(child.pid, firstPids.get(dataDir) ?? Infinity));
    if (kind === 'script') this.detach();
    /** Writing to a process that has ended fails; its end is reported by `exited`. */
    child.stdin?.on('error', () => {});
    this.keep('stderr');
    if (kind !== 'peer') this.keep('stdout');
    /** The supervisor's socket stays open as long as a daemon lives, so the child's own `close` would come too late. */
    const outputs = [child.stdout, child.stderr].flatMap((each) => each ?? []);
    this.closed = Promise.all(outputs.map((each) => new Promise((resolve) => each.once('close', resolve))));
    this.exited = new Promise((resolve) => {
      const end = (code: number | null, text: string) => {
        this.exit ??= { code, text };
        resolve(this.exit);
      };
      child.on('error', (error) => end(NOT_FOUND, `could not be started: ${error.message}`));
      child.on('exit', (code, name) => end(code, code === null ? `was ended by ${name}` : `exited with code ${code}`));
    });
  }

  /** Polls `isServing` until that is true. Returns false if the command has ended first, or if the time is over. */
  async ready(isServing: () => Promise<boolean>, withinMs: number): Promise<boolean> {
    const hasEnded = () => this.exit !== undefined && (this.launch.kind !== 'script' || this.exit.code !== 0);
    return (await waitUntil(async () => hasEnded() || (await isServing()), withinMs)) && !hasEnded();
  }

  /** Returns the last line of stderr, or else of stdout. Call it once the command has ended. */
  async lastLine(): Promise<string | undefined> {
    await within(this.closed, CLOSING_MS);
    return (this.output.stderr.trim() || this.output.stdout.trim()).split('\n').at(-1) || undefined;
  }

  /** Sends a signal to the command's process group. */
  signal(name: NodeJS.Signals): void {
    if (this.child.pid !== undefined) signalIgnoringErrors(-this.child.pid, name);
  }

  /** Returns the command's running processes, also those that have left its group. */
  tree(): readonly number[] {
    return this.child.pid === undefined ? [] : findTaggedProcesses((tag) => tag === this.tag, this.child.pid);
  }

  /**
   * Sends SIGKILL to the group at once, and resolves when the pipes are closed. A daemon that has left the group lives on, as a database
   * does when its client crashes. But if any process still holds a pipe, the whole tree is killed, unless the command is a script.
   * Only the first call acts, since the number of the group may belong to another by the second time.
   */
  kill(): Promise<void> {
    this.killing ??= this.killGroup();
    return this.killing;
  }

  /**
   * Like `kill`, but nothing that the command has started lives on. The tree is read first, since a process without the tag is found only
   * through its living parent. The group dies next, so that it cannot react to the death of its children. The group is never
   * stopped meanwhile: it would stay stopped for ever if the harness were killed at that moment.
   */
  killTree(): Promise<void> {
    const tree = this.tree();
    const killing = this.kill();
    killUntilNoneFound(() => this.tree(), tree);
    return killing;
  }

  /** From now on the command gets no input, and does not keep the harness from ending. */
  detach(): void {
    const { child } = this;
    child.unref();
    child.stdin?.end();
    for (const pipe of [child.stdout, child.stderr]) (pipe as Socket | null)?.unref();
  }

  private async killGroup(): Promise<void> {
    this.signal('SIGKILL');
    await within(this.exited, DYING_MS);
    /** A script's daemon may hold its pipes, and lives on all the same. */
    if (this.launch.kind === 'script') return;
    if ((await within(this.closed, CLOSING_MS)) === undefined) {
      killUntilNoneFound(() => this.tree());
      /** All that the dead have written is in the pipes, and is read in this wait, whoever still holds them open. */
      await within(this.closed, CLOSING_MS);
    }
    for (const stream of this.child.stdio.slice(0, 3)) stream?.destroy();
  }

  private keep(name: 'stdout' | 'stderr'): void {
    const kept = this.launch.isStdoutResponse === true && name === 'stdout' ? MAX_OUTPUT : KEPT_CHARACTERS;
    const decoder = new StringDecoder('utf8');
    this.child[name]?.on('data', (bytes: Buffer) => {
      const text = decoder.write(bytes);
      const all = this.output[name] + text;
      this.output[name] = all.length > 2 * kept ? all.slice(-kept) : all;
      this.launch.printed?.(text);
    });
  }
}

/** The words before the shell. A process can have only one supervisor, which therefore serves both the data folder and the fence. */
function supervisorOf(supervision: Supervision | undefined, fence: CommandFence['supervisor']): readonly string[] {
  if (supervision !== undefined) return [supervision.program, ...(fence?.options ?? []), ...supervision.options()];
  return fence === undefined ? [] : [fence.path, ...fence.options, '--only-changes'];
}

/** Starts `PREFIX… SUPERVISOR… /bin/sh -c SCRIPT` in a new process group. */
function spawnShell(launch: Launch, tag: ProcessTag): ChildProcess {
  const { command, kind, env: given = process.env, dataDir, prefix = [], user } = launch;
  const supervision =
    dataDir === undefined || launch.isObserver === true ? undefined : SUPERVISION_BY_DATA_DIR.get(dataDir);
  const openFence = OPEN_FENCES.get(given.FINALITY_FENCE ?? '');
  const env = openFence?.environmentOf(command, given) ?? given;
  const supervisor = supervisorOf(supervision, openFence?.supervisor);
  const [program = '', ...args] = [...prefix, ...supervisor, '/bin/sh', '-c', shellScriptOf(launch, tag)];
  const stream = kind === 'script' && launch.keepsOutput !== true ? 'ignore' : 'pipe';
  supervision?.beforeStart();
  const child = spawn(program, args, {
    detached: true,
    uid: user,
    gid: user,
    stdio: supervisor.length === 0 ? stream : [stream, stream, stream, 'pipe'],
    env: dataDir === undefined ? env : { ...env, FINALITY_DATA_DIR: dataDir },
  });
  openFence?.noteStart(child.pid, command);
  recordGroupForCleanup(child, tag);
  /** The fourth pipe leads to the supervisor, which kills the command when that pipe closes. A process that could not be started has no streams. */
  const socket = child.stdio?.[3] as Socket | undefined;
  if (socket && supervision) supervision.attach(socket, launch.isQuery === true);
  else
    socket
      ?.on('error', () => {})
      .unref()
      .resume();
  return child;
}

function shellScriptOf({ command, kind, cwd }: Launch, tag: ProcessTag): string {
  /** The shell changes the folder, because entering a namespace resets it. */
  const changeFolder = cwd === undefined ? '' : `cd ${shellWord(cwd)} || exit 126; `;
  return `${shellPrefixSettingTag(tag)}${changeFolder}${kind === 'script' ? command : withExecIfPossible(command)}`;
}

/** Runs a script to its end. One that hangs is killed, and its code is null. */
export async function runScript(command: string, withinMs: number): Promise<Exit> {
  const script = new Process({ command, kind: 'script' });
  script.child.ref();
  if ((await within(script.exited, withinMs)) === undefined) await script.kill();
  return script.exited;
}

/** The running processes that have this data folder. */
export const processesOfDataDir = (dataDir: string): readonly number[] =>
  findTaggedProcesses((tag) => dataDirs.get(tag) === dataDir, firstPids.get(dataDir));

/** Kills what is left of all processes whose data folder's path begins with `folder`. That takes in `/x/10` for `/x/1`. */
export function killLeftoverProcesses(folder: string): void {
  const tags = new Set([...dataDirs].flatMap(([tag, dataDir]) => (dataDir.startsWith(folder) ? [tag] : [])));
  for (const tag of tags) dataDirs.delete(tag);
  for (const dataDir of firstPids.keys()) if (dataDir.startsWith(folder)) firstPids.delete(dataDir);
  if (tags.size > 0) killUntilNoneFound(() => findTaggedProcesses((tag) => tags.has(tag)));
  for (const tag of tags) killGroup(tag);
}
