/**
 * A *record* is something that the harness reads from the program's own state: a book, the `list` of an effect, or an invariant.
 * A *sighting* is one reading of a record while a failure is replayed, which serves to find the step that made it wrong.
 */
import { isObject } from '../../io/values.ts';
import { type EffectSpec, routeOf, type Spec } from '../effects-file/spec.ts';
import type { Span } from './events.ts';

/** The book, list or invariant of this name. */
export function queryFor(name: string | null, { books, always, effects }: Spec): EffectSpec | undefined {
  const isReadFromProgram = (each: EffectSpec) => !each.at && routeOf(each, 'list') !== undefined;
  return [...books, ...always, ...effects].find((each) => each.name === name && isReadFromProgram(each));
}

/** Whether the record is read by SQL. Such a query does not pass through the program, so it can be sent at any moment. */
export const isSql = (record: EffectSpec): boolean => routeOf(record, 'list')?.sql !== undefined;

/** `from` and `to` are the times at which the reading began and ended. */
export interface Sighting extends Span {
  /** What the record says for each order. An invariant has one value, under the empty name. */
  readonly values: ReadonlyMap<string, SightedValue>;
}

export interface SightedValue {
  /** For a report, such as "2 (paid, paid)". The record has changed between two sightings if their texts differ. */
  readonly text: string;
  /** The number of items. Only a book or a list has it. */
  readonly itemCount?: number;
  /** Whether the invariant is violated. Only an invariant without `unchangedAfter` has this field. */
  readonly isBroken?: boolean;
}

/** An invariant holds if its query finds nothing. */
export const isEmptyResult = (value: unknown): boolean =>
  value === null ||
  value === '' ||
  value === 0 ||
  value === false ||
  (isObject(value) && Object.keys(value).length === 0);

export const oneLine = (value: unknown): string =>
  typeof value === 'string' ? value.replace(/\s+/g, ' ') : JSON.stringify(value);
