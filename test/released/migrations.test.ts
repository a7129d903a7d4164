/** Laws of the migrations, on generated files of the earlier versions. */
import { test } from '@fast-check/vitest';
import * as fc from 'fast-check';
import { describe, expect } from 'vitest';
import { joinShards, RunReader, type RunRecord, runLines } from '../../reports/run/index.ts';
import { RecordDigest } from '../../reports/run/seal.ts';
import { readAnyFailure } from '../../runs/kinds/engines.ts';
import { anyRun } from '../reports/formats/any-run.ts';
import { storedFiles } from './stored.ts';

const FEW = { numRuns: 25 };

/** The lines that 930e9c1 writes for a run. */
function linesOfVersion3({ header, units, about, checks, end }: RunRecord): readonly string[] {
  const { kind, artifact, files, plan, shard } = header;
  const lines = [
    { format: 'composite-finality/events', version: 3, kind, release: '0.1.0', artifact, files, plan, shard },
    ...units.map((unit) => ({ event: 'unit', ...unit })),
    ...about.map((fact) => ({ event: 'about', ...fact })),
    ...checks.map((check) => ({ event: 'check', ...check })),
  ].map((line) => JSON.stringify(line));
  if (end === null) return lines;
  const last = { event: 'finished', conclusion: end.conclusion, exitCode: end.exitCode, checks: checks.length };
  const seal = new RecordDigest();
  for (const line of [...lines, JSON.stringify(last)]) seal.add(line);
  return [...lines, JSON.stringify({ ...last, digest: seal.digest() })];
}

function read(lines: readonly string[]): RunRecord | undefined {
  const reader = new RunReader();
  for (const line of lines) reader.read(JSON.parse(line));
  const run = reader.end();
  return run.ok ? run.value : undefined;
}

const plain = (value: unknown): unknown => JSON.parse(JSON.stringify(value));

const anyUnits = fc.uniqueArray(
  fc.record({ key: fc.constantFrom('block a', 'case b', 'schedules c'), value: fc.jsonValue({ maxDepth: 2 }) }),
  { selector: ({ key }) => key },
);
const anyOldRun = fc.tuple(anyRun, anyUnits).map(([run, units]): RunRecord => ({ ...run, units }));

describe('a record of version 3', () => {
  test.prop([anyOldRun], FEW)('loses no fact, check or unit, and is the same when it is written again', (run) => {
    const migrated = read(linesOfVersion3(run));
    if (migrated === undefined) throw new Error('it is refused');
    const { kind, artifact, files, shard } = run.header;
    expect(migrated.header).toMatchObject({ kind, artifact, files, shard, release: '0.1.0', job: null });
    expect(plain([migrated.about, migrated.checks, migrated.end])).toEqual(plain([run.about, run.checks, run.end]));
    expect(migrated.units.map(({ key }) => key)).toEqual(run.units.map(({ key }) => key));
    const written = runLines(migrated);
    expect(runLines(read(written) ?? run)).toEqual(written);
  });

  test.prop([anyOldRun.filter(({ end }) => end !== null), fc.nat()], FEW)(
    'is refused if a line was changed',
    (run, at) => {
      const lines = linesOfVersion3(run);
      const place = at % (lines.length - 1);
      expect(
        read(lines.with(place, (lines[place] ?? '').replace(/^\{("[^"]+":"[^"]+"),(.*)\}$/s, '{$2,$1}'))),
      ).toBeUndefined();
    },
  );

  test('cannot be claimed by a later release, whose units have digests', () => {
    const lines = (storedFiles('930e9c1').get('records/killed.events.ndjson') ?? '').trimEnd().split('\n');
    expect(read(lines)?.units).toHaveLength(1);
    expect(read(lines.map((line) => line.replace('"release":"0.1.0"', '"release":"0.2.0"')))).toBeUndefined();
  });

  test('is not merged with a shard of version 4, although both releases are 0.1.0', () => {
    const parts = (['930e9c1', '9d641e7'] as const).map((path, index) => {
      const text = storedFiles(path).get(`records/shard-${index + 1}.events.ndjson`) ?? '';
      return { path, record: read(text.trimEnd().split('\n')) as RunRecord };
    });
    expect(joinShards(parts)).toMatchObject({ problems: [{ reason: expect.stringContaining('events version 3') }] });
  });
});

describe('a task failure of version 1', () => {
  const stored = JSON.parse(storedFiles('930e9c1').get('failures/GATE-LEAK-b223e18e76.json') ?? '');
  const name = fc.string({ minLength: 1 });
  const anyFile = fc
    .record({
      task: fc.record({ taskId: name, organization: name, hasCancelAndCompensate: fc.boolean() }),
      scenario: fc.record({ tasks: fc.integer({ min: 1, max: 4 }), swarm: fc.boolean(), faultWindow: fc.nat(9_000) }),
      tape: fc.dictionary(fc.constantFrom('swarm', 'people 1', 'work 1'), fc.array(fc.nat(63))),
    })
    .map(({ task, scenario, tape }) => ({
      ...stored,
      delegation: { ...stored.delegation, ...task },
      scenario: { ...stored.scenario, ...scenario },
      tape,
    }));

  test.prop([anyFile], { numRuns: 10 })('keeps every member, and is a valid file of version 2', (file) => {
    const { delegation, scenario, ...rest } = file;
    const expected = { ...rest, version: 2, act: delegation, scenario: { ...scenario, organizationLeaves: false } };
    const migrated = readAnyFailure(file);
    expect(migrated.ok && plain(migrated.value.failure)).toEqual(plain(expected));
  });

  test('is refused with a member that it never had, and so is a later version', () => {
    for (const change of [{ more: 1 }, { version: 3 }, { version: '1' }])
      expect(readAnyFailure({ ...stored, ...change }).ok).toBe(false);
  });
});
