/** Traces with very many composites: those that are over are only counted, and too many open ones are refused. */
import { describe, expect, test } from 'vitest';
import { MOST_KEPT } from '../../../../extras/incidents/trace-checker/composite-checks.ts';
import type { Observation } from '../../../../model/observation.ts';
import { NO_COLOURS } from '../../../../reports/index.ts';
import { traceText } from '../../../../reports/text/trace.ts';
import {
  halfPosted,
  type Lines,
  quiet,
  readsAndPosts,
  releases,
  traceOf,
} from '../../../../test/properties/field-words.ts';
import { accepted, checked, fileOf, HEADER } from './words.ts';

const GOOD: Lines = [...halfPosted, ...readsAndPosts('S2'), ...quiet()];
const BAD: Lines = [...halfPosted, ...releases('S2'), ...quiet()];

/** Composites one after the other, each with a name of its own. */
const many = (all: readonly Lines[]): readonly Observation[] =>
  all
    .flatMap((lines, index) => traceOf(lines).map((each) => ({ ...each, composite: `C${index}` })))
    .map((each, seq) => ({ ...each, seq }));

const MORE = 50;
const countOf = (length: number, lines: Lines): readonly Lines[] => Array.from({ length }, () => lines);

describe('composites that have ended', () => {
  const result = accepted(fileOf(HEADER, ...many([...countOf(10, GOOD), BAD, ...countOf(MOST_KEPT + MORE, GOOD)])));

  test('are kept up to a number, and counted verdict by verdict beyond it', () => {
    expect(result.others.composites + result.composites.length).toBe(MOST_KEPT + MORE + 11);
    expect(result.others.composites).toBeGreaterThanOrEqual(MORE);
    const held = result.others.verdicts.find(({ property, verdict }) => property === 'T1' && verdict === 'held');
    expect(held).toMatchObject({ required: true, composites: result.others.composites });
  });

  test('are named in the last line of the report, whose count of checks is smaller than their number suggests', () => {
    expect(traceText(result, NO_COLOURS).split('\n').at(-1)).toContain('all 1,061 composites were judged');
  });

  test('are kept where something is wrong with them, in the order of the trace', () => {
    const [first] = result.composites;
    expect(first).toMatchObject({ composite: 'C10' });
    expect(first?.violations.map(({ property }) => property)).toContain('T1');
  });

  test('may not go on once they are only counted', () => {
    const lines = many(countOf(MOST_KEPT + MORE, GOOD));
    const late = { ...lines[5], composite: 'C0', seq: lines.length };
    expect(checked(fileOf(HEADER, ...lines, late))).toMatchObject({
      ok: false,
      problems: [{ reason: 'Composite "C0" goes on after its end.' }],
    });
  });
});

test('composites that never end are counted as well at the end of the trace, and kept where something is wrong with them', () => {
  const open = (lines: Lines) => lines.filter((_, at) => at < lines.length - quiet().length);
  const all = [...countOf(MOST_KEPT + MORE, open(GOOD)), open(BAD)];
  const { composites, others } = accepted(fileOf(HEADER, ...many(all)), { mostOpen: all.length });
  expect([composites.length, others.composites]).toEqual([MOST_KEPT + 1, MORE]);
  expect(composites.at(-1)?.violations.map(({ property }) => property)).toContain('T1');
});

test('more composites than may be open at once are refused, with what to do about it', () => {
  const lines = many(countOf(4, halfPosted));
  expect(checked(fileOf(HEADER, ...lines), { mostOpen: 4 }).ok).toBe(true);
  const refused = checked(fileOf(HEADER, ...lines), { mostOpen: 3 });
  expect(refused).toMatchObject({ ok: false, problems: [{ remedy: expect.stringContaining('"run.ended"') }] });
});
