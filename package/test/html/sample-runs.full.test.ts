/** The sample runs are what their names say, so that a test of their pages tests what it says. */
import { expect, test } from 'vitest';
import { RunReader, type RunRecord } from '../../../reports/run/index.ts';
import { HOSTILE_NAMES } from '../../../test/html/hostile-names.ts';
import { failingRun, fileOfRecord, hostileSinkRun, inconclusiveRun, longTraceRun, passingRun } from './sample-runs.ts';

/** Read back from its file. */
function kept(run: RunRecord): RunRecord {
  const reader = new RunReader();
  for (const line of fileOfRecord(run).trimEnd().split('\n')) reader.read(JSON.parse(line));
  const read = reader.end();
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.value;
}

const evidenceOf = (run: RunRecord) => run.checks.flatMap(({ shows }) => shows);

test('a passing, a failing and an inconclusive run', async () => {
  const runs = [await passingRun(), await failingRun(), await inconclusiveRun()].map(kept);
  expect(runs.map(({ end }) => end?.conclusion)).toEqual(['held', 'violated', 'inconclusive']);
});

test('a recorded trace of 10,000 lines', () => {
  const run = kept(longTraceRun());
  expect(run.end?.conclusion).toBe('violated');
  expect(Math.max(...evidenceOf(run).map(({ timeline }) => timeline?.events.length ?? 0))).toBe(10_000);
});

test('a sink that fails under hostile names', async () => {
  const run = kept(await hostileSinkRun());
  expect(run.end?.conclusion).toBe('violated');
  for (const name of Object.values(HOSTILE_NAMES))
    expect(JSON.stringify(run).includes(JSON.stringify(name).slice(1, -1)), name).toBe(true);
  const drawn = evidenceOf(run).flatMap(({ timeline }) => timeline?.events.map(({ text }) => text) ?? []);
  expect(drawn.some((text) => text.includes(HOSTILE_NAMES.image))).toBe(true);
});
