/** Right programs pass on a busy machine. Each is tested once in `.ci/full`, and twenty times in `.ci/search`. */

import { type ChildProcess, spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import { folder } from '../../bin/folder.ts';
import { copyRepaired } from '../../examples/repaired.ts';
import { sizeOf } from '../../search.ts';

const ROUNDS = Array.from({ length: sizeOf({ sample: 1, whole: 20 }) }, (_, index) => index + 1);
const pathOf = (name: string): string => fileURLToPath(new URL(name, import.meta.url));
const HOOKS = [
  'sink',
  `hooks:${pathOf('files.effects.json')}`,
  '--case',
  'hooks-plain',
  'hooks-repeats',
  'hooks-side-by-side',
];
const effects = (name: string) => ['effects', `${name}.effects.json`, '--depth', '1', '--yes-sandbox'];

const { path, finality, remove } = folder();
copyRepaired(path);
afterAll(remove);
afterEach(() => vi.unstubAllEnvs());

function expectPass(...args: readonly string[]): void {
  const { code, out, err } = finality(['test', ...args]);
  expect(code, out + err).toBe(0);
}

test('hooks pass although the harness stands still around each command', () => {
  vi.stubEnv('NODE_OPTIONS', `--require "${pathOf('stalls.cjs')}"`);
  expectPass(...HOOKS, '--jobs', '2');
});

describe('beside eight busy loops', () => {
  let loops: readonly ChildProcess[] = [];
  beforeAll(() => {
    /** Each ends with this process at the latest. */
    const loop = `while kill -0 ${process.pid}; do :; done`;
    loops = Array.from({ length: 8 }, () => spawn('/bin/sh', ['-c', loop], { stdio: 'ignore' }));
  });
  afterAll(() => {
    for (const loop of loops) loop.kill('SIGKILL');
  });

  describe.each(ROUNDS)('round %i', () => {
    test.each([
      ['hooks whose books are files', HOOKS],
      ['the job of the tutorial', effects('payout')],
      ['the shop of the tutorial', effects('shop')],
      [
        'the system of the demonstration',
        ['system', pathOf('../../../examples/demo/node.system.json'), '--case', 'coordinator-dies-after-commit'],
      ],
    ])('%s', (_, args) => expectPass(...args));
  });
});
