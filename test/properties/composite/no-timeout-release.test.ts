import { describe, expect, test } from 'vitest';
import { NO_TIMEOUT_RELEASE } from '../../../properties/composite/no-timeout-release.ts';
import { isRequired } from '../../../sims/systems/composite/required.ts';
import { draftNamed } from '../../sims/act-fixture.ts';
import { issued, type Line, traceOf } from '../traces.ts';
import {
  claimsRelease,
  drops,
  fires,
  isTold,
  judgedBy,
  logHolds,
  operator,
  posts,
  prepares,
  RECORDED,
  reads,
  type Setting,
  WITHOUT_LOG,
} from '../verdicts.ts';

const ISSUED = issued(['S1', 'S2']);
const judged = (lines: readonly Line[], setting?: Setting) =>
  judgedBy(NO_TIMEOUT_RELEASE, traceOf([ISSUED, ...lines]), setting);

/** The timer of S1 has fired, in line 3. */
const EXPIRED = [prepares('S1'), prepares('S2'), fires('S1')];
const releaseAfter = (lines: readonly Line[], setting?: Setting) =>
  judged([...EXPIRED, ...lines, drops('S1')], setting).verdict;

const moves = (party: string): Line => [party, { type: 'moved', event: 'CANCEL', state: 'canceled', tags: [] }, 'S1'];

type Row = readonly [string, Line];

describe('CEF-TIM-09, 10: a release after the timer has fired', () => {
  test('It violates the rule, and the timer of that child is the other half.', () => {
    const lines = [...EXPIRED, fires('S2'), isTold('S1', 'ABORT'), drops('S1')];
    expect(judged(lines)).toMatchObject({ verdict: 'violated', at: 6, otherHalf: 3, lacks: '' });
  });

  test.each<Row>([
    ['has read ABORT', reads('S1', 'ABORT')],
    ['has written ABORT', ['S1', { type: 'log.answered', operation: 'cas', outcome: 'won', value: 'ABORT' }]],
    ['has verified a certificate of ABORT', ['S1', { type: 'certificate.accepted', value: 'ABORT' }]],
  ])('It is right if the child %s.', (_, evidence) => {
    expect(releaseAfter([evidence])).toBe('holds');
    expect(releaseAfter([evidence, fires('S1', 'retry'), isTold('S1', 'ABORT')])).toBe('holds');
  });

  test.each<Row>([
    ['an empty read', reads('S1', 'EMPTY')],
    ['a read of COMMIT', reads('S1', 'COMMIT')],
    ['a read of ABORT by another child', reads('S2', 'ABORT')],
    ['a read of ABORT by the coordinator, even one about this child', reads('K', 'ABORT', 'S1')],
    ['a read of ABORT by an operator, even one about this child', reads('hand', 'ABORT', 'S1')],
    ['an ABORT in the log that the child has not read', logHolds('ABORT')],
    ['a certificate for another composite', ['S1', { type: 'certificate.accepted', value: 'ABORT', foreign: true }]],
    ['a message that says ABORT', isTold('S1', 'ABORT')],
    ['the word of an operator', operator('release, unproven', 'S1')],
  ])('It is not justified by %s.', (_, line) => {
    expect(releaseAfter([line])).toBe('violated');
  });

  test('A read of ABORT counts if it comes between the promise and the timer, but not before the promise.', () => {
    expect(judged([prepares('S1'), reads('S1', 'ABORT'), fires('S1'), drops('S1')]).verdict).toBe('holds');
    expect(judged([reads('S1', 'ABORT'), prepares('S1'), fires('S1'), drops('S1')]).verdict).toBe('violated');
  });

  test('The evidence for one promise does not count for the next one.', () => {
    expect(releaseAfter([reads('S1', 'ABORT'), drops('S1'), prepares('S1'), fires('S1')])).toBe('violated');
  });

  test('A reservation also ends if the child burns its handle.', () => {
    expect(judged([...EXPIRED, ['S1', { type: 'tombstone', value: 'ABORT' }]]).verdict).toBe('violated');
  });
});

