/** The calls and statements that have made an effect. A pass says something about the effect only if one of them got a fault. */
import { type Effect, routeOf, type Spec } from '../file/spec.ts';
import { type CallEvent, callsIn, type Event } from './events.ts';
import { endOfTransaction, hasFailed, hasWritten } from './statements.ts';

/** The words of a query, in small letters. Its tables and columns are among them. */
export const wordsOfQuery = (query: string): ReadonlySet<string> => new Set(query.toLowerCase().match(/\w+/g));

/** Of a key of Redis, the part before the first colon counts as its table. */
export const touchesOneOf = (tables: ReadonlySet<string>, { access }: CallEvent): boolean =>
  access?.tables.some((table) => tables.has(table.replace(/:.*/, ''))) === true;

/** The effects whose state is counted: at a provider, in a book, or by a `list`. */
export const countedEffectsOf = ({ effects, books }: Spec): readonly Effect[] =>
  [...effects, ...books].filter((effect) => effect.at !== undefined || routeOf(effect, 'list') !== undefined);

/** A query of several statements, such as `BEGIN; UPDATE …; COMMIT`. Its response does not say whether it found a row. */
const writesAndCommits = (call: CallEvent): boolean =>
  call.access?.kind === 'commit' && call.access.tables.length > 0 && !hasFailed(call);

/** `isPoll` tells the statements that the idle program repeats. */
export function writersOf(
  effect: Effect,
  events: readonly Event[],
  isPoll: (statement: CallEvent) => boolean,
): readonly CallEvent[] {
  if (effect.at !== undefined) return providerCallsFor(effect, events);
  const writes = callsIn(events).filter((call) => hasWritten(call, events) || writesAndCommits(call));
  const sql = routeOf(effect, 'list')?.sql;
  const tables = wordsOfQuery(sql ?? '');
  /** A write that names no table, such as the call of a function, may have written any. */
  const mayTouchRecord = (write: CallEvent) => touchesOneOf(tables, write) || write.access?.tables.length === 0;
  /** Without SQL nothing says where the record is kept, so every write counts that is no poll. */
  const own = sql === undefined ? writes.filter((write) => !isPoll(write)) : writes.filter(mayTouchRecord);
  const commitOf = (write: CallEvent) => (write.access?.isInTransaction ? endOfTransaction(write, events) : undefined);
  return own.flatMap((write) => [write, commitOf(write) ?? []].flat());
}

function providerCallsFor({ name }: Effect, events: readonly Event[]): readonly CallEvent[] {
  return events.flatMap((event) => {
    if (event.type === 'note' || !event.changes.some(({ effect }) => effect === name)) return [];
    return event.type === 'late' ? event.call : event;
  });
}
