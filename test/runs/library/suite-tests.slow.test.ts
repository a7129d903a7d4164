/** The tests of a suite as a runner shows them, and the one record that they leave for the gate. */
import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { HOOKS_CASES } from '../../../conformance/hooks/cases/cases.ts';
import { referenceSink } from '../../../conformance/sink/builtin.ts';
import {
  type CreateHooks,
  type DescribeOptions,
  describeConformance,
  type HookFields,
  runConformance,
} from '../../../index.ts';
import { folder } from '../../bin/folder.ts';
import { ledger, wallet } from '../../conformance/hooks/file-wallet.ts';
import { cards, cardsOn, leavesNoMark, refusesARepeat } from '../../conformance/hooks/gift-cards.ts';
import { fullTest } from '../../level.ts';
import { harmOf, pattern } from '../../sentences.ts';

const STORED = { store: true, sources: ['cards.txt'] };
const FEW = { cases: ['hooks-plain', 'hooks-overtaking', 'hooks-overtaking-restart'] };
const home = process.cwd();
let project: ReturnType<typeof folder>;

beforeEach(() => {
  project = folder();
  process.chdir(project.path);
  writeFileSync('cards.txt', 'the source');
});
afterEach(() => {
  vi.useRealTimers().unstubAllEnvs();
  process.chdir(home);
  project.remove();
});

/** The ids of the suites that a test file has, in their order, if it has two with the same title. */
const NAMESAKES = ['pay', 'stock'];

/** What vitest tells a test of its suite and of its file. Each call of `shown` stands for a new run of that file. */
function tasksOf(id: string) {
  const suites = (NAMESAKES.includes(id) ? NAMESAKES : [id]).map((each) => ({ id: each, name: 'a suite', tasks: [] }));
  const suite = suites.find((each) => each.id === id);
  return { ofSuite: { suite, file: { tasks: suites } }, ofGroup: { suite: { suite }, file: { tasks: suites } } };
}

async function shown(hooks: CreateHooks, options: Partial<DescribeOptions>, filter = /./, id = 'a', filePath?: string) {
  const tests: { readonly body: (context: object) => Promise<void>; readonly task: object }[] = [];
  const { ofSuite, ofGroup } = tasksOf(id);
  let depth = 0;
  const [failed, skipped, notes] = [[], [], []] as [Error[], string[], string[]];
  describeConformance('hooks', hooks, {
    ...options,
    describe(_, body) {
      depth++;
      body();
      depth--;
    },
    it: (name, body) => filter.test(name) && tests.push({ body, task: depth > 1 ? ofGroup : ofSuite }),
  });
  const context = {
    filePath,
    skip: (why: string) => skipped.push(why),
    diagnostic: (text: string) => notes.push(text),
  };
  for (const { body, task } of tests) await body({ ...context, task }).catch((error: Error) => failed.push(error));
  return { failed: failed.map(({ message }) => message), skipped, notes };
}

const gate = (...words: readonly string[]) => project.finality(['gate', '.finality/runs', ...words]);
const judged = (...words: readonly string[]) => gate('--policy', 'policy.json', ...words);
const report = (format: string): string => project.finality(['report', 'latest', '--format', format]).out;
const records = () => readdirSync('.finality/runs').filter((name) => name.endsWith('.ndjson'));

test('one failed case is one short failed test, which names no flag', async () => {
  const { failed } = await shown(cards(refusesARepeat), { cases: ['hooks-repeats'] });
  expect(failed).toEqual([expect.stringContaining('A repeated post(key-1) returned "refused". Expected "done".')]);
  expect(failed[0]).not.toMatch(/--\w|Profile|Not tested/);
  expect(failed[0]?.split('\n').length).toBeLessThanOrEqual(15);
});

