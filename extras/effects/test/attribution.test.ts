/** What a report must not take for something else: the retry of a job, and an id of a mock. */
import { expect, test } from 'vitest';
import { type CallEvent, type Event, PROGRAM } from '../../../conformance/harness/events/events.ts';
import { Credentials } from '../../../extras/effects/drivers/credentials.ts';
import { originsOf } from '../../../extras/effects/history/origins.ts';
import { SECRET_MASK } from '../../../model/secret-forms.ts';

const job = (at: number, name: string): Event => ({
  type: 'note',
  kind: 'other',
  party: PROGRAM,
  text: '',
  job: name,
  at,
});
const refund = (at: number, outcome: CallEvent['outcome']): CallEvent => ({
  type: 'call',
  from: PROGRAM,
  to: 'bank',
  label: 'POST /refunds',
  effect: 'charge',
  verb: 'undo',
  subject: 'order',
  key: null,
  incarnation: 1,
  phase: 'background',
  fault: null,
  changes: [],
  isReplay: false,
  reply: '',
  outcome,
  at,
});

test.each([
  ['unknown', 'report', PROGRAM],
  ['unknown', 'sweep', 'job sweep'],
  ['ok', 'report', 'job report'],
] as const)('if sweep got "%s" and %s begins, the same call again belongs to %s', (outcome, next, lane) => {
  const again = refund(4, 'ok');
  expect(originsOf([job(1, 'sweep'), refund(2, outcome), job(3, next), again]).get(again)?.name).toBe(lane);
});

test.each([
  ['cs_0123456789_1', 'cs_0123456789_1'],
  ['cs_0123456789_1_secret', SECRET_MASK],
  ['hunter22.cs_0123456789_1', SECRET_MASK],
  ['cs_9876543210_1', SECRET_MASK],
  ['cs_test_a1B2c3D4', SECRET_MASK],
])('the session %s is shown as %s', (session, shown) => {
  const credentials = new Credentials();
  credentials.addFields({ session });
  expect(credentials.secretHider('0123456789')(session)).toBe(shown);
});
