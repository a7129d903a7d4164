/** What a statement to a database or to Redis has done, by the server's response and by the end of its transaction. */
import { type CallEvent, callsIn, type Event, isCrash } from './events.ts';

/** How PostgreSQL and MySQL report the number of rows. */
const ROW_COUNT = /\b(?:SELECT|UPDATE|DELETE|MERGE|INSERT 0|OK) (\d+)$/;
/** Many programs send this at every start. */
const CREATE_IF_MISSING = /^create [a-z ]+ if not exists [^;]*$/i;
/** A rollback of the whole transaction: not to a savepoint, and not of a prepared one. */
const ROLLBACK = /^rollback(?!.*\b(to|prepared)\b)/i;
/** MySQL answers it with the rows of the procedure's last statement alone. */
const PROCEDURE_CALL = /^call\b/i;
const PREPARE = /^prepare transaction/i;
const DECIDES_PREPARED = /^(commit|rollback) prepared/i;
/** The commands of Redis that may find nothing to do, and what they then respond. */
const CONDITIONAL_COMMAND = /NX\b|^SADD|^[LR]POP/;
const NOTHING_IN_REDIS = /^(nil|0)\b/;

/** The server's response, with a number of rows in words. It is empty if it only echoes the statement. */
export function responseText({ reply, access }: CallEvent): string {
  if (access === undefined) return reply;
  const echoes = access.kind === 'commit' ? ['COMMIT', 'OK 0'] : ['ROLLBACK'];
  if (echoes.includes(reply)) return '';
  return reply.replace(ROW_COUNT, (_, count: string) => ({ 0: 'no row', 1: '1 row' })[count] ?? `${count} rows`);
}

const hasNoRows = ({ reply }: CallEvent): boolean => ROW_COUNT.exec(reply)?.[1] === '0';

/** It has found or changed no row, or no key. */
export const hasFoundNothing = (call: CallEvent): boolean => hasNoRows(call) || NOTHING_IN_REDIS.test(call.reply);

/** The database says that it has inserted, updated or deleted rows. */
export const hasChangedRows = (call: CallEvent): boolean =>
  call.access?.kind === 'write' && !call.reply.startsWith('SELECT') && ROW_COUNT.test(call.reply) && !hasNoRows(call);

/** Two statements name one table. */
export const shareTable = (a: CallEvent, b: CallEvent): boolean =>
  a.access?.tables.some((table) => b.access?.tables.includes(table)) === true;

/** A statement that tells a reader nothing, such as `BEGIN` or `SET`. */
export const isBookkeeping = ({ access, label }: CallEvent): boolean =>
  access?.kind === 'upkeep' && !/^rollback/i.test(label);

export const isWrite = ({ access, label }: CallEvent): boolean =>
  (access?.kind === 'write' && !CREATE_IF_MISSING.test(label)) || DECIDES_PREPARED.test(label);

/** It never reached the server, or got an error, which the wires report as "error" with its code. */
export const hasFailed = ({ reply, fault }: CallEvent): boolean =>
  fault === 'serialization-failure' || fault === 'kill-before' || fault === 'request-lost' || reply.startsWith('error');

/** The commit, rollback or prepare that follows a statement on its connection. */
export function endOfTransaction(call: CallEvent, events: readonly Event[]): CallEvent | undefined {
  const isEnd = ({ access, label }: CallEvent) =>
    access?.kind === 'commit' || ROLLBACK.test(label) || PREPARE.test(label);
  return callsIn(events.slice(events.indexOf(call))).find(
    (each) => each.access?.connection === call.access?.connection && isEnd(each),
  );
}

export function isRolledBack(call: CallEvent, events: readonly Event[]): boolean {
  if (call.access?.isInTransaction !== true || call.access.kind !== 'write') return false;
  const end = endOfTransaction(call, events);
  if (end === undefined) return events.slice(events.indexOf(call)).some(isCrash);
  return ROLLBACK.test(end.label) || hasFailed(end) || end.reply === 'ROLLBACK';
}

/** A write that has found its row, or its key free, and was kept. */
export function hasWritten(call: CallEvent, events: readonly Event[]): boolean {
  const wasInVain = CONDITIONAL_COMMAND.test(call.label)
    ? hasFoundNothing(call)
    : hasNoRows(call) && !PROCEDURE_CALL.test(call.label);
  return isWrite(call) && !wasInVain && !hasFailed(call) && !isRolledBack(call, events);
}
