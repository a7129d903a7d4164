import { expect, test } from 'vitest';
import { itfOf } from '../../../../extras/incidents/trace-checker/itf.ts';
import type { Observation } from '../../../../model/observation.ts';

const said = (party: string, body: object): Observation =>
  ({ seq: 0, at: 0, composite: 'C', role: party === 'log' ? 'log' : 'child', party, ...body }) as Observation;

const trace: readonly Observation[] = [
  said('log', {
    type: 'composite.issued',
    children: [
      { child: 'pay', required: true },
      { child: 'mail', required: true },
    ],
    joinRule: 'ALL_REQUIRED',
  }),
  said('pay', { type: 'prepared' }),
  said('log', { type: 'log.effective', value: 'ABORT' }),
  said('pay', { type: 'log.answered', operation: 'cas', outcome: 'won', value: 'ABORT' }),
  said('pay', { type: 'dropped' }),
  said('pay', { type: 'released' }),
];

test('a counterexample is a state per registry step, with integers that no tool rounds and a type for every variable', () => {
  const itf = itfOf(trace, 'a schedule', ({ party, type }) => `${party} ${type}`) as {
    readonly '#meta': { readonly format: string; readonly varTypes: Readonly<Record<string, string>> };
    readonly vars: readonly string[];
    readonly states: readonly Readonly<Record<string, unknown>>[];
  };
  expect(itf['#meta']).toMatchObject({ format: 'ITF', varTypes: { step: 'Int', children: 'Str -> Str' } });
  expect(Object.keys(itf['#meta'].varTypes)).toEqual(itf.vars);
  expect(itf.states[0]).toEqual({
    '#meta': { index: 0 },
    step: { '#bigint': '0' },
    action: 'nothing yet',
    log: 'EMPTY',
    receipt: 'NONE',
    children: {
      '#map': [
        ['pay', 'FRESH'],
        ['mail', 'FRESH'],
      ],
    },
  });
  expect(itf.states[1]).toMatchObject({
    action: 'pay prepared',
    log: 'EMPTY',
    children: {
      '#map': [
        ['pay', 'PREPARED'],
        ['mail', 'FRESH'],
      ],
    },
  });
  expect(itf.states.at(-1)).toMatchObject({
    log: 'ABORT',
    children: {
      '#map': [
        ['pay', 'DROPPED'],
        ['mail', 'FRESH'],
      ],
    },
  });
  for (const state of itf.states) for (const name of itf.vars) expect(state).toHaveProperty([name]);
});