test('a further test with the same cause points to the first', async () => {
  const { failed } = await shown(cards(leavesNoMark), FEW);
  expect(failed).toEqual([
    expect.stringContaining('Fix '),
    expect.stringMatching(/^the same cause as in the test hooks-overtaking: .*$/),
  ]);
});

test('what only the audit of hooks-plain finds keeps no other case from being judged', async () => {
  const { failed, skipped } = await shown(cards(refusesARepeat), {
    cases: ['hooks-plain', 'hooks-overtaking', 'hooks-hold-lasts'],
  });
  expect(failed[0]).toMatch(/A repeated post\(key-\d\) returned "refused"/);
  expect(skipped).not.toContain('not judged: repair hooks-plain first');
  expect(failed).toHaveLength(2);
});

const refusesEveryPost = () => ({ post: () => 'refused' });

test('if hooks-plain fails, the other tests are skipped, and the record has their cases as not judged', async () => {
  const { failed, skipped } = await shown(cards(refusesEveryPost), STORED);
  expect(failed).toEqual([expect.stringMatching(harmOf('hooks/refused-without-reason', { hook: 'post' }))]);
  expect(new Set(skipped)).toEqual(new Set(['not judged: repair hooks-plain first']));
  expect(report('text')).toContain(`1 failed, ${HOOKS_CASES.length} not judged`);
});

test('a baseline that accepts the failure of hooks-plain does not make the blocked tests green', async () => {
  const plain = { ...STORED, cases: ['hooks-plain'] };
  await shown(cards(refusesEveryPost), plain);
  gate('--write-policy', 'policy.json');
  judged('--baseline=known.json', '--update-baseline', '--reason=later', '--owner=cards', '--expires=2099-01-01');
  vi.stubEnv('FINALITY_GATE_POLICY', 'policy.json').stubEnv('FINALITY_GATE_BASELINE', 'known.json');
  const { failed, skipped } = await shown(cards(refusesEveryPost), { ...STORED, ...FEW });
  expect(skipped[0]).toMatch(/^accepted by the baseline/);
  expect(failed).toHaveLength(1);
});

test('the one test of a group is skipped if no case applies, passes if one does, and names the case that fails', async () => {
  const ofGroup = (hooks: CreateHooks) => shown(hooks, {}, /hooks-reverse:/);
  expect(await ofGroup(cards())).toMatchObject({ failed: [], skipped: [expect.stringContaining('with reverse')] });
  const reverses = (books: Map<string, string>) => ({
    reverse(fields: HookFields) {
      books.set(fields.key, 'posted');
      return cardsOn(books).lookup(fields);
    },
  });
  expect(await ofGroup(cards(reverses))).toMatchObject({ failed: [], skipped: [] });
  expect((await ofGroup(cards(() => ({ reverse: () => 'refused' })))).failed).toEqual([
    expect.stringMatching(pattern`^hooks-reverse: ${harmOf('hooks/refused-without-reason', { hook: 'reverse' })}`),
  ]);
});

test('the long skip is the last case, and each change that the fence has ignored is printed', async () => {
  const log = project.written('calls.log', '');
  const logging: CreateHooks = async (setting) => {
    const hooks = await wallet()(setting);
    return {
      ...hooks,
      post(fields) {
        writeFileSync(log, 'post');
        return hooks.post(fields);
      },
    };
  };
  const { failed, notes } = await shown(logging, { ledger, cases: ['hooks-plain', 'hooks-time', 'hooks-many-orders'] });
  expect([failed, notes.join().match(/calls\.log were ignored/g)?.length]).toEqual([[], 1]);
  const names: string[] = [];
  describeConformance('hooks', logging, { ledger, describe: (_, body) => body(), it: (name) => names.push(name) });
  expect(names.slice(-4).map((name) => name.split(':')[0])).toEqual([
    'random schedules',
    'hooks-time',
    'hooks-slow-call',
    'some case applies',
  ]);
});

