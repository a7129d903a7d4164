/** A simulated failure as a timeline. */
import { describe, expect, test } from 'vitest';
import { runWithChoices } from '../../../../sims/run/run.ts';
import { runTimeline } from '../../../../sims/run/timeline/run-timeline.ts';
import { composite } from '../../fixture.ts';
import { failure } from '../failure-fixture.ts';

const { act, scenario, tape } = failure;
const system = composite('reference+M-17');
const run = runWithChoices(system, act, scenario, tape);
const violation = run.violations.find(({ property }) => property === 'I2');
if (violation === undefined) throw new Error('I2 holds in the replay');
const { events, parties, charts, witnesses } = runTimeline(system, run, violation);

/** Per party: its states in order. */
const waysOf = () =>
  parties.map((_, party) =>
    events.flatMap(({ states }) => states ?? []).flatMap(([who, to]) => (who === party ? [to] : [])),
  );

describe('a simulated failure', () => {
  test('ends where the property falls', () => {
    expect(events.at(-1)?.seq).toBe(violation.at);
    expect(witnesses.at(-1)).toBe(events.length - 1);
  });

  test('has the same observations and times as its run', () => {
    for (const { seq, at } of events) expect(run.trace[seq]?.at).toBe(at);
  });

  test('has for each party that moves a chart with an arrow for every change', () => {
    const moving = waysOf().flatMap((way, party) =>
      way.length > 1 ? [{ way, chart: charts[parties[party]?.chart ?? -1] }] : [],
    );
    expect(moving.length).toBeGreaterThan(2);
    for (const { way, chart } of moving) {
      expect(chart?.states).toEqual(expect.arrayContaining(way));
      expect(chart?.states[0]).toBe(way[0]);
    }
  });

  test('names for each event an earlier one that led to it, or none', () => {
    const caused = events.flatMap(({ cause }, index) => (cause === undefined ? [] : [[cause, index] as const]));
    expect(caused.length).toBeGreaterThan(events.length / 2);
    for (const [cause, index] of caused) expect(cause).toBeLessThan(index);
  });
});
