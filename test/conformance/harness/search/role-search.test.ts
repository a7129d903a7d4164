/** The search of a role, on a toy: a payer that pays each amount of a list, and tries again after a fault. */
import { expect, test } from 'vitest';
import * as z from 'zod';
import { inProcessTarget } from '../../../../conformance/harness/process/targets/in-process.ts';
import { type CaseRow, defineRole, type Role } from '../../../../conformance/harness/role.ts';
import { resultOfShards } from '../../../../conformance/harness/runner/merge-shards.ts';
import { SEARCH_DEFAULTS } from '../../../../conformance/harness/runner/search-record.ts';
import { runSuite, type SuiteOptions } from '../../../../conformance/harness/runner/suite.ts';
import { Injector } from '../../../../conformance/harness/search/injector.ts';
import { readSchedule, savedSchedules } from '../../../../conformance/harness/search/saved.ts';
import { NotJudged } from '../../../../conformance/io/could-not-run.ts';
import { refused } from '../../../../model/input.ts';
import type { ConformanceResult } from '../../../../properties/results/result.ts';
import { exitCode } from '../../../../runs/exit-code.ts';
import { EmptyTrial } from '../empty-trial.ts';

interface ToyCase extends CaseRow {
  readonly amounts: readonly number[];
  readonly injector: Injector<string>;
}

interface Toy {
  /** Whether it pays twice, given the faults that one payment met. */
  readonly isWrong?: (faults: string, amount: number, trial: EmptyTrial) => boolean;
  readonly mayBeLate?: boolean;
  readonly makesNoCall?: boolean;
  readonly whyNot?: string;
  readonly began?: (trial: EmptyTrial) => Promise<void> | void;
}

const ROW = { id: 'plain', title: 'payments', clauses: ['ONCE'], hint: 'keep the key' };

const toy = ({ isWrong, mayBeLate, makesNoCall, whyNot, began }: Toy = {}): Role =>
  defineRole({
    name: 'toy',
    suite: '1',
    cases: [{ ...ROW, amounts: [7], injector: new Injector<string>([]) }],
    requirements: { id: 'none' },
    rules: { ONCE: 'It pays once.' },
    published: { methods: {} },
    factory: 'createToy',
    builtin: () => refused('', 'there is none', 'name another target'),
    starters: {},
    open: (options) => new EmptyTrial(options),
    notApplicable: () => null,
    doctor: async () => {},
    async run({ amounts, injector }: ToyCase, trial) {
      await began?.(trial);
      for (const amount of amounts) {
        const met: string[] = [];
        const menu = makesNoCall === true ? [] : ['lost', 'busy', 'kill'];
        for (let fault = injector.at(`pay ${amount}`, menu); fault; fault = injector.at(`pay ${amount}`, menu))
          met.push(fault);
        trial.check({
          clause: 'ONCE',
          ok: isWrong?.(met.join(' '), amount, trial) !== true,
          saw: 'paid twice',
          mayBeLate,
        });
      }
    },
    generator: {
      scenario: z.array(z.int()).max(30),
      faults: { lost: { text: 'the reply was lost' }, busy: { text: 'busy' }, kill: { text: 'killed', kills: true } },
      defaultRuns: () => 120,
      whyNot: () => whyNot ?? null,
      baseScenarios: () => [[1], [1, 2]],
      draw: (dice) => Array.from({ length: dice.int(1, 12) }, () => dice.magnitude(1, 10_000)),
      smaller: (amounts: number[]) =>
        amounts.map((_, index) => amounts.toSpliced(index, 1)).filter((each) => each.length),
      caseOf: (amounts, injector) => ({ ...ROW, amounts, injector }),
    },
  });

const run = (role: Role, options: Partial<SuiteOptions> = {}): Promise<ConformanceResult> =>
  runSuite(role, {
    target: inProcessTarget('a toy', async () => ({ handle: async () => ({}) })),
    version: 'test',
    responseTimeoutMs: 1_000,
    dataDir: () => '',
    level: 'MUST',
    search: {},
    ...options,
  });

const codeOf = (result: ConformanceResult) => exitCode({ kind: 'conformance', result });

function journalOf(units = new Map<string, unknown>()) {
  const keep = (key: string, value: unknown) => void units.set(key, JSON.parse(JSON.stringify(value)));
  return { recalled: (key: string) => units.get(key), keep };
}

const FORGETS: Toy = { isWrong: (faults) => faults.includes('lost kill') };

test('a right program gets the default number of schedules: singles, pairs, triples and drawn ones', async () => {
  const result = await run(toy());
  expect(codeOf(result)).toBe(0);
  expect(result.random).toMatchObject({ runs: 120, requested: 120, found: [], stuck: null });
  expect(Math.min(...(result.random?.byFaults ?? []).slice(1, 4))).toBeGreaterThanOrEqual(10);
  expect(result.random?.drawn).toBeGreaterThan(40);
  expect((await run(toy(), { search: { depth: 4 } })).random?.runs).toBe(240);
  expect((await run(toy(), { search: { runs: 7 }, only: [] })).random?.runs).toBe(7);
});

