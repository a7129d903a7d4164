import { describe, expect, test } from 'vitest';
import type { ObservationOf } from '../../../model/observation.ts';
import { T2 } from '../../../properties/composite/t2.ts';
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
  posts,
  prepares,
  RECORDED,
  refuses,
  type Setting,
  WITHOUT_LOG,
} from '../verdicts.ts';

type End = Partial<Pick<ObservationOf<'run.ended'>, 'quiet' | 'coordinator'>> & { readonly without?: string };

function ends({ without, quiet = true, coordinator = 'up' }: End = {}): Line {
  const assumptions = { A4: without !== 'A4', A5: without !== 'A5', A6: without !== 'A6', A7: without !== 'A7' };
  return ['engine', { type: 'run.ended', quiet, assumptions, coordinator }];
}

const atEnd = (lines: readonly Line[], setting?: Setting, end?: End) =>
  judgedBy(T2, traceOf([...lines, ends(end)]), setting);

/** S1 and S2 under a join rule. S2 may be a child that cannot prepare. */
const joinedBy = (joinRule: string, unprepared = false): Line => [
  'engine',
  {
    type: 'composite.issued',
    joinRule,
    children: [
      { child: 'S1', required: true },
      { child: 'S2', required: true, unprepared },
    ],
  },
];

const ISSUED = issued(['S1', 'S2']);
const PROMISED = [ISSUED, prepares('S1'), prepares('S2')];
const COMMITTED = [...PROMISED, logHolds('COMMIT'), posts('S1'), posts('S2')];
const DROPPED = [...PROMISED, drops('S1'), drops('S2')];
const READ_ONLY: Line = ['S1', { type: 'prepared', readOnly: true }];
const cannotPost = (child: string): Line => [child, { type: 'cannot.post' }];
const MITIGATION: Setting = { switches: { profile: 'mitigation_cdl' } };

type Row = readonly [string, readonly Line[]];

describe('CEF-THM-T2: at the end of a quiet run', () => {
  test.each<Row>([
    ['every required child has posted', COMMITTED],
    ['no child has posted, no promise is open and the log holds ABORT', [...DROPPED, logHolds('ABORT')]],
    ['a quorum has posted', [joinedBy('QUORUM(1)'), prepares('S1'), logHolds('COMMIT'), posts('S1')]],
    ['no child has anything to post', [issued(['S1']), READ_ONLY]],
  ])('The composite is closed if %s.', (_, lines) => {
    expect(atEnd(lines).verdict).toBe('holds');
  });

  test.each<Row>([
    ['nothing was decided', [ISSUED]],
    ['the children have released, but the log is empty', DROPPED],
    ['the log holds COMMIT and no child has posted', [...DROPPED, logHolds('COMMIT')]],
    ['a promise is open after COMMIT', [...PROMISED, logHolds('COMMIT'), posts('S1')]],
    ['a promise is open after ABORT', [...PROMISED, logHolds('ABORT'), drops('S1')]],
    ['a promise is open beside a quorum', [joinedBy('QUORUM(1)'), prepares('S1'), prepares('S2'), posts('S1')]],
    ['a child has posted although the log holds ABORT', [...PROMISED, logHolds('ABORT'), posts('S1'), drops('S2')]],
    ['one child has posted and the other cannot', [...PROMISED, logHolds('COMMIT'), posts('S1'), cannotPost('S2')]],
    ['a best effort has led to neither a post nor ABORT', [joinedBy('BEST_EFFORT')]],
    [
      'a quorum is met only by a child with nothing to post, while another has something',
      [joinedBy('QUORUM(1)'), READ_ONLY],
    ],
  ])('The composite is not closed if %s.', (_, lines) => {
    expect(atEnd(lines)).toMatchObject({ verdict: 'violated', at: lines.length });
  });

  test('Nothing is judged before the end.', () => {
    expect(judgedBy(T2, traceOf([...PROMISED, fires('S1')]))).toMatchObject({ verdict: 'holds', exercised: 0 });
  });

  test.each<Row>([
    ['a timer that has fired', [fires('S1')]],
    ['a post', [posts('S2')]],
  ])('The other half of a violation is the last sign of progress, such as %s.', (_, lines) => {
    expect(atEnd([...PROMISED, ...lines, isTold('S1', 'COMMIT')]).otherHalf).toBe(3);
  });

  test('A child that has entered HOLD is shown as the other half.', () => {
    expect(atEnd([...PROMISED, fires('S1'), ['S1', { type: 'held' }], isTold('S1', 'COMMIT')]).otherHalf).toBe(4);
  });
});

