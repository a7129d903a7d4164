/** Real launchers and runtimes behind the supervisor. Their scratch files must not weaken a verdict, and the list of allowed system calls must not change one. */
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { Fence } from '../../../../conformance/harness/fence/fence.ts';
import { Process } from '../../../../conformance/io/launch/process.ts';
import { runConformance } from '../../../../index.ts';
import { folder } from '../../../bin/folder.ts';
import { KNOWN } from '../../../known.ts';
import { blamedIn, warningsIn } from '../../hooks/run.ts';
import { outside, program } from './outside.ts';

const { planOf, state, folder: elsewhere, pid, port } = await outside();
const { path, written, remove } = folder();
afterAll(remove);

/** The launchers keep their files in a home of their own. npm asks the outside server for updates. */
const home = join(path, 'home');
mkdirSync(home);
vi.stubEnv('CI', 'false');
vi.stubEnv('npm_config_cache', join(home, 'npm'));
vi.stubEnv('npm_config_registry', `http://127.0.0.1:${port}`);
vi.stubEnv('npm_config_update_notifier', 'true');
afterAll(() => void vi.unstubAllEnvs());

const ledger = {
  open() {},
  balance({ dataDir, account }: { dataDir: string; account: string }) {
    const rows = readdirSync(dataDir).map((key) => readFileSync(join(dataDir, key), 'utf8').split(' '));
    const sum = (state: string): number =>
      rows.reduce((total, row) => total + (row[0] === state && row[2] === account ? Number(row[3]) : 0), 0);
    return { held: sum('held'), paid: sum('posted') };
  },
};

beforeAll(() => {
  written('package.json', JSON.stringify({ scripts: { start: `node ${program('launched/hooks.mjs')}` } }));
  execFileSync('javac', ['-d', path, program('launched/Hooks.java')]);
  copyFileSync(program('launched/app.py'), join(path, 'app.py'));
});

const FILES_OF_GUNICORN = `--pid ${home}/pid --access-logfile ${home}/access.log --error-logfile ${home}/error.log`;

/** The suite restarts the hooks after its skip, so each launcher starts behind the raised fence. */
describe.each([
  ['npm start', `npm --prefix ${path} start`],
  ['java', `java -XX:TieredStopAtLevel=1 -cp ${path} Hooks`],
  ['gunicorn', `gunicorn --chdir ${path} --bind 127.0.0.1:$PORT ${FILES_OF_GUNICORN} app:app`],
])('behind %s', (_, command) => {
  test.each([
    ['right hooks pass', '', 0],
    ['a release on a timeout is a violation', '1', 1],
  ])('%s', KNOWN, async (_, expires, exitCode) => {
    vi.stubEnv('EXPIRES', expires);
    const run = await runConformance('hooks', `hooks:${command}`, { cases: ['hooks-time'], ledger });
    expect([run.exitCode, warningsIn(run.result)], run.text).toEqual([exitCode, []]);
    expect(blamedIn(run.result)).toEqual(expires ? ['reserve hooks/hold-ends-early'] : []);
  });
});

test('a signal within the test passes, and a system call that is not listed gets ENOSYS', async () => {
  planOf([]);
  const [before, fence] = [state(), new Fence({ folder: path, withoutClock: 'programs' })];
  fence.raise();
  const command = `python3 -B ${program('calls.py')} ${pid} ${join(elsewhere, 'a.log')}`;
  const python = new Process({ command, kind: 'program', env: { ...process.env, ...fence.variables } });
  await python.exited.then(() => python.lastLine());
  fence.close();
  expect(python.output.stdout.trim().split('\n'), python.output.stderr).toEqual([
    'child -15',
    'probe done',
    'queue done',
    'thread done',
    'ptrace EPERM',
    'descriptor ENOSYS',
    'attribute ENOSYS',
  ]);
  expect([state(), fence.interference.ignored]).toEqual([before, [`the process ${pid} (by a signal)`]]);
});
