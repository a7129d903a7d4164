/** The short run of hooks as a user meets it: in the library, in a test runner, in the command, and before the CI gate. */
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { type DescribeOptions, describeConformance, runConformance } from '../../../index.ts';
import {
  type Baseline,
  decideGate,
  EMPTY_BASELINE,
  policyOf,
  policySchema,
  type RunRecord,
  updatedBaseline,
} from '../../../reports/index.ts';
import { placedChecksOf } from '../../../reports/policy/baseline.ts';
import type { Policy } from '../../../reports/policy/policy.ts';
import { pathInPackage } from '../../../runs/inputs/examples.ts';
import type { ConformanceOptions } from '../../../runs/library/conformance-plan.ts';
import type { TaskNode } from '../../../runs/library/suite-name.ts';
import { folder } from '../../bin/folder.ts';
import { fullTest, IS_FULL } from '../../level.ts';
import { memoryWallet } from './memory-wallet.mjs';

const { path, finality, written, remove } = folder();
const before = process.cwd();
beforeAll(() => process.chdir(path));
beforeEach(() => rmSync('.finality', { recursive: true, force: true }));
afterAll(() => {
  process.chdir(before);
  remove();
});

const SHORT = { cases: ['short'] };
/** The wallet keeps its books in memory, where no clock of the test reaches them. */
const acceptWarnings = ['clock-not-moved:hooks'];
const GAP = 'what the short run leaves out';
const STORED = 'test/released/a1b72475/stored';

async function run(options: ConformanceOptions, bug?: 'no-mark') {
  const { createHooks, ledger } = memoryWallet(bug);
  const outcome = await runConformance('hooks', createHooks, { ledger, acceptWarnings, ...options });
  return { ...outcome, record: outcome.record ?? expect.unreachable('a run without shards has a record') };
}

/** Runs the tests of a suite whose names match, as a test runner would. */
async function inRunner(options: Partial<DescribeOptions>, filter = /./) {
  const { createHooks, ledger } = memoryWallet();
  const tests = new Map<string, (context: object) => Promise<void>>();
  const it = (name: string, body: () => Promise<void>) => tests.set(name, body);
  describeConformance('hooks', createHooks, { ledger, acceptWarnings, ...options, describe: (_, body) => body(), it });
  const [notes, skips] = [[] as string[], new Map<string, string>()];
  /** vitest's tree of suites, by which each call here has the name of the first suite of its title. */
  const suite: TaskNode = { id: options.name ?? 'hooks', name: 'hooks conformance', tasks: [] };
  const file = { id: 'file', name: 'hooks.test.ts', filepath: join(path, 'hooks.test.ts'), tasks: [suite] };
  for (const [name, body] of [...tests].filter(([name]) => filter.test(name)))
    await body({
      task: { suite, file },
      diagnostic: (text: string) => notes.push(text),
      skip: (why: string) => skips.set(name.split(':')[0] ?? '', why),
    });
  return { names: [...tests.keys()], notes: notes.join('\n'), skips };
}

const storedRecords = () => readdirSync('.finality/runs').filter((name) => name.endsWith('.events.ndjson'));

describe('the word `short`', () => {
  test('selects the cases for these hooks, and no generated schedule', async () => {
    const { ok, result, text } = await run(SHORT);
    const ids = result.cases.map(({ id }) => id);
    expect(ok, text).toBe(true);
    expect(ids).toEqual(expect.arrayContaining(['hooks-plain', 'hooks-balance']));
    expect(ids.filter((id) => /meets-faults|statements|many-orders/.test(id))).toEqual([]);
    expect(result).toMatchObject({ isShortRun: true, random: null });
    expect(text).toMatch(new RegExp(`Not tested +${GAP}.*held: .*; only the short run$`, 's'));
  });

  test('fails wrong hooks', async () => {
    const { exitCode, text } = await run(SHORT, 'no-mark');
    expect(exitCode, text).toBe(1);
  });

  test('may stand beside the id of a further case', async () => {
    const { result } = await run({ cases: ['short', 'hooks-many-orders'] });
    expect(result.cases.map(({ id }) => id)).toEqual(expect.arrayContaining(['hooks-balance', 'hooks-many-orders']));
    expect(result.unseen[0]).not.toContain('many orders');
  });

  test('is refused for another role, and outside of a list', async () => {
    const refusal = 'the role sink has no short run, which only hooks have';
    const runner = { describe: () => {}, it: () => {} };
    await expect(runConformance('sink', 'builtin:reference', SHORT)).rejects.toThrow(refusal);
    expect(() => describeConformance('sink', 'builtin:reference', { ...runner, ...SHORT })).toThrow(refusal);
    expect(finality(['test', 'sink', 'builtin:reference', '--case', 'short'])).toMatchObject({
      code: 64,
      err: expect.stringContaining(refusal),
    });
    // @ts-expect-error: a program in JavaScript can pass a string.
    await expect(run({ cases: 'short' })).rejects.toThrow("write cases: ['short']");
  });
});

