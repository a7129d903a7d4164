/** A diagram is a drawing and a list that say the same. */
import { describe, expect, test } from 'vitest';
import {
  eventStatePanel,
  figureContent,
  stateAfterEvent,
  timelineFigure,
} from '../../../../reports/html/figure/index.ts';
import { longTimeline, TIMELINE, textOf } from '../timelines.ts';

const items = (markup: string) => markup.match(/<li data-event.*?<\/li>/gs) ?? [];

describe('a diagram', () => {
  test('has an item for each event that is shown, with its party, its time and what it breaks', () => {
    const rows = items(timelineFigure(TIMELINE).markup).map(textOf);
    expect(rows).toEqual([
      '20 1 pay answers PREPARED',
      '30 2 book answers PREPARED',
      '4,000 3 coordinator timer deadline fires',
      '4,020 4 log now holds ABORT',
      '5,000 5 pay CAS refused: log holds ABORT',
      '5,000 6 pay POSTS breaks I1',
    ]);
  });

  test('marks the two events that show the violation, and the point of no return', () => {
    const { markup } = timelineFigure({ ...TIMELINE, noReturn: { event: 4, instead: [] } });
    expect(markup.match(/class="witness/g)).toHaveLength(2);
    expect(
      items(markup)
        .filter((item) => item.includes('this draft fails from here on'))
        .map(textOf),
    ).toEqual(['4,020 4 log now holds ABORT this draft fails from here on']);
  });

  test('has an arrow from what one party did to what another did because of it, around events that are not shown', () => {
    const arrows = (shown: readonly number[]) =>
      timelineFigure(TIMELINE, shown).markup.match(/class="arrow[^"]* tip"/g) ?? [];
    expect(arrows([0, 1])).toHaveLength(1);
    expect(arrows([0, 2])).toHaveLength(0);
    expect(arrows([3, 4, 5, 6])).toHaveLength(1);
  });

  test('has a part of an arrow in each row that it goes through, so that no row needs a fixed height', () => {
    const events = TIMELINE.events.map((event, index) => (index === 2 ? { ...event, cause: 0 } : event));
    const rows = items(timelineFigure({ ...TIMELINE, events }, [0, 1, 2]).markup);
    expect(rows.map((row) => row.match(/class="arrow/g)?.length ?? 0)).toEqual([2, 2, 1]);
  });

  test('has no lane for a party that a reader hides', () => {
    const { markup } = timelineFigure(TIMELINE, [5, 6], { hidden: new Set([1]) });
    expect(textOf(markup)).toMatch(/^ms pay 5,000/);
  });

  test('of 10,000 events consists of pieces that a browser can leave out', () => {
    const timeline = longTimeline(10_000);
    const { markup } = timelineFigure(timeline, [...timeline.events.keys()]);
    expect(markup.match(/class="piece"/g)).toHaveLength(200);
    expect(items(markup)).toHaveLength(10_000);
  });

  test('says so if no event matches', () => {
    expect(textOf(timelineFigure(TIMELINE, []).markup)).toBe('No event matches.');
  });

  test('is drawn also if indexes of a record lead nowhere', () => {
    const odd = { ...TIMELINE, witnesses: [99], parties: [], noReturn: { event: 99, instead: [] } };
    expect(figureContent(odd).markup).not.toMatch(/NaN|undefined/);
  });
});

describe('how things stood after an event', () => {
  test('is the last state of every party, and the last verdict of every property', () => {
    expect(stateAfterEvent(TIMELINE, 4)).toEqual({
      states: [undefined, 'ABORT', 'PREPARED', 'PREPARED'],
      verdicts: ['not exercised', 'not exercised', 'not exercised'],
    });
    expect(stateAfterEvent(TIMELINE, 6).verdicts).toEqual(['violated', 'held', 'not exercised']);
  });

  test('is said in words, with the reason for the event', () => {
    expect(textOf(eventStatePanel(TIMELINE, 6, (code) => `(what ${code} says)`).markup)).toBe(
      'Step 6 at 5,000 ms pay POSTS Go to the event that led to it States after it log ABORT pay EFFECTUATED book PREPARED Broken I1 (what I1 says) Hold so far: 1 LIN (what LIN says) Not reached in this schedule: 1 T2 (what T2 says)',
    );
  });
});

describe('the statechart beside a diagram', () => {
  test('follows the party that completes the violation, and names the ways that it did not take', () => {
    const [, chart = ''] = figureContent(TIMELINE).markup.split('<details class="chart">');
    expect(textOf(chart)).toBe(
      'The states of pay, and the way it took PREPARED READ.ABORT → RELEASED CAS refused: log holds ABORT → POSTS at 5,000 ms EFFECTUATED',
    );
  });
});