test('a suite only counts the gaps that another suite of its test file has printed', async () => {
  const gapsOf = async (name: string, file: string) =>
    (
      await shown(cards(), { cases: ['hooks-plain'], name, verbose: true }, /./, name, join(project.path, file))
    ).notes.join();
  const first = await gapsOf('pay', 'a.test.ts');
  expect(await gapsOf('stock', 'a.test.ts')).toBe(
    `Not tested: ${first.split('\n').length} gaps that "pay conformance" has named.`,
  );
  expect([await gapsOf('pay', 'a.test.ts'), await gapsOf('stock', 'b.test.ts')]).toEqual([first, first]);
});

test('the code of a failed search names no file, and fails when it is pasted', async () => {
  const { failed } = await shown(cards(leavesNoMark), { searchOnly: true, runs: 8, seed: 1 });
  expect(failed.join()).not.toContain('.finality');
  const pasted = new Function(
    'describeConformance',
    'createHooks',
    'describe',
    'it',
    `return ${failed[0]?.split('\n').at(-1)}`,
  );
  const run = (hooks: CreateHooks) =>
    pasted((_: string, target: CreateHooks, options: object) => shown(target, options), hooks);
  expect((await run(cards(leavesNoMark))).failed).toEqual([expect.stringMatching(harmOf('hooks/overtaken'))]);
  expect((await run(cards())).failed).toEqual([]);
});

test('hooks and a sink run under fake timers, and a pass says what a kill has left', async () => {
  vi.useFakeTimers();
  const notes = [expect.stringContaining('state outside the instance survives a kill')];
  expect(await shown(cards(), { ...FEW, runs: 4 })).toEqual({ failed: [], skipped: [], notes });
  expect((await runConformance('sink', referenceSink(), { cases: ['alone-after-a-day'], runs: 4 })).ok).toBe(true);
});

test('a hook that waits for a fake timer is told so when its time is over', async () => {
  vi.useFakeTimers();
  const waiting = cards(() => ({ reserve: () => new Promise((resolve) => setTimeout(resolve, 1)) }));
  const { failed } = await shown(waiting, { cases: ['hooks-plain'], timeout: 1 });
  expect(failed).toEqual([
    expect.stringMatching(/`timeout` were over.*Fake timers are on/s),
    'nothing was judged: see the test hooks-plain',
  ]);
});

test('a suite leaves one record, which counts only if it is whole and its sources are unchanged', async () => {
  await shown(cards(), { ...FEW, ...STORED });
  gate('--write-policy', 'policy.json');
  expect([records().length, judged().code]).toEqual([1, 0]);
  await shown(cards(), { ...FEW, ...STORED }, /plain|some case/);
  expect(judged().code).toBe(2);
  await shown(cards(), { ...FEW, ...STORED });
  expect([records().length, judged().code]).toEqual([1, 0]);
  writeFileSync('cards.txt', 'changed');
  expect(judged().code).toBe(2);
  await shown(cards(), { cases: ['hooks-plain'], ...STORED });
  expect(judged().code).toBe(1);
});

test('a retry does not hide a failure at which the runner has stopped, and nor does an edit before a smaller run', async () => {
  await shown(cards(), { ...FEW, ...STORED });
  gate('--write-policy', 'policy.json');
  await shown(cards(leavesNoMark), { ...FEW, ...STORED }, /plain|hooks-overtaking:/);
  await shown(cards(), { ...FEW, ...STORED });
  expect(judged()).toMatchObject({
    code: 1,
    out: expect.stringContaining('hooks-overtaking is violated: HOOK-RELEASE'),
  });
  writeFileSync('cards.txt', 'changed');
  await shown(cards(), { cases: ['hooks-plain'], ...STORED });
  expect(judged().out.replace(/\s+/g, ' ')).toContain('It did not pass, and that stands');
  await shown(cards(), { ...FEW, ...STORED });
  expect([judged().code, gate('--write-policy', 'policy.json').code]).toEqual([0, 0]);
});

