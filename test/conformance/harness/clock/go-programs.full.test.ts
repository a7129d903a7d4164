/** The command on programs in Go that release on a timer, and on their right twins. `runtimes.full.test.ts` has `test effects`. */
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { folder } from '../../../bin/folder.ts';

const program = (name: string): string => fileURLToPath(new URL(`programs/${name}`, import.meta.url));
const { path, finality, written, remove } = folder();

const SERVICE = {
  format: 'composite-finality/effects',
  version: 3,
  passEnv: ['BUG'],
  services: { wallet: { run: './wallet serve', port: 'env:PORT' } },
  effects: {
    pay: {
      prepare: 'POST /reserve/{order}',
      commit: 'POST /post/{order}',
      abort: 'POST /release/{order}',
      list: { call: 'GET /lookup/{order}', state: '/state', held: ['held'], stands: ['paid'], gone: ['released'] },
    },
  },
};
/** The wallet has no accounts. */
const TIME_OF_HOOKS = ['--case', 'hooks-time', '--accept-warnings', 'books-not-seen'];
const TIME_OF_SINK = ['--case', 'hold-is-no-timeout', 'a-promise-of-weeks'];

beforeAll(() => {
  const options = { cwd: path, env: { ...process.env, CGO_ENABLED: '0' } };
  for (const name of ['wallet.go', 'sink.go']) execFileSync('go', ['build', program(name)], options);
  execFileSync('cc', ['-o', 'no-ptrace', program('no-ptrace.c')], options);
  written('wallet.json', JSON.stringify(SERVICE));
}, 300_000);
afterEach(() => void vi.unstubAllEnvs());
afterAll(remove);

function tested(bug: string, target: string, words: readonly string[]) {
  vi.stubEnv('BUG', bug);
  const { code, out } = finality(['test', 'sink', target, ...words]);
  return { code, text: out.replace(/\s+/g, ' ') };
}

describe.each([
  ['hooks', 'hooks:stdio:./wallet', TIME_OF_HOOKS, 'HOOK-'],
  ['hooks behind `go run`', `hooks:stdio:go run '${program('wallet.go')}'`, TIME_OF_HOOKS, 'HOOK-'],
  ['a service', 'hooks:wallet.json', TIME_OF_HOOKS, 'HOOK-'],
  ['a sink', 'stdio:./sink', TIME_OF_SINK, 'CEF-HLD-03'],
])('as %s', (_, target, words, rule) => {
  it('a release on a timer fails', () => {
    expect(tested('timer', target, words)).toEqual({ code: 1, text: expect.stringContaining(rule) });
  });

  it('the right twin passes', () => {
    expect(tested('', target, words)).toEqual({ code: 0, text: expect.not.stringContaining('clock-not-moved') });
  });

  it('a timer of the kernel gives the warning', () => {
    const warning = /does not follow the clock: it uses an alarm.*\[clock-not-moved:/;
    expect(tested('alarm', target, words)).toEqual({ code: 2, text: expect.stringMatching(warning) });
  });
});

it.each([
  ['hooks:stdio:./no-ptrace ./wallet', TIME_OF_HOOKS],
  ['stdio:./no-ptrace ./sink', TIME_OF_SINK],
])('a refused trace gives the warning: %s', (target, words) => {
  const warning = /does not allow ptrace.*\[clock-not-moved:/;
  expect(tested('timer', target, words)).toEqual({ code: 2, text: expect.stringMatching(warning) });
});

it('a sink that does not start on the clock is tested without it, and gets the warning', () => {
  const { code, text } = tested('', 'stdio:test -z "$FINALITY_CLOCK" && ./sink', TIME_OF_SINK);
  expect([code, text]).toEqual([2, expect.stringMatching(/does not start on the harness's clock.* 1 passed/)]);
});
