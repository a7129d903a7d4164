/** What the statements of a history say: where a job was taken and acknowledged, and whether a statement has written. */
import { expect, test } from 'vitest';
import { type CallEvent, type Event, PROGRAM } from '../../../../conformance/harness/events/events.ts';
import { deliveriesIn } from '../../../../extras/effects/history/jobs.ts';
import { hasWritten, shareTable } from '../../../../extras/effects/history/statements.ts';

const call = (label: string, more: Partial<CallEvent> = {}): CallEvent => ({
  type: 'call',
  from: 'worker',
  to: 'bank',
  label,
  isOfWorker: true,
  effect: null,
  verb: null,
  subject: '',
  key: null,
  incarnation: 1,
  fault: null,
  changes: [],
  isReplay: false,
  outcome: 'ok',
  reply: '1',
  ...more,
});

function command(label: string, more: Partial<CallEvent> = {}): CallEvent {
  const tables = label.split(' ').slice(1);
  const access = { isRedis: true, kind: 'write', tables, connection: 1, isInTransaction: false } as const;
  return call(label, { to: 'redis', isStatement: true, access, ...more });
}

const QUEUED = command('LPUSH jobs', { from: PROGRAM, isOfWorker: false });
const POPPED = command('BRPOP jobs', { isRoutine: true, reply: 'a value' });
const CHARGE = call('POST /charges');
const SERVER_KILLED: Event = { type: 'note', kind: 'crash', party: PROGRAM, text: 'is killed' };
const WORKER_KILLED: Event = { ...SERVER_KILLED, party: 'worker', isOfWorker: true };
const WORKER_RESTARTED: Event = {
  type: 'note',
  kind: 'restart',
  party: 'worker',
  isOfWorker: true,
  text: 'is started again',
};

test.each([
  ['a pop alone', [CHARGE], 'BRPOP jobs'],
  ['a pop, although the worker takes a lock', [command('SET lock NX'), CHARGE], 'BRPOP jobs'],
  ['nothing, while the job is kept elsewhere', [command('ZADD unacked'), CHARGE], undefined],
  ['its removal from there', [command('ZADD unacked'), CHARGE, command('ZREM unacked')], 'ZREM unacked'],
  [
    'that removal, although the server was restarted meanwhile',
    [command('ZADD unacked'), SERVER_KILLED, command('ZREM unacked', { incarnation: 2 })],
    'ZREM unacked',
  ],
])('a job is acknowledged by %s', (_, work, acknowledgement) => {
  const events = [QUEUED, POPPED, ...work].map((event, at) => ({ ...event, at }));
  const steps = deliveriesIn(events).map(({ taken, acknowledged }) => [taken?.label, acknowledged?.label]);
  expect(steps).toEqual([['BRPOP jobs', acknowledgement]]);
});

test('an acknowledgement that is read just after the kill belongs to the killed worker', () => {
  const work = [command('ZADD unacked'), CHARGE, WORKER_KILLED, command('ZREM unacked'), WORKER_RESTARTED];
  const events = [QUEUED, POPPED, ...work].map((event, at) => ({ ...event, at }));
  expect(deliveriesIn(events).map(({ acknowledged }) => acknowledged?.label)).toEqual(['ZREM unacked']);
});

test('the timers of a restarted worker take no job', () => {
  const timers = [command('SADD processes', { isRoutine: true }), command('SREM processes')];
  const events = [QUEUED, POPPED, CHARGE, WORKER_KILLED, WORKER_RESTARTED, ...timers].map((event, at) => ({
    ...event,
    at,
  }));
  expect(deliveriesIn(events).map(({ taken }) => taken?.label)).toEqual(['BRPOP jobs']);
});

test.each([
  ['call pay(?)', true],
  ['update orders set paid = ?', false],
])('if MySQL answers "%s" with no row, that it has written is %s', (label, expected) => {
  const statement = command(label, { to: 'database', response: { kind: 'ok', text: 'OK 0', rowCount: 0 } });
  expect(hasWritten(statement, [statement])).toBe(expected);
});

test('two tables of one name in different databases are not shared', () => {
  const access = { kind: 'write', tables: ['credit'], connection: 1, isInTransaction: false } as const;
  const writeIn = (databases?: string[]) => call('update credit', { to: 'database', access: { ...access, databases } });
  const others = [writeIn(['partner']), writeIn(['bank']), writeIn(), command('SET credit')];
  expect(others.map((other) => shareTable(writeIn(['partner']), other))).toEqual([true, false, false, false]);
});
