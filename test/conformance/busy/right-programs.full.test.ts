/** Right programs pass on a busy machine. BUSY_ROUNDS says how often each is tested. */
import { type ChildProcess, spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import { folder } from '../../bin/folder.ts';

const ROUNDS = Array.from({ length: Number(process.env.BUSY_ROUNDS ?? 20) }, (_, index) => index + 1);
const pathOf = (name: string): string => fileURLToPath(new URL(name, import.meta.url));
const HOOKS = ['sink', `hooks:${pathOf('files.effects.json')}`];
const effects = (name: string) => [
  'effects',
  pathOf(`../../../examples/effects/${name}.effects.json`),
  '--depth',
  '1',
  '--yes-sandbox',
];

const { finality, remove } = folder();
afterAll(remove);
afterEach(() => vi.unstubAllEnvs());

function expectPass(...args: readonly string[]): void {
  const { code, out, err } = finality(['test', ...args]);
  expect(code, out + err).toBe(0);
}

test('hooks pass although the harness stands still around each command', () => {
  vi.stubEnv('NODE_OPTIONS', `--require "${pathOf('stalls.cjs')}"`);
  expectPass(...HOOKS, '--jobs', '2', '--case', 'hooks-plain', 'hooks-repeats', 'hooks-side-by-side');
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
      ['a script in Python', effects('python')],
      ['a checkout on the SDK of Stripe', effects('checkout')],
      ['an MCP server', effects('tools')],
    ])('%s', (_, args) => {
      vi.stubEnv('KEYED', '1').stubEnv('STYLE', 'careful');
      expectPass(...args);
    });
  });
});
