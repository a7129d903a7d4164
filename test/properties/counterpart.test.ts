/** Which two observations show a violation. */
import { expect, test } from 'vitest';
import type { Observation, ObservationBody } from '../../model/observation.ts';
import { counterpartOf } from '../../properties/counterpart.ts';
import { property } from '../../properties/registry.ts';

type Line = readonly [step: string | undefined, body: ObservationBody];

const trace = (lines: readonly Line[]) =>
  lines.map(
    ([child, body], seq): Observation => ({
      seq,
      at: seq,
      composite: 'saga',
      party: 'provider',
      role: 'child',
      ...(child === undefined ? {} : { child }),
      ...body,
    }),
  );
const CLOSED: Line = [undefined, { type: 'saga.closed', state: 'compensated' }];

function leakIn(...lines: readonly Line[]): number | undefined {
  const all = trace([...lines, CLOSED]);
  return counterpartOf(property('SAGA-LEAK'), all.at(-1) as Observation, all.slice(0, -1))?.seq;
}

test('an effect that was reversed later is not the one that leaked', () => {
  expect(leakIn(['pay', { type: 'step.committed' }], ['book', { type: 'step.committed' }])).toBe(1);
  const reversed = [
    ['pay', { type: 'step.committed' }],
    ['book', { type: 'step.committed' }],
    ['book', { type: 'inverse.committed' }],
  ] as const;
  expect(leakIn(...reversed)).toBe(0);
  expect(leakIn(...reversed, ['book', { type: 'step.committed' }])).toBe(3);
});

test('of two effects of a step, of which one was reversed, the first is left', () => {
  expect(
    leakIn(
      ['pay', { type: 'step.committed' }],
      ['pay', { type: 'step.committed' }],
      ['pay', { type: 'inverse.committed' }],
    ),
  ).toBe(0);
});
