/**
 * All parties of a production site as real processes in one folder: log server, sidecars with their hooks, coordinator.
 * With `KEEP_SITE=1`, the folder `finality-site-…` stays in the temporary folder, with all books and output.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, mkdirSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { waitUntil } from '../../../io/clock.ts';
import { signal as send } from '../../../io/launch/tree.ts';
import type { Disk } from '../../../io/power/disk.ts';
import { type CompositeOrder, createIssuerKeys, issueComposite } from '../../../kit/issuer/issuer.ts';
import { COMMAND } from '../../command.ts';
import { freePort } from '../../free-port.ts';
import { diskAt } from '../../io/power/machine.ts';
import { post, TOKENS } from '../sidecars.ts';

const BANK = fileURLToPath(new URL('bank.mjs', import.meta.url));
const STEPPED_CLOCK = fileURLToPath(new URL('stepped-clock.cjs', import.meta.url));
const START_MS = 120_000;
const built = (name: string): string => join(dirname(COMMAND[0]), `${name}.js`);

type Members = Readonly<Record<string, unknown>>;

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
    const env = { ...process.env, CLOCK_FILE: `${this.name}.clock` };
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

  /** From now on its `Date.now()` is off by so many ms. */
  setClock(offsetMs: number): void {
    writeFileSync(join(this.folder, `${this.name}.clock`), String(offsetMs));
  }

  /** The result, or `{ error }`. It uses the token of the caller who may. */
  async call(method: string, params: object = {}): Promise<Members> {
    const token = /stage|list|settle/.test(method) ? TOKENS.service : TOKENS.coordinator;
    const { body } = await post(this.url, { jsonrpc: '2.0', id: 1, method, params }, token);
    return Object(body.result ?? body);
  }
}

/** What differs from a payment of 100 at the sink that has the child's name. */
type Children = Readonly<Record<string, Partial<CompositeOrder['children'][number]>>>;

export class ProductionSite {
  readonly folder = mkdtempSync(join(tmpdir(), 'finality-site-'));
  readonly parties = new Map<string, Party>();
  private readonly keys = createIssuerKeys('issuer-1');
  private readonly sinks = new Map<string, Party>();

  private readonly hasDisks: boolean;

  /** With `hasDisks`, each party keeps its files in NAME.data, whose power can be cut. */
  constructor(hasDisks = false) {
    this.hasDisks = hasDisks;
    const callers = { coordinator: [TOKENS.coordinator], service: [TOKENS.service] };
    writeFileSync(this.path('keys.json'), JSON.stringify({ keys: [this.keys.publicKey] }));
    writeFileSync(this.path('callers.json'), JSON.stringify(callers));
  }

  path(name: string): string {
    return join(this.folder, name);
  }

  /** From the site's folder. */
  fileOf(party: string, name: string): string {
    return this.hasDisks ? `${party}.data/${name}` : name;
  }

  logServer(store = `sqlite:${this.fileOf('log', 'log.sqlite')}`, name = 'log'): Promise<Party> {
    return this.started(name, [built('log-server'), '--store', store]);
  }

  /** `hooks`: by default `bank.mjs`, which keeps its books in NAME.books. */
  async sidecar(name: string, log: string, more: readonly string[] = [], hooks = bankHooks(name)): Promise<Party> {
    const journal = `sqlite:${this.fileOf(name, `${name}.sqlite`)}`;
    const files = ['--keys', 'keys.json', '--callers', 'callers.json', '--journal', journal];
    const party = await this.started(name, [
      ...COMMAND,
      'sidecar',
      hooks,
      '--sink-id',
      name,
      '--log',
      log,
      ...files,
      ...more,
    ]);
    this.sinks.set(name, party);
    return party;
  }

  /** Of the sidecars that were started before. */
  coordinator(log: string, more: readonly string[] = []): Promise<Party> {
    const sinks = [...this.sinks].flatMap(([name, { url }]) => [
      '--sink',
      `${name}=${url.replace('//', `//coordinator:${TOKENS.coordinator}@`)}`,
    ]);
    const data = this.fileOf('coordinator', 'joins');
    return this.started('coordinator', [built('coordinator'), '--data', data, '--log', log, ...sinks, ...more]);
  }

  /** Issues a composite and stages its acts. `messages` has the params of prepare, commit and abort, by child. */
  async order(compositeId: string, children: Children, terms: Partial<CompositeOrder> = {}) {
    const all = Object.entries(children).map(([childId, own]) => ({
      childId,
      sinkId: childId,
      act: { cents: 100 },
      ...own,
    }));
    for (const child of all) await this.sinks.get(child.sinkId)?.call('sink.stage', { compositeId, ...child });
    const composite = issueComposite(this.keys.privateKey, { compositeId, children: all, ...terms });
    const register = { compositeId, compositeDigest: composite.compositeDigest };
    const messages = composite.children.map(({ childId, handle, ttlMs }) => ({ ...register, childId, handle, ttlMs }));
    return { composite, register, messages };
  }

  /** The lines of a provider's books. */
  books(name: string): readonly { readonly what: string; readonly key: string; readonly compositeId: string }[] {
    const file = this.path(`${name}.books`);
    const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n').slice(0, -1) : [];
    return lines
      .map((line) => line.split(' '))
      .map(([what = '', key = '', compositeId = '']) => ({ what, key, compositeId }));
  }

  count(name: string, what: 'held' | 'paid' | 'released'): number {
    return this.books(name).filter((line) => line.what === what).length;
  }

  async close(): Promise<void> {
    await Promise.all([...this.parties.values()].map((party) => party.stop('SIGKILL')));
    await Promise.all([...this.parties.values()].map(({ disk }) => disk?.close()));
    if (process.env.KEEP_SITE === undefined) rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }

  private async started(name: string, args: readonly string[]): Promise<Party> {
    const data = this.path(`${name}.data`);
    if (this.hasDisks) mkdirSync(data);
    const party = new Party(this.folder, name, await freePort(), args, this.hasDisks ? diskAt(data) : undefined);
    this.parties.set(name, party);
    return party.start();
  }
}

export const bankHooks = (name: string): string => `stdio:'${process.execPath}' '${BANK}' ${name}`;