test('a run that is interrupted after a failure has that failure in its record', async () => {
  await shown(cards(), { ...FEW, ...STORED });
  gate('--write-policy', 'policy.json');
  const stop = new AbortController();
  const onProgress = (line: string) => line.includes('hooks-overtaking-restart') && stop.abort();
  const run = await runConformance('hooks', cards(leavesNoMark), {
    ...FEW,
    ...STORED,
    jobs: 1,
    signal: stop.signal,
    onProgress,
  });
  expect(run).toMatchObject({ interrupted: true });
  expect(judged()).toMatchObject({ code: 1, out: expect.stringMatching(/hooks-overtaking is violated.*has no end/s) });
});

test('a whole run replaces a stopped one that has the same failures', async () => {
  await shown(cards(leavesNoMark), { ...FEW, ...STORED }, /plain|hooks-overtaking:/);
  await shown(cards(leavesNoMark), { ...FEW, ...STORED });
  expect(records()).toHaveLength(1);
});

test('--write-policy says what the policy leaves out, and what the replaced one had', async () => {
  await shown(cards(), { ...FEW, ...STORED });
  await shown(cards(), { ...FEW, ...STORED, name: 'refunds' });
  gate('--write-policy', 'policy.json');
  rmSync('.finality', { recursive: true });
  await shown(cards(), { cases: ['hooks-plain'], ...STORED });
  const { err } = gate('--write-policy', 'policy.json');
  expect(err).toContain('"conformance of the hooks" leaves out all cases but hooks-plain; the random schedules');
  expect(err).toMatch(/is weaker than in the old policy: it drops \d checks: .*hooks-overtaking-restart/);
  expect(err).toContain('the entry "conformance of the refunds (hooks)" is dropped');
});

/** The books of these hooks are in memory, where the whole suite neither sees them nor can let time pass. */
const WHOLE = { ...STORED, acceptWarnings: ['books-not-seen', 'clock-not-moved:hooks'] };

fullTest('a suite that is given the baseline skips the tests of an accepted bug, and fails for any other', async () => {
  await shown(cards(leavesNoMark), WHOLE);
  gate('--write-policy', 'policy.json');
  judged('--baseline=known.json', '--update-baseline', '--reason=later', '--owner=cards', '--expires=2099-01-01');
  vi.stubEnv('FINALITY_GATE_POLICY', 'policy.json');
  expect((await shown(cards(leavesNoMark), { ...FEW, ...STORED })).failed).toHaveLength(2);
  vi.stubEnv('FINALITY_GATE_BASELINE', 'known.json');
  const { failed, skipped } = await shown(cards(leavesNoMark), WHOLE);
  expect([failed, skipped]).toEqual([[], expect.arrayContaining([expect.stringMatching(/^accepted by the baseline/)])]);
  expect(report('markdown')).toContain('| random schedules | 8 |');
  const withNewBug = cards(leavesNoMark, refusesARepeat);
  expect((await shown(withNewBug, WHOLE, /^hooks-repeats:/)).failed).toHaveLength(1);
  const onlyInTheSearch = await shown(cards(refusesARepeat), { ...WHOLE, searchOnly: true });
  expect(onlyInTheSearch.failed).toEqual([expect.stringContaining('The CI gate will refuse this run')]);
});

