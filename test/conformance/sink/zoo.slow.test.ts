/** Every faulty sink is caught by what its row names and by nothing that does not follow; every odd one passes. */
import { beforeAll, describe, expect, test } from 'vitest';
import { inProcessTarget } from '../../../conformance/process/targets/in-process.ts';
import type { Target } from '../../../conformance/process/targets/target.ts';
import { CASES } from '../../../conformance/roles/sink/cases/index.ts';
import { type Habit, RIGHT_HABITS, withHabit } from '../../../conformance/roles/sink/mutants/habits.ts';
import { mailSink } from '../../../conformance/roles/sink/reference/mail-sink.ts';
import { referenceSink } from '../../../conformance/roles/sink/reference/reference-sink.ts';
import { SINK } from '../../../conformance/roles/sink/role.ts';
import { runSuite, type SuiteOptions } from '../../../conformance/runner/suite.ts';
import type { ConformanceResult } from '../../../properties/results/result.ts';
import { killTablePage } from '../../../scripts/kill-table-page.ts';
import { withoutWorld } from '../capabilities.ts';
import { type CasesOf, casesOfHabits } from './cases-of-habits.ts';
import { ODD, ODD_TOGETHER } from './right-sinks.ts';
import { FOLLOWS_FROM_ANY, IMPLIED, KILL_ROWS, MAIL_ZOO, ZOO } from './zoo.ts';

/** Most of a case that is slow is waiting, all of it in real time; but what shares one folder must not meet itself. */
const JOBS = 16;
const jobsFor = (habits: readonly Habit[]): number =>
  habits.includes('livesOutsideItsFolder') ? 1 : habits.includes('keepsItsOwnTime') ? 2 * JOBS : JOBS;

const suiteOn = (...habits: readonly Habit[]): Promise<ConformanceResult> =>
  suiteOf(inProcessTarget('a sink', referenceSink(withHabit(...habits))), jobsFor(habits));

/** The same composites are presented to all of them: issued once. */
const known = new Map();

async function suiteOf(target: Target, jobs = JOBS, only?: SuiteOptions['only']): Promise<ConformanceResult> {
  let folders = 0;
  return runSuite(SINK, {
    target,
    version: 'test',
    known,
    patienceMs: 5_000,
    jobs,
    level: 'MUST',
    ...(only === undefined ? {} : { only }),
    dataDir: () => `memory-${++folders}`,
  });
}

function brokenIn({ cases }: ConformanceResult): readonly string[] {
  const found = cases.flatMap(({ failed, violated }) => [
    ...failed.map(({ clause }) => clause),
    ...violated.map(({ property }) => property),
  ]);
  return [...new Set(found)].sort();
}

function withImplied(breaks: readonly string[]): ReadonlySet<string> {
  const found = new Set<string>([...breaks, ...FOLLOWS_FROM_ANY]);
  for (const label of found) for (const more of IMPLIED[label] ?? []) found.add(more);
  return found;
}

/** For sinks with a probe (`probe.test.ts`), or that are sent lines (`transports.test.ts`). */
const ELSEWHERE = ['reserved-is-taken', 'crash-anywhere-in-a-post', 'lines-in-pieces', 'lines-that-are-no-message'];

describe('a sink that is right', () => {
  test('is seen to keep every clause that a case names, in that case', async () => {
    /** What one of them has no capability for another one has. */
    const others = ['signsWithEd25519', 'hasAProviderThatExpires', 'writesAbortWhenToldAndEmpty'] as const;
    const all = [...(await suiteOn()).cases, ...(await suiteOn(...others)).cases];
    for (const { id, clauses } of CASES.filter((each) => each.profile === undefined && !ELSEWHERE.includes(each.id))) {
      const kept = all.filter((each) => each.id === id).flatMap((each) => each.kept);
      expect(
        clauses.filter((clause) => !kept.includes(clause)),
        id,
      ).toEqual([]);
    }
  });

  /** Some of them wait more than they work. */
  test.concurrent.each(ODD)('%s: every clause that applies is kept', async (habit) => {
    const { cases, clauses } = await suiteOn(habit);
    expect(cases.filter(({ verdict }) => verdict.verdict !== 'passed' && verdict.verdict !== 'not applicable')).toEqual(
      [],
    );
    expect(clauses.filter(({ verdict }) => verdict.verdict === 'passed').length).toBeGreaterThan(44);
  });
});

