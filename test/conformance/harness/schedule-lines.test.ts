import { expect, test } from 'vitest';
import { scheduleLines } from '../../../conformance/harness/runner/schedule-lines.ts';
import { SINK_TRACE_FORMAT } from '../../../conformance/sink/trace-format.ts';
import type { Observation } from '../../../model/observation.ts';

const seen = (at: number, composite: string, body: object): Observation =>
  ({
    seq: at,
    at,
    composite: `case.composite-${composite}`,
    role: 'child',
    party: 'pay',
    child: 'pay',
    ...body,
  }) as never;
const texts = (trace: readonly Observation[]) => scheduleLines(trace, SINK_TRACE_FORMAT).map(({ text }) => text);

test('children of one name are told apart by their composites, and only then', () => {
  expect(texts([seen(0, '1', { type: 'posted' })])).toEqual(['at 0 ms pay POSTS (EFFECTUATED)']);
  expect(texts([seen(0, '1', { type: 'posted' }), seen(5, '2', { type: 'posted' })])).toEqual([
    'at 0 ms pay in composite-1 POSTS (EFFECTUATED)',
    'at 5 ms pay in composite-2 POSTS (EFFECTUATED)',
  ]);
});

test('what repeats is told once, with how often', () => {
  const asks = Array.from({ length: 1_000 }, (_, round) => [
    seen(round, '1', { type: 'log.answered', operation: 'read', outcome: 'value', value: 'EMPTY' }),
    seen(round, '1', { type: 'log.invoked', operation: 'cas', value: 'COMMIT' }),
  ]).flat();
  expect(texts([...asks, seen(1_000, '1', { type: 'held' })])).toEqual([
    'at 0 ms pay reads the log: EMPTY',
    'at 0 ms pay tries to write COMMIT: the log refuses, a sink may only write ABORT',
    'the last 2 lines 999 times more, until 999 ms',
    'at 1000 ms pay enters HOLD',
  ]);
});
