/** The reference programs as processes of their own, bundled so that they start in a second, and killed without warning. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';
import type { JWK } from 'jose';
import { calculateJwkThumbprint } from 'jose';
import { COMPENSATION_URI } from '../../../../model/delegation/extension.ts';
import { freePort } from '../../../../test/free-port.ts';

const root = fileURLToPath(new URL('../../../..', import.meta.url));

/** Inside the repository, so that the programs find their packages. */
export const folder = mkdtempSync(join(root, 'node_modules', '.a2a-'));
export const remove = () => rmSync(folder, { recursive: true, force: true });

export const bundled = (program: 'agent' | 'delegator', file = 'main'): string =>
  bundle(`examples/a2a/${program}/${file}.ts`, `${program}-${file}`);

/** `entry` is a path in the repository. */
export function bundle(entry: string, name: string): string {
  const outfile = join(folder, `${name}.mjs`);
  const entryPoints = [join(root, entry)];
  const external = ['@a2a-js/sdk', 'canonicalize', 'express', 'jose', 'kysely', 'zod'];
  /** By default, esbuild keeps the folder in which it was first loaded, which another test may have removed. */
  buildSync({
    absWorkingDir: root,
    entryPoints,
    outfile,
    external,
    bundle: true,
    alias: { 'jsonc-parser': 'jsonc-parser/lib/esm/main.js' },
    format: 'esm',
    platform: 'node',
    target: 'node26',
  });
  return outfile;
}

interface Order {
  readonly item: string;
  readonly state: string;
  readonly cancellations: number;
}
export type Answer = Readonly<Record<string, unknown>>;

export class AgentProcess {
  readonly url: string;
  readonly #program: string;
  readonly #db: string;
  readonly #args: readonly string[];
  #process: ChildProcess | undefined;

  private constructor(program: string, name: string, port: number, msPerOrder: number) {
    this.#program = program;
    this.#db = join(folder, `${name}.db`);
    this.url = `http://127.0.0.1:${port}`;
    this.#args = ['--port', String(port), '--db', this.#db, '--ms-per-order', String(msPerOrder)];
  }

  static async start(program: string, name: string, msPerOrder = 0): Promise<AgentProcess> {
    const agent = new AgentProcess(program, name, await freePort(), msPerOrder);
    await agent.begin();
    return agent;
  }

  async begin(): Promise<void> {
    const started = spawn(process.execPath, [this.#program, ...this.#args], { stdio: ['ignore', 'pipe', 'inherit'] });
    this.#process = started;
    await once(started.stdout, 'data');
  }

  async kill(): Promise<void> {
    if (this.#process === undefined) return;
    const over = once(this.#process, 'exit');
    this.#process.kill('SIGKILL');
    await over;
    this.#process = undefined;
  }

  async cardKey(): Promise<JWK> {
    const { kty, crv, x } = JSON.parse(readFileSync(`${this.#db}.card-key.json`, 'utf8')) as JWK;
    const jwk = { kty, crv, x } as JWK;
    return { ...jwk, kid: await calculateJwkThumbprint(jwk) };
  }

  /** What really happened in the system behind the agent. */
  orders(): readonly Order[] {
    using db = new DatabaseSync(`${this.#db}.orders`, { readOnly: true, timeout: 5_000 });
    const rows: readonly unknown[] = db.prepare('select item, state, cancellations from orders order by number').all();
    return rows as readonly Order[];
  }

  async call(method: string, params: object, extensions = COMPENSATION_URI): Promise<Answer> {
    const headers = { 'content-type': 'application/json', 'a2a-version': '1.0', 'a2a-extensions': extensions };
    const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params });
    const response = await fetch(`${this.url}/a2a`, { method: 'POST', headers, body });
    return (await response.json()) as Answer;
  }
}
