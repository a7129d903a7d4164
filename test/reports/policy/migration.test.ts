import { expect, test } from 'vitest';
import { policySchema } from '../../../reports/policy/index.ts';
import { shortfalls } from '../../../reports/policy/shortfalls.ts';

test.each([
  ['hooks', '0.8', 24, null, 8, undefined],
  ['hooks', '0.10', 24, null, 8, undefined],
  ['hooks', '0.10', 24, null, 0, 8],
  ['hooks', '0.10', 24, 8, 8, 24],
  ['hooks', '0.10', 24, 24, 24, undefined],
  ['hooks', '0.10', 16, null, 8, 16],
  ['hooks', '0.10', 200, null, 8, 200],
  ['hooks', '0.11', 24, null, 8, 24],
  ['sink', '0.8', 24, null, 8, 24],
])(
  'a policy for %s of the suite %s asks for %i schedules, and a run with `runs: %s` has %i: it falls short of %s',
  (role, suite, asked, runs, schedules, missed) => {
    const stored = { name: 'it', kind: 'conformance', facts: { role }, atLeast: { suite, 'random schedules': asked } };
    const { evidence } = policySchema.parse({ format: 'composite-finality/policy', version: 1, evidence: [stored] });
    const about = Object.entries({ suite: '0.11', 'random schedules': schedules }).map(([name, value]) => ({
      name,
      value,
    }));
    const record = { header: { kind: 'conformance', plan: { role, runs }, shard: null }, about, checks: [], end: {} };
    const reasons = evidence.flatMap((entry) => shortfalls(entry, { path: 'a.ndjson', record } as never));
    expect(reasons.map(({ why }) => why)).toEqual(
      missed === undefined ? [] : [`random schedules is ${schedules}, and must be at least ${missed}`],
    );
  },
);
