/**
 * Reads the response of a `list`, the call by which the harness finds a program's effects, such as its payments. The user's effects file
 * says how:
 *
 *     list: { call: "GET /payments", each: /data, state: /status, held: [authorized], stands: [captured], gone: [voided] }
 *
 * The response `{ "data": [{ "status": "captured" }] }` then has one item, whose state is `stands`.
 */
import { excerpt } from '../../model/excerpt.ts';
import { CouldNotRun } from './could-not-run.ts';
import {
  leavesOf,
  type PlaceholderLookup,
  parseUntrustedJson,
  textWithPlaceholdersFilled,
  valueAtJsonPointer,
} from './values.ts';

/** An effect is reserved (`held`), applied (`stands`), or released or reverted (`gone`). */
export const LISTED_EFFECT_STATES = ['held', 'stands', 'gone'] as const;
type State = (typeof LISTED_EFFECT_STATES)[number];

/** The fields of a `list` that say how its response is read. `held`, `stands` and `gone` list the program's own words for each state. */
export type Listing = {
  /** A JSON pointer to the items. By default they are the whole response. */
  readonly each?: string | undefined;
  /** For a response in plain text: a string, with placeholders, that occurs once for each item. The item is the text after it. */
  readonly count?: string | undefined;
  /** A JSON pointer to the state within an item. Without it, every item except null is applied. */
  readonly state?: string | undefined;
} & { readonly [Name in State]?: readonly unknown[] | undefined };

/** Returns the state of an item. Undefined for a word that the `list` does not name, such as "pending". */
export function stateOfListedItem(list: Listing, item: unknown): State | undefined {
  if (list.state === undefined) return item === null ? undefined : 'stands';
  const word = valueAtJsonPointer(item, list.state);
  return LISTED_EFFECT_STATES.find((state) => list[state]?.some((each) => each === word));
}

/** The response of a `list`. */
export interface ListResponseBody {
  readonly text: string;
  /** The JSON that the caller has taken from the response. If the items are not in it, `text` is parsed too. */
  readonly json: unknown;
}

export class UnreadableList extends CouldNotRun {}

/** Returns all items of the response. They may belong to any order, so the caller picks those that it is looking for. */
export function itemsInListResponse(
  list: Listing,
  { text, json }: ListResponseBody,
  values: PlaceholderLookup,
): readonly unknown[] {
  if (list.count !== undefined) return text.split(textWithPlaceholdersFilled(list.count, values)).slice(1);
  const pointer = list.each ?? '';
  const found = valueAtJsonPointer(json, pointer) ?? valueAtJsonPointer(parseUntrustedJson(text), pointer);
  if (found === null && hasOnlyZeros(parseUntrustedJson(text))) return [];
  const isEmptyResponse = text.trim() === '' || text.trim() === 'null';
  if (found === undefined && !isEmptyResponse)
    throw new UnreadableList(
      'adapter',
      `the answer to "list" has no JSON at "${pointer}": set "each", or "count" for text. It is: ${excerpt(text)}`,
    );
  if (found === undefined) return [];
  return Array.isArray(found) ? found : [found];
}

/**
 * Go writes an empty list as null, as in `{ "data": null, "total": 0 }`. Beside any value other than 0, the null may stand for an error
 * instead, as in `{ "data": null, "error": "busy" }`.
 */
const hasOnlyZeros = (json: unknown): boolean => leavesOf(json).every(([, value]) => value === 0);
