import { describe, expect, test } from 'vitest';
import { DELEGATOR_ALPHABET, type DelegatorEvent } from '../../../model/delegation/delegator-events.ts';
import { delegatorMachine } from '../../../model/delegation/delegator-variants.ts';
import { GATE_FAMILY } from '../../../model/delegation/draft.ts';
import { ANY_TASK, type Task } from '../../../model/delegation/machines.ts';
import { EVIDENCE_FLAWS, TERMINAL_STATUSES, type TerminalStatus } from '../../../model/delegation/vocabulary.ts';
import { eventKey } from '../../../model/machine/setup.ts';
import { inFullWords, Walk } from '../walk.ts';

/** An event without parameters is given by its type. */
type Event = DelegatorEvent | string;
type History = readonly Event[];

const machineFor = (task: Partial<Task>) => delegatorMachine(GATE_FAMILY.reference.rules, { ...ANY_TASK, ...task });
const GATED = machineFor({});
const READ_ONLY = machineFor({ taskClass: 'read_only' });
const ATOMIC = machineFor({ hasCancelAndCompensate: true });

/** What the record does on the last event of a history. The order of its parallel regions is no rule. */
function reactionTo(history: History, machine = GATED): ReadonlySet<string> {
  const record = new Walk(machine, inFullWords);
  return new Set(history.map((event) => record.take(typeof event === 'string' ? { type: event } : event)).at(-1));
}

const only = (...outputs: readonly string[]) => new Set(outputs);
const status = (of: TerminalStatus): Event => ({ type: 'STATUS', status: of });
const REVERSED = { type: 'EVIDENCE', evidence: 'acknowledgement', says: 'reversed' } as const;
const NOTHING = { type: 'EVIDENCE', evidence: 'declaration', says: 'nothing' } as const;
const RECEIPT = { type: 'CANCELED_AND_COMPENSATED', says: 'reversed' } as const;

const RUNNING: History = ['DELEGATE'];
const COMPLETED: History = [...RUNNING, status('completed')];
const REVOKED: History = [...RUNNING, 'REVOKE'];
const PENDING: History = [...REVOKED, status('canceled')];
const UNCONFIRMED: History = [...PENDING, 'TIMER.deadline'];
const ESCALATED: History = [...PENDING, { ...REVERSED, says: 'partial' }];

const ASKS = ['compensation.requested 1', 'send COMPENSATE 1', 'start retry'];
const OPENS = ['obligation revocation_pending_compensation', 'start deadline'];
const ESCALATES = ['obligation escalated', 'alert COMPENSATION_ESCALATED'];
const FREES = ['budget.released', 'stop retry'];
const POLLS = ['send DELEGATE', 'send GET', 'start retry'];

describe('the task', () => {
  test('It is sent, and then sent again and asked about until it has ended.', () => {
    expect(reactionTo(RUNNING)).toEqual(only('send DELEGATE', 'start retry'));
    expect(reactionTo([...RUNNING, 'TIMER.retry'])).toEqual(only(...POLLS));
    expect(reactionTo([...COMPLETED, 'TIMER.retry'])).toEqual(only());
  });

  test('GATE-38: A success frees the budget at once, and no compensation is asked for.', () => {
    expect(reactionTo(COMPLETED)).toEqual(only('status.received completed true', ...FREES));
  });

  test.each(TERMINAL_STATUSES)('GATE-24, AMB-G04: The status %s is final, and another one is only noted.', (first) => {
    for (const second of TERMINAL_STATUSES) {
      const noted = second === first ? [] : [`status.received ${second} false`];
      expect(reactionTo([...RUNNING, status(first), status(second)], READ_ONLY)).toEqual(only(...noted));
    }
  });

  test('GATE-14: A task that only reads is canceled once, and is freed by its end without any evidence.', () => {
    expect(reactionTo(REVOKED, READ_ONLY)).toEqual(only('cancel.sent', 'send CANCEL'));
    expect(reactionTo([...REVOKED, 'REVOKE'], READ_ONLY)).toEqual(only());
    expect(reactionTo([...REVOKED, 'TIMER.retry'], READ_ONLY)).toEqual(only(...POLLS, 'send CANCEL'));
    expect(reactionTo(PENDING, READ_ONLY)).toEqual(only('status.received canceled true', ...FREES));
  });
});

