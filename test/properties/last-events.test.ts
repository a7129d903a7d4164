/** A timeline without its beginning. */
import { describe, expect, test } from 'vitest';
import { REFERENCE } from '../../model/composite/draft.ts';
import { withCauses } from '../../properties/derived-causes.ts';
import { lastEvents } from '../../properties/last-events.ts';
import { monitorSettingsFor } from '../../properties/property.ts';
import { PROPERTIES } from '../../properties/registry.ts';
import type { Timeline } from '../../properties/results/timeline.ts';
import { timelineOf } from '../../properties/timeline.ts';
import { halfPosted, releases, traceOf } from './field-words.ts';

const trace = traceOf([...halfPosted, ...releases('S2')]);
const whole = timelineOf(withCauses(trace), {
  properties: PROPERTIES,
  judgement: monitorSettingsFor(REFERENCE.switches, 'recorder'),
  clock: 'ms',
  witnesses: trace.slice(-3),
});

/** What a reader has learned of every property once all events have been shown. */
const verdictsAtEnd = ({ events }: Timeline) =>
  Object.fromEntries(events.flatMap(({ verdicts }) => verdicts ?? []).sort(([a], [b]) => a - b));

describe('the last events', () => {
  test('are all of them if they are few', () => {
    expect(lastEvents(whole, whole.events.length)).toBe(whole);
  });

  test.each([1, 2, 5, 10])('keep what was known before them: %i', (most) => {
    const last = lastEvents(whole, most);
    expect(last.events).toHaveLength(most);
    expect(last.omitted).toBe(whole.events.length - most);
    expect(verdictsAtEnd(last)).toEqual(verdictsAtEnd(whole));
  });

  test('point to each other, and to nothing that is gone', () => {
    const most = 12;
    const { events, omitted } = lastEvents(whole, most);
    const causes = (timeline: Pick<Timeline, 'events'>) =>
      timeline.events.map(({ seq, cause }) => [seq, cause === undefined ? undefined : timeline.events[cause]?.seq]);
    const expected = causes(whole)
      .slice(-most)
      .map(([seq, cause]) => [seq, (cause ?? -1) < omitted ? undefined : cause]);
    expect(causes({ events })).toEqual(expected);
    expect(expected.some(([, cause]) => cause !== undefined)).toBe(true);
  });

  test('keep those witnesses that are among them', () => {
    const seqs = ({ events, witnesses }: Timeline) => witnesses.map((place) => events[place]?.seq);
    expect(seqs(lastEvents(whole, 2))).toEqual(seqs(whole).slice(-2));
  });

  test('keep the point of no return, unless it lies before them', () => {
    const point = (event: number) => ({ ...whole, noReturn: { event, instead: [] } });
    const last = whole.events.length - 1;
    expect(lastEvents(point(last), 3).noReturn).toEqual({ event: 2, instead: [] });
    expect(lastEvents(point(0), 3).noReturn).toBeUndefined();
    expect(lastEvents({ ...whole, noReturn: { unknown: 'why' } }, 3).noReturn).toEqual({ unknown: 'why' });
  });

  test('keep the place where a right draft does something else, unless it lies before them', () => {
    const parted = (event: number) => ({ ...whole, parting: { draft: 'reference', event, instead: null } });
    expect(lastEvents(parted(whole.events.length - 1), 3).parting?.event).toBe(2);
    expect(lastEvents(parted(0), 3).parting).toBeUndefined();
  });
});