test('a failure that needs a fault, a kill and an odd amount is shrunk to these, saved, and replayed', async () => {
  const role = toy({ isWrong: (faults, amount) => faults.includes('lost kill') && amount > 100 });
  const result = await run(role, { search: { runs: 1_000, mostFailures: 1 } });
  const [found] = result.random?.found ?? [];
  expect(found).toMatchObject({ label: 'ONCE', isReproduced: true, scenario: [expect.any(Number)] });
  expect(found?.faults?.map(({ fault }) => fault)).toEqual(['lost', 'kill']);
  expect(found?.case).toMatchObject({ id: found?.id, verdict: { verdict: 'failed' }, timeline: { clock: 'ms' } });
  expect(result.clauses).toMatchObject([{ clause: 'ONCE', verdict: { verdict: 'failed' } }]);
  const saved = readSchedule({ name: 'toy', generator: role.generator as never }, savedSchedules(result)[0]?.schedule);
  const replay = { only: [], search: { runs: 0, corpus: saved.ok ? [saved.value] : [] } };
  expect((await run(role, replay)).random?.found).toMatchObject([{ id: found?.id, run: null }]);
  expect(codeOf(await run(toy(), replay))).toBe(0);
  expect(codeOf(await run(toy({ makesNoCall: true }), replay))).toBe(2);
});

test.each([{}, FORGETS])('jobs, shards and a resumed run give the result of one plain run', async (design) => {
  const whole = await run(toy(design), { jobs: 1 });
  expect(await run(toy(design), { jobs: 5 })).toEqual(whole);
  const merged = journalOf();
  for (const index of [1, 2, 3])
    await run(toy(design), { part: { index, of: 3 }, journal: { recalled: () => undefined, keep: merged.keep } });
  const plan = { ...SEARCH_DEFAULTS, corpus: [], role: 'toy', target: 'a toy', digest: null, suite: '1' };
  const asked = { ...plan, level: 'MUST', only: null, probe: null } as const;
  expect(resultOfShards(toy(design), asked, merged)).toEqual({ result: whole });
  const journal = journalOf();
  await run(toy(design), { journal, part: { index: 1, of: 2 } });
  expect(resultOfShards(toy(design), asked, journal)).toEqual({ missing: expect.stringContaining('from number 6') });
  await run(toy(design), { journal });
  const began = () => expect.unreachable('nothing is played twice');
  expect(await run(toy({ ...design, began }), { journal })).toEqual(whole);
});

test('a check that holds with more time blames nothing', async () => {
  const result = await run(
    toy({ mayBeLate: true, isWrong: (faults, _, { timeoutFactor }) => faults !== '' && timeoutFactor === 1 }),
  );
  expect(codeOf(result)).toBe(0);
  expect(result.oddities.join()).toContain('did not with more time');
});

test('the search ends once enough schedules have failed', async () => {
  const { random } = await run(toy({ isWrong: (faults) => faults !== '' }));
  expect(random?.runs).toBeLessThan(20);
  expect(random?.found).toMatchObject([{ schedules: 6, faults: [expect.anything()] }]);
});

test('a default search that finds only what a case has found is no violation of its own', async () => {
  const role = toy({ isWrong: () => true });
  expect((await run(role, { search: { isDefault: true } })).random?.found).toMatchObject([{ isKnown: true }]);
  expect((await run(role)).random?.found[0]).not.toHaveProperty('isKnown');
});

const notJudged = () => {
  throw new NotJudged('it cannot be seen');
};

test.each<[string, Toy, Partial<SuiteOptions>]>([
  ['no fault was injected', { makesNoCall: true }, {}],
  ['no schedule was begun in time', {}, { search: { runs: 50 }, isOutOfTime: () => true }],
  ['it has no clock', { whyNot: 'it has no clock' }, {}],
  ['had no verdict: it cannot be seen', { began: notJudged }, { only: [] }],
  ['the run was interrupted', {}, { only: [], signal: AbortSignal.abort('the run was interrupted') }],
])('a search is not judged: %s', async (why, design, options) => {
  const result = await run(toy(design), options);
  expect(result.random?.stuck).toEqual({ fault: 'limit', why: expect.stringContaining(why) });
  expect(codeOf(result)).toBe(2);
});

test('a default search that does not apply is left out, and the result says so', async () => {
  const result = await run(toy({ whyNot: 'it has no clock' }), { search: { isDefault: true } });
  expect(result).toMatchObject({ random: null, unseen: ['generated schedules: it has no clock'] });
});

test('a time budget raises the default number of schedules, and never lowers it', async () => {
  let asked = 0;
  expect((await run(toy(), { isOutOfTime: () => true })).random?.runs).toBe(120);
  expect((await run(toy(), { isOutOfTime: () => ++asked > 5 })).random?.runs).toBe(150);
});

test('a process that schedules hand on is ended once, and serves no confirmation', async () => {
  let [started, ended] = [0, 0];
  class Process {
    readonly number = ++started;
    end = async () => void ended++;
  }
  const began = ({ options: { reuse } }: EmptyTrial) => reuse?.leave(reuse.take(Process) ?? new Process());
  const isWrong: Toy['isWrong'] = (faults, _, { options }) => faults === 'kill' && options.reuse !== undefined;
  const { random } = await run(toy({ began, isWrong }));
  expect(random?.found).toMatchObject([{ isReproduced: false }]);
  expect(started).toBeLessThanOrEqual(4);
  expect(ended).toBe(started);
});
