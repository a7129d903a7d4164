/** The texts of a timeline, for a reader who does not know the drafts. */
import { describe, expect, test } from 'vitest';
import type { ObservationBody } from '../../model/observation.ts';
import { phraseOfObservation, phrasesOfTrace } from '../../properties/event-words.ts';
import { sentenceOfObservation } from '../../properties/sentences.ts';
import { COMMIT_CASES } from './field-cases-commit.ts';
import { OTHER_CASES } from './field-cases-other.ts';
import { PAYMENT_CASES } from './field-cases-payments.ts';
import { RECOVERY_CASES } from './field-cases-recovery.ts';
import { LOG_CASES } from './field-cases-registers.ts';
import { LATER_COMMIT_CASES } from './field-cases-transactions.ts';
import { traceOf } from './field-words.ts';
import { SAGA_FIELD_CASES } from './saga/field-cases.ts';

const said = (body: ObservationBody): string | undefined => traceOf([['S1', body]]).map(phraseOfObservation)[0];

test('no event of any field case is called by its type', () => {
  const cases = [
    ...COMMIT_CASES,
    ...OTHER_CASES,
    ...PAYMENT_CASES,
    ...RECOVERY_CASES,
    ...LOG_CASES,
    ...LATER_COMMIT_CASES,
    ...SAGA_FIELD_CASES,
  ];
  const all = cases.flatMap(({ lines }) => traceOf(lines));
  expect(new Set(all.map(({ type }) => type)).size).toBeGreaterThan(35);
  expect(
    all.filter((each) => phraseOfObservation(each) === each.type || /undefined|CAS/.test(phraseOfObservation(each))),
  ).toEqual([]);
});

describe('an answer of the log', () => {
  const answer = { type: 'log.answered', operation: 'cas' } as const;

  test('says what the party has learned', () => {
    expect(said({ ...answer, outcome: 'won', value: 'ABORT' })).toBe('writes ABORT: won');
    expect(said({ ...answer, outcome: 'refused', value: 'COMMIT' })).toBe(
      'writes to the log: lost, the log holds COMMIT',
    );
    expect(said({ ...answer, operation: 'read', outcome: 'value', value: 'EMPTY' })).toBe('reads the log: EMPTY');
  });

  test('that is missing leaves a reader and a writer in different doubts', () => {
    expect(said({ ...answer, outcome: 'unknown' })).toBe('writes to the log: no reply');
    expect(said({ ...answer, operation: 'read', outcome: 'unknown' })).toBe('reads the log: no reply');
  });
});

test('a timer with a name of its own is called by it', () => {
  expect(said({ type: 'timer.fired', timer: 'reservation' })).toBe('reservation timer expires');
  expect(said({ type: 'timer.fired', timer: 'coffee' })).toBe('timer "coffee" expires');
});

test('a run tells acts, events and faults apart, and a lost write names its own value', () => {
  const trace = traceOf([
    ['S1', { type: 'timer.fired', timer: 'reservation' }],
    ['S1', { type: 'log.invoked', operation: 'cas', value: 'ABORT' }],
    ['S2', { type: 'log.invoked', operation: 'cas', value: 'COMMIT' }],
    ['S1', { type: 'log.answered', operation: 'cas', outcome: 'refused', value: 'COMMIT' }],
    ['S1', { type: 'stopped' }],
  ]);
  const words = phrasesOfTrace(trace);
  expect(trace.map((each, index) => sentenceOfObservation(each, false, words[index]))).toEqual([
    'S1: reservation timer expires',
    'S1 tries to write ABORT',
    'S2 tries to write COMMIT',
    'S1 writes ABORT: lost, the log holds COMMIT',
    'fault: S1 is forbidden to post, for example by a frozen account',
  ]);
});
