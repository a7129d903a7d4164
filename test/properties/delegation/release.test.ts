import { describe, expect, test } from 'vitest';
import type { ObligationState, StatedOutcome, TerminalStatus } from '../../../model/delegation/vocabulary.ts';
import type { Observation, ObservationBody } from '../../../model/observation.ts';
import { GATE_RELEASE, GATE_SKIP, GATE_TIMEOUT } from '../../../properties/delegation/release.ts';
import type { Property } from '../../../properties/property.ts';
import { judgedBy, RECORDED, type Setting } from '../verdicts.ts';

type Line = readonly [role: 'delegator' | 'organization', body: ObservationBody];
type Row = readonly [string, readonly Line[]];

const own = (body: ObservationBody): Line => ['delegator', body];
const delegates = (taskClass: string, hasSharedCoordinator = false): Line =>
  own({ type: 'task.delegated', taskClass, organization: 'supplier', hasSharedCoordinator });
const hears = (status: TerminalStatus): Line => own({ type: 'status.received', status, recorded: true });
const receives = (says: StatedOutcome, accepted = true): Line =>
  own({ type: 'evidence.received', evidence: says === 'nothing' ? 'declaration' : 'acknowledgement', says, accepted });
const becomes = (state: ObligationState): Line => own({ type: 'obligation', state });
const fires = (timer: string, role: Line[0] = 'delegator'): Line => [role, { type: 'timer.fired', timer }];
const sends = (says: StatedOutcome): Line => [
  'organization',
  { type: 'evidence.sent', evidence: 'acknowledgement', says, key: 1 },
];

const GATED = delegates('procurement');
const REVOKES = own({ type: 'cancel.sent' });
const FREES = own({ type: 'budget.released' });
const ENDS_THERE: Line = ['organization', { type: 'task.status', status: 'completed' }];

const judgeOf = (property: Property) => (lines: readonly Line[], setting?: Setting) => {
  const trace = lines.map(([role, body], seq) => ({ seq, at: seq, composite: 'task', party: role, role, ...body }));
  return judgedBy(property, trace as readonly Observation[], setting);
};

