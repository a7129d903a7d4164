/** Where a server that the harness starts runs, and as whom. */
import { randomBytes } from 'node:crypto';
import { chmodSync, chownSync, existsSync, mkdirSync, mkdtempSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { within } from '../../io/clock.ts';
import { CouldNotRun } from '../../io/could-not-run.ts';
import { announceTag } from '../../io/launch/janitor.ts';
import { Process } from '../../io/launch/process.ts';
import { shellWord } from '../../io/launch/shell.ts';
import type { Premises } from './engine.ts';

/** PostgreSQL refuses to run as root. */
const NOBODY = 65_534;
export const START_MS = 120_000;

interface Product {
  readonly name: string;
  readonly programs: RegExp;
  readonly debian: string;
  /** Its package at conda-forge, if it has one there. */
  readonly conda?: string;
  /** The file may name a running server instead. */
  readonly isDatabase?: boolean;
}

const PRODUCTS: readonly Product[] = [
  { name: 'PostgreSQL', programs: /^(initdb|postgres)$/, debian: 'postgresql', conda: 'postgresql', isDatabase: true },
  { name: 'MariaDB', programs: /^mariadb/, debian: 'mariadb-server', isDatabase: true },
  { name: 'Redis', programs: /^redis-server$/, debian: 'redis-server', conda: 'redis-server' },
  { name: 'RabbitMQ', programs: /^(rabbitmq-server|erl|epmd)$/, debian: 'rabbitmq-server', conda: 'rabbitmq-server' },
  { name: 'NATS', programs: /^nats-server$/, debian: 'nats-server', conda: 'nats-server' },
];

/** The program in the first of the folders that has it. If none has, the error says how to install it. */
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

/** `parent`: the folder of the search, whose janitor also ends the server. `further`: where to look besides the PATH. `clock`: its variables. */
export function premisesIn(
  parent: string,
  further: readonly string[],
  processes: Process[],
  clock: object = {},
): Premises {
  const site = mkdtempSync(join(parent, 'site-'));
  const folder = join(site, 'db');
  const user = process.getuid?.() === 0 ? NOBODY : undefined;
  mkdirSync(folder, { mode: 0o700 });
  if (user !== undefined) {
    for (const above of [parent, site]) chmodSync(above, 0o711);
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
      dataDir: site,
      tag: announceTag(site),
    });
    processes.push(started);
    return started;
  };
  const run: Premises['run'] = async (program, words, variables = {}) => {
    const started = start(program, words, variables);
    if ((await within(started.exited, START_MS))?.code !== 0)
      throw new CouldNotRun('harness', `${program} failed: ${lastWords(started)}`);
  };
  return { folder, password: randomBytes(12).toString('hex'), start, run };
}

export const lastWords = ({ output }: Process): string => output.stderr.trim().split('\n').slice(-2).join(' | ');
