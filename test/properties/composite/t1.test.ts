import { describe, expect, test } from 'vitest';
import { T1 } from '../../../properties/composite/t1.ts';
import { isRequired } from '../../../sims/systems/composite/required.ts';
import { draftNamed } from '../../sims/act-fixture.ts';
import { CHILDREN, issued, type Line, traceOf } from '../traces.ts';
import {
  claimsRelease,
  drops,
  isTold,
  judgedBy,
  operator,
  posts,
  prepares,
  RECORDED,
  refuses,
  type Setting,
  WITHOUT_LOG,
} from '../verdicts.ts';

/** S1 and S2 have promised, in the lines 1 and 2. S3 is required as well. */
const PROMISED = [issued(CHILDREN), prepares('S1'), prepares('S2')];
const judged = (lines: readonly Line[], setting?: Setting) => judgedBy(T1, traceOf([...PROMISED, ...lines]), setting);
const burns = (child: string): Line => [child, { type: 'tombstone', value: 'ABORT' }];

describe('CEF-THM-T1: a post and a lost reservation exclude each other', () => {
  test.each<[string, readonly Line[]]>([
    ['all children post', [posts('S1'), posts('S2')]],
    ['all children drop their reservations', [drops('S1'), drops('S2')]],
    ['a child posts while another still holds its reservation', [posts('S1')]],
    ['a child posts beside one that has refused, and so has promised nothing', [refuses('S3'), posts('S1')]],
    ['a child drops its reservation after its own post', [posts('S1'), drops('S1'), posts('S2')]],
  ])('It holds if %s.', (_, lines) => {
    expect(judged(lines).verdict).toBe('holds');
  });

  test('A loss after a post violates it, and the post is the other half.', () => {
    const lines = [posts('S1'), isTold('S2', 'ABORT'), drops('S2')];
    expect(judged(lines)).toMatchObject({ verdict: 'violated', at: 5, otherHalf: 3 });
  });

  test('A post after a loss violates it however much later it comes, and the loss is the other half.', () => {
    const lines = [drops('S2'), isTold('S1', 'COMMIT'), posts('S1')];
    expect(judged(lines)).toMatchObject({ verdict: 'violated', at: 5, otherHalf: 3 });
  });

  test('A child that burns a promised handle has lost its reservation, even without a line that says so.', () => {
    expect(judged([posts('S1'), burns('S2')])).toMatchObject({ verdict: 'violated', at: 4 });
  });

  test('The loss of an optional child does not count.', () => {
    const lines = [issued(CHILDREN, 1), prepares('S1'), prepares('S3'), posts('S1'), drops('S3')];
    expect(judgedBy(T1, traceOf(lines)).verdict).toBe('holds');
  });
});

describe('CEF-OPS-03: an act by hand', () => {
  const split = (act: string) => [operator(act, 'S2'), posts('S1'), drops('S2')];

  test('Without a log, nothing is claimed once an operator has acted and has called the act unproven.', () => {
    expect(judged(split('release, unproven'), WITHOUT_LOG).verdict).toBe('holds');
  });

  test('An act without that label excuses nothing, and with a log no act does.', () => {
    expect(judged(split('release'), WITHOUT_LOG).verdict).toBe('violated');
    expect(judged(split('release, unproven')).verdict).toBe('violated');
  });
});

describe('a release that a recorded trace only claims', () => {
  test('Beside a post it leaves the verdict open, and the child is named.', () => {
    expect(judged([posts('S1'), claimsRelease('S2')], RECORDED)).toMatchObject({
      verdict: 'not judged',
      lacks: expect.stringContaining('of S2'),
    });
  });

  test('Without a post it does not matter whether the claim is true.', () => {
    expect(judged([claimsRelease('S2')], RECORDED).verdict).toBe('holds');
  });
});

describe('the occasions of the rule', () => {
  test.each<[string, number, readonly Line[]]>([
    ['A promise alone is no occasion.', 0, [isTold('S1', 'COMMIT')]],
    ['A post is one while another promise is open, so the last post is none.', 1, [posts('S1'), posts('S2')]],
    ['A loss is one while another promise is open, so the last loss is none.', 1, [burns('S1'), burns('S2')]],
    ['What a child hears after its loss is no further occasion.', 1, [drops('S1'), isTold('S1', 'ABORT')]],
    ['Every dropped reservation is one, even that of a child that has posted.', 2, [posts('S1'), drops('S1')]],
  ])('%s', (_, occasions, lines) => {
    expect(judged(lines).exercised).toBe(occasions);
  });
});

test('CEF-LOG-08: The monitor answers for Theorem 1 in every draft in which a log decides.', () => {
  expect(T1.clauses).toContain('CEF-THM-T1');
  expect(isRequired(T1, draftNamed('reference+profile=mitigation_cdl'))).toBe(true);
  expect(isRequired(T1, draftNamed('reference+profile=mitigation_nocdl'))).toBe(false);
});
