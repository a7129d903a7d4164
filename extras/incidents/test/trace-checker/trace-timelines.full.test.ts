/** What a recorded trace shows of a violation. */
import { describe, expect, test } from 'vitest';
import { LINES_PER_GENERATION } from '../../../../extras/incidents/trace-checker/latest-lines.ts';
import type { Timeline } from '../../../../properties/results/timeline.ts';
import type { TraceResult } from '../../../../properties/results/trace-result.ts';
import { longTrace } from '../../../../test/html/long-trace.ts';
import {
  halfPosted,
  type Lines,
  quiet,
  releases,
  traceBytes,
  traceOf,
} from '../../../../test/properties/field-words.ts';
import { accepted, fileOf, HEADER } from './words.ts';

const BAD: Lines = [...halfPosted, ...releases('S2')];

const shownOf = (result: TraceResult, composite = 0) =>
  (result.composites[composite]?.violations ?? []).map(({ property, seq, timeline }) => ({ property, seq, timeline }));

/** Lines of the trace by what each event says of itself. */
const seqsOf = (timeline: Timeline | undefined) => timeline?.events.map(({ seq }) => seq);

describe('a violation', () => {
  test('shows every line up to it, and its witnesses', () => {
    const all = shownOf(accepted(traceBytes([...BAD, ...quiet()])));
    const t1 = all.find(({ property }) => property === 'T1');
    expect(seqsOf(t1?.timeline)).toEqual(BAD.map((_, seq) => seq));
    expect(t1?.timeline).toMatchObject({ omitted: 0, witnesses: [BAD.length - 3, BAD.length - 1] });
    for (const { property, seq, timeline } of all) {
      const last = timeline?.events.at(-1);
      expect(last?.seq).toBe(seq);
      const verdicts = last?.verdicts?.map(([index, verdict]) => [timeline?.properties[index], verdict]);
      expect(verdicts).toContainEqual([property, 'violated']);
    }
  });

  test('shows only lines of its own composite', () => {
    const lines = traceOf(BAD).flatMap((each) => [each, { ...each, composite: 'C18' }]);
    const mixed = lines.map((each, seq) => ({ ...each, seq }));
    const result = accepted(fileOf(HEADER, ...mixed));
    expect(seqsOf(shownOf(result, 1)[0]?.timeline)).toEqual(BAD.map((_, index) => 2 * index + 1));
  });

  test('after some thousand lines shows them all, and a further one the latest', () => {
    const [first, ...further] = shownOf(accepted(fileOf(...longTrace({ lines: 2_000 }))));
    expect(first?.timeline).toMatchObject({ omitted: 0, witnesses: [1_997, 1_999] });
    expect(first?.timeline?.events).toHaveLength(2_000);
    expect(further.length).toBeGreaterThan(0);
    for (const { timeline } of further) expect(timeline).toMatchObject({ omitted: 1_000, witnesses: { length: 2 } });
  });

  test('far into a trace says how many lines are left out, and no verdict that it cannot know', () => {
    const lines = 2 * LINES_PER_GENERATION + 100;
    const [first] = shownOf(accepted(fileOf(...longTrace({ lines }))));
    expect(first?.timeline).toMatchObject({ omitted: lines - LINES_PER_GENERATION, properties: [] });
    expect(first?.timeline?.events).toHaveLength(LINES_PER_GENERATION);
    expect(first?.timeline?.events.flatMap(({ verdicts }) => verdicts ?? [])).toEqual([]);
  });
});

test('a trace with very many violations shows those of the first ones', () => {
  const one = traceOf(BAD);
  const lines = Array.from({ length: 1_000 }, (_, index) => one.map((each) => ({ ...each, composite: `C${index}` })));
  const result = accepted(fileOf(HEADER, ...lines.flat().map((each, seq) => ({ ...each, seq }))));
  const shown = result.composites.flatMap(({ violations }) => violations.flatMap(({ timeline }) => timeline ?? []));
  expect(shown.length).toBeGreaterThan(100);
  expect(shown.reduce((sum, { events }) => sum + events.length, 0)).toBeLessThanOrEqual(3 * LINES_PER_GENERATION);
  expect(result.composites.at(-1)?.violations[0]?.timeline).toBeUndefined();
});
