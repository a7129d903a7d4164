import { readFileSync } from 'node:fs';
import { test } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import { runPage } from '../../../reports/html/index.ts';
import { type RunRecord, runLines } from '../../../reports/run/index.ts';
import { runInText } from '../../../runs/store/run-file.ts';
import { anyRun } from '../formats/any-run.ts';
import { ASSETS } from '../html/assets.ts';

const read = (lines: readonly string[]) => runInText(lines.map((line) => `${line}\n`).join(''));

/** What JSON keeps of a value. */
const plain = (run: RunRecord): unknown => JSON.parse(JSON.stringify(run));

describe('the record of a run', () => {
  test.prop([anyRun])('is read as it was written, one JSON object a line', (run) => {
    const lines = runLines(run);
    expect(lines.every((line) => !/[\r\n]/.test(line))).toBe(true);
    const again = read(lines);
    /** A whole run that has ended needs its pieces no more. */
    const units = run.end === null || run.header.shard !== null ? run.units : [];
    expect(again.ok && plain(again.value)).toEqual(plain({ ...run, units }));
  });

  test('that was killed is refused if a piece of its work was edited, left out or moved', () => {
    const header = { kind: 'conformance', release: '1', job: null, artifact: null } as const;
    const units = ['a', 'b', 'c'].map((key) => ({ key, value: { verdict: 'failed' } }));
    const rest = { files: [], build: 'files', plan: { seed: 1 }, shard: null } as const;
    const lines = runLines({ header: { ...header, ...rest }, units, about: [], checks: [], end: null });
    const [first = '', one = '', two = '', three = ''] = lines;
    expect([read(lines).ok, read([first, one, two]).ok], 'a kill may cost the last').toEqual([true, true]);
    for (const edited of [
      [first, one.replace('failed', 'passed'), two, three],
      [first.replace('"seed":1', '"seed":2'), one, two, three],
      [first, two, three],
      [first, two, one, three],
      [first, one.replace(/,"digest":"[^"]*"/, '')],
    ])
      expect(read(edited).ok, edited.join('\n')).toBe(false);
  });

  test('is read if it was written before there were timelines and messages', () => {
    const file = readFileSync(new URL('../../golden/run-without-timelines.ndjson', import.meta.url), 'utf8');
    const old = read(file.trimEnd().split('\n'));
    if (!old.ok) throw new Error(JSON.stringify(old.problems));
    expect(old.value.checks.map(({ verdict, shows }) => [verdict, shows.length])).toEqual([
      ['violated', 1],
      ['violated', 1],
    ]);
    expect(runLines(old.value).slice(1, -1)).toEqual(file.trimEnd().split('\n').slice(1, -1));
    const means = { assets: ASSETS, meaningOf: () => undefined, clausesOf: () => [] };
    expect(runPage(old.value, means)).toContain('child-1-1 POSTS');
  });

  test.prop([anyRun], { numRuns: 3 })('may quote the names that JavaScript gives a meaning', (run) => {
    const plan = { constructor: 1, prototype: 2 };
    expect(read(runLines({ ...run, header: { ...run.header, plan } }))).toMatchObject({ value: { header: { plan } } });
  });

  test('is refused where something was cut out of it, or follows its end', () => {
    const header = {
      kind: 'lint',
      release: '1',
      job: null,
      artifact: null,
      files: [],
      build: 'files',
      plan: null,
      shard: null,
    } as const;
    const check = {
      suite: 'lint',
      subject: 'a',
      name: 'b',
      required: true,
      verdict: 'held',
      why: '',
      shows: [],
    } as const;
    const end = { conclusion: 'held', exitCode: 0 } as const;
    const lines = runLines({ header, units: [], about: [], checks: [check], end });
    expect(read(lines).ok).toBe(true);
    expect(read(lines.map((line) => `${line}\r`)).ok, 'line ends of another system').toBe(true);
    const [kind, words, verdict] = [
      ['"lint"', '"trace"'],
      ['"name":"b"', '"name":"c"'],
      ['"exitCode":0', '"exitCode":1'],
    ];
    const deep = (levels: number) =>
      read(
        runLines({
          header: { ...header, plan: JSON.parse('['.repeat(levels) + ']'.repeat(levels)) },
          units: [],
          about: [],
          checks: [check],
          end,
        }),
      );
    expect([deep(100).ok, deep(200)]).toMatchObject([
      true,
      { problems: [{ reason: expect.stringContaining('nested') }] },
    ]);
    for (const broken of [
      ...[kind, words, verdict].map(([from = '', to = '']) => lines.map((line) => line.replace(from, to))),
      lines.toSpliced(1, 1),
      [...lines, lines[1] ?? ''],
      lines.slice(1),
      [],
      ['{'],
      ['{"format":1}'],
    ])
      expect(read(broken).ok, broken.join('\n')).toBe(false);
  });
});
