/** The words at the head of a cause: nobody must take a right step for the wrong one. */
import { describe, expect, test } from 'vitest';
import type { DraftDivergence, Timeline } from '../../../../properties/results/timeline.ts';
import { evidenceOfFailure } from '../../../../reports/evidence.ts';
import { explain } from '../../../../reports/explanation/index.ts';
import { explanationHtml } from '../../../../reports/html/page/explanation.ts';
import { FAILURE } from '../../sample.ts';
import { longTimeline, TIMELINE, textOf } from '../timelines.ts';

const EVIDENCE = { ...evidenceOfFailure(FAILURE), schedule: [] };
const told = (more: Partial<Timeline>): string => {
  const timeline = { ...TIMELINE, ...more };
  return textOf(explanationHtml(explain({ ...EVIDENCE, timeline }), timeline).markup);
};
const RIGHT: DraftDivergence = {
  draft: 'reference',
  event: 6,
  instead: { party: 'pay', text: 'RELEASES', state: 'RELEASED' },
};
const noReturn = { event: 4, instead: ['pay reads EMPTY'] };

describe('the story of a failure', () => {
  test('says what a right draft does at the wrong step', () => {
    expect(told({ parting: RIGHT })).toContain(
      'Right under the draft reference the same schedule is safe: in place of step 6, pay RELEASES',
    );
    expect(told({ parting: { ...RIGHT, draft: 'reference+coordinator=rogue', instead: null } })).toContain(
      'under the draft reference+coordinator=rogue the same schedule is safe: step 6 does not happen',
    );
  });

  test('says what is missing if the draft does too little', () => {
    expect(told({ parting: { ...RIGHT, event: 5, isMissing: true } })).toContain('after step 5, pay RELEASES');
  });

  test('blames the draft for the point of no return, and not a step that is right', () => {
    expect(told({ noReturn })).toContain(
      'after step 4 every schedule of this draft ends badly It could still have ended well if one of these had happened first: pay reads EMPTY',
    );
    expect(told({ noReturn, parting: RIGHT })).toContain('under the draft reference that step does no harm');
    const atOnce = { ...RIGHT, event: 4 };
    expect(told({ noReturn, parting: atOnce })).not.toContain('no harm');
  });

  test('names a step once, however much is said about it', () => {
    expect(told({ noReturn, parting: RIGHT }).match(/pay POSTS|log now holds ABORT/g)).toHaveLength(2);
  });

  test('folds its steps only if a short diagram tells them', () => {
    const isFolded = (timeline: Timeline, isDrawn: boolean): boolean =>
      explanationHtml(explain({ ...EVIDENCE, timeline }), timeline, isDrawn).markup.includes('The steps as text');
    expect([isFolded(TIMELINE, true), isFolded(TIMELINE, false), isFolded(longTimeline(40), true)]).toEqual([
      true,
      false,
      false,
    ]);
  });

  test('is what was seen if there is no timeline', () => {
    const explanation = explain({ ...EVIDENCE, seen: ['first at 5 ms: it posts', 'b', 'c', 'd'] });
    expect(textOf(explanationHtml(explanation, undefined).markup)).toContain(
      'Seen first at 5 ms: it posts b c 1 more d',
    );
  });
});
