import { expect, test } from 'vitest';
import { jobOfShards, joinShards, type RunRecord } from '../../../reports/run/index.ts';

const part = (index: number, value: string): RunRecord => ({
  header: {
    kind: 'conformance',
    release: '1',
    job: null,
    artifact: null,
    files: [],
    build: 'files',
    plan: null,
    shard: { index, of: 2 },
  },
  units: [{ key: `case ${index}`, value }],
  about: [],
  checks: [],
  end: { conclusion: 'part', exitCode: 0 },
});
const isWhole = (...records: readonly RunRecord[]): boolean =>
  joinShards(records.map((record) => ({ path: 'a.ndjson', record }))).ok;

test('a part may be given twice only if it came to the same, because the later one would hide what the first one found', () => {
  expect(isWhole(part(1, 'failed'), part(2, 'passed'), part(1, 'failed'))).toBe(true);
  expect(isWhole(part(1, 'failed'), part(2, 'passed'), part(1, 'passed'))).toBe(false);
});

test('the job that adds parts up answers for them if all are of its pipeline', () => {
  const job = (pipeline: string, name: string) => ({ pipeline, name });
  const now = job('7', 'merge');
  expect(jobOfShards([job('7', 'one'), job('7', 'two')], now)).toEqual(now);
  expect(jobOfShards([job('7', 'one'), job('6', 'two')], now)).toEqual(job('6', 'two'));
  expect(jobOfShards([job('7', 'one'), null], now)).toBeNull();
  expect(jobOfShards([job('7', 'one')], null)).toBeNull();
});