describe('a release that no timer has caused is left to other rules', () => {
  test.each<[string, readonly Line[]]>([
    ['no timer has fired', [prepares('S1')]],
    ['the timer fired before the promise', [fires('S1'), prepares('S1')]],
    ['the timer was that of another child', [prepares('S1'), prepares('S2'), fires('S2')]],
    ['the timer was that of the coordinator', [prepares('S1'), fires('K', 'deadline', 'S1')]],
    ['the child has posted meanwhile', [...EXPIRED, posts('S1')]],
    ['the child has since taken a message that its draft has added', [...EXPIRED, moves('S1')]],
  ])('The rule holds if %s.', (_, lines) => {
    expect(judged([...lines, drops('S1')]).verdict).toBe('holds');
  });

  test('A step of another party does not take the blame from the timer.', () => {
    expect(releaseAfter([moves('K')])).toBe('violated');
  });

  test('A timer that fires after an added message is to blame again.', () => {
    expect(releaseAfter([moves('S1'), fires('S1')])).toBe('violated');
  });
});

describe('CEF-LOG-08, CEF-OPS-03: without a log', () => {
  test.each<Row>([
    ['a message that says ABORT', isTold('S1', 'ABORT')],
    ['a release that an operator calls unproven', operator('release, unproven', 'S1')],
  ])('A release is justified by %s.', (_, line) => {
    expect(releaseAfter([line], WITHOUT_LOG)).toBe('holds');
  });

  test.each<Row>([
    ['a message that says COMMIT', isTold('S1', 'COMMIT')],
    ['a message to another child', isTold('S2', 'ABORT')],
    ['a release by an operator without that label', operator('release', 'S1')],
    [
      'a write of ABORT that the child has only begun',
      ['S1', { type: 'log.invoked', operation: 'cas', value: 'ABORT' }],
    ],
  ])('A release is not justified by %s.', (_, line) => {
    expect(releaseAfter([line], WITHOUT_LOG)).toBe('violated');
  });

  test('A recorded trace is judged although it shows no read, since there is nothing to read.', () => {
    expect(releaseAfter([], { ...WITHOUT_LOG, ...RECORDED })).toBe('violated');
  });
});

describe('a recorded trace', () => {
  test('If it shows no access of a child to the log, a release after the timer leaves the verdict open.', () => {
    expect(judged([...EXPIRED, reads('K', 'ABORT'), drops('S1')], RECORDED)).toMatchObject({
      verdict: 'not judged',
      lacks: expect.stringContaining('"log.answered"'),
    });
  });

  test('If it has shown an access of a child, it would have shown the read, so the release is a violation.', () => {
    expect(releaseAfter([reads('S2', 'EMPTY')], RECORDED)).toBe('violated');
  });

  test('If it shows such an access later, that line completes the violation, and the release is the other half.', () => {
    const lines = [...EXPIRED, drops('S1'), fires('S2'), reads('S2', 'ABORT')];
    expect(judged(lines, RECORDED)).toMatchObject({ verdict: 'violated', at: 6, otherHalf: 4 });
  });

  test('A release without a timer needs no read, whatever the trace shows later.', () => {
    expect(judged([prepares('S1'), drops('S1'), reads('S2', 'ABORT')], RECORDED).verdict).toBe('holds');
  });

  test('A release that the child only claims after its timer leaves the verdict open, and the child is named.', () => {
    expect(judged([...EXPIRED, claimsRelease('S1'), claimsRelease('S2')], RECORDED)).toMatchObject({
      verdict: 'not judged',
      lacks: expect.stringContaining('of S1 that'),
    });
  });

  test('Such a claim raises no doubt after a read of ABORT.', () => {
    expect(judged([...EXPIRED, reads('S1', 'ABORT'), claimsRelease('S1')], RECORDED).verdict).toBe('holds');
  });
});

test('Only a timer of a child with an open promise is an occasion of the rule.', () => {
  expect(judged([fires('S1'), prepares('S1'), fires('K', 'deadline', 'S1')]).exercised).toBe(0);
  expect(judged(EXPIRED).exercised).toBe(1);
});

test('AMB-01: The monitor answers for CEF-TIM-09, unless children that have a log may obey a bare message.', () => {
  expect(NO_TIMEOUT_RELEASE.clauses).toContain('CEF-TIM-09');
  expect(isRequired(NO_TIMEOUT_RELEASE, draftNamed('reference'))).toBe(true);
  expect(isRequired(NO_TIMEOUT_RELEASE, draftNamed('reference+decision_trust=relay'))).toBe(false);
});