fullTest('a baseline accepts a bug that a case and the search find, and refuses a new one', async () => {
  const anew = (hooks: CreateHooks) => {
    rmSync('.finality', { recursive: true, force: true });
    return shown(hooks, WHOLE);
  };
  expect((await anew(cards())).skipped).toHaveLength(6);
  gate('--write-policy', 'policy.json');
  await anew(cards(leavesNoMark));
  expect(judged().out.match(/is violated/g)).toHaveLength(1);
  expect(report('markdown').match(/^(####|\| violated)/gm)).toEqual(['####', '| violated']);
  expect(JSON.parse(report('sarif')).runs[0].results).toMatchObject([{ ruleId: 'HOOK-RELEASE' }]);
  const { code, out } = judged(
    '--baseline',
    'known.json',
    '--update-baseline',
    '--reason=later',
    '--owner=cards',
    '--expires=2099-01-01',
  );
  expect(code, out).toBe(0);
  vi.stubEnv('FINALITY_GATE_BASELINE', 'known.json');
  await anew(cards(leavesNoMark));
  expect(report('markdown')).toContain('| random schedules | 8 |');
  expect(judged('--baseline', 'known.json').code).toBe(0);
  await anew(cards(leavesNoMark, refusesARepeat));
  expect(judged('--baseline', 'known.json').code).toBe(1);
});

test('one suite does not stand in for another that has the same options', async () => {
  for (const id of NAMESAKES) await shown(cards(), { ...FEW, ...STORED }, /./, id);
  gate('--write-policy', 'policy.json');
  expect(judged().code).toBe(0);
  rmSync('.finality', { recursive: true });
  await shown(cards(), { ...FEW, ...STORED }, /./, 'pay');
  expect(judged()).toMatchObject({ code: 2, out: expect.stringMatching(/^missing .*hooks conformance #2 /m) });
});

test('a baseline accepts neither another service, nor another bug in the same checks', async () => {
  const options = { cases: ['hooks-repeats'], ...STORED };
  const withBaseline = (...words: readonly string[]) => judged('--baseline', 'known.json', ...words);
  await shown(cards(refusesARepeat), options);
  gate('--write-policy', 'policy.json');
  expect(withBaseline('--update-baseline', '--reason=later', '--owner=cards', '--expires=2099-01-01').code).toBe(0);

  await shown(cards(refusesARepeat), { ...options, name: 'refunds' });
  expect(withBaseline()).toMatchObject({
    code: 1,
    out: expect.stringMatching(
      /hooks-repeats is violated \(the baseline accepts it only in the suite ".* hooks conformance"/,
    ),
  });

  rmSync('.finality', { recursive: true });
  let payments = 0;
  await shown(
    cards((books) => ({
      post: (fields: HookFields) => ({ outcome: cardsOn(books).post(fields), reference: `payment-${++payments}` }),
    })),
    options,
  );
  expect(withBaseline()).toMatchObject({ code: 1, out: expect.stringContaining('the bug "post hooks/twice"') });
});

test('a baseline accepts its bug in a case that it does not name, and no other bug there', async () => {
  const withBaseline = (...words: readonly string[]) => judged('--baseline', 'known.json', ...words);
  await shown(cards(leavesNoMark), { ...STORED, cases: ['hooks-overtaking'] });
  gate('--write-policy', 'policy.json');
  withBaseline('--update-baseline', '--reason=later', '--owner=cards', '--expires=2099-01-01');
  const cases = ['hooks-overtaking', 'hooks-overtaking-restart', 'hooks-repeats'];
  for (const [hooks, code] of [
    [cards(leavesNoMark), 0],
    [cards(leavesNoMark, refusesARepeat), 1],
  ] as const) {
    rmSync('.finality', { recursive: true });
    await shown(hooks, { ...STORED, cases });
    expect(withBaseline()).toMatchObject({ code });
  }
});

test('a policy notices a suite that has lost its ledger and its invariant', async () => {
  const options = { ...STORED, cases: ['hooks-plain'] };
  await shown(wallet(), { ...options, ledger, always: () => true });
  gate('--write-policy', 'policy.json');
  rmSync('.finality', { recursive: true });
  const { notes } = await shown(wallet(), options);
  expect(notes.join()).toMatch(/Not tested: the balances, so a double debit would pass: give a `ledger`/);
  expect(judged()).toMatchObject({ code: 1, out: expect.stringMatching(/without\s+ledger,\s+always/) });
});