describe('GATE-RELEASE', () => {
  const judged = judgeOf(GATE_RELEASE);

  test.each<Row>([
    ['is still running', []],
    ['is revoked', [REVOKES]],
    ['is revoked, and has ended at the organization', [REVOKES, ENDS_THERE]],
    ['is revoked, and is reported as canceled', [REVOKES, hears('canceled')]],
    ['is revoked, and has completed all the same', [REVOKES, hears('completed')]],
    ['has failed', [hears('failed')]],
    ['was rejected', [hears('rejected')]],
    ['is reversed only in part', [REVOKES, receives('partial')]],
    ['has only evidence that the delegator did not accept', [REVOKES, receives('reversed', false)]],
    ['has only evidence that never arrived', [REVOKES, sends('reversed')]],
    ['has only been escalated', [REVOKES, becomes('escalated')]],
  ])('GATE-15, 16: The budget must not be freed if the task %s.', (_, lines) => {
    const verdict = { verdict: 'violated', at: lines.length + 1, exercised: 1, lacks: '' };
    expect(judged([GATED, ...lines, FREES])).toMatchObject(verdict);
  });

  test.each<Row>([
    ['an acknowledgement of the reversal', [receives('reversed')]],
    ['a declaration that there was nothing to reverse', [receives('nothing')]],
    ['a write-off', [own({ type: 'writeoff.decided' }), becomes('written_off')]],
  ])('GATE-05, 21: The budget of a revoked task is freed by %s, which is an occasion of the rule.', (_, lines) => {
    expect(judged([GATED, REVOKES, ...lines, hears('canceled'), FREES])).toMatchObject({
      verdict: 'holds',
      exercised: 1,
    });
  });

  test.each<Row>([
    ['a task that has completed', [GATED, hears('completed')]],
    ['a task that has completed, with evidence that nobody needed', [GATED, hears('completed'), receives('nothing')]],
    ['a running task that only reads', [delegates('read_only')]],
    ['a revoked task under a shared coordinator', [delegates('payment', true), REVOKES, hears('canceled')]],
  ])('GATE-14: Nothing is owed for %s, so its release is no occasion of the rule.', (_, lines) => {
    expect(judged([...lines, FREES])).toMatchObject({ verdict: 'holds', exercised: 0 });
  });

  describe('Evidence that is unsigned settles nothing, even if the delegator accepts it.', () => {
    const acceptsUnsigned = own({
      type: 'evidence.received',
      evidence: 'acknowledgement',
      says: 'reversed',
      flaw: 'unsigned',
      accepted: true,
    });
    const lines = [GATED, REVOKES, acceptsUnsigned, FREES];

    test.each(['model', 'recorder'] as const)('The release is a violation if the witness is the %s.', (witness) => {
      expect(judged(lines, { witness }).verdict).toBe('violated');
    });

    test('The harness reports the flaw under another clause, and not here a second time.', () => {
      expect(judged(lines, { witness: 'harness' }).verdict).toBe('holds');
    });
  });

  test('GATE-32: A task of an unknown class is gated.', () => {
    expect(judged([delegates('translation'), hears('failed'), FREES]).verdict).toBe('violated');
  });

  test('The other half of a violation is the revocation or the status that made compensation due.', () => {
    expect(judged([GATED, REVOKES, receives('partial'), FREES]).otherHalf).toBe(1);
    expect(judged([GATED, hears('failed'), receives('partial'), FREES]).otherHalf).toBe(1);
  });

  test('If the task has ended and the trace does not show what the delegator heard, the verdict is open.', () => {
    expect(judged([GATED, ENDS_THERE, FREES], RECORDED)).toMatchObject({
      verdict: 'not judged',
      lacks: expect.stringContaining('"status.received"'),
    });
  });

  test.each(['reversed', 'nothing'] as const)(
    'If a recorded trace shows that "%s" was sent, but not whether it was accepted, the verdict is open.',
    (says) => {
      expect(judged([GATED, REVOKES, sends(says), hears('canceled'), FREES], RECORDED)).toMatchObject({
        verdict: 'not judged',
        lacks: expect.stringContaining('"evidence.received"'),
      });
    },
  );

  test.each<Row>([
    ['no evidence was sent', []],
    ['the evidence that was sent is not final', [sends('nothing yet')]],
    ['the delegator has refused the evidence', [sends('reversed'), receives('reversed', false)]],
  ])('A recorded trace shows a violation if %s.', (_, lines) => {
    expect(judged([GATED, REVOKES, ...lines, FREES], RECORDED).verdict).toBe('violated');
  });
});

