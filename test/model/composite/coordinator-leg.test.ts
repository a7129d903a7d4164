import { describe, expect, test } from 'vitest';
import { REFERENCE } from '../../../model/composite/draft.ts';
import { legMachine } from '../../../model/composite/variants/leg.ts';
import { CHILD_STATES, REJECTION_CODES } from '../../../model/names.ts';
import { inFullWords, rulesOfDraft, Walk } from '../walk.ts';

const ASKS = ['prepare.sent', 'send PREPARE'];
const tells = (value: string) => [`decision.sent ${value}`, `send DECISION ${value}`];

function leg(...types: readonly string[]): Walk {
  const walk = new Walk(legMachine(REFERENCE.rules));
  walk.all(...types);
  return walk;
}

describe('collecting the vote', () => {
  test('CEF-PRE-15: the child is asked, and asked again until it has answered', () => {
    const asked = leg();
    expect(asked.take({ type: 'ASK' })).toEqual(ASKS);
    expect(asked.take({ type: 'RESEND' })).toEqual(ASKS);
    expect(asked.take({ type: 'VOTE.PREPARED' })).toEqual(['vote.received PREPARED']);
    expect(asked.ignores({ type: 'RESEND' })).toBe(true);
    expect(asked.tags).toEqual(['voted']);
  });

  test('The head can tell a child that was never asked from one that has not answered.', () => {
    expect([leg().tags, leg('ASK').tags]).toEqual([['untried'], ['asked']]);
  });

  test('a second vote of the same child counts once', () => {
    const voted = leg('ASK', 'VOTE.PREPARED');
    expect(voted.ignores({ type: 'VOTE.PREPARED' })).toBe(true);
  });

  test.each(REJECTION_CODES)('CEF-COO-25: the leg keeps why its child refused: %s', (code) => {
    const refused = leg('ASK');
    expect(refused.take({ type: 'VOTE.REJECTED', code })).toEqual([`vote.received REJECTED ${code}`]);
    expect([refused.state, ...refused.tags]).toEqual([`REFUSED.${code}`, `refused ${code}`]);
  });

  test('CEF-COO-23: a refusal after a vote counts', () => {
    const refused = leg('ASK', 'VOTE.PREPARED');
    refused.take({ type: 'VOTE.REJECTED', code: 'EF-040' });
    expect(refused.state).toBe('REFUSED.EF-040');
  });

  test('a definite "not now" is no vote: the child is only asked again', () => {
    const asked = leg('ASK');
    expect(asked.ignores({ type: 'PREPARE_FAILED' })).toBe(true);
    expect(asked.take({ type: 'RESEND' })).toEqual(ASKS);
  });
});

describe('driving a decision', () => {
  test('CEF-COO-10: COMMIT is sent again until the child reports the effect or that it can never post, whatever else it reports', () => {
    const driven = leg('ASK', 'VOTE.PREPARED');
    expect(driven.take({ type: 'DRIVE.COMMIT' })).toEqual(tells('COMMIT'));
    for (const state of CHILD_STATES.filter((each) => each !== 'EFFECTUATED' && each !== 'CANNOT_POST')) {
      expect(driven.ignores({ type: 'REPORT', state }), state).toBe(true);
    }
    expect(driven.take({ type: 'RESEND' })).toEqual(tells('COMMIT'));
    driven.take({ type: 'REPORT', state: 'EFFECTUATED' });
    expect([driven.state, ...driven.tags]).toEqual(['EFFECTUATED', 'effectuated']);
    expect(driven.ignores({ type: 'DRIVE.COMMIT' })).toBe(true);
    expect(driven.ignores({ type: 'RESEND' })).toBe(true);
  });

  test('CEF-COO-16: ABORT is sent again until nothing of the child is left to release', () => {
    const ends = CHILD_STATES.filter((state) => {
      const driven = leg('ASK', 'VOTE.PREPARED', 'DRIVE.ABORT');
      driven.take({ type: 'REPORT', state });
      return driven.state === 'ENDED';
    });
    expect(CHILD_STATES.filter((state) => !ends.includes(state))).toEqual(['PREPARED', 'HOLD', 'POSTING']);
    expect(leg('ASK', 'DRIVE.ABORT').take({ type: 'RESEND' })).toEqual(tells('ABORT'));
  });

  test('CEF-COO-16: The head learns that a child has ended after ABORT.', () => {
    const driven = leg('DRIVE.ABORT');
    driven.take({ type: 'REPORT', state: 'RELEASED' });
    expect(driven.tags).toEqual(['ended']);
  });

  test.each(['COMMIT', 'ABORT'])(
    'AMB-01: %s carries the evidence of the log, and a repeat is marked as one.',
    (value) => {
      const driven = new Walk(legMachine(REFERENCE.rules), inFullWords);
      expect(driven.take({ type: `DRIVE.${value}` })).toContain(`send DECISION ${value} true`);
      expect(driven.take({ type: 'RESEND' })).toContain(`send DECISION ${value} true true`);
    },
  );

  test('CEF-COO-18: a leg that knows nothing can be driven, after a restart as well', () => {
    expect(leg('ASK', 'VOTE.PREPARED', 'CRASH').take({ type: 'DRIVE.COMMIT' })).toEqual(tells('COMMIT'));
    expect(leg().take({ type: 'DRIVE.ABORT' })).toEqual(tells('ABORT'));
  });
});