describe('a sink that is right and unusual in several ways', () => {
  test.concurrent.each(ODD_TOGETHER.map((habits) => [habits.join(' and '), habits] as const))(
    '%s',
    async (_, habits) => {
      const { cases } = await suiteOn(...habits);
      expect(
        cases.filter(({ verdict }) => verdict.verdict === 'failed' || verdict.verdict === 'could not run'),
      ).toEqual([]);
      expect(cases.filter(({ verdict }) => verdict.verdict === 'passed').length).toBeGreaterThan(80);
    },
  );

  test('its own ledger hides no fault: a timer that releases is seen', async () => {
    const broken = brokenIn(await suiteOn('keepsItsOwnLedger', 'releasesByTimer'));
    expect(broken).toEqual(expect.arrayContaining(['I2', 'NO-TIMEOUT-RELEASE', 'CEF-TIM-01']));
  });
});

const kills = new Map<string, readonly string[]>();
const noteKills = (name: string, { cases }: ConformanceResult) =>
  kills.set(
    name,
    cases.filter(({ verdict }) => verdict.verdict === 'failed').map(({ id }) => id),
  );

describe('a sink that is right and can do less', () => {
  test('without world, it is judged by its own report', async () => {
    const { cases, unseen } = await suiteOf(inProcessTarget('a sink', withoutWorld()));
    const passed = cases.filter(({ verdict }) => verdict.verdict === 'passed');
    expect(cases.filter(({ verdict }) => verdict.verdict === 'failed' || verdict.verdict === 'could not run')).toEqual(
      [],
    );
    expect(passed.length).toBeGreaterThan(80);
    expect(unseen).toContain('effects but by its own report');
  });

  test('without world and without a report nothing can be judged', async () => {
    const { cases } = await suiteOf(inProcessTarget('a sink', withoutWorld('sink.effects')));
    expect(new Set(cases.map(({ verdict }) => verdict.verdict))).toEqual(new Set(['not applicable']));
  });
});

describe('a sink that cannot prepare', () => {
  test('is judged by what mitigation demands, and refused the strict profile', async () => {
    const { profile, cases, clauses } = await suiteOf(inProcessTarget('a sink', mailSink()));
    expect(profile).toBe('mitigation');
    expect(cases.filter(({ verdict }) => verdict.verdict !== 'passed')).toEqual([]);
    const kept = clauses.map(({ clause }) => clause);
    expect(kept).toEqual(
      expect.arrayContaining(['CEF-DIG-11', 'CEF-DIG-12', 'CEF-DIG-23', 'CEF-PRE-12', 'CEF-PRE-14']),
    );
  });

  test.each(MAIL_ZOO.map((each) => [each.fault, each.breaks] as const))('%s is seen', async (fault, breaks) => {
    const result = await suiteOf(inProcessTarget('a sink', mailSink(fault)));
    noteKills(`mail: ${fault}`, result);
    expect(brokenIn(result)).toEqual([...breaks]);
  });
});

describe('a sink with one fault', () => {
  let casesOf: CasesOf;
  beforeAll(async () => {
    casesOf = await casesOfHabits(known);
  });

  /** Some of them wait more than they work. */
  test.concurrent.each(ZOO.map((each) => [each.habit, each] as const))('%s', async (habit, { breaks }) => {
    const sink = inProcessTarget('a sink', referenceSink(withHabit(habit)));
    const result = await suiteOf(sink, jobsFor([habit]), casesOf(habit));
    const broken = brokenIn(result);
    noteKills(habit, result);
    expect(broken, 'what the row names').toEqual(expect.arrayContaining([...breaks]));
    expect(
      broken.filter((label) => !withImplied(breaks).has(label)),
      'what does not follow',
    ).toEqual([]);
    expect(result.cases.filter(({ verdict }) => verdict.verdict === 'could not run')).toEqual([]);
  });

  test('docs/generated/kill-table.md says which case catches which (`npm run pages:kills` writes it)', async () => {
    await expect(killTablePage(SINK, kills, KILL_ROWS)).toMatchFileSnapshot('../../../docs/generated/kill-table.md');
  });

  test('there is one for every habit that is wrong, and each has a row', () => {
    const kept = new Set<string>([...ZOO.map(({ habit }) => habit), ...ODD, ...ODD_TOGETHER.flat()]);
    expect(Object.keys(RIGHT_HABITS).filter((habit) => !kept.has(habit))).toEqual([]);
    expect(ZOO.length).toBeGreaterThanOrEqual(40);
    expect(ODD.length).toBeGreaterThanOrEqual(10);
  });
});
