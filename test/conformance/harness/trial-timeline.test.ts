/** What is drawn of a failed case. */
import { describe, expect, test } from 'vitest';
import { Recorder } from '../../../conformance/harness/runner/recorder.ts';
import { trialTimeline } from '../../../conformance/harness/runner/trial-timeline.ts';
import { SINK_TRACE_FORMAT } from '../../../conformance/sink/trace-format.ts';
import { REFERENCE_SWITCHES } from '../../../model/composite/switches.ts';
import type { ObservationBody } from '../../../model/observation.ts';
import { monitorSettingsFor } from '../../../properties/property.ts';
import { PROPERTIES } from '../../../properties/registry.ts';

const judgement = monitorSettingsFor(REFERENCE_SWITCHES, 'harness');

type Line = readonly [composite: string, ObservationBody];

/** Of the child `pay`, one line per second. */
function recorded(...lines: readonly Line[]): Recorder {
  const recorder = new Recorder(PROPERTIES, judgement);
  for (const [index, [composite, body]] of lines.entries()) {
    const about = { compositeId: `7d47e576.a-case.composite-${composite}`, childId: 'pay', handleId: 'h' };
    recorder.record(1_000 * index, 'child', about, body);
  }
  return recorder;
}

const promised = (composite: string): readonly Line[] => [
  [composite, { type: 'reserved' }],
  [composite, { type: 'log.answered', operation: 'read', outcome: 'value', value: 'EMPTY' }],
  [composite, { type: 'prepared' }],
];
const released = (composite: string): readonly Line[] => [
  [composite, { type: 'timer.fired', timer: 'reservation' }],
  [composite, { type: 'dropped' }],
];
const drawn = (...lines: readonly Line[]) => trialTimeline(recorded(...lines), SINK_TRACE_FORMAT);
const names = ({ parties }: ReturnType<typeof drawn>) =>
  parties.filter(({ role }) => role === 'child').map(({ name }) => name);

describe('a case that violates a property', () => {
  test('shows the composite in which it does, with its witnesses', () => {
    const { events, witnesses, properties } = drawn(...promised('1'), ...promised('2'), ...released('2'));
    expect(events.map(({ seq }) => seq)).toEqual([3, 4, 5, 6, 7]);
    expect(witnesses.at(-1)).toBe(4);
    const last = events.at(-1)?.verdicts?.map(([index, verdict]) => [properties[index], verdict]);
    expect(last).toContainEqual(['NO-TIMEOUT-RELEASE', 'violated']);
  });
});

test('what a sink only says of itself after a violation is left out', () => {
  const says: Line = ['1', { type: 'child.receipt', state: 'RELEASED' }];
  const crash: Line = ['1', { type: 'crashed' }];
  const ended = [...promised('1'), ...released('1')];
  expect(drawn(...ended, says, says).events).toHaveLength(ended.length);
  expect(drawn(...ended, says, crash, says).events).toHaveLength(ended.length + 2);
  expect(drawn(...promised('1'), says).events).toHaveLength(promised('1').length + 1);
});

describe('a case in which only a check fails', () => {
  test('shows all of its composites, and tells children of one name apart', () => {
    const timeline = drawn(...promised('1'), ...promised('2'));
    expect(timeline).toMatchObject({ witnesses: [], events: { length: 6 } });
    expect(names(timeline)).toEqual(['pay in composite-1', 'pay in composite-2']);
    expect(names(drawn(...promised('1')))).toEqual(['pay']);
  });

  test('has the steps of its schedule, with the words of its role; the rest are details', () => {
    const cas: Line = ['1', { type: 'log.invoked', operation: 'cas', value: 'COMMIT' }];
    const texts = drawn(...promised('1'), cas).events.flatMap(({ text, isDetail }) => (isDetail ? [] : [text]));
    expect(texts).toEqual([
      'reads the log: EMPTY',
      'answers PREPARED',
      'tries to write COMMIT: the log refuses, a sink may only write ABORT',
    ]);
  });

  test('marks the check that failed first, where it failed, also before a long wait', () => {
    const waits = Array.from({ length: 5_000 }, (): Line => ['2', { type: 'timer.fired', timer: 'reservation' }]);
    const { events, witnesses, parties } = trialTimeline(
      recorded(...promised('1'), ...promised('2'), ...waits),
      SINK_TRACE_FORMAT,
      [
        { clause: 'CEF-TIM-01', ok: false, saw: 'it is still PREPARED', after: 5_006 },
        { clause: 'CEF-DIG-12', ok: false, saw: 'it must refuse', after: 3 },
      ],
    );
    expect(witnesses).toEqual([3]);
    expect(events.slice(2, 4).map(({ party, text }) => [parties[party]?.name, text])).toEqual([
      ['pay in composite-1', 'answers PREPARED'],
      ['pay in composite-1', 'it must refuse'],
    ]);
  });

  test('keeps only the end of a long wait, and says so', () => {
    const reads = Array.from(
      { length: 5_000 },
      (): Line => ['1', { type: 'log.answered', operation: 'read', outcome: 'value', value: 'EMPTY' }],
    );
    expect(drawn(...promised('1'), ...reads)).toMatchObject({ omitted: 4_003, events: { length: 1_000 } });
  });
});
