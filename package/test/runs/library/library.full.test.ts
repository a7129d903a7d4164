/** The functions of the library, in an empty folder in which they must print nothing and leave nothing. */
import { readdirSync, readFileSync } from 'node:fs';
import { createJiti } from 'jiti';
import { afterAll, afterEach, beforeEach, expect, test, vi } from 'vitest';
import { referenceSink } from '../../../../conformance/sink/builtin.ts';
import { example, folder } from '../../../../test/bin/folder.ts';
import { searchTest } from '../../../../test/search.ts';
import * as finality from '../../../index.ts';
import {
  check,
  type DecisionLog,
  type DraftDefinition,
  describeConformance,
  type Held,
  InputError,
  LintError,
  replay,
  runConformance,
  simulate,
  traceOfRun,
  verify,
} from '../../../index.ts';

const inRepository = (path: string): URL => new URL(`../../../../${path}`, import.meta.url);
const contentOf = (path: string | URL): object => JSON.parse(readFileSync(path, 'utf8'));
const jiti = createJiti(import.meta.url, { fsCache: false, virtualModules: { 'composite-finality': finality } });
const exportOf = <Value>(path: string): Promise<Value> => jiti.import(inRepository(path).href, { default: true });
const heuristicAbort = await exportOf<DraftDefinition>('examples/drafts/two-phase-commit-heuristic-abort.ts');
const twoPhaseCommit = await exportOf<object>('examples/protocols/two-phase-commit.ts');
const FEW = { runs: 200, workers: 1 };

const [home, empty, other] = [process.cwd(), folder(), folder()];
beforeEach(() => {
  process.chdir(empty.path);
  const writes = [process.stdout, process.stderr].map((stream) => vi.spyOn(stream, 'write'));
  return () => expect(writes.flatMap((each) => each.mock.calls)).toEqual([]);
});
afterEach(() => {
  process.chdir(home);
  expect([readdirSync(empty.path), process.exitCode]).toEqual([[], undefined]);
});
afterAll(() => {
  for (const each of [empty, other]) each.remove();
});

test.each([
  ['invoice-strict.composite.json'],
  ['a2a/purchase.task.json'],
  ['workflows/order-payment-shipment.workflow.json'],
])('%s as a value is simulated as the command simulates its file', async (name) => {
  const file = inRepository(`examples/${name}`);
  const { result, exitCode } = await simulate(contentOf(file), FEW);
  const { code, out } = other.finality(['sim', file.pathname, '--runs', '200', '--workers', '1', '--json']);
  expect(exitCode).toBe(code);
  expect(JSON.parse(out)).toMatchObject(JSON.parse(JSON.stringify(result)));
});

test('a failure of a draft that is a value is replayed under it, and its trace is checked', async () => {
  const { exitCode, failures } = await simulate(example('strict'), { ...FEW, runs: 1000, draft: heuristicAbort });
  const [failure = {}] = failures;
  expect(exitCode).toBe(1);
  await expect(replay(failure)).rejects.toThrow(/CANNOT REPLAY[\s\S]*--draft/);
  const again = await replay(failure, { draft: heuristicAbort });
  expect(again.text).toContain('STILL FAILS');
  expect((await check(again.trace.map((line) => JSON.parse(line)))).exitCode).toBe(1);
  expect((await check(traceOfRun(example('strict'), 7))).ok).toBe(true);
});

test('a protocol that is a value is verified and simulated', async () => {
  expect((await verify(twoPhaseCommit, { symmetry: false, deadMessages: false })).result.states).toBe(288);
  expect((await simulate(twoPhaseCommit, FEW)).result.runs).toBe(200);
});

test('a search that is stopped or too small is not ok', async () => {
  const options = { children: 2, runs: 0, closure: false };
  expect(await verify(example('strict'), { ...options, maxStates: 10 })).toMatchObject({ ok: false, exitCode: 2 });
  const stopped = await runConformance('sink', 'builtin:reference', { signal: AbortSignal.abort() });
  expect(stopped).toMatchObject({ ok: false, exitCode: 130, interrupted: true });
});

test.each<[string, () => Promise<unknown>, number, RegExp]>([
  ['a missing file', () => simulate('none.json'), 65, /none.json: there is no such file/],
  ['a value that is no document', () => verify({}), 65, /inline.composite.json/],
  ['a number out of range', () => simulate(example('strict'), { runs: 0 }), 64, /--runs 0/],
  ['an idle option', () => verify(twoPhaseCommit, { liveness: true }), 64, /--liveness would do nothing/],
  ['an unknown role', () => runConformance('bank' as never, 'builtin:reference'), 64, /"bank" is no role/],
  ['a missing export', () => runConformance('sink', undefined as never), 64, /createSink/],
  ['HTTP without consent', () => runConformance('sink', 'http://127.0.0.1:1/'), 64, /--yes-sandbox/],
])('%s is an InputError', async (_, call, exitCode, message) => {
  const error = await call().catch((thrown: unknown) => thrown);
  expect(error).toBeInstanceOf(InputError);
  expect(error).toMatchObject({ exitCode, message: expect.stringMatching(message) });
});

test('a document that the lint refuses is a LintError', async () => {
  await expect(simulate(example('mail'), FEW)).rejects.toThrow(LintError);
});

test('a log that is one object is judged and stays open, but is not ok without its crashes', async () => {
  const registers = new Map<string, Held>();
  const close = vi.fn(async () => {});
  const log = (isWriteOnce: boolean): DecisionLog => ({
    close,
    read: async (register) => registers.get(JSON.stringify(register)) ?? { value: 'EMPTY' },
    async write(register, value) {
      const held = registers.get(JSON.stringify(register))?.value ?? 'EMPTY';
      if (isWriteOnce && held !== 'EMPTY') return { outcome: 'refused', value: held };
      registers.set(JSON.stringify(register), { value });
      return { outcome: 'won' };
    },
  });
  const [right, wrong] = await Promise.all([runConformance('log', log(true)), runConformance('log', log(false))]);
  expect([right.exitCode, wrong.exitCode, close.mock.calls], right.text).toEqual([2, 1, []]);
});

test.each([
  ['sink', 'timer-log-empty'],
  ['saga', 'killed-without-keys-or-status'],
] as const)('the starter of a %s loads as a TypeScript module', async (role, id) => {
  const { ok, text } = await runConformance(role, `module:${inRepository(`starters/${role}.ts`).pathname}`, {
    cases: [id],
  });
  expect(ok, text).toBe(true);
});

test('a record that was asked for is one that the command reads', async () => {
  const events = `${other.path}/run.ndjson`;
  await runConformance('sink', 'builtin:reference+releasesByTimer', { cases: ['timer-log-empty'], events });
  expect(other.finality(['report', events, '--format', 'junit']).out).toContain('<failure');
});

searchTest('the reference sink passes or skips every test of its suite, each in a run of its own', async () => {
  const bodies: ((context?: object) => Promise<void>)[] = [];
  describeConformance('sink', referenceSink(), {
    runs: 0,
    describe: (_, body) => body(),
    it: (_, body) => bodies.push(body),
  });
  const skip = vi.fn();
  for (const body of bodies) await body({ skip });
  expect(bodies.length - skip.mock.calls.length).toBeGreaterThan(250);
  expect(skip).toHaveBeenCalledWith(expect.any(String));
});
