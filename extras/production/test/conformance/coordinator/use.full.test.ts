/** The role as users reach it: the commands, the library, each kind of target, and broken ones. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, it, test, vi } from 'vitest';
import { describeConformance, runConformance } from '../../../../../package/index.ts';
import { folder } from '../../../../../test/bin/folder.ts';
import { freePort } from '../../../../../test/free-port.ts';
import { seedOr, sizeOf } from '../../../../../test/search.ts';

const here = folder();
afterAll(() => here.remove());
const file = (path: string) => fileURLToPath(new URL(path, import.meta.url));
const STARTER = file('../../../../../starters/coordinator.ts');
const TSX = `node --import '${import.meta.resolve('tsx')}'`;

test('init writes a starter that doctor accepts', () => {
  expect(here.finality(['init', 'coordinator', 'python']).code).toBe(0);
  const { code, out } = here.finality(['doctor', 'coordinator', 'stdio:python3 coordinator.py']);
  expect([code, out]).toEqual([0, expect.stringContaining('a composite of two children is EFFECTUATED')]);
});

test('a generated failure is saved, and found again by replay', () => {
  const faulty = ['test', 'coordinator', 'builtin:reference+unknownIsAbort', '--case', 'wrong-composites'];
  expect(here.finality([...faulty, '--runs', '200', '--fail-fast']).code).toBe(1);
  const failures = join(here.path, '.finality', 'failures');
  const saved = readdirSync(failures).find((name) => name.endsWith('.json')) ?? '';
  const replayed = here.finality(['replay', join(failures, saved)]);
  expect([replayed.code, replayed.out]).toEqual([1, expect.stringContaining('CEF-COO-03')]);
});

test('the gate passes the reference, and stops a mutant', () => {
  const tested = (target: string) => here.finality(['test', 'coordinator', target, '--case', 'composite-closes']).code;
  expect(tested('builtin:reference')).toBe(0);
  expect(here.finality(['gate', 'latest', '--write-policy', 'policy.json']).code).toBe(0);
  expect(here.finality(['gate', 'latest', '--policy', 'policy.json']).code).toBe(0);
  expect(tested('builtin:reference+tellsBeforeCas')).toBe(1);
  const gated = here.finality(['gate', 'latest', '--policy', 'policy.json']);
  expect([gated.code, gated.out]).toEqual([1, expect.stringContaining('CEF-COO-03')]);
});

describeConformance('coordinator', 'builtin:reference', {
  describe,
  it,
  cases: ['wrong-composites'],
  runs: sizeOf({ sample: 100, whole: 1_000 }),
  seed: String(seedOr(1)),
});

test('the TypeScript starter passes over stdio', async () => {
  const cases = sizeOf({ sample: ['split-is-compensated'], whole: ['composite-closes', 'kill-at-every-call'] });
  const { ok, text } = await runConformance('coordinator', `stdio:node '${STARTER}'`, { cases, runs: 0 });
  expect(ok, text).toBe(true);
});

test('the TypeScript starter passes behind a URL', async () => {
  const port = await freePort();
  const pid = join(here.path, 'server.pid');
  const { ok, text } = await runConformance('coordinator', `http://127.0.0.1:${port}`, {
    startCmd: `echo $$ >'${pid}'; exec ${TSX} '${file('over-http.mjs')}' '${STARTER}' ${port}`,
    killCmd: `kill -9 $(cat '${pid}')`,
    yesSandbox: true,
    cases: sizeOf({ sample: ['split-is-compensated'], whole: ['composite-closes', 'kill-at-every-call'] }),
    runs: 0,
  });
  expect(ok, text).toBe(true);
});

/** A zombie has ended, but stays listed until it is reaped. */
function isRunning(pid: string): boolean {
  try {
    return !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
  } catch {
    return false;
  }
}

test.each([
  ['floods', 'it had 1000 calls open at once'],
  ['mistypes', `is not the contract's at "accepted"`],
  ['exits', 'it exited with code 5'],
  ['hangs', 'no answer to coordinator.effectuate'],
])('a coordinator that %s gets a sentence and exit 3, and nothing is left running', async (how, sentence) => {
  const target = `stdio:node '${file('broken.mjs')}' ${how} ${how}.pids`;
  const patience = how === 'hangs' ? ['--call-timeout', '5000'] : [];
  const { code, out } = here.finality(['test', 'coordinator', target, '--case', 'composite-closes', ...patience]);
  expect([code, out.replace(/\s+/g, ' ')]).toEqual([3, expect.stringContaining(sentence)]);
  const pids = readFileSync(join(here.path, `${how}.pids`), 'utf8')
    .trim()
    .split('\n');
  await vi.waitFor(() => expect(pids.filter(isRunning)).toEqual([]), { timeout: 10_000 });
});
