/** Right logs pass every case, and each wrong one breaks what was worked out for it. */
import { describe, expect, test } from 'vitest';
import { LOG_ODDITIES } from '../../../conformance/roles/log/reference/decision-logs.ts';
import { LOG } from '../../../conformance/roles/log/role.ts';
import { targetNamed } from '../../../conformance/runner/named-target.ts';
import { runSuite } from '../../../conformance/runner/suite.ts';
import type { ConformanceResult } from '../../../properties/results/result.ts';
import { EXPECTED } from './expected.ts';

async function judged(name: string): Promise<ConformanceResult> {
  const target = await targetNamed(LOG, `builtin:${name}`);
  if (!target.ok) throw new Error(target.problems.map(({ reason }) => reason).join());
  let folders = 0;
  return runSuite(LOG, {
    target: target.value,
    version: 'test',
    patienceMs: 10_000,
    level: 'SHOULD',
    jobs: 4,
    dataDir: () => `memory-${++folders}`,
  });
}

const brokenIn = ({ cases }: ConformanceResult) =>
  new Set(cases.flatMap(({ failed }) => failed.map(({ clause }) => clause)));
const violatedIn = ({ cases }: ConformanceResult) =>
  [...new Set<string>(cases.flatMap(({ violated }) => violated.map(({ property }) => property)))].sort();

describe.concurrent('a right log', () => {
  test.each(['reference', ...Object.keys(LOG_ODDITIES)])('%s breaks nothing and may be called strict', async (name) => {
    const result = await judged(name);
    const open = result.cases.filter(
      ({ verdict }) => verdict.verdict === 'failed' || verdict.verdict === 'could not run',
    );
    expect(open.map(({ id, verdict }) => [id, verdict])).toEqual([]);
    expect(result.profile).toBe('strict');
  });
});

describe.concurrent('a wrong log', () => {
  test.each(Object.entries(EXPECTED))('%s breaks what was worked out for it', async (name, { properties, rules }) => {
    const result = await judged(name);
    const violated = violatedIn(result);
    expect(properties.some((each) => each !== 'LIN') ? violated.filter((each) => each !== 'LIN') : violated).toEqual(
      properties,
    );
    const broken = brokenIn(result);
    expect(rules.filter((each) => !broken.has(each))).toEqual([]);
    expect(result.profile).toBe('mitigation');
  });
});
