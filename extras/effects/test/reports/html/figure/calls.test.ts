/** Replies come back as arrows, and an access to the log is a bar from its call to its answer. */
import { describe, expect, test } from 'vitest';
import { CALL_FAULTS, type FaultName } from '../../../../../../conformance/harness/search/faults.ts';
import type { Timeline, TimelineEvent } from '../../../../../../properties/results/timeline.ts';
import { logAccessSpans, replyOf } from '../../../../../../reports/html/figure/calls.ts';
import { callHistoryHtml, timelineFigure } from '../../../../../../reports/html/figure/index.ts';
import { html } from '../../../../../../reports/html/markup.ts';
import { TIMELINE, textOf } from '../../../../../../test/reports/html/timelines.ts';
import { timelineOf as timelineOfStory } from '../../../../advice/timeline.ts';
import { traceOf } from '../../../../advice/trace.ts';

const [COORDINATOR, LOG, PAY] = [0, 1, 2];
const timelineOf = (...events: readonly Omit<TimelineEvent, 'seq' | 'at'>[]): Timeline => ({
  ...TIMELINE,
  events: events.map((event, seq) => ({ seq, at: seq, ...event })),
  witnesses: [events.length - 1],
});
const CALL = { party: COORDINATOR, kind: 'message', text: 'calls pay under key pay/1' } as const;

describe('a reply', () => {
  test('is an arrow back to the caller, and its call arrives once', () => {
    const { markup } = timelineFigure(
      timelineOf(
        CALL,
        { party: PAY, kind: 'effect', text: 'TAKES EFFECT', cause: 0 },
        { party: PAY, kind: 'message', text: 'answers: done', cause: 0, reply: 'arrives' },
      ),
    );
    expect(markup.match(/class="arrow tip"/g)).toHaveLength(1);
    expect(markup.match(/<line class="reply[^>]*>/g)).toEqual([
      '<line class="reply tip" x1="75%" y1="50%" x2="25%" y2="50%"/>',
    ]);
    expect(markup).toContain('under key <code>pay/1</code>');
  });

  test('is not the receipt of a message', () => {
    const received = { party: PAY, kind: 'message', text: 'is asked to prepare', cause: 0 } as const;
    expect(replyOf(timelineOf(CALL, received), 1)).toBeUndefined();
  });

  test.each(Object.entries(CALL_FAULTS))('under the fault %s arrives only if one was sent', (name, fault) => {
    const about = { from: 'program', to: 'pay', label: 'POST /pay', effect: null, verb: null, subject: '', key: null };
    const outcome = { fault: name as FaultName, changes: [], isReplay: false, outcome: 'unknown', reply: '' } as const;
    const story = traceOf([{ type: 'call', incarnation: 0, ...about, ...outcome }], {
      origins: new Map(),
      essential: new Set(),
      marks: [],
      scrubbed: String,
    });
    const arrives = typeof fault.reply === 'number' || fault.reply === 'true';
    const reply = replyOf(timelineOfStory(story, null), 1);
    expect(reply?.isLost).toBe(arrives ? false : fault.effect === 'now' ? true : undefined);
  });
});

describe('accesses to the log', () => {
  const tries = (party: number, value: string) =>
    ({ party, kind: 'log', text: `tries to write ${value}`, isDetail: true }) as const;
  const won = (party: number, value: string, cause: number) =>
    ({ party, kind: 'log', text: `has written ${value}`, wrote: value, with: LOG, cause }) as const;
  const race = timelineOf(
    tries(COORDINATOR, 'COMMIT'),
    tries(PAY, 'ABORT'),
    won(COORDINATOR, 'COMMIT', 0),
    won(PAY, 'ABORT', 1),
  );

  test('last from the call to the answer, also by way of the write at the log', () => {
    const written = { party: LOG, kind: 'log', text: 'holds ABORT from now on', cause: 0 } as const;
    expect(logAccessSpans(timelineOf(tries(PAY, 'ABORT'), written, won(PAY, 'ABORT', 1)))).toEqual([
      { party: PAY, from: 0, to: 2 },
    ]);
  });

  test('that overlap are bars that overlap, with the numbers of their steps', () => {
    const { markup } = html`${callHistoryHtml(race)}`;
    expect(markup.match(/margin-left:[^"]*/g)).toEqual(['margin-left:0%;width:75%', 'margin-left:25%;width:75%']);
    expect(textOf(markup)).toMatch(/coordinator 1 has written COMMIT pay 2 has written ABORT$/);
    const rows = timelineFigure(race).markup.split('<li ').slice(1);
    expect(rows.map((row) => row.match(/class="open-call"/g)?.length)).toEqual([2, 1]);
  });

  test('that follow each other need no history', () => {
    const inTurn = timelineOf(tries(PAY, 'ABORT'), won(PAY, 'ABORT', 0), tries(PAY, 'ABORT'), won(PAY, 'ABORT', 2));
    expect(callHistoryHtml(inTurn)).toBeUndefined();
  });
});

test('faults that follow each other at several parties are not joined by arrows', () => {
  const { markup } = timelineFigure(
    timelineOf(
      { party: COORDINATOR, kind: 'crash', text: 'CRASHES' },
      { party: LOG, kind: 'outage', text: 'is unreachable', cause: 0 },
      { party: PAY, kind: 'fault', text: 'has a message LOST on its way', cause: 1 },
    ),
  );
  expect(markup).not.toContain('class="arrow');
});
