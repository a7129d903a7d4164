/** The reason that a trace gives for a violation is what the child reacted to last. */
import { expect, test } from 'vitest';
import type { Observation, ObservationBody } from '../../../model/observation.ts';
import { diagnoseViolationFromTrace } from '../../../properties/composite/reasons.ts';

const ofPay = (...bodies: readonly ObservationBody[]): readonly Observation[] =>
  [{ type: 'prepared' }, ...bodies].map(
    (body, seq) => ({ seq, at: seq, composite: 'c', role: 'child', party: 'pay', ...body }) as Observation,
  );

const FIRED = { type: 'timer.fired', timer: 'reservation' } as const;
const SILENCE = { type: 'log.answered', operation: 'read', outcome: 'unknown' } as const;
const EMPTY = { type: 'log.answered', operation: 'read', outcome: 'value', value: 'EMPTY' } as const;
const TOLD = { type: 'decision.received', value: 'ABORT' } as const;
const DROPPED = { type: 'dropped' } as const;
const LATE = { type: 'bound.passed', bound: 'T_abort' } as const;

// biome-ignore format: one row a line
const ROWS: readonly [code: string | undefined, property: string, ...bodies: ObservationBody[]][] = [
  ['acted-on-timer', 'I2', FIRED, DROPPED],
  ['unclear-answer-acted-on', 'I2', FIRED, SILENCE, DROPPED],
  ['message-believed', 'I2', TOLD, SILENCE, DROPPED],
  ['lost-write-ignored', 'I2', FIRED, { type: 'log.answered', operation: 'cas', outcome: 'refused', value: 'COMMIT' }, DROPPED],
  ['acted-against-decision', 'I1', { ...EMPTY, value: 'ABORT' }, { type: 'posted' }],
  ['foreign-decision', 'I2', { ...TOLD, foreign: true }, DROPPED],
  ['revocation-ended-promise', 'I2', { type: 'revoked' }, DROPPED],
  ['acted-at-restart', 'I2', { type: 'crashed' }, { type: 'restarted' }, DROPPED],
  ['child-wrote-commit', 'NoSplit', { type: 'log.answered', operation: 'cas', outcome: 'won', value: 'COMMIT' }, { type: 'posted' }],
  ['waits-on-empty-log', 'TB', FIRED, EMPTY, LATE],
  ['stays-in-hold', 'TB', FIRED, SILENCE, { type: 'held' }, LATE],
  ['promise-repeated', 'TB', { type: 'prepared', repeat: true }, LATE],
  ['promise-left-open', 'T2', LATE],
  [undefined, 'I2', DROPPED],
  [undefined, 'TB', { type: 'prepared', repeat: true }, { ...LATE, bound: 'T_collect' }],
  [undefined, 'TB', { type: 'prepared', repeat: true }, FIRED, LATE],
  [undefined, 'TB', FIRED, EMPTY, { type: 'log.invoked', operation: 'cas', value: 'ABORT' }, LATE],
];

for (const [code, property, ...bodies] of ROWS)
  test(`${code ?? 'no reason'} for ${property}`, () => {
    expect(diagnoseViolationFromTrace(property, ofPay(...bodies))?.code).toBe(code && `composite/${code}`);
  });
