/** Which events a diagram shows, and which can have led to another. */
import { describe, expect, test } from 'vitest';
import { causalPast, initiallyShownEvents, mainEvents } from '../../../../reports/html/figure/index.ts';
import { EVENTS, longTimeline, TIMELINE } from '../timelines.ts';

describe('the events of a diagram', () => {
  test('are registry steps, what the log does, and the timers that led to them', () => {
    expect(mainEvents(TIMELINE)).toEqual([1, 2, 3, 4, 5, 6]);
  });

  test('include the point of no return, even if it is a detail', () => {
    expect(mainEvents({ ...TIMELINE, noReturn: { event: 0, instead: [] } })).toContain(0);
  });

  test('are at first the last ones of a long run, with everything that shows the violation', () => {
    const shown = initiallyShownEvents(longTimeline(10_000));
    expect(shown[0]).toBe(0);
    expect(shown.slice(1)).toEqual(Array.from({ length: 100 }, (_, index) => 9_900 + index));
  });

  test('are more than two where a run has hardly any step: also what led to them', () => {
    const details = EVENTS.map((event) => ({ ...event, isDetail: true as const, kind: 'other' as const, party: 2 }));
    expect(initiallyShownEvents({ ...TIMELINE, events: details })).toEqual([0, 1, 2, 3, 4, 5, 6]);
  });
});

describe('the causal past of an event', () => {
  test('is what its parties did before and what led to that, and nothing that only another party knows', () => {
    expect([...causalPast(TIMELINE, 6)].sort()).toEqual([0, 1, 3, 4, 5, 6]);
    expect([...causalPast(TIMELINE, 2)]).toEqual([2]);
  });

  test('ends also if a record claims that a cause comes later', () => {
    const events = EVENTS.map((event, index) => ({ ...event, cause: 6 - index }));
    expect([...causalPast({ ...TIMELINE, events }, 3)]).toContain(3);
    expect(mainEvents({ ...TIMELINE, events })).toContain(6);
  });
});
