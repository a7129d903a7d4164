import { expect, test } from 'vitest';
import { placedChecksOf, splitByPlace } from '../../../reports/policy/baseline.ts';
import { type Baseline, decideGate, EMPTY_BASELINE, policyOf, updatedBaseline } from '../../../reports/policy/index.ts';
import type { RunRecord } from '../../../reports/run/index.ts';

/** A run of a sink that calls itself `starter`, whatever its target is. */
function run(plan: { target: string; testSuite?: string }, verdict: 'held' | 'violated'): RunRecord {
  const header = { release: '0.1.0', job: null, artifact: null, files: [], build: 'files', shard: null } as const;
  return {
    header: { ...header, kind: 'conformance', plan: { role: 'sink', ...plan } },
    units: [],
    about: [{ name: 'target', value: plan.target }],
    checks: [{ suite: 'cases', subject: 'starter', name: 'timer', required: true, verdict, why: 'because', shows: [] }],
    end: { conclusion: verdict, exitCode: 0 },
  };
}

const WORDS = { reason: 'later', owner: 'refunds', expires: '2056-12-31' };
const baselineOf = (...records: RunRecord[]) => updatedBaseline(EMPTY_BASELINE, placedChecksOf(records), WORDS);

function decision(baseline: Baseline, ...records: RunRecord[]): string {
  const given = records.map((record, index) => ({ path: `run ${index}`, record, changed: [], absent: [] }));
  const { answer, reasons } = decideGate(policyOf(records), baseline, given, '2027-01-01');
  return `${answer}: ${reasons.map(({ why }) => why).join('; ')}`;
}

const IN_FILES = ['cards', 'refunds'].map((name) => ({
  target: 'the sink',
  testSuite: `${name}.test.ts > sink conformance`,
}));
const AS_COMMANDS = ['cards', 'refunds'].map((name) => ({ target: `stdio:python3 ${name}.py` }));

test.each([IN_FILES, AS_COMMANDS])('a known failure excuses only its own suite: %j', (cards, refunds) => {
  const baseline = baselineOf(run(cards, 'held'), run(refunds, 'violated'));
  expect(decision(baseline, run(cards, 'held'), run(refunds, 'violated'))).toMatch(/^yes/);
  expect(decision(baseline, run(cards, 'violated'), run(refunds, 'violated'))).toMatch(
    /^no.*only in the suite ".*refunds/,
  );
  expect(decision(baseline, run(cards, 'held'), run(refunds, 'held'))).toMatch(
    /^no.*holds again in the suite ".*refunds/,
  );
  expect(decision(baseline, run(cards, 'held'))).toMatch(/^yes.*excuses nothing: no run is of the suite ".*refunds/);
});

test.each([IN_FILES, AS_COMMANDS])(
  'an older entry excuses both suites with a warning, until it is split: %j',
  (...plans) => {
    const records = plans.map((plan) => run(plan, 'violated'));
    const old = {
      ...EMPTY_BASELINE,
      accepted: [{ suite: 'cases', subject: 'starter', check: 'timer', folder: '.', ...WORDS }],
    };
    expect(decision(old, ...records)).toMatch(/^yes.*warning: the entry for timer names no suite/);
    const split = splitByPlace(old, placedChecksOf(records));
    expect(split).toEqual(baselineOf(...records));
    expect(decision(split, ...records)).toMatch(/^yes(?!.*warning)/);
    expect(splitByPlace(split, placedChecksOf(records.slice(1)))).toEqual(split);
  },
);

test('the entry of a lone command outlives a change of that command', () => {
  const baseline = baselineOf(run({ target: 'stdio:python3 sink.py' }, 'violated'));
  expect(decision(baseline, run({ target: 'stdio:python3 -u sink.py' }, 'violated'))).toMatch(/^yes/);
});