describe('the assumptions of closure', () => {
  test.each(['A4', 'A5', 'A6', 'A7'])('Closure is not owed in a run without %s.', (without) => {
    expect(atEnd([...PROMISED, fires('S1')], {}, { without })).toMatchObject({ verdict: 'holds', exercised: 0 });
  });

  test('AMB-07: A draft that does not assume A7 owes closure without it, but not without the others.', () => {
    const setting: Setting = { switches: { A7: 'off' } };
    expect(atEnd([ISSUED], setting, { without: 'A7' }).verdict).toBe('violated');
    expect(atEnd([ISSUED], setting, { without: 'A6' }).verdict).toBe('holds');
  });

  test('If a recorded trace goes on after an end without its assumptions, the open promises are still known.', () => {
    expect(atEnd([...PROMISED, ends({ without: 'A6' })], RECORDED).verdict).toBe('violated');
  });

  test('A run that was cut short is not judged.', () => {
    expect(atEnd(PROMISED, {}, { quiet: false })).toMatchObject({
      verdict: 'not judged',
      lacks: expect.stringContaining('quiet'),
    });
  });

  test('A trace that never lists the children is not judged.', () => {
    expect(atEnd([prepares('S1'), posts('S1')]).verdict).toBe('not judged');
  });

  test('The monitor answers for Theorem 2 in every draft with an honest coordinator.', () => {
    expect(T2.clauses).toContain('CEF-THM-T2');
    expect(isRequired(T2, draftNamed('reference'))).toBe(true);
    expect(isRequired(T2, draftNamed('reference+coordinator=rogue'))).toBe(false);
  });
});

describe('presumed abort', () => {
  const PRESUMED: Setting = { presumedAbort: true };

  test('An empty log counts as ABORT.', () => {
    expect(atEnd(DROPPED, PRESUMED).verdict).toBe('holds');
  });

  test('A log that holds COMMIT does not.', () => {
    expect(atEnd([...DROPPED, logHolds('COMMIT')], PRESUMED).verdict).toBe('violated');
  });
});

describe('CEF-PRF-07: mitigation allows a split, but no open promise', () => {
  const split = (decision: 'COMMIT' | 'ABORT') => [...PROMISED, logHolds(decision), posts('S1'), cannotPost('S2')];
  const LAST_UNTRIED = [joinedBy('ALL_REQUIRED', true), prepares('S1'), logHolds('COMMIT'), posts('S1')];
  const NEVER_ASKED = [ISSUED, prepares('S1'), logHolds('COMMIT'), posts('S1')];

  test('After COMMIT, a child that cannot post excuses the split.', () => {
    expect(atEnd(split('COMMIT'), MITIGATION).verdict).toBe('holds');
    expect(atEnd(split('COMMIT'), WITHOUT_LOG).verdict).toBe('holds');
  });

  test('It does not excuse the open promise of another child.', () => {
    expect(atEnd([ISSUED, prepares('S1'), refuses('S2'), logHolds('COMMIT')], MITIGATION).verdict).toBe('violated');
  });

  test('A child that could post excuses nothing, even if the coordinator is gone.', () => {
    expect(atEnd(NEVER_ASKED, MITIGATION, { coordinator: 'gone' }).verdict).toBe('violated');
  });

  test('CEF-PRE-12: A child that is attempted last may stay untried only if the coordinator is gone.', () => {
    expect(atEnd(LAST_UNTRIED, MITIGATION, { coordinator: 'gone' }).verdict).toBe('holds');
    expect(atEnd(LAST_UNTRIED, MITIGATION, { coordinator: 'up' }).verdict).toBe('violated');
  });

  test('CEF-OPS-03: A post after ABORT is allowed only without a log, where an operator may post by hand.', () => {
    expect(atEnd(split('ABORT'), WITHOUT_LOG).verdict).toBe('holds');
    expect(atEnd(split('ABORT'), MITIGATION).verdict).toBe('violated');
  });

  test('Even without a log, something must have been decided.', () => {
    expect(atEnd(DROPPED, WITHOUT_LOG).verdict).toBe('violated');
  });
});

describe('a recorded trace', () => {
  const ABORTED = [...PROMISED, logHolds('ABORT')];

  test('If it does not show what the log held, released children leave the verdict open.', () => {
    expect(atEnd(DROPPED, RECORDED)).toMatchObject({
      verdict: 'not judged',
      lacks: expect.stringContaining('"log.answered"'),
    });
  });

  test('If only the children themselves say that they have released, the verdict is open.', () => {
    expect(atEnd([...ABORTED, claimsRelease('S1'), claimsRelease('S2')], RECORDED)).toMatchObject({
      verdict: 'not judged',
      lacks: expect.stringContaining('"dropped"'),
    });
  });

  test('The claim of one child does not cover the open promise of another.', () => {
    expect(atEnd([...ABORTED, claimsRelease('S1')], RECORDED).verdict).toBe('violated');
  });

  test('If it shows the loss of one reservation, a claim without such a line is an open promise.', () => {
    expect(atEnd([...ABORTED, drops('S1'), claimsRelease('S2')], RECORDED).verdict).toBe('violated');
  });
});

describe('the occasions of the rule', () => {
  test.each<Row>([
    ['a crash', [['K', { type: 'crashed' }]]],
    ['an outage of the log', [['S1', { type: 'log.down' }]]],
    ['an expired reservation timer', [fires('S1')]],
  ])('A run with %s puts closure to the test.', (_, lines) => {
    expect(atEnd([...PROMISED, ...lines, ...COMMITTED.slice(PROMISED.length)]).exercised).toBe(1);
  });

  test('A run without them does not, even if a retry timer fires.', () => {
    expect(atEnd([...COMMITTED, fires('K', 'retry')]).exercised).toBe(0);
  });
});