describe('in a test runner', () => {
  test('each suite of a file says that it was the short run', async () => {
    for (const name of ['cards', 'wallet']) {
      const { names, notes } = await inRunner({ ...SHORT, name });
      expect(names.at(-1)).toBe('some case of the short run applies');
      expect(notes).toContain(`Not tested: ${GAP}`);
    }
  });

  test('a test that is selected alone starts the hooks, since only they show whether its case applies', async () => {
    const { skips } = await inRunner(SHORT, /meets-silence/);
    expect([...skips.values()]).toEqual([expect.stringMatching(/^only for hooks that call a `provider`/)]);
  });

  fullTest('the record has the cases that the library runs', async () => {
    const { skips } = await inRunner({ ...SHORT, events: 'suite.events.ndjson' });
    const { checks } = JSON.parse(finality(['report', 'suite.events.ndjson', '--format', 'json']).out);
    const namesIn = (all: RunRecord['checks']) => all.map(({ name }) => name).toSorted();
    expect(namesIn(checks)).toEqual(namesIn((await run(SHORT)).record.checks));
    expect([...skips.values()]).toContain('the short run of this target leaves the case out');
  });

  fullTest(
    'a whole run removes the record of a short run that was filtered, and keeps that of one that has ended',
    async () => {
      await inRunner({ ...SHORT, store: true }, /^hooks-plain/);
      const [filtered] = storedRecords();
      await inRunner({ cases: ['short', 'hooks-repeats'], store: true });
      await inRunner({ runs: 0, store: true });
      expect(storedRecords()).toHaveLength(2);
      expect(storedRecords()).not.toContain(filtered);
    },
  );
});

if (IS_FULL)
  describe('the command, with an effects file', () => {
    const hooks = `node ${pathInPackage('test/conformance/hooks/programs/over-stdio.mjs')} ${join(path, 'cards.mjs')}`;
    const file = {
      format: 'composite-finality/effects',
      version: 3,
      acceptWarnings: ['books-not-seen'],
      services: { hooks: { run: `stdio:${hooks}` } },
    };
    const command = ['test', 'sink', 'hooks:cards.effects.json', '--case', 'short'];
    /** The gift cards of a release, with the async hooks and the names that `over-stdio.mjs` expects. */
    const cards = `import { createHooks as createCards } from '${pathToFileURL(pathInPackage(`${STORED}/documents/cards.mjs`))}';
    export function createHooks() {
      const { lookUp, ...others } = createCards({ dataDir: process.env.FINALITY_DATA_DIR });
      const byKey = ([name, hook]) => [name, async ({ key }) => hook({ reservationId: key })];
      return Object.fromEntries(Object.entries({ ...others, lookup: lookUp }).map(byKey));
    }`;
    beforeAll(() => {
      written('cards.mjs', cards);
      written('cards.effects.json', JSON.stringify(file));
    });

    test('says in every format that it was the short run, also after its shards were merged', () => {
      for (const part of ['1', '2'])
        finality([...command, '--shard', `${part}/2`, '--events', `${part}.events.ndjson`]);
      const merged = finality(['runs', 'merge', '1.events.ndjson', '2.events.ndjson']);
      expect(merged, merged.err).toMatchObject({ code: 0, out: expect.stringMatching(/held: .*; only the short run/) });
      const marks = {
        text: /held: .*; only the short run/,
        markdown: /^### .*; only the short run$/m,
        html: /<h1>.*This was only the short run\.<\/h1>/,
        junit: /<testsuite name="cases \(the short run\)"/,
        annotations: /::notice .*; only the short run/,
        json: /"name": "selection",\s+"value": "the short run"/,
      };
      for (const [format, mark] of Object.entries(marks))
        expect(finality(['report', 'latest', '--format', format]).out, format).toMatch(mark);
    });
  });

