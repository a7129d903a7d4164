/** One process of a production site, with what can be done to it from outside. */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import type { Socket } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { waitUntil } from '../../../../conformance/io/clock.ts';
import { signalIgnoringErrors as send } from '../../../../conformance/io/launch/tree.ts';
import type { Disk } from '../../../../conformance/io/power/disk.ts';
import { post, TOKENS } from '../sidecar/sidecars.ts';

const STEPPED_CLOCK = fileURLToPath(new URL('stepped-clock.cjs', import.meta.url));
const SLOW_SYNCS = fileURLToPath(new URL('slow-syncs.c', import.meta.url));
const START_MS = 120_000;

export type Members = Readonly<Record<string, unknown>>;

/** One program over all its lives. It keeps its port, and its output is appended to NAME.txt. */
export class Party {
  readonly name: string;
  readonly url: string;
  /** The arguments of Node.js at the next start. */
  args: readonly string[];
  process: ChildProcess | undefined;
  /** Where it keeps its files, if its power can be cut. */
  readonly disk: Disk | undefined;
  private readonly folder: string;
  private variables: Readonly<Record<string, string>> = {};

  constructor(folder: string, name: string, port: number, args: readonly string[], disk?: Disk) {
    this.disk = disk;
    this.folder = folder;
    this.name = name;
    this.url = `http://127.0.0.1:${port}`;
    this.args = [...args, '--port', String(port)];
  }

  get isRunning(): boolean {
    return this.process?.exitCode === null && this.process.signalCode === null;
  }

  get output(): string {
    return readFileSync(join(this.folder, `${this.name}.txt`), 'utf8');
  }

  /** Those of the sidecar, and those of the coordinator. */
  get alerts(): readonly Members[] {
    const lines = this.output.split('\n').filter((line) => /^ALERT |"alert":true/.test(line) && line.endsWith('}'));
    return lines.map((line) => JSON.parse(line.replace(/^ALERT /, '')));
  }

  /** Resolves once it listens. `stderr`: a pipe in place of its file. */
  async start(more: readonly string[] = [], stderr?: 'pipe'): Promise<this> {
    const file = openSync(join(this.folder, `${this.name}.txt`), 'a');
    const env = { ...process.env, ...this.variables, CLOCK_FILE: `${this.name}.clock` };
    const { disk } = this;
    const node = [process.execPath, '--require', STEPPED_CLOCK, ...this.args, ...more];
    const [program = '', ...args] = disk === undefined ? node : [disk.program, ...node];
    const stdio = ['ignore', file, stderr ?? file, disk === undefined ? 'ignore' : 'pipe'] as const;
    disk?.beforeStart();
    this.process = spawn(program, args, { cwd: this.folder, env, stdio: [...stdio], detached: disk !== undefined });
    disk?.attach(this.process.stdio[3] as Socket);
    closeSync(file);
    const answers = () =>
      post(this.url, { method: 'initialize' }, TOKENS.service).then(
        () => true,
        () => !this.isRunning,
      );
    if (!(await waitUntil(answers, START_MS)) || !this.isRunning) throw new Error(`${this.name}: ${this.output}`);
    return this;
  }

  /** Resolves with its exit code once it has ended. */
  async stop(signal: 'SIGTERM' | 'SIGKILL'): Promise<number | null> {
    if (this.process === undefined || !this.isRunning) return this.process?.exitCode ?? null;
    const ended = once(this.process, 'exit');
    this.signal(signal);
    const [exitCode] = await ended;
    /** The process that was waited for only stands in for a supervised one. */
    await this.disk?.kill();
    if (signal === 'SIGTERM') this.disk?.syncAll();
    return exitCode;
  }

  signal(name: NodeJS.Signals): void {
    if (this.disk === undefined) this.process?.kill(name);
    else if (this.isRunning) send(-Number(this.process?.pid), name);
  }

  /** Kills it if it runs. What it has not synced is lost, or a seeded part of that. Its files may be changed afterwards. */
  async cutPower(seed?: string): Promise<void> {
    await this.stop('SIGKILL');
    await this.disk?.cut(seed === undefined ? {} : { seed });
    const { doubt } = this.disk?.use ?? { doubt: 'it has no disk' };
    if (doubt !== undefined) throw new Error(`the power of ${this.name} was not cut: ${doubt}`);
  }

  /** From its next start on, each of its syncs takes so much longer. */
  delaySyncs(ms: number): void {
    const library = join(this.folder, 'slow-syncs.so');
    if (!existsSync(library)) execFileSync('cc', ['-shared', '-fPIC', '-o', library, SLOW_SYNCS]);
    this.variables = { LD_PRELOAD: library, SYNC_DELAY_MS: String(ms) };
  }

  /** From now on its `Date.now()` is off by so many ms. */
  setClock(offsetMs: number): void {
    writeFileSync(join(this.folder, `${this.name}.clock`), String(offsetMs));
  }

  /** The result, or `{ error }`. It uses the token of the caller who may. */
  async call(method: string, params: object = {}): Promise<Members> {
    const token = /stage|list|settle|^coordinator/.test(method) ? TOKENS.service : TOKENS.coordinator;
    const { body } = await post(this.url, { jsonrpc: '2.0', id: 1, method, params }, token);
    return Object(body.result ?? body);
  }
}