test('nothing of a leg survives a crash of the coordinator', () => {
  const { table } = leg();
  table.computeAllRows();
  for (const state of table.keys.keys()) {
    expect(table.next[table.row(state, table.event({ type: 'CRASH' }))]).toBe(table.initial);
  }
});

test('AMB-17, CEF-COO-13: only the sink itself says that it can never post', () => {
  const driven = leg('ASK', 'VOTE.PREPARED', 'DRIVE.COMMIT');
  driven.take({ type: 'REPORT', state: 'CANNOT_POST' });
  expect([driven.state, ...driven.tags]).toEqual(['CANNOT', 'cannot']);
  expect(driven.ignores({ type: 'RESEND' })).toBe(true);
  expect([driven.take({ type: 'DRIVE.COMMIT' }), driven.state]).toEqual([[], 'CANNOT']);
});

describe('compensation', () => {
  const split = (draft = 'reference') => {
    const driven = new Walk(legMachine(rulesOfDraft(draft)));
    driven.all('ASK', 'VOTE.PREPARED', 'DRIVE.COMMIT');
    driven.take({ type: 'REPORT', state: 'EFFECTUATED' });
    return driven;
  };

  test("CEF-CMP-01, 02: C' is issued once and only sent again while it is unresolved", () => {
    const driven = split();
    expect(driven.take({ type: 'DRIVE.COMPENSATE' })).toEqual(['compensation.issued 1 fresh', 'send COMPENSATE 1']);
    expect(driven.take({ type: 'RESEND' })).toEqual(['send COMPENSATE 1']);
  });

  test("M-59, AMB-33: reissue=anytime issues C'' while C' is unresolved", () => {
    for (const draft of ['reference+M-59', 'reference+reissue=anytime']) {
      const driven = split(draft);
      driven.take({ type: 'DRIVE.COMPENSATE' });
      expect(driven.take({ type: 'RESEND' })).toEqual(['compensation.issued 2 fresh', 'send COMPENSATE 2']);
    }
  });

  test.each([
    ['EFFECTUATED', 'compensated'],
    ['REJECTED', 'compensation_failed'],
  ])('an answer %s is final, and the child stays effectuated', (outcome, tag) => {
    const driven = split();
    driven.take({ type: 'DRIVE.COMPENSATE' });
    driven.take({ type: 'COMPENSATION', attempt: 1, outcome });
    expect(driven.tags).toEqual(['effectuated', tag]);
    expect(driven.ignores({ type: 'RESEND' })).toBe(true);
  });

  test.each(['EFFECTUATED', 'REJECTED'])(
    'A child stays effectuated and is not told COMMIT again, before and after the answer %s.',
    (outcome) => {
      const driven = split();
      for (const event of [{ type: 'DRIVE.COMPENSATE' }, { type: 'COMPENSATION', attempt: 1, outcome }]) {
        driven.take(event);
        expect(driven.take({ type: 'DRIVE.COMMIT' })).toEqual([]);
        expect(driven.tags).toContain('effectuated');
      }
    },
  );

  test('a child that never posted is not compensated', () => {
    const driven = leg('ASK', 'VOTE.PREPARED', 'DRIVE.COMMIT');
    driven.take({ type: 'REPORT', state: 'CANNOT_POST' });
    expect(driven.ignores({ type: 'DRIVE.COMPENSATE' })).toBe(true);
  });
});

describe('an optional child', () => {
  test.each(['EFFECTUATED', 'REJECTED'])('AMB-10: It is attempted at once, and never again after %s.', (state) => {
    const optional = leg();
    expect(optional.take({ type: 'DRIVE.OPTIONAL' })).toEqual(['send ATTEMPT']);
    optional.take({ type: 'REPORT', state });
    expect([optional.all('DRIVE.OPTIONAL'), optional.all('RESEND')]).toEqual([[], []]);
  });

  test('AMB-10: is attempted until it has answered, and its answer is only noted', () => {
    const optional = leg('DRIVE.OPTIONAL');
    expect(optional.take({ type: 'RESEND' })).toEqual(['send ATTEMPT']);
    optional.take({ type: 'REPORT', state: 'REJECTED' });
    expect([optional.state, ...optional.tags]).toEqual(['OPTIONAL_REJECTED']);
    const done = leg('DRIVE.OPTIONAL');
    done.take({ type: 'REPORT', state: 'EFFECTUATED' });
    expect(done.tags).toEqual(['optional_effectuated']);
  });
});

test('AMB-05: only a rogue coordinator asks and tells what the head did not order', () => {
  const rogue = new Walk(legMachine(rulesOfDraft('reference+coordinator=rogue')));
  expect(rogue.take({ type: 'ROGUE.ask' })).toEqual(ASKS);
  expect(rogue.take({ type: 'ROGUE.commit' }).at(-1)).toBe('send DECISION COMMIT');
  for (const type of ['ROGUE.ask', 'ROGUE.commit', 'ROGUE.abort']) expect(leg().ignores({ type })).toBe(true);
});

test('M-36: a leg that is given up is not driven any more', () => {
  const driven = leg('ASK', 'VOTE.PREPARED', 'DRIVE.COMMIT', 'STOP.DRIVING');
  expect(driven.ignores({ type: 'RESEND' })).toBe(true);
});

test('no two tags of a state are of one kind: an outcome, and what became of its compensation', () => {
  const { table } = leg();
  table.computeAllRows();
  const pairs = table.tags.filter((each) => each.size > 1).map((each) => [...each].sort().join(' '));
  expect(new Set(pairs)).toEqual(new Set(['compensated effectuated', 'compensation_failed effectuated']));
});
