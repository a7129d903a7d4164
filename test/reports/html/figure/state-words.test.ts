/** A page shows no inner name of a built-in machine, and keeps those of a user's protocol. */
import { expect, test } from 'vitest';
import type { Timeline } from '../../../../properties/results/timeline.ts';
import { withReadableStateNames } from '../../../../reports/html/figure/index.ts';
import { TIMELINE } from '../timelines.ts';

const STATES = ['PREPARED.casing', 'PREPARED.HOLD.waiting', 'IN_DOUBT.about_ABORT'];
const timelineOf = (role: string): Timeline => ({
  ...TIMELINE,
  events: STATES.map((state, seq) => ({ seq, at: 0, party: 2, kind: 'other', text: '', states: [[2, state]] })),
  charts: [{ role, states: STATES, arrows: [{ from: 0, to: 1, labels: ['CAS.refused.ABORT / DROPPED'] }] }],
});

test('inner states and events are words, the same in events and in the chart', () => {
  const { events, charts } = withReadableStateNames(timelineOf('child'));
  const words = ['PREPARED, writing to the log', 'PREPARED, HOLD', 'IN DOUBT, about ABORT'];
  expect(events.map(({ states }) => states?.[0]?.[1])).toEqual(words);
  expect(charts).toMatchObject([{ states: words, arrows: [{ labels: ['its write is refused: ABORT'] }] }]);
});

test("a protocol keeps its author's names", () => {
  expect(withReadableStateNames(timelineOf('participant'))).toEqual(timelineOf('participant'));
});
