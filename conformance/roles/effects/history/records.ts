/**
 * A *record* is something that the harness reads from the program's own state: a book, the `list` of an effect, or an invariant.
 * A *sighting* is one reading of a record while a failure is replayed, which serves to find the step that made it wrong.
 */
import { isObject } from '../../../../io/values.ts';
import { type Effect, routeOf, type Spec } from '../file/spec.ts';
import type { Span } from './history.ts';

/** The book, list or invariant of this name. */
export function queryFor(name: string | null, { books, always, effects }: Spec): Effect | undefined {
  const isReadFromProgram = (each: Effect) => !each.at && routeOf(each, 'list') !== undefined;
  return [...books, ...always, ...effects].find((each) => each.name === name && isReadFromProgram(each));
}

/** Its query does not pass through the program, so it can be asked at any moment. */
export const isSql = (record: Effect): boolean => routeOf(record, 'list')?.sql !== undefined;

/** `from` and `to` are the times at which the reading began and ended. */
export interface Sighting extends Span {
  /** What the record says for each order, as text. An invariant has one value, under the empty name. */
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
