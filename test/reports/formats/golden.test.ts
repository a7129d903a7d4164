/** Every format as its readers get it, and what is special about each. */
import { test } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import { NO_COLOURS } from '../../../reports/colours.ts';
import { annotations } from '../../../reports/formats/annotations.ts';
import { implementationStatus } from '../../../reports/formats/implementation-status.ts';
import { formatted, type RunFormat } from '../../../reports/formats/index.ts';
import { markdown } from '../../../reports/formats/markdown.ts';
import { sarif } from '../../../reports/formats/sarif.ts';
import type { RunRecord } from '../../../reports/run/record.ts';
import { ASSETS } from '../html/assets.ts';
import { anyEnvelope, anyRun } from './any-run.ts';
import { readCommands, tokensOf } from './readers.ts';
import { ENVELOPE, SAMPLES } from './runs.ts';

const ENDINGS: readonly (readonly [RunFormat, string])[] = [
  ['text', 'run.txt'],
  ['json', 'run.json'],
  ['junit', 'run.junit.xml'],
  ['ctrf', 'ctrf.json'],
  ['sarif', 'sarif'],
  ['markdown', 'summary.md'],
  ['annotations', 'annotations.txt'],
  ['implementation-status', 'status.txt'],
];
/** Each format shows the two that differ most; the others only where there is something else to see. */
const SHOWN = ENDINGS.flatMap(([format, ending]) => {
  const others = {
    annotations: ['killed', 'held'],
    sarif: ['lint', 'killed'],
    markdown: ['lint', 'held'],
    text: ['killed'],
  };
  const names = ['campaign', 'sink', ...(others[format as keyof typeof others] ?? [])];
  return names.map((name) => [format, name, `${name}.${ending}`] as const);
});

function sample(name: string): RunRecord {
  const run = SAMPLES[name];
  if (run === undefined) throw new Error(`no sample ${name}`);
  return run;
}

describe('formats of a run', () => {
  test.each(SHOWN)('%s shows the sample %s', async (format, name, file) => {
    const clauseText = (id: string) => (id === 'CEF-TIM-06' ? 'A timer asks the log first.' : undefined);
    const text = formatted(format, sample(name), ENVELOPE, {
      paint: NO_COLOURS,
      clauseText,
      clausesOf: () => [],
      meaningOf: () => undefined,
      pageAssets: () => ASSETS,
    });
    await expect(text).toMatchFileSnapshot(`../../golden/reports/runs/${file}`);
  });
});

describe('a job summary', () => {
  const OURS = /^(heading|paragraph|text|table|space|list|list_item|code|codespan|html|escape)$/;
  const HTML = /^(<details><summary>What was run<\/summary>\s*|<\/details>\s*|<code>|<\/code>)$/;

  test.prop([anyRun, anyEnvelope], { numRuns: 100 })(
    'has no markup but its own, whatever is in a run',
    (run, envelope) => {
      const tokens = tokensOf(markdown(run, envelope));
      expect(tokens.filter(({ type }) => !OURS.test(type))).toEqual([]);
      expect(tokens.filter(({ type, raw }) => type === 'html' && !HTML.test(raw))).toEqual([]);
      const open = tokens.find(({ type }) => type === 'table');
      expect(
        open?.type === 'table' && open.rows.every((row: readonly unknown[]) => row.length === open.header.length),
      ).toBe(true);
    },
  );

  test('is never too long for GitHub', () => {
    const long = '$'.repeat(2_000);
    const { checks, ...campaign } = sample('campaign');
    const [evidence] = checks.flatMap((check) => check.shows);
    if (evidence === undefined) throw new Error('nothing to show');
    const runs = Array.from({ length: 100 }, (_, index) => {
      const schedule = Array.from({ length: 50 + index }, (_, step) => ({
        text: long,
        from: `${step}${long}`,
        to: null,
      }));
      const shows = [{ ...evidence, label: long, rule: long, seen: [long, long], fix: long, replay: long, schedule }];
      return checks.map((check) => ({ ...check, verdict: 'violated' as const, why: long, name: long, shows }));
    });
    const about = runs.map(() => ({ name: long, value: long }));
    const text = markdown({ ...campaign, about, checks: runs.flat() }, ENVELOPE);
    expect(Buffer.byteLength(text)).toBeLessThan(2 ** 19);
  });
});

describe('annotations', () => {
  test.prop([anyRun], { numRuns: 100 })('are at most ten, and the tenth says how many more there are', (run) => {
    const commands = readCommands(annotations(run));
    const open = run.checks.filter(({ required, verdict }) => required && verdict !== 'held').length;
    expect(commands.length).toBeLessThanOrEqual(10);
    if (open > 10) expect(commands.at(-1)?.properties.title).toMatch(/^\d+ more checks?$/);
  });

  test('say in which file, where there is one', () => {
    const [first] = readCommands(annotations(sample('lint')));
    expect(first?.properties.file).toBe('examples/invoice-mail.composite.json');
    expect(first?.message).toContain('/children/2/sink');
  });
});

describe('findings for code scanning', () => {
  test('keep their names when seed, counts and schedule change', () => {
    const campaign = sample('campaign');
    const later = {
      ...campaign,
      checks: campaign.checks.map((check) => ({
        ...check,
        why: 'violated in 3 runs',
        shows: check.shows.map((evidence) => ({ ...evidence, id: 'NoSplit-other', seen: [], schedule: [] })),
      })),
    };
    const names = (run: RunRecord) =>
      JSON.parse(sarif(run, () => undefined)).runs[0].results.map(
        (result: { partialFingerprints: object }) => result.partialFingerprints,
      );
    expect(names(later)).toEqual(names(campaign));
    expect(names(campaign).length).toBeGreaterThan(0);
  });
});

describe('the implementation status', () => {
  test.prop([anyRun], { numRuns: 100 })('is text that an Internet-Draft may hold', (run) => {
    const lines = implementationStatus(run).split('\n');
    expect(lines.filter((line) => line.length > 72 || /[^ -~]| $/.test(line))).toEqual([]);
  });

  test('says what was tested, if that is no sink', () => {
    const { sink } = SAMPLES;
    if (sink === undefined) throw new Error('no sample of a sink');
    expect(implementationStatus(sink)).toContain('A sink of composite acts');
    const saga = { ...sink, about: [...sink.about, { name: 'role', value: 'saga' }] };
    expect(implementationStatus(saga)).toContain('An orchestrator of sagas');
  });
});
