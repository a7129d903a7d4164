/** A server's own records: its books, its lists and its invariants, and what a replay has seen of one of them. */
import { isObject } from '../../../../io/values.ts';
import { type Effect, routeOf, type Spec } from '../file/spec.ts';
import type { Span } from './history.ts';

/** The book, list or invariant of this name. */
export const queryFor = (name: string | null, { books, always, effects }: Spec): Effect | undefined =>
  [...books, ...always, ...effects].find((each) => each.name === name && !each.at && routeOf(each, 'list'));

/** Its query does not pass through the program, so it can be asked at any moment. */
export const isSql = (record: Effect): boolean => routeOf(record, 'list')?.sql !== undefined;

/** One reading of a record during the replay of a failure. */
export interface Sighting extends Span {
  /** In words, by order. An invariant has one value, under the empty name. */
  readonly values: ReadonlyMap<string, string>;
}

/** The value of an invariant without `unchangedAfter` in a sighting. */
export const INVARIANT_IS = { kept: 'true', broken: 'broken' } as const;

/** An invariant holds if its query finds nothing. */
export const isNothing = (value: unknown): boolean =>
  value === null ||
  value === '' ||
  value === 0 ||
  value === false ||
  (isObject(value) && Object.keys(value).length === 0);

export const oneLine = (value: unknown): string =>
  typeof value === 'string' ? value.replace(/\s+/g, ' ') : JSON.stringify(value);