describe('the CI gate', () => {
  let whole: RunRecord;
  let short: RunRecord;
  beforeAll(async () => {
    whole = (await run({})).record;
    short = (await run(SHORT)).record;
  }, 120_000);

  const current = (record: RunRecord) => ({ path: 'the record', record, changed: [] as string[], absent: [] });
  const outdated = (record: RunRecord) => ({ ...current(record), changed: ['hooks.ts'] });
  const answerTo = (policy: Policy, runs: readonly ReturnType<typeof current>[], baseline = EMPTY_BASELINE) =>
    decideGate(policy, baseline, runs, '2027-01-01').answer;

  const accepting = (entries: readonly { name: string; kind: string; effort?: object }[]): Policy => {
    const evidence = entries.map((entry) => ({
      ...entry,
      effort: { ...entry.effort, acceptedWarnings: acceptWarnings },
    }));
    return policySchema.parse({ ...stored, evidence });
  };
  /** The release has written this policy from the whole suite on the same hooks. */
  const stored = JSON.parse(readFileSync(pathInPackage(`${STORED}/policy-whole-hooks.json`), 'utf8'));
  const ofRelease = (): Policy => accepting(stored.evidence);
  const withoutDemands = (): Policy => accepting([{ name: 'hooks', kind: 'conformance' }]);

  test.each([
    ['this release', () => policyOf([whole])],
    ['an earlier release', ofRelease],
    ['a user who lists no check', withoutDemands],
  ])('counts only the whole run for a policy of %s', (_, policy) => {
    expect(decideGate(policy(), EMPTY_BASELINE, [current(short)], '2027-01-01')).toMatchObject({
      answer: 'missing',
      reasons: expect.arrayContaining([
        expect.objectContaining({ why: 'the record is only the short run: run the whole suite' }),
      ]),
    });
    expect(answerTo(policy(), [outdated(whole), current(short)])).toBe('missing');
    expect(answerTo(policy(), [current(short), current(whole)])).toBe('yes');
    expect(answerTo(policy(), [outdated(short), current(whole)])).toBe('yes');
  });

  test('writes the same policy with and without a short run beside the whole one', () => {
    expect(policyOf([short, whole])).toEqual(policyOf([whole]));
  });

  test('counts either run for a policy that was written from the short run', () => {
    const policy = policyOf([short]);
    expect(policy.evidence[0]?.facts.selection).toBe('the short run');
    for (const record of [short, whole]) expect(answerTo(policy, [current(record)])).toBe('yes');
  });

  test('holds the failure of a short run against the same code, and not against repaired code', async () => {
    const failed = (await run(SHORT, 'no-mark')).record;
    expect(answerTo(policyOf([whole]), [current(failed), current(whole)])).toBe('no');
    expect(answerTo(policyOf([whole]), [outdated(failed), current(whole)])).toBe('yes');
  });

  fullTest('does not let a short run take back a failure of the whole run', async () => {
    const failed = (await run({}, 'no-mark')).record;
    expect(answerTo(policyOf([short]), [outdated(failed), current(short)])).toBe('missing');
  });

  test('keeps the known failures that only the whole suite shows', () => {
    const words = { reason: 'a lease is not fenced', owner: 'payments', expires: '2027-06-30' };
    const subject = short.checks[0]?.subject ?? '';
    const accepted = [
      { suite: 'cases', subject, check: 'hooks-slow-call', ...words },
      { suite: 'clauses', subject, check: 'HOOK-POST', ...words },
    ];
    const baseline: Baseline = { ...EMPTY_BASELINE, accepted };
    expect(answerTo(policyOf([short]), [current(short)], baseline)).toBe('yes');
    expect(updatedBaseline(baseline, placedChecksOf([short]), words)).toEqual(baseline);
    expect(answerTo(policyOf([short]), [current(whole)], baseline)).toBe('no');
  });
});
