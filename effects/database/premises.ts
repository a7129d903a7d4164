/** Where a server that the harness starts runs, and as whom. */
import { randomBytes } from 'node:crypto';
import { chmodSync, chownSync, existsSync, mkdirSync, mkdtempSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { within } from '../../io/clock.ts';
import { CouldNotRun } from '../../io/could-not-run.ts';
import { Process } from '../../io/launch/process.ts';
import { shellWord } from '../../io/launch/shell.ts';
import { announceTag } from '../sandbox/janitor.ts';
import type { Premises } from './engine.ts';

/** PostgreSQL refuses to run as root. */
const NOBODY = 65_534;
export const START_MS = 120_000;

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
    const path = folders.map((each) => join(each, program)).find((each) => existsSync(each));
    const remedy = program.startsWith('redis') ? '' : ', or give the database a "server"';
    if (path === undefined) throw new CouldNotRun('adapter', `${program} is not installed: install it${remedy}`);
    const command = [path, ...words].map(shellWord).join(' ');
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
  const run: Premises['run'] = async (program, words) => {
    const started = start(program, words, {});
    if ((await within(started.exited, START_MS))?.code !== 0)
      throw new CouldNotRun('harness', `${program} failed: ${lastWords(started)}`);
  };
  return { folder, password: randomBytes(12).toString('hex'), start, run };
}

export const lastWords = ({ output }: Process): string => output.stderr.trim().split('\n').slice(-2).join(' | ');
