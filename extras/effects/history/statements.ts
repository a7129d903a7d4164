/**
 * Says what a recorded statement to a database or to Redis has done: whether it found a row, failed, or was rolled back. The `label` of a call is
 * the statement without its values, and `states` has those literals that name a state, such as `'paid'`. `access` says what the statement touches,
 * `response` is what the relay has read from the server, and `reply` is that response in words.
 */
import {
  type Access,
  type CallEvent,
  callsIn,
  type Event,
  hasReturnedRows,
  isCrash,
  reportsChangedRows,
} from '../../../conformance/harness/events/events.ts';

/** Many programs send this at every start, so it does not count as a write. */
const CREATE_IF_MISSING = /^create [a-z ]+ if not exists [^;]*$/i;
/** A rollback of the whole transaction: not to a savepoint, and not of a prepared one. */
const ROLLBACK = /^(xa )?rollback(?!.*\b(to|prepared)\b)/i;
/** MySQL reports only the rows of the procedure's last statement, so a count of 0 does not show that it wrote nothing. */
const PROCEDURE_CALL = /^call\b/i;
/** The commands of Redis that may find nothing to do, such as `SET … NX` on a key that exists. */
const CONDITIONAL_COMMAND = /NX\b|^SADD|^[LR]POP/;

function rowsText(count: number): string {
  if (count === 0) return 'no row';
  return count === 1 ? '1 row' : `${count} rows`;
}

/** Returns the server's response, with a number of rows in words. The text is empty if the response only echoes the statement. */
export function responseText({ reply, response, access }: CallEvent): string {
  if (access === undefined || response === undefined) return reply;
  const isPlainOk = response.kind === 'ok' && response.rowCount === 0;
  const isEcho = access.kind === 'commit' ? reply === 'COMMIT' || isPlainOk : reply === 'ROLLBACK';
  if (isEcho) return '';
  if (response.rowCount === undefined) return reply;
  return reply.replace(response.text, access.branch === undefined ? rowsText(response.rowCount) : 'OK');
}

const hasNoRows = ({ response }: CallEvent): boolean => response?.rowCount === 0;

/** Whether the statement found or changed no row, or no key. */
export const hasFoundNothing = (call: CallEvent): boolean => hasNoRows(call) || call.response?.kind === 'nothing';

/** Whether a write has done work, unlike the same write as an empty poll. A write of SQL without a table may only have taken a lock. */
export function hasChangedRows({ access, response }: CallEvent): boolean {
  if (access?.kind !== 'write' || response === undefined) return false;
  return reportsChangedRows(response) || (!access.isRedis && access.tables.length > 0 && hasReturnedRows(response));
}

/** Whether two statements name the same table of the same database. */
export function shareTable(a: CallEvent, b: CallEvent): boolean {
  const tablesOf = ({ to, access }: CallEvent) =>
    (access?.databases ?? ['']).flatMap(
      (database) => access?.tables.map((table) => `${to} ${database} ${table}`) ?? [],
    );
  return tablesOf(a).some((table) => tablesOf(b).includes(table));
}

/** Whether the statement only manages the connection or the transaction (the kind `upkeep`), as `BEGIN` and `SET` do. A rollback does not count. */
export const onlyManagesConnection = ({ access, label }: CallEvent): boolean =>
  access?.kind === 'upkeep' && !/^rollback/i.test(label);

/** Whether the statement commits or rolls back a branch (one database's part) of a distributed transaction. */
export const decidesBranch = ({ access }: { readonly access?: Access | undefined }): boolean =>
  access?.branch?.step === 'commit' || access?.branch?.step === 'rollback';

export const isWrite = ({ access, label }: CallEvent): boolean =>
  (access?.kind === 'write' && !CREATE_IF_MISSING.test(label)) || decidesBranch({ access });

/** Whether the statement never reached the server, or got an error. */
export const hasFailed = ({ response, fault }: CallEvent): boolean =>
  fault === 'serialization-failure' ||
  fault === 'kill-before' ||
  fault === 'request-lost' ||
  fault === 'error-before' ||
  response?.kind === 'error' ||
  response?.wasError === true;

/** Returns the statements that got a real error from the server, not an injected one. Of those with the same text and error, it keeps the first. */
export function firstErrorsIn(events: readonly Event[]): readonly CallEvent[] {
  const errors = callsIn(events).filter(({ response, fault }) => fault === null && response?.kind === 'error');
  const latestFirst = errors.toReversed().map((call) => [`${call.label} ${call.reply}`, call] as const);
  const firsts = new Set(new Map(latestFirst).values());
  return errors.filter((call) => firsts.has(call));
}

/** The text of a statement in quotes, with its states: `"UPDATE orders SET state = ?" with 'paid'`. */
export const quotedWithStates = ({ label, states }: CallEvent): string =>
  states === undefined ? `"${label}"` : `"${label}" with ${states}`;

/** Whether another statement of the run differs from this one only in its states, so that a report must show them. */
export const differsOnlyInStateFromAnother = (call: CallEvent, events: readonly Event[]): boolean =>
  call.states !== undefined &&
  callsIn(events).some(({ label, states }) => label === call.label && states !== call.states);

/** The commit, rollback or prepare that follows a statement on its connection. */
export function endOfTransaction(call: CallEvent, events: readonly Event[]): CallEvent | undefined {
  const isEnd = ({ access, label }: CallEvent) => access?.kind === 'commit' || ROLLBACK.test(label);
  return callsIn(events.slice(events.indexOf(call))).find(
    (each) => each.access?.connection === call.access?.connection && isEnd(each),
  );
}

/** Whether the call is a write whose transaction ended with a rollback or a failed commit, or was still open when the program was killed. */
export function isRolledBack(call: CallEvent, events: readonly Event[]): boolean {
  if (call.access?.isInTransaction !== true || call.access.kind !== 'write') return false;
  const end = endOfTransaction(call, events);
  if (end === undefined) return events.slice(events.indexOf(call)).some(isCrash);
  /** PostgreSQL responds ROLLBACK to the COMMIT of a transaction in which a statement has failed. */
  const isCommitRefused = hasFailed(end) || end.reply === 'ROLLBACK';
  return ROLLBACK.test(end.label) || isCommitRefused;
}

/** A write has changed something unless the server says that it has not. */
export function mayHaveWritten(call: CallEvent): boolean {
  const hasChangedNothing = CONDITIONAL_COMMAND.test(call.label)
    ? hasFoundNothing(call)
    : hasNoRows(call) && !PROCEDURE_CALL.test(call.label);
  return isWrite(call) && !hasChangedNothing && !hasFailed(call);
}

export const hasWritten = (call: CallEvent, events: readonly Event[]): boolean =>
  mayHaveWritten(call) && !isRolledBack(call, events);
