/** What a statement to a database or to Redis has done, by its answer and by the end of its transaction. */
import { type CallEvent, callsIn, type Event } from './events.ts';
import { isCrash } from './lanes.ts';

const COUNT = /\b(?:SELECT|UPDATE|DELETE|MERGE|INSERT 0|OK) (\d+)$/;
/** Many programs send this at every start. */
const ENSURES = /^create [a-z ]+ if not exists [^;]*$/i;
const ROLLBACK = /^rollback(?!.*\b(to|prepared)\b)/i;

/** The server's answer, with a number of rows in words, and without an echo of the statement. */
export function answerTo({ reply, access }: CallEvent): string {
  if (access === undefined) return reply;
  if (reply === (access.kind === 'commit' ? 'COMMIT' : 'ROLLBACK') || (access.kind === 'commit' && reply === 'OK 0'))
    return '';
  return reply.replace(COUNT, (_, count: string) => ({ 0: 'no row', 1: '1 row' })[count] ?? `${count} rows`);
}

export const isBookkeeping = ({ access, label }: CallEvent): boolean =>
  access?.kind === 'upkeep' && !/^rollback/i.test(label);

export const isWrite = ({ access, label }: CallEvent): boolean =>
  (access?.kind === 'write' && !ENSURES.test(label)) || /^(commit|rollback) prepared/i.test(label);

export const hasFailed = ({ reply, fault }: CallEvent): boolean =>
  fault === 'serialization-failure' || reply.startsWith('error');

export function isRolledBack(call: CallEvent, events: readonly Event[]): boolean {
  if (call.access?.isInTransaction !== true || call.access.kind !== 'write') return false;
  const later = events.slice(events.indexOf(call));
  const end = callsIn(later)
    .filter(({ access }) => access?.connection === call.access?.connection)
    .find(
      ({ access, label }) => access?.kind === 'commit' || ROLLBACK.test(label) || /^prepare transaction/i.test(label),
    );
  return end === undefined
    ? later.some(isCrash)
    : ROLLBACK.test(end.label) || hasFailed(end) || end.reply === 'ROLLBACK';
}

/** A write that has found its row, or its key free, and was kept. */
export function hasWritten(call: CallEvent, events: readonly Event[]): boolean {
  const isVoid =
    COUNT.exec(call.reply)?.[1] === '0' || (/NX\b|^SADD|^[LR]POP/.test(call.label) && /^(nil|0)\b/.test(call.reply));
  return isWrite(call) && !isVoid && !hasFailed(call) && !isRolledBack(call, events);
}
