/** Observations as a timeline. */
import { describe, expect, test } from 'vitest';
import { REFERENCE } from '../../model/composite/draft.ts';
import { withCauses } from '../../properties/derived-causes.ts';
import { monitorSettingsFor } from '../../properties/property.ts';
import { PROPERTIES, property } from '../../properties/registry.ts';
import type { Timeline } from '../../properties/results/timeline.ts';
import { violationTimeline } from '../../properties/timeline.ts';
import { halfPosted, type Lines, releases, traceOf } from './field-words.ts';

const BAD: Lines = [...halfPosted, ...releases('S2')];
const options = { properties: PROPERTIES, judgement: monitorSettingsFor(REFERENCE.switches), clock: 'ms' } as const;
const timeline = violationTimeline(withCauses(traceOf(BAD)), { ...options, property: property('T1') });

const eventsOf = ({ events, parties }: Timeline) =>
  events.map((event) => ({ ...event, party: parties[event.party]?.name }));

describe('the timeline of a violation', () => {
  test('has the coordinator first, then the log, then the children', () => {
    expect(timeline.parties.map(({ name }) => name)).toEqual(['K', 'log', 'S1', 'S2']);
  });

  test('ends with the witness that completes it, where the verdict changes', () => {
    const last = timeline.events.length - 1;
    expect(timeline.witnesses.at(-1)).toBe(last);
    const witnesses = timeline.witnesses.map((place) => eventsOf(timeline)[place]?.party);
    expect(witnesses).toEqual(['S1', 'S2']);
    const t1 = timeline.properties.indexOf('T1');
    expect(timeline.events[last]?.verdicts).toContainEqual([t1, 'violated']);
    const earlier = timeline.events.slice(0, last).flatMap(({ verdicts }) => verdicts ?? []);
    expect(earlier).not.toContainEqual([t1, 'violated']);
  });

  test('shows a message as an event of the receiver that the sender has led to', () => {
    const events = eventsOf(timeline);
    const vote = events.find(({ text }) => text === 'receives PREPARED from S2');
    expect(vote).toMatchObject({ party: 'K', kind: 'message' });
    expect(events[vote?.cause ?? -1]).toMatchObject({ party: 'S2', text: 'answers PREPARED' });
  });

  test('shows one effect where a party says what it has done and the next line proves it', () => {
    const last = eventsOf(timeline).slice(-2);
    expect(last.map(({ party, kind }) => [party, kind])).toEqual([
      ['S2', 'other'],
      ['S2', 'effect'],
    ]);
  });

  test('leaves out other acts', () => {
    const both = traceOf(BAD).flatMap((each) => [{ ...each, composite: 'C18' }, each]);
    const mixed = both.map((each, seq) => ({ ...each, seq }));
    const shown = violationTimeline(mixed, { ...options, property: property('T1') });
    expect(shown.events.map(({ seq }) => seq)).toEqual(BAD.map((_, index) => 2 * index + 1));
  });
});

test('what happens by itself has its reason in brackets', () => {
  const trace = traceOf([['S1', { type: 'log.invoked', operation: 'cas', value: 'ABORT' }]]);
  const { events } = violationTimeline(trace, {
    ...options,
    property: undefined,
    reasons: new Map([[0, 'it is impatient']]),
  });
  expect(events[0]?.text).toBe('tries to write ABORT (it is impatient)');
});