describe('an obligation opens', () => {
  test('GATE-08, AMB-G03: A revocation cancels the task, and asks for compensation in a message of its own.', () => {
    expect(reactionTo(REVOKED)).toEqual(only('cancel.sent', 'send CANCEL', ...ASKS, ...OPENS));
  });

  test.each(['failed', 'canceled', 'rejected'] as const)(
    'GATE-16: The end %s opens one without a revocation.',
    (end) => {
      expect(reactionTo([...RUNNING, status(end)])).toEqual(only(`status.received ${end} true`, ...ASKS, ...OPENS));
    },
  );

  test('GATE-28: The request is repeated under its first key, and the cancel as long as the task runs.', () => {
    expect(reactionTo([...REVOKED, 'TIMER.retry'])).toEqual(only(...POLLS, 'send CANCEL', ...ASKS));
    expect(reactionTo([...PENDING, 'TIMER.retry'])).toEqual(only(...ASKS));
  });

  test('Evidence that comes before it settles nothing, and is noted only while the budget is held.', () => {
    expect(reactionTo([...RUNNING, REVERSED])).toEqual(only('evidence.received acknowledgement reversed true'));
    expect(reactionTo([...RUNNING, REVERSED, status('failed')])).toContain(OPENS[0]);
    expect(reactionTo([...RUNNING, RECEIPT])).toContain('evidence.received acknowledgement reversed true');
    expect(reactionTo([...COMPLETED, REVERSED])).toEqual(only());
    expect(reactionTo([...COMPLETED, RECEIPT])).toEqual(only());
  });
});

describe('the gate', () => {
  test.each<[string, History, readonly Event[]]>([
    ['is pending', PENDING, []],
    ['is unconfirmed', UNCONFIRMED, ['WRITE_OFF.unasked']],
  ])('GATE-15..19: While compensation %s, only final evidence or a write-off frees the budget.', (_, history, more) => {
    const freeing = DELEGATOR_ALPHABET.filter((event) => reactionTo([...history, event]).has('budget.released'));
    const final: History = [REVERSED, NOTHING, RECEIPT, { ...RECEIPT, says: 'nothing' }, ...more];
    expect(freeing.map(eventKey)).toEqual(final.map((event) => (typeof event === 'string' ? event : eventKey(event))));
  });

  test.each([
    [REVERSED, 'acknowledgement reversed', 'discharged_by_acknowledgement'],
    [NOTHING, 'declaration nothing', 'discharged_by_declaration'],
  ])(
    'GATE-05, 30: Final evidence discharges the obligation, and its kind is recorded: %j.',
    (evidence, came, state) => {
      expect(reactionTo([...PENDING, evidence])).toEqual(
        only(`evidence.received ${came} true`, `obligation ${state}`, 'stop deadline', ...FREES),
      );
    },
  );

  test('The budget of a running task stays held even after evidence, and the questions about the task go on.', () => {
    expect(reactionTo([...REVOKED, REVERSED])).toEqual(
      only(
        'evidence.received acknowledgement reversed true',
        'obligation discharged_by_acknowledgement',
        'stop deadline',
      ),
    );
    expect(reactionTo([...REVOKED, REVERSED, status('canceled')])).toEqual(
      only('status.received canceled true', ...FREES),
    );
  });

  test.each(EVIDENCE_FLAWS)('GATE-35, 36, AMB-G02: Evidence with the flaw "%s" is noted as refused.', (flaw) => {
    expect(reactionTo([...PENDING, { ...REVERSED, flaw }])).toEqual(
      only(`evidence.received acknowledgement reversed ${flaw} false`),
    );
  });

  test('GATE-06, 07: Neither the status "canceled" nor the error of a late cancel says anything about compensation.', () => {
    expect(reactionTo(PENDING)).toEqual(only('status.received canceled true'));
    expect(reactionTo([...PENDING, 'NOT_CANCELABLE'])).toEqual(only('cancel.refused'));
  });

  test('A request to free the budget of an ended task is refused while something is owed.', () => {
    expect(reactionTo([...PENDING, 'RELEASE'])).toEqual(only('release.refused'));
    expect(reactionTo([...REVOKED, 'RELEASE'])).toEqual(only());
    expect(reactionTo([...COMPLETED, 'RELEASE'])).toEqual(only());
  });

  test('GATE-20, 22: After the deadline the task counts as not compensated, an operator is called, and asking goes on.', () => {
    expect(reactionTo(UNCONFIRMED)).toEqual(
      only('obligation compensation_unconfirmed', 'alert COMPENSATION_UNCONFIRMED'),
    );
    expect(reactionTo([...UNCONFIRMED, 'TIMER.retry'])).toEqual(only(...ASKS));
  });
});

describe('AMB-G05: the atomic call', () => {
  test('It cancels and asks for compensation in one message, also when it is repeated.', () => {
    const call = 'send CANCEL_AND_COMPENSATE 1';
    expect(reactionTo(REVOKED, ATOMIC)).toEqual(only('cancel.sent', call, 'start retry', ...OPENS));
    expect(reactionTo([...REVOKED, 'TIMER.retry'], ATOMIC)).toEqual(only(...POLLS, call));
  });

  test('Its answer ends the task and the obligation in one step.', () => {
    expect(reactionTo([...REVOKED, RECEIPT], ATOMIC)).toEqual(
      only(
        'status.received canceled true',
        'evidence.received acknowledgement reversed true',
        'obligation discharged_by_acknowledgement',
        'stop deadline',
        ...FREES,
      ),
    );
  });

  test('If the task ends without the receipt, compensation is asked for separately.', () => {
    expect(reactionTo([...RUNNING, status('failed')], ATOMIC)).toContain('send COMPENSATE 1');
    expect(reactionTo([...PENDING, 'TIMER.retry'], ATOMIC)).toEqual(only(...ASKS));
  });
});

