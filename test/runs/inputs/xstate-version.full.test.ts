/** The command beside the newest XState that package.json allows, and beside one that lacks a field. */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { packaged } from '../../../runs/inputs/examples.ts';
import { COMMAND } from '../../command.ts';

const project = mkdtempSync(join(tmpdir(), 'finality-xstate-'));
const xstate = join(project, 'node_modules', 'xstate');
const manifestIn = (folder: string) => JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));

beforeAll(() => {
  const root = packaged('.');
  const { dependencies } = manifestIn(root);
  writeFileSync(join(project, 'package.json'), '{}');
  execFileSync('npm', ['install', '--no-audit', '--no-fund', `xstate@${dependencies.xstate}`], { cwd: project });
  cpSync(join(root, 'package.json'), join(project, 'package.json'));
  cpSync(dirname(COMMAND[0]), join(project, 'dist', 'bin'), { recursive: true });
  symlinkSync(join(root, 'examples'), join(project, 'examples'));
  for (const name of Object.keys(dependencies).filter((each) => each !== 'xstate')) {
    const link = join(project, 'node_modules', name);
    mkdirSync(dirname(link), { recursive: true });
    symlinkSync(join(root, 'node_modules', name), link);
  }
}, 120_000);
afterAll(() => rmSync(project, { recursive: true, force: true }));

const verify = (line: string) =>
  spawnSync(process.execPath, ['dist/bin/finality.js', 'verify', ...line.split(' ')], {
    cwd: project,
    encoding: 'utf8',
  });
const SMALL = '--children 2 --allow reply-loss=writes --runs 0 --no-closure';

test.each([
  [`--draft examples/drafts/hold-escalation.ts ${SMALL}`, 0],
  [`--draft examples/drafts/hold-escalation-releases.ts ${SMALL}`, 1],
  ['examples/systems/two-phase-hasty.ts', 1],
])('with the newest XState, verify %s exits with %i', (line, code) => {
  expect(verify(line).status).toBe(code);
});

test('an XState that lacks a private field is refused by its number', () => {
  for (const name of readdirSync(join(xstate, 'dist')).filter((each) => /\.m?js$/.test(each))) {
    const file = join(xstate, 'dist', name);
    writeFileSync(file, readFileSync(file, 'utf8').replace(/\b_nodes\b/g, '_activeNodes'));
  }
  const { status, stderr } = verify(SMALL);
  expect([status, stderr]).toEqual([
    65,
    expect.stringContaining(`xstate ${manifestIn(xstate).version} cannot be used`),
  ]);
  expect(stderr).toContain('snapshot._nodes');
});
