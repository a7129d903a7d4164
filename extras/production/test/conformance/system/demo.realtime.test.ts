/** The demonstration's one command, and PostgreSQL killed in mid-commit. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterEach, expect, onTestFinished, test } from 'vitest';
import { runConformance } from '../../../../../runs/library/conformance.ts';
import { leftRunning } from './systems.ts';

afterEach(() => expect(leftRunning()).toEqual([]));

test.each(['node', 'postgres', 'etcd'])('the demonstration with %s draws three pages', (stores) => {
  const folder = mkdtempSync(join(tmpdir(), 'finality-demo-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const args = ['--import', 'tsx', 'examples/demo/run.ts', stores, folder];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect(status, `${stdout}${stderr}`).toBe(0);
  const [closes, injected, split] = readdirSync(folder)
    .sort()
    .map((name) => /<figure data-timeline.*?<\/figure>/s.exec(readFileSync(join(folder, name), 'utf8'))?.[0]);
  expect(closes).toContain('POSTS');
  expect(injected).toContain('EF-023');
  expect(injected).not.toContain('POSTS');
  expect(split).toContain('POSTS');
  expect(split).toContain('CRASHES');
});

test('a copy of the demonstration runs as its README says, in a package that is no module', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'finality-copy-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const part of ['demo', 'coordinator/rpc.ts'])
    cpSync(join('examples', part), join(folder, part), { recursive: true });
  symlinkSync(resolve('node_modules'), join(folder, 'node_modules'));
  writeFileSync(join(folder, 'package.json'), '{}');
  const file = join(folder, 'demo', 'node.system.json');
  /** The paths of our tsconfig.json stand for the installed package. */
  const run = `env TSX_TSCONFIG_PATH=${resolve('tsconfig.json')} node --import tsx $1.mts`;
  writeFileSync(file, readFileSync(file, 'utf8').replace(/builtin:demo-(\w+)/g, run));
  const { ok, text } = await runConformance('system', file, { cases: ['act-closes'] });
  expect(ok, text).toBe(true);
});

test('the booking is made once if PostgreSQL dies at COMMIT PREPARED', async () => {
  const { ok, result, text } = await runConformance('system', 'builtin:postgres', { cases: ['store-dies-in-commit'] });
  const { events = [], parties = [] } = result.cases[0]?.timeline ?? {};
  const lines = events.map((event) => `${parties[event.party]?.name} ${event.text}`);
  expect(ok, text).toBe(true);
  expect(lines.filter((line) => /^(postgres|hotel POSTS)|COMMIT PREPARED/.test(line))).toEqual([
    'hotel meets a fault: its store dies after COMMIT PREPARED',
    'postgres CRASHES',
    'postgres is running again',
    expect.stringContaining('hotel POSTS'),
  ]);
});
