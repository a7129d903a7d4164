import { describe, expect, test } from 'vitest';
import type { Check } from '../../../reports/check.ts';
import { conclusionOf } from '../../../reports/checks.ts';
import { placedChecksOf } from '../../../reports/policy/baseline.ts';
import {
  type Baseline,
  baselineSchema,
  type ChangesSinceRun,
  decideGate,
  EMPTY_BASELINE,
  type InspectedRun,
  policyOf,
  policySchema,
  updatedBaseline,
} from '../../../reports/policy/index.ts';
import type { Job, RunRecord } from '../../../reports/run/index.ts';

const check = (name: string, verdict: Check['verdict'] = 'held', required = true): Check => ({
  suite: 'clauses',
  subject: 'my-sink',
  name,
  required,
  verdict,
  why: 'because',
  shows: [],
});
const run = (checks: readonly Check[], facts: Readonly<Record<string, string | number>> = {}): RunRecord => ({
  header: {
    kind: 'conformance',
    release: '0.1.0',
    job: null,
    artifact: 'sink.py',
    files: [],
    build: 'files',
    plan: {},
    shard: null,
  },
  units: [],
  about: Object.entries({ target: 'stdio:sink', suite: '0.9', 'random schedules': 100, ...facts }).map(
    ([name, value]) => ({ name, value }),
  ),
  checks,
  end: { conclusion: conclusionOf(checks), exitCode: 0 },
});

const GOOD = run([check('CEF-TIM-06'), check('CEF-TIM-07'), check('CEF-X', 'violated', false)]);
const POLICY = policyOf([GOOD]);
const TODAY = '2027-01-31';
const given = (record: RunRecord, since: Partial<ChangesSinceRun> = {}): InspectedRun => ({
  path: 'a.ndjson',
  record,
  changed: [],
  absent: [],
  ...since,
});
const answer = (record: RunRecord | null, baseline: Baseline = EMPTY_BASELINE) => {
  const { answer: whole, reasons } = decideGate(POLICY, baseline, record === null ? [] : [given(record)], TODAY);
  return [
    whole,
    reasons
      .filter((each) => each.answer !== 'yes')
      .map(({ why }) => why)
      .join('; '),
  ] as const;
};

const accepted = { suite: 'clauses', subject: 'my-sink', check: 'CEF-TIM-06', reason: 'the bank', owner: 'me' };
const baseline = (expires: string): Baseline => ({ ...EMPTY_BASELINE, accepted: [{ ...accepted, expires }] });
const BAD = run([check('CEF-TIM-06', 'violated'), check('CEF-TIM-07')]);

