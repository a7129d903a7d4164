/** One start of a command, in a process group of its own. Every program under test and every command of a user runs as one. */
import { type ChildProcess, spawn } from 'node:child_process';
import type { Socket } from 'node:net';
import { StringDecoder } from 'node:string_decoder';
import { waitUntil, within } from '../clock.ts';
import { asOneProcess, shellWord } from './shell.ts';
import { SUPERVISIONS } from './supervision.ts';
import { findTree, killFound, newTag, signal, type Tag, tagging } from './tree.ts';

export interface Launch {
  /** As a shell reads it. */
  readonly command: string;
  /**
   * `program`: its output is kept. `peer`: its stdout is left for the caller to read. `script`: it has no pipes, may leave a
   * server behind when it exits with 0, and does not keep the harness from ending.
   */
  readonly kind: 'program' | 'peer' | 'script';
  /** A script whose output is kept after all. What it leaves behind must end before the harness does. */
  readonly keepsOutput?: boolean;
  /** Its stdout is an answer, so all of it is kept, up to `MAX_OUTPUT` characters. */
  readonly answers?: boolean;
  readonly cwd?: string;
  /** The environment of the harness, if absent. */
  readonly env?: NodeJS.ProcessEnv;
  /** It is told of it as FINALITY_DATA_DIR. `killStrays` finds its processes by this folder. */
  readonly dataDir?: string;
  /** It only looks at the data folder, so it is not supervised, and outlives a cut of the power. */
  readonly isObserver?: boolean;
  /** The harness runs it to read the target's state. It is supervised, since it may write too, but it must not sync for the target. */
  readonly isQuery?: boolean;
  /** Words before the shell that make it run elsewhere, as in a namespace. */
  readonly prefix?: readonly string[];
  /** The user and group that it runs as, if the harness is root. */
  readonly user?: number | undefined;
  /** For a caller that must know the tag before the process exists. */
  readonly tag?: Tag;
  /** Told of each piece of its output. */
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

const dataDirs = new Map<Tag, string>();

/** Each is called before a process with a data folder starts. */
export const START_LISTENERS = new Set<(dataDir: string, tag: Tag) => void>();

export class Process {
  readonly child: ChildProcess;
  /** Resolves when the command itself has ended. What it has started may still run. */
  readonly exited: Promise<Exit>;
  exit: Exit | undefined;
  /** The last part of what it has printed. */
  readonly output = { stdout: '', stderr: '' };
  private readonly launch: Launch;
  private readonly tag: Tag;
  private readonly closed: Promise<readonly unknown[]>;
  private killing: Promise<void> | undefined;

  constructor(launch: Launch) {
    const { command, kind, cwd, env = process.env, dataDir, prefix = [], tag = newTag() } = launch;
    this.launch = launch;
    this.tag = tag;
    if (dataDir !== undefined) {
      dataDirs.set(tag, dataDir);
      for (const listener of START_LISTENERS) listener(dataDir, tag);
    }
    /** The shell changes the folder, because entering a namespace resets it. */
    const entering = cwd === undefined ? '' : `cd ${shellWord(cwd)} || exit 126; `;
    const script = `${tagging(tag)}${entering}${kind === 'script' ? command : asOneProcess(command)}`;
    const supervision = dataDir === undefined || launch.isObserver === true ? undefined : SUPERVISIONS.get(dataDir);
    const supervisor = supervision === undefined ? [] : [supervision.program, ...supervision.options()];
    const [program = '', ...args] = [...prefix, ...supervisor, '/bin/sh', '-c', script];
    const stream = kind === 'script' && launch.keepsOutput !== true ? 'ignore' : 'pipe';
    supervision?.beforeStart();
    const child = spawn(program, args, {
      detached: true,
      uid: launch.user,
      gid: launch.user,
      stdio: supervision === undefined ? stream : [stream, stream, stream, 'pipe'],
      env: dataDir === undefined ? env : { ...env, FINALITY_DATA_DIR: dataDir },
    });
    this.child = child;
    /** A process that could not be started has no streams. */
    if (child.stdio?.[3]) supervision?.attach(child.stdio[3] as Socket, launch.isQuery === true);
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

  /** Asks until it serves. False if it has ended first, or if the time is over. */
  async ready(isServing: () => Promise<boolean>, withinMs: number): Promise<boolean> {
    const hasEnded = () => this.exit !== undefined && (this.launch.kind !== 'script' || this.exit.code !== 0);
    return (await waitUntil(async () => hasEnded() || (await isServing()), withinMs)) && !hasEnded();
  }

  /** Resolves with the last line that it has printed, once it has ended. Errors usually go to stderr. */
  async lastLine(): Promise<string | undefined> {
    await within(this.closed, CLOSING_MS);
    return (this.output.stderr.trim() || this.output.stdout.trim()).split('\n').at(-1) || undefined;
  }

  /** Sends a signal to its group. */
  signal(name: NodeJS.Signals): void {
    if (this.child.pid !== undefined) signal(-this.child.pid, name);
  }

  /** Its running processes, also those that have left its group. */
  tree(): readonly number[] {
    return this.child.pid === undefined ? [] : findTree((tag) => tag === this.tag, this.child.pid);
  }

  /**
   * Sends SIGKILL to its group at once, and resolves when its pipes are closed. A daemon that has left the group and holds
   * no pipe lives on, as a database does when its client crashes. It acts once, since the number of the group may be
   * another's by the second time.
   */
  kill(): Promise<void> {
    this.killing ??= this.killGroup();
    return this.killing;
  }

  /**
   * Like `kill`, but nothing that it has started lives on. The tree is read first, since a process without the tag is found only
   * through its living parent. The group dies next, so that it cannot react to the death of its children. The group is never
   * stopped meanwhile: it would stay stopped for ever if the harness were killed at that moment.
   */
  killTree(): Promise<void> {
    const tree = this.tree();
    const killing = this.kill();
    killFound(() => this.tree(), tree);
    return killing;
  }

  /** From now on it reads no input, and does not keep the harness from ending. */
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
      killFound(() => this.tree());
      /** All that the dead have written is in the pipes, and is read in this wait, whoever still holds them open. */
      await within(this.closed, CLOSING_MS);
    }
    for (const stream of this.child.stdio.slice(0, 3)) stream?.destroy();
  }

  private keep(name: 'stdout' | 'stderr'): void {
    const kept = this.launch.answers === true && name === 'stdout' ? MAX_OUTPUT : KEPT_CHARACTERS;
    const decoder = new StringDecoder('utf8');
    this.child[name]?.on('data', (bytes: Buffer) => {
      const text = decoder.write(bytes);
      const all = this.output[name] + text;
      this.output[name] = all.length > 2 * kept ? all.slice(-kept) : all;
      this.launch.printed?.(text);
    });
  }
}

/** Runs a script to its end. One that hangs is killed, and its code is null. */
export async function runScript(command: string, withinMs: number): Promise<Exit> {
  const script = new Process({ command, kind: 'script' });
  script.child.ref();
  if ((await within(script.exited, withinMs)) === undefined) await script.kill();
  return script.exited;
}

/** The running processes that have this data folder. */
export const processesOf = (dataDir: string): readonly number[] => findTree((tag) => dataDirs.get(tag) === dataDir);

/** Kills what is left of all processes whose data folder is this one, or one below it. */
export function killStrays(folder: string): void {
  const tags = new Set([...dataDirs].flatMap(([tag, dataDir]) => (dataDir.startsWith(folder) ? [tag] : [])));
  for (const tag of tags) dataDirs.delete(tag);
  if (tags.size > 0) killFound(() => findTree((tag) => tags.has(tag)));
}