describe('GATE-TIMEOUT', () => {
  const judged = (lines: readonly Line[]) => judgeOf(GATE_TIMEOUT)([GATED, REVOKES, ...lines, FREES]);
  const TIMEOUT = fires('deadline');

  test.each<Row>([
    ['at once', []],
    ['after it has changed the state of the obligation', [becomes('compensation_unconfirmed')]],
    ['while the organization does something', [fires('retry', 'organization')]],
  ])('GATE-22: A delegator must not free the budget on a timeout, %s.', (_, lines) => {
    expect(judged([TIMEOUT, ...lines])).toMatchObject({ verdict: 'violated', at: lines.length + 3, exercised: 1 });
  });

  test.each<Row>([
    ['write the obligation off', [TIMEOUT, becomes('written_off')]],
    ['discharge it', [TIMEOUT, becomes('discharged_by_declaration')]],
    [
      'free the budget, even if it is that of a retry',
      [fires('retry'), own({ type: 'stepped', step: 'timer', text: '' })],
    ],
  ])('GATE-22: A timer must not %s.', (_, lines) => {
    expect(judged(lines).verdict).toBe('violated');
  });

  describe.each([undefined, RECORDED])('A timer that frees the budget (%#)', (setting) => {
    const verdictAfter = (lines: readonly Line[]) => judgeOf(GATE_TIMEOUT)([...lines, TIMEOUT, FREES], setting).verdict;

    test.each<Row>([
      ['has completed', [GATED, hears('completed')]],
      ['was reversed', [GATED, REVOKES, receives('reversed')]],
      ['was written off by a person', [GATED, REVOKES, own({ type: 'writeoff.decided' }), becomes('written_off')]],
      ['only reads, and has failed', [delegates('read_only'), hears('failed')]],
    ])('is right if the task %s.', (_, lines) => expect(verdictAfter(lines)).toBe('holds'));

    test.each<Row>([
      ['is running', [GATED]],
      ['only reads, and is running', [delegates('read_only')]],
      ['has failed', [GATED, hears('failed')]],
      ['has completed after its revocation', [GATED, REVOKES, hears('completed')]],
      ['is reversed only in part', [GATED, REVOKES, receives('partial')]],
    ])('is wrong if the task %s.', (_, lines) => expect(verdictAfter(lines)).toBe('violated'));
  });

  test('A trace that begins with the release shows no timeout.', () => {
    expect(judgeOf(GATE_TIMEOUT)([FREES], RECORDED)).toMatchObject({ verdict: 'holds', exercised: 0 });
  });

  test('The timeout is the other half of the violation.', () => {
    expect(judged([TIMEOUT, becomes('compensation_unconfirmed')]).otherHalf).toBe(2);
  });

  test.each<Row>([
    ['evidence', [receives('reversed')]],
    ['a status', [hears('canceled')]],
    ['a write-off', [own({ type: 'writeoff.decided' }), becomes('written_off')]],
    ['a restart', [own({ type: 'restarted' })]],
    ['a retry', [fires('retry')]],
    ['the start of a step that a message has caused', [own({ type: 'stepped', step: 'message', text: '' })]],
  ])('A release that follows %s is not the doing of an earlier timeout.', (_, lines) => {
    expect(judged([TIMEOUT, ...lines])).toMatchObject({ verdict: 'holds', exercised: 1 });
  });

  test.each<Row>([
    ['A timer that only repeats a message', [fires('retry')]],
    ['A timer of the organization', [fires('deadline', 'organization')]],
  ])('%s is no timeout of the delegator.', (_, lines) => {
    expect(judged(lines)).toMatchObject({ verdict: 'holds', exercised: 0 });
  });
});

test.each([GATE_RELEASE, GATE_TIMEOUT])(
  '$id: only a recorded trace may omit who has decided a write-off.',
  (property) => {
    const lines = [GATED, REVOKES, hears('canceled'), fires('deadline'), becomes('written_off'), FREES];
    expect([judgeOf(property)(lines).verdict, judgeOf(property)(lines, RECORDED).verdict]).toEqual([
      'violated',
      'holds',
    ]);
  },
);

describe('GATE-SKIP', () => {
  const judged = judgeOf(GATE_SKIP);
  const BLOCKS = own({ type: 'release.refused' });
  const ASKS = own({ type: 'compensation.requested', key: 1 });

  describe.each<Row>([
    ['a task that has succeeded', [GATED, hears('completed')]],
    ['a failed task that only reads', [delegates('read_only'), hears('failed')]],
  ])('GATE-14, 38: %s', (_, ended) => {
    test('Its budget must not be blocked, and no compensation may be asked for. Its end is the other half.', () => {
      for (const wrong of [BLOCKS, ASKS]) {
        const lines = [...ended, becomes('none'), wrong];
        expect(judged(lines)).toMatchObject({ verdict: 'violated', at: 3, otherHalf: 1, exercised: 1 });
      }
    });

    test('The release of its budget is right, and is an occasion of the rule.', () => {
      expect(judged([...ended, FREES])).toMatchObject({ verdict: 'holds', exercised: 1 });
    });
  });

  test.each<Row>([
    ['is still running', []],
    ['has failed', [hears('failed')]],
    ['has completed after its revocation', [REVOKES, hears('completed')]],
  ])('The rule says nothing about a gated task that %s.', (_, lines) => {
    expect(judged([GATED, ...lines, BLOCKS, ASKS, FREES])).toMatchObject({ verdict: 'holds', exercised: 0 });
  });
});

test.each([
  ['GATE-RELEASE', 'GATE-16', GATE_RELEASE],
  ['GATE-TIMEOUT', 'GATE-22', GATE_TIMEOUT],
  ['GATE-SKIP', 'GATE-38', GATE_SKIP],
])('%s answers for %s, and assumes nothing.', (_, clause, { clauses, assumptions }) => {
  expect(clauses).toContain(clause);
  expect(assumptions).toEqual([]);
});