describe('a gate', () => {
  test('says yes to the runs that its policy was made from', () => {
    expect(answer(GOOD)).toEqual(['yes', '']);
  });

  const withRules = (record: RunRecord, fails: boolean, ...accepted: string[]): RunRecord => ({
    ...record,
    header: { ...record.header, plan: { ...Object(record.header.plan), warningRules: { fails, accepted } } },
  });

  test('accepts only the warnings that its policy lists, and none without a list', () => {
    const accepting = withRules(GOOD, true, 'books-not-seen');
    expect(answer(accepting)).toEqual(['no', expect.stringContaining('the policy does not: books-not-seen')]);
    expect(decideGate(policyOf([accepting]), EMPTY_BASELINE, [given(accepting)], TODAY).answer).toBe('yes');
  });

  test('never counts a run that warnings do not fail, even under the policy that was written from it', () => {
    const firstLook = withRules(GOOD, false);
    expect(decideGate(policyOf([firstLook]), EMPTY_BASELINE, [given(firstLook)], TODAY).reasons).toMatchObject([
      { answer: 'missing', why: expect.stringContaining('failOnWarnings: false') },
    ]);
  });

  test('reads a stored policy that limits the warnings, or demands that they fail a run', () => {
    const entry = { ...POLICY.evidence[0], maxWarnings: 0, effort: { with: ['--fail-on-warnings'] } };
    const stored = policySchema.parse({ ...POLICY, evidence: [entry] });
    expect(decideGate(stored, EMPTY_BASELINE, [given(withRules(GOOD, true))], TODAY).answer).toBe('yes');
  });

  test('takes a killed run for the one that it asks for, although its plan names no level', () => {
    const policy = policyOf([run(GOOD.checks, { role: 'effects', requirements: 'effects/1', level: 'MUST' })]);
    const header = { ...GOOD.header, plan: { role: 'effects', target: 'stdio:sink' } };
    const { reasons } = decideGate(policy, EMPTY_BASELINE, [given({ ...GOOD, header, about: [], end: null })], TODAY);
    expect(reasons).toMatchObject([{ about: policy.evidence[0]?.name, why: expect.stringContaining('it was killed') }]);
  });

  test.each([
    ['no run', null, 'missing', 'no run of kind conformance'],
    ['a run of another target', run(GOOD.checks, { target: 'stdio:other' }), 'missing', 'no run of kind'],
    [
      'a moved target',
      run(GOOD.checks, { target: 'stdio:pay/sink' }),
      'missing',
      'has target stdio:pay/sink. If that is the same test, write the policy again',
    ],
    ['a violation in a run that never ended', { ...BAD, end: null }, 'no', 'CEF-TIM-06 is violated'],
    ['a run that never ended', { ...GOOD, end: null }, 'missing', 'it was killed'],
    ['one shard', { ...GOOD, end: { conclusion: 'part', exitCode: 0 } }, 'missing', 'merge it'],
    ['an older suite', run(GOOD.checks, { suite: '0.8' }), 'no', 'suite is 0.8, and must be at least 0.9'],
    ['fewer random schedules', run(GOOD.checks, { 'random schedules': 99 }), 'no', 'at least 100'],
    ['a check that is gone', run([check('CEF-TIM-06')]), 'no', 'CEF-TIM-07'],
    [
      'a check that is no longer required',
      run([check('CEF-TIM-06'), check('CEF-TIM-07', 'held', false)]),
      'no',
      'CEF-TIM-07',
    ],
    ['a violation', BAD, 'no', 'CEF-TIM-06 is violated'],
    [
      'a record whose violation was made to hold by hand',
      { ...GOOD, end: { conclusion: 'violated', exitCode: 1 } },
      'missing',
      'its end says violated, but its checks give held',
    ],
    ['what was not judged', run([check('CEF-TIM-06', 'not judged'), check('CEF-TIM-07')]), 'missing', 'was not judged'],
  ] as const)('says no to %s', (_, record, expected, why) => {
    const [whole, reasons] = answer(record);
    expect(whole).toBe(expected);
    expect(reasons).toContain(why);
  });

  test('says yes to a newer suite, part by part and not as text', () => {
    expect(answer(run(GOOD.checks, { suite: '0.10' }))).toEqual(['yes', '']);
  });

  test('takes a least value that is no version for nothing but itself', () => {
    for (const suite of [' ', '-1', 'new']) {
      const policy = { ...POLICY, evidence: POLICY.evidence.map((each) => ({ ...each, atLeast: { suite } })) };
      expect(decideGate(policy, EMPTY_BASELINE, [given(GOOD)], TODAY).answer, suite).toBe('no');
    }
  });

  test('excuses a violation that the baseline accepts, until its last day has passed', () => {
    expect(answer(BAD, baseline(TODAY))[0]).toBe('yes');
    expect(answer(BAD, baseline('2027-01-30'))[1]).toContain('accepted only until 2027-01-30');
  });

  test('says so where a sink has another name than the one that is excused', () => {
    const renamed = run([{ ...check('CEF-TIM-06', 'violated'), subject: 'my-new-sink' }, check('CEF-TIM-07')]);
    const [whole, reasons] = answer(renamed, baseline('2028-01-01'));
    expect([whole, reasons]).toEqual([
      'no',
      expect.stringContaining('by my-new-sink (the baseline accepts it only of my-sink)'),
    ]);
  });

  test('can make a policy of a target that never answered, which a run that holds then meets', () => {
    const silent = run([check('CEF-TIM-06', 'not judged')], { profile: '' });
    const policy = policySchema.parse(policyOf([silent]));
    const holds = given(run([check('CEF-TIM-06')], { profile: 'strict' }));
    expect(decideGate(policy, EMPTY_BASELINE, [holds], TODAY).answer).toBe('yes');
  });

  test('wants an excuse taken out that nobody needs any more', () => {
    expect(answer(GOOD, baseline('2028-01-01'))[1]).toContain('CEF-TIM-06 holds again');
    const renamed = run([check('CEF-TIM-07'), check('CEF-TIM-99')]);
    expect(answer(renamed, baseline('2028-01-01'))[1]).toContain('no such check');
  });

  test('keeps an excuse whose check holds or is absent in a run that has no end', () => {
    const excuses = baseline('2028-01-01');
    for (const checks of [[check('CEF-TIM-06')], [check('CEF-TIM-07')]]) {
      const filtered = { ...run(checks), end: null };
      expect(answer(filtered, excuses)).toEqual(['missing', expect.stringContaining('must run all its tests')]);
      const words = { reason: '', owner: '', expires: TODAY };
      expect(updatedBaseline(excuses, placedChecksOf([filtered]), words)).toEqual(excuses);
    }
  });

  test('never takes a baseline for what was not judged', () => {
    const stuck = run([check('CEF-TIM-06', 'not exercised'), check('CEF-TIM-07')]);
    expect(answer(stuck, baseline('2028-01-01'))[0]).toBe('missing');
  });

  test('takes a run of something that has changed since for none, and forgets it once that was run again', () => {
    const old = given(BAD, { changed: ['sink.py'] });
    const said = (...runs: readonly InspectedRun[]) => decideGate(POLICY, EMPTY_BASELINE, runs, TODAY);
    expect(said(given(GOOD, { changed: ['sink.py'] }))).toMatchObject({
      answer: 'missing',
      reasons: [{ why: expect.stringContaining('sink.py has changed since a.ndjson: run it again') }],
    });
    expect(said(old, given(GOOD)).answer).toBe('yes');
    const unasked = given(run(GOOD.checks, { target: 'stdio:other' }), { changed: ['other.py'] });
    expect(said(unasked, given(GOOD)).answer).toBe('missing');
    expect(said(unasked, given(GOOD), { ...unasked, changed: [] }).answer).toBe('yes');
  });

  test('says which files were not there to be compared, and holds nothing against the run', () => {
    const { answer: whole, reasons } = decideGate(
      POLICY,
      EMPTY_BASELINE,
      [given(GOOD, { absent: ['sink.jar'] })],
      TODAY,
    );
    expect([whole, reasons[0]?.why]).toEqual(['yes', expect.stringContaining('not here to be compared: sink.jar')]);
  });

  test('takes no run of another job for evidence, and forgets none of its violations', () => {
    const [today, yesterday] = ['today', 'yesterday'].map((name) => ({ pipeline: name, name }));
    const said = (record: RunRecord, of: Job | undefined, now: Job | undefined) =>
      decideGate(
        POLICY,
        EMPTY_BASELINE,
        [given({ ...record, header: { ...record.header, job: of ?? null } })],
        TODAY,
        now ?? null,
      ).answer;
    expect([said(GOOD, today, today), said(GOOD, yesterday, today), said(GOOD, undefined, today)]).toEqual([
      'yes',
      'missing',
      'missing',
    ]);
    expect(said(GOOD, yesterday, undefined), 'a person looks at the records of a job').toBe('yes');
    expect(said(BAD, yesterday, today)).toBe('no');
  });

  test.each([
    ['unknown', '--sources'],
    ['changed', 'changed while'],
  ] as const)('wants to know which build was tested: %s is none', (build, why) => {
    const of = (record: RunRecord): RunRecord => ({ ...record, header: { ...record.header, build } });
    const [whole, reasons] = answer(of(GOOD));
    expect([whole, reasons]).toEqual(['missing', expect.stringContaining(why)]);
    expect(answer(of(BAD))[0]).toBe('no');
    const [elsewhere] = decideGate(POLICY, EMPTY_BASELINE, [given(of(GOOD))], TODAY, {
      pipeline: 'b',
      name: 'b',
    }).reasons;
    expect(elsewhere?.why).toContain('run it in this job');
    const both = [given(of(GOOD)), given(GOOD)];
    expect(decideGate(POLICY, EMPTY_BASELINE, both, TODAY).answer, 'one that says it is enough').toBe('yes');
  });

  test('says of a replay that it stands for no run', () => {
    const header = { ...GOOD.header, build: 'unknown', plan: { role: 'effects', only: [] } } as const;
    expect(answer({ ...GOOD, header })).toEqual(['missing', expect.stringContaining('is only a replay')]);
  });

  test('lists the violations of a run that it sets aside under the evidence that the run was meant for', () => {
    const bad = run([check('CEF-TIM-06', 'violated')]);
    const aside = given({ ...bad, header: { ...bad.header, build: 'changed' } });
    const { reasons } = decideGate(POLICY, EMPTY_BASELINE, [aside], TODAY);
    expect(reasons.map(({ about, answer }) => [about, answer])).toEqual(
      ['missing', 'no'].map((answer) => [POLICY.evidence[0]?.name, answer]),
    );
  });

  test('counts a trace from standard input only in the job that it came in', () => {
    const job = { pipeline: 'today', name: 'today' };
    const header = { ...GOOD.header, kind: 'trace', build: 'unknown', job } as const;
    const trace = { ...GOOD, header, about: [{ name: 'trace', value: 'standard input' }] };
    const said = (now: Job | null) => decideGate(policyOf([trace]), EMPTY_BASELINE, [given(trace)], TODAY, now).answer;
    expect([said(job), said({ ...job, name: 'tomorrow' }), said(null)]).toEqual(['yes', 'missing', 'missing']);
  });

  test('asks for each of two services that run the same command in their folders', () => {
    const of = (folder: string | undefined, plan = 'a sink'): RunRecord => ({
      ...GOOD,
      header: { ...GOOD.header, folder, plan },
    });
    const said = (asked: readonly RunRecord[], ...runs: readonly RunRecord[]) =>
      decideGate(
        policyOf(asked),
        EMPTY_BASELINE,
        runs.map((each) => given(each)),
        TODAY,
      ).answer;
    for (const other of [of('b'), of('b', 'another sink'), of(undefined)]) {
      expect(said([of('a'), other], of('a'), other)).toBe('yes');
      expect(said([of('a'), other], of('a'), of('a', 'its sink of last week'))).toBe('missing');
    }
    expect(said([of('a')], of(undefined)), 'a service alone may move').toBe('yes');
  });

  test('leaves a shard alone beside the whole that has all that it found, and beside no other', () => {
    const part = (record: RunRecord): InspectedRun =>
      given({
        ...record,
        header: { ...record.header, shard: { index: 1, of: 2 } },
        checks: record.checks.filter(({ verdict }) => verdict === 'violated'),
        end: { conclusion: 'part', exitCode: 0 },
      });
    const said = (...runs: readonly InspectedRun[]) =>
      decideGate(POLICY, baseline('2028-01-01'), runs, TODAY, null).reasons.flatMap(({ answer, why }) =>
        answer === 'yes' || why.includes('holds again') ? [] : [why],
      );
    expect([said(part(GOOD), given(GOOD)), said(part(BAD), given(BAD))]).toEqual([[], []]);
    expect(said(part(GOOD))).toEqual([expect.stringContaining('merge it')]);
    expect(said(part(BAD), given(GOOD)).join(), 'its whole is an older one').toContain('merge it');
    const older = { ...GOOD, header: { ...GOOD.header, files: [{ path: 'sink.py', digest: 'old' }] } };
    expect(said(part(older), given(GOOD)).join()).toContain('merge it');
  });

  test('lays a failure to rest by another build, and never by a repeat', () => {
    const of = (digest: string, record: RunRecord): RunRecord => {
      return { ...record, header: { ...record.header, files: [{ path: 'sink.py', digest }] } };
    };
    const broken = run([check('it started', 'not judged')], { requirements: '' });
    const said = (...runs: readonly InspectedRun[]) => decideGate(POLICY, EMPTY_BASELINE, runs, TODAY).answer;
    expect(said(given(of('new', GOOD)), given(of('old', broken), { changed: ['sink.py'] }))).toBe('yes');
    expect(said(given(of('new', GOOD)), given(of('new', broken)))).toBe('missing');
  });

  test('lets a smaller run lie beside one that is large enough, as long as it holds', () => {
    const other = (record: RunRecord): InspectedRun =>
      given({ ...record, header: { ...record.header, plan: 'one case' } });
    const said = (small: RunRecord) => decideGate(POLICY, EMPTY_BASELINE, [given(GOOD), other(small)], TODAY).answer;
    expect(said(run([check('CEF-TIM-06')]))).toBe('yes');
    expect(said(run([check('CEF-TIM-06', 'violated')]))).toBe('no');
    expect(said({ ...run([check('CEF-TIM-06')]), end: null })).toBe('missing');
  });

  test('judges a run that nobody asked for as well', () => {
    const other = run([check('CEF-X', 'violated')], { target: 'stdio:other' });
    const runs = [given(GOOD), given(other)];
    expect(decideGate(POLICY, EMPTY_BASELINE, runs, TODAY).answer).toBe('no');
  });

  test('wants two runs where its policy was made from two, and does not count one of them twice', () => {
    const planned = (plan: string): RunRecord => ({ ...GOOD, header: { ...GOOD.header, plan } });
    const [one, two] = [planned('one'), planned('two')];
    const said = (...records: readonly RunRecord[]) =>
      decideGate(
        policyOf([one, two]),
        EMPTY_BASELINE,
        records.map((record) => given(record)),
        TODAY,
      ).answer;
    expect([said(one, two), said(one), said(one, one)]).toEqual(['yes', 'missing', 'missing']);
  });

  test('asks two runs of the same for what both of them have', () => {
    const [small, large] = [GOOD, run([check('CEF-TIM-06')], { suite: '0.10', 'random schedules': 5 })];
    const two = policyOf([small, { ...large, header: { ...large.header, plan: 'another seed' } }]);
    const [evidence, ...others] = two.evidence;
    expect(others).toEqual([]);
    expect(evidence).toMatchObject({
      runs: 2,
      atLeast: { suite: '0.9', 'random schedules': 5 },
      checks: ['CEF-TIM-06'],
    });
  });

  test('refuses two entries about the same, however they are written', () => {
    const [evidence] = POLICY.evidence;
    const facts = { 'random schedules': 100, target: 'stdio:sink' };
    const worded = { ...evidence, name: 'in other words', facts: { target: 'stdio:sink', 'random schedules': '100' } };
    const policy = { ...POLICY, evidence: [{ ...evidence, facts }, worded] };
    expect(policySchema.safeParse(policy).error?.issues[0]).toMatchObject({ path: ['evidence', 1] });
    expect(policySchema.safeParse(POLICY).success).toBe(true);
    const twice = [...baseline(TODAY).accepted, ...baseline('2028-01-01').accepted];
    expect(baselineSchema.safeParse({ ...EMPTY_BASELINE, accepted: twice }).success).toBe(false);
    expect(baselineSchema.safeParse(baseline(TODAY)).success).toBe(true);
  });

  test('does not forget an excuse whose last day has passed because no run is about its subject', () => {
    const misspelt = { ...accepted, subject: 'my-snik', expires: '2027-01-30' };
    expect(answer(GOOD, { ...EMPTY_BASELINE, accepted: [misspelt] })[1]).toContain('CEF-TIM-06 of my-snik');
  });

  test('updates a baseline: what holds goes, what is new comes, what stays keeps its words', () => {
    const words = { reason: 'new', owner: 'you', expires: '2027-06-30' };
    const checks = [check('CEF-TIM-06', 'violated'), check('CEF-TIM-07', 'violated'), check('CEF-TIM-08')];
    const stale = { ...accepted, check: 'CEF-TIM-08', expires: TODAY };
    const before = { ...EMPTY_BASELINE, accepted: [...baseline(TODAY).accepted, stale] };
    expect(
      updatedBaseline(before, placedChecksOf([run(checks)]), words).accepted.map((each) => [each.check, each.owner]),
    ).toEqual([
      ['CEF-TIM-06', 'me'],
      ['CEF-TIM-07', 'you'],
    ]);
  });
});

test.each([
  ['0.4', 'yes'],
  ['0.5', 'no'],
])('a policy of suite %s of test effects says %s to a rule that is no longer exercised', (suite, expected) => {
  const policy = policyOf([run([check('SAGA-DOUBLE'), check('SAGA-LEAK')], { role: 'effects', suite })]);
  const today = run([check('SAGA-DOUBLE'), check('SAGA-LEAK', 'not exercised', false)], { role: 'effects' });
  expect(decideGate(policy, EMPTY_BASELINE, [given(today)], TODAY).answer).toBe(expected);
});