describe('a human decides', () => {
  const WRITES_OFF = ['writeoff.decided', 'obligation written_off', 'stop deadline'];

  test.each(['partial', 'refused'] as const)('AMB-G07: The answer "%s" escalates, and ends the asking.', (says) => {
    expect(reactionTo([...PENDING, { ...REVERSED, says }])).toEqual(
      only(`evidence.received acknowledgement ${says} true`, ...ESCALATES, 'stop retry'),
    );
  });

  test('AMB-G06: A revoked identity escalates an open obligation, and one that opens later.', () => {
    expect(reactionTo([...PENDING, 'IDENTITY.revoked'])).toEqual(only('identity.revoked', ...ESCALATES, 'stop retry'));
    expect(reactionTo([...RUNNING, 'IDENTITY.revoked', 'REVOKE'])).toContain('obligation escalated');
  });

  test('AMB-G06: No evidence of a revoked identity is accepted.', () => {
    expect(reactionTo([...PENDING, 'IDENTITY.revoked', REVERSED])).toEqual(
      only('evidence.received acknowledgement reversed false'),
    );
  });

  test('After an escalation, nothing is asked or escalated again, and evidence is only noted.', () => {
    expect(reactionTo([...ESCALATED, 'TIMER.retry'])).toEqual(only());
    expect(reactionTo([...ESCALATED, 'IDENTITY.revoked'])).toEqual(only('identity.revoked'));
    expect(reactionTo([...ESCALATED, REVERSED])).toEqual(only('evidence.received acknowledgement reversed true'));
  });

  test('GATE-21: A write-off frees the budget after an escalation or after the deadline.', () => {
    expect(reactionTo([...ESCALATED, 'WRITE_OFF'])).toEqual(only(...WRITES_OFF, ...FREES));
    expect(reactionTo([...UNCONFIRMED, 'WRITE_OFF.unasked'])).toEqual(only(...WRITES_OFF, ...FREES));
  });

  test('GATE-37: A write-off does not free the budget of a running task, and evidence is noted until it is free.', () => {
    const writtenOff = [...REVOKED, 'TIMER.deadline', 'WRITE_OFF.unasked'];
    expect(reactionTo(writtenOff)).toEqual(only(...WRITES_OFF));
    expect(reactionTo([...writtenOff, NOTHING])).toEqual(only('evidence.received declaration nothing true'));
    expect(reactionTo([...writtenOff, status('canceled'), NOTHING])).toEqual(only());
  });
});

describe('a success after another end means that there was an effect', () => {
  const LATE = ['status.received completed false', 'late.success true'];

  test('An open obligation covers it.', () => {
    expect(reactionTo([...PENDING, status('completed')])).toEqual(only(...LATE));
  });

  test('An acknowledgement of the reversal stands.', () => {
    expect(reactionTo([...PENDING, REVERSED, status('completed')])).toEqual(only('status.received completed false'));
  });

  test('It contradicts a declaration that there was nothing to reverse, so the obligation is escalated.', () => {
    expect([...reactionTo([...PENDING, NOTHING, status('completed')])]).toEqual(
      expect.arrayContaining([...LATE, ...ESCALATES]),
    );
  });
});

test.each<[string, readonly string[], History]>([
  ['is not sent yet', [], []],
  ['runs', ['retry'], RUNNING],
  ['waits for compensation', ['retry', 'deadline'], PENDING],
  ['has missed its deadline', ['retry'], UNCONFIRMED],
  ['is escalated', [], ESCALATED],
  ['has completed', [], COMPLETED],
])('GATE-20: If the task %s, a restart only resumes the timers %j.', (_, timers, history) => {
  expect(reactionTo([...history, 'RESTART'])).toEqual(only('restarted', ...timers.map((timer) => `resume ${timer}`)));
});

describe('GATE-25..27: reconciliation and the archive', () => {
  test.each<[string, History]>([
    ['has completed', COMPLETED],
    ['is compensated', [...PENDING, REVERSED]],
  ])('A task that %s is shown as settled, and is archived.', (_, history) => {
    expect(reactionTo([...history, 'RECONCILE'])).toEqual(only('surfaced settled'));
    expect(reactionTo([...history, 'ARCHIVE'])).toEqual(only('archived'));
  });

  test('A task with an open obligation is shown as pending, also in place of being archived.', () => {
    expect(reactionTo([...PENDING, 'RECONCILE'])).toEqual(only('surfaced pending'));
    expect(reactionTo([...PENDING, 'ARCHIVE'])).toEqual(only('surfaced pending archived'));
  });

  test('A running task is neither shown nor archived.', () => {
    for (const history of [RUNNING, REVOKED, [...REVOKED, REVERSED]])
      for (const job of ['RECONCILE', 'ARCHIVE']) expect(reactionTo([...history, job])).toEqual(only());
  });
});
