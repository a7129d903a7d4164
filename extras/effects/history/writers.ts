/**
 * Finds the *writers* of an effect: the calls and statements that have made it. The search needs them for its coverage, because
 * a pass says something about an effect only if one of its writers got a fault.
 */
import { type EffectSpec, routeOf, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { type CallEvent, callsIn, type Event } from '../../../conformance/harness/events/events.ts';
import { decidesBranch, endOfTransaction, hasFailed, hasWritten } from './statements.ts';

/** The words of a query, in lower case. The query is not parsed, but its tables and columns are among these words. */
export const wordsOfQuery = (query: string): ReadonlySet<string> => new Set(query.toLowerCase().match(/\w+/g));

/** Whether the statement names one of these tables. The table of the Redis key `orders:17` is `orders`. */
export const touchesOneOf = (tables: ReadonlySet<string>, { access }: CallEvent): boolean =>
  access?.tables.some((table) => tables.has(table.replace(/:.*/, ''))) === true;

/** The effects whose state is counted: at a provider, in a book, or by a `list`. */
export const checkedEffectsOf = ({ effects, books }: Spec): readonly EffectSpec[] =>
  [...effects, ...books].filter((effect) => effect.at !== undefined || routeOf(effect, 'list') !== undefined);

/** A query of several statements, such as `BEGIN; UPDATE …; COMMIT`. Its response does not say whether it found a row. */
const writesAndCommits = (call: CallEvent): boolean =>
  call.access?.kind === 'commit' && call.access.tables.length > 0 && !hasFailed(call);

/**
 * Returns the writers of an effect. An effect with `at` is made at that provider. Any other is kept in the program's own records, which the route
 * `list` reads. `isPoll` says whether the program repeats a statement even while it is idle.
 */
export function callsThatMadeEffect(
  effect: EffectSpec,
  events: readonly Event[],
  isPoll: (statement: CallEvent) => boolean,
): readonly CallEvent[] {
  if (effect.at !== undefined) return providerCallsFor(effect, events);
  const writes = callsIn(events).filter((call) => hasWritten(call, events) || writesAndCommits(call));
  const sql = routeOf(effect, 'list')?.sql;
  const tables = wordsOfQuery(sql ?? '');
  /** A write that names no table, such as the call of a function, may have written any. */
  const mayTouchRecord = (write: CallEvent) => touchesOneOf(tables, write) || write.access?.tables.length === 0;
  /** Without an SQL query, nothing says in which table the effect is kept. Then every write counts, except for polls. */
  const writesOfEffect = sql === undefined ? writes.filter((write) => !isPoll(write)) : writes.filter(mayTouchRecord);
  /** An effect without an SQL query may also be kept by another service, or behind a port under `allow`, to which bytes with the order's id went. */
  const mayBeKeptBehind = (call: CallEvent) => call.exchange === 'order' || (call.sort === 'call' && !isPoll(call));
  const messages = sql === undefined ? callsIn(events).filter(mayBeKeptBehind) : [];
  return [...writesOfEffect.flatMap((write) => [write, ...commitsOf(write, events)]), ...messages];
}

/** Returns the end of the write's transaction. If that end prepares a distributed transaction, the statements that decide it follow. */
function commitsOf(write: CallEvent, events: readonly Event[]): readonly CallEvent[] {
  const end = write.access?.isInTransaction ? endOfTransaction(write, events) : undefined;
  if (end === undefined) return [];
  const isDecision = (call: CallEvent) =>
    call !== end && decidesBranch(call) && call.access?.branch?.id === end.access?.branch?.id;
  return [end, ...callsIn(events).filter(isDecision)];
}

function providerCallsFor({ name }: EffectSpec, events: readonly Event[]): readonly CallEvent[] {
  return events.flatMap((event) => {
    if (event.type === 'note' || !event.changes.some(({ effect }) => effect === name)) return [];
    return event.type === 'late' ? event.call : event;
  });
}
