/** A report of several runs has each of them, and is red wherever the red one stands. */
import { describe, expect, test } from 'vitest';
import { formatted, formattedTogether, NO_COLOURS, type RunFormat, type RunRecord } from '../../../reports/index.ts';
import { ASSETS } from '../html/assets.ts';
import { readCommands, readCtrf, readJunit } from './readers.ts';
import { ENVELOPE, SAMPLES } from './runs.ts';

const MEANS = {
  paint: NO_COLOURS,
  clauseText: () => undefined,
  clausesOf: () => [],
  meaningOf: () => undefined,
  pageAssets: () => ASSETS,
};
const [red, green] = [SAMPLES.sink, SAMPLES.held] as [RunRecord, RunRecord];

describe.each([
  ['first', [red, green, green]],
  ['last', [green, green, red]],
])('with the failing run %s', (_, records) => {
  const runs = records.map((record) => ({ record, envelope: ENVELOPE }));
  const together = (format: RunFormat) => formattedTogether(format, runs, MEANS);

  test.each([
    ['junit', readJunit],
    ['ctrf', readCtrf],
  ] as const)('%s counts what the single reports count', (format, read) => {
    const singles = records.map((record) => read(formatted(format, record, ENVELOPE, MEANS)));
    const passed = singles.reduce((sum, each) => sum + each.passed, 0);
    expect(read(together(format))).toMatchObject({ violated: 1, unjudged: 1, passed });
  });

  test('no two cases of junit have the same name, because readers drop the second', () => {
    const names = together('junit').match(/<testcase classname="[^"]*" name="[^"]*"/g) ?? [];
    expect([new Set(names).size, names.length > 3]).toEqual([names.length, true]);
  });

  test('sarif has a run with an id of its own for each', () => {
    const log: { runs: { automationDetails: { id: string }; results: object[] }[] } = JSON.parse(together('sarif'));
    expect(new Set(log.runs.map(({ automationDetails }) => automationDetails.id)).size).toBe(3);
    expect(log.runs.map(({ results }) => results.length > 0)).toEqual(records.map((each) => each === red));
  });

  test('sarif stays within 20 runs, and loses no finding', () => {
    const many = [...Array.from({ length: 20 }, () => ({ record: green, envelope: ENVELOPE })), ...runs];
    const [few, all] = [runs, many].map(
      (each): { results: object[]; invocations: object[] }[] =>
        JSON.parse(formattedTogether('sarif', each, MEANS)).runs,
    );
    expect([all?.length, all?.flatMap(({ invocations }) => invocations).length]).toEqual([20, 23]);
    expect(all?.flatMap(({ results }) => results)).toEqual(few?.flatMap(({ results }) => results));
  });

  test('json is an array of the single reports', () => {
    const singles = records.map((record) => JSON.parse(formatted('json', record, ENVELOPE, MEANS)));
    expect(JSON.parse(together('json'))).toEqual(singles);
  });

  test('text, markdown, the page and the annotations say that it is violated', () => {
    expect(together('text')).toMatch(/\nviolated: 2 of 3 runs held$/);
    expect(together('markdown')).toMatch(/^## composite-finality violated: 2 of 3 runs held\n/);
    expect(together('html')).toMatch(/<title>violated: 3 runs</);
    expect(readCommands(together('annotations'))).toEqual(readCommands(formatted('annotations', red, null, MEANS)));
  });
});

test.each(['text', 'html'] as const)('%s marks an outdated comparison', (format) => {
  const about = [
    { name: 'draft', value: 'my.ts' },
    { name: 'compared with', value: 'reference' },
    { name: 'claim', value: 'Theorem 1 ¦ T1 ¦ no split ¦ proved ¦ for all ¦ ' },
  ];
  const report = formatted(format, { ...green, about }, null, { ...MEANS, whyOutdated: 'my.ts has changed' });
  expect(report).toContain('Theorem 1');
  expect(report).toMatch(/Outdated:(<\/b>)? my\.ts has changed/);
});
