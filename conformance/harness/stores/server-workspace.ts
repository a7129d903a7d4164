/**
 * Prepares the *workspace* of a server that the harness starts, such as PostgreSQL or Redis: a fresh folder, a random password, and functions that start the
 * installed programs of that server. If a program is missing, the error tells the user how to install it.
 */
import { randomBytes } from 'node:crypto';
import { chmodSync, chownSync, existsSync, mkdirSync, mkdtempSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { within } from '../../io/clock.ts';
import { CouldNotRun } from '../../io/could-not-run.ts';
import { announceTag } from '../../io/launch/janitor.ts';
import { Process } from '../../io/launch/process.ts';
import { shellWord } from '../../io/launch/shell.ts';
import type { ServerWorkspace } from './engine.ts';

/** The id of the user `nobody`. A harness that is root runs its servers as that user, since PostgreSQL refuses to run as root. */
const NOBODY = 65_534;
export const SERVER_START_TIMEOUT_MS = 120_000;

interface Product {
  readonly name: string;
  readonly programs: RegExp;
  readonly debian: string;
  /** The name of its package at conda-forge, if it has one there. */
  readonly conda?: string;
  /** True if an effects file may name a running server instead. */
  readonly isDatabase?: boolean;
}

const PRODUCTS: readonly Product[] = [
  { name: 'PostgreSQL', programs: /^(initdb|postgres)$/, debian: 'postgresql', conda: 'postgresql', isDatabase: true },
  { name: 'MariaDB', programs: /^mariadb/, debian: 'mariadb-server', isDatabase: true },
  { name: 'Redis', programs: /^redis-server$/, debian: 'redis-server', conda: 'redis-server' },
  { name: 'RabbitMQ', programs: /^(rabbitmq-server|erl|epmd)$/, debian: 'rabbitmq-server', conda: 'rabbitmq-server' },
  { name: 'NATS', programs: /^nats-server$/, debian: 'nats-server', conda: 'nats-server' },
];

/** Returns the path of the program in the first of the folders that has it. If none has it, the error says how to install it. */
export function installedPath(program: string, folders: readonly string[]): string {
  const path = folders.map((each) => resolve(each, program)).find((each) => existsSync(each));
  if (path === undefined) throw new CouldNotRun('adapter', missingText(program));
  return path;
}

function missingText(program: string): string {
  const product = PRODUCTS.find(({ programs }) => programs.test(program));
  if (product === undefined) return `${program} is not installed`;
  const { name, debian, conda, isDatabase } = product;
  const remedies = [`run "apt-get install ${debian}"`];
  if (conda !== undefined) remedies.push(`run "conda install -c conda-forge ${conda}"`);
  if (isDatabase) remedies.push('give the database a "server"');
  return `${name} is not installed (${program} was not found): ${remedies.join(', or ')}`;
}

/**
 * Creates a workspace inside `parent`. The programs are looked up in the PATH and in `further`, and get the variables of the virtual clock from `clock`. Each
 * started process is added to `processes`. If the harness dies, the *janitor*, a process that cleans up after it, finds the server by the
 * tag from `announceTag`, and ends it.
 */
export function createServerWorkspace(
  parent: string,
  further: readonly string[],
  processes: Process[],
  clock: object = {},
): ServerWorkspace {
  const workspaceDir = mkdtempSync(join(parent, 'site-'));
  const folder = join(workspaceDir, 'db');
  const user = process.getuid?.() === 0 ? NOBODY : undefined;
  mkdirSync(folder, { mode: 0o700 });
  if (user !== undefined) {
    for (const above of [parent, workspaceDir]) chmodSync(above, 0o711);
    chownSync(folder, user, user);
  }
  const folders = [...(process.env.PATH ?? '').split(delimiter), ...further];
  const start = (program: string, words: readonly string[], variables = clock) => {
    const command = [installedPath(program, folders), ...words].map(shellWord).join(' ');
    const env = { PATH: process.env.PATH, HOME: folder, TMPDIR: folder, ...variables };
    const started = new Process({
      command,
      kind: 'program',
      cwd: folder,
      env,
      user,
      dataDir: workspaceDir,
      tag: announceTag(workspaceDir),
    });
    processes.push(started);
    return started;
  };
  const run: ServerWorkspace['run'] = async (program, words, variables = {}) => {
    const started = start(program, words, variables);
    if ((await within(started.exited, SERVER_START_TIMEOUT_MS))?.code !== 0)
      throw new CouldNotRun('harness', `${program} failed: ${lastErrorLines(started)}`);
  };
  return { folder, password: randomBytes(12).toString('hex'), start, run };
}

/** Returns the last two lines that the process has written to stderr. */
export const lastErrorLines = ({ output }: Process): string => output.stderr.trim().split('\n').slice(-2).join(' | ');
