/**
 * Counts an effect by the program's own records. The response to a `list` query has *items*, such as rows, and each item of an
 * order is one effect. For example, `[{ "order": "order-1a", "status": "paid" }]` is one applied effect if the file has
 * `stands: [paid]`.
 *
 * It also tells `lookups` which of the list's pointers and state words were found, so that a misspelt one is reported.
 *
 * In a `list`, `where` selects the items of an order, and `count` names a text whose occurrences are the items. `values` gives the placeholders, such as
 * `{order}`.
 */

import { intendedNameIfTypo } from '../../../model/nearest-name.ts';
import {
  itemsInListResponse,
  LISTED_EFFECT_STATES,
  type ListResponseBody,
  stateOfListedItem,
} from '../../io/listing.ts';
import {
  asText,
  leavesOf,
  type PlaceholderLookup,
  valueAtJsonPointer,
  withPlaceholdersFilled,
} from '../../io/values.ts';
import type { EffectChange } from '../events/events.ts';
import { amountFrom } from '../events/money.ts';
import type { SightedValue } from '../events/records.ts';
import { type EffectsFilePath, type NameLookupLog, nearestNameSuffix } from './lookups.ts';
import type { EffectSpec, RouteSpec } from './spec.ts';

/** Whether the query itself names the order or its id, so that all items of the response belong to that order. */
export const isForOneOrder = (list: RouteSpec): boolean =>
  /\{order\}|\{id\}|:id\b/.test(JSON.stringify([list.call, list.run, list.sql, list.with, list.body, list.form]));

function filterByOrder(list: RouteSpec, items: readonly unknown[], values: PlaceholderLookup): readonly unknown[] {
  if (list.count !== undefined) return items;
  if (list.where !== undefined) {
    const conditions = Object.entries(list.where).map(([pointer, wanted]) => ({
      pointer,
      wanted: asText(withPlaceholdersFilled(wanted, values)),
    }));
    return items.filter((item) =>
      conditions.every(({ pointer, wanted }) => asText(valueAtJsonPointer(item, pointer)) === wanted),
    );
  }
  return isForOneOrder(list) ? items : items.filter((item) => JSON.stringify(item).includes(String(values('order'))));
}

export const itemsOfOrder = (
  list: RouteSpec,
  answer: ListResponseBody,
  values: PlaceholderLookup,
): readonly unknown[] => filterByOrder(list, itemsInListResponse(list, answer, values), values);

export interface ListedEffects {
  /** One change for each item that is held or applied, as if it had just been made. */
  readonly changes: readonly EffectChange[];
  /** The count in words for a report, such as "2 refund for order-1a (paid, paid)". */
  readonly text: string;
  /** How many items were not counted only because they name no order. */
  readonly unnamedItems: number;
  readonly revertedItems?: number;
  /** The number of items and their states, without the effect's name and the order. */
  readonly summary: SightedValue;
}

/** Looks up the pointers of `where`, `amount` and `state`. If no item has such a field, the count is wrong, so nothing passes. */
function lookUpPointers(
  path: EffectsFilePath,
  list: RouteSpec,
  items: readonly unknown[],
  lookups: NameLookupLog,
): void {
  const { state, amount, where = {} } = list;
  const fields = leavesOf(items[0]).map(([name]) => `/${name.replaceAll('.', '/')}`);
  const lookUp = (pointer: string, place: EffectsFilePath) => {
    if (items.some((item) => valueAtJsonPointer(item, pointer) !== undefined)) lookups.noteFound(place);
    else lookups.noteMissed(place, `no item of "list" had "${pointer}"${nearestNameSuffix(pointer, fields)}`, true);
  };
  for (const pointer of Object.keys(where)) lookUp(pointer, [...path, 'where', pointer]);
  if (amount !== undefined) lookUp(amount, [...path, 'amount']);
  if (state !== undefined) lookUp(state, [...path, 'state']);
}

/**
 * Looks up the words under `held`, `stands` and `gone`. An item whose word the file does not list counts as gone. So a misspelling
 * under `held` or `stands` hides an effect, while one under `gone` changes no count.
 */
function lookUpStateWords(
  path: EffectsFilePath,
  list: RouteSpec,
  items: readonly unknown[],
  lookups: NameLookupLog,
): void {
  const { state: pointer } = list;
  if (pointer === undefined) return;
  const seenWords = items.map((item) => valueAtJsonPointer(item, pointer));
  const unlistedWords = items
    .filter((item) => stateOfListedItem(list, item) === undefined)
    .flatMap((item) => asText(valueAtJsonPointer(item, pointer)) ?? []);
  for (const state of LISTED_EFFECT_STATES) {
    const affectsCount = state !== 'gone';
    for (const [index, word] of (list[state] ?? []).entries()) {
      const meant =
        unlistedWords.find((each) => each === String(word)) ?? intendedNameIfTypo(String(word), unlistedWords);
      const notSeen = `no item of "list" was ${JSON.stringify(word)}`;
      if (seenWords.includes(word)) {
        lookups.noteFound([...path, state]);
        lookups.noteFound([...path, state, index]);
      } else if (meant !== undefined) {
        lookups.noteMissed([...path, state, index], `${notSeen}; the nearest is "${meant}"`, affectsCount);
      } else if (unlistedWords.length > 0 && affectsCount) {
        lookups.noteMissed(
          [...path, state],
          `${notSeen}, and one was "${unlistedWords[0]}", which counts as gone`,
          false,
        );
      }
    }
  }
}

/** A list either counts a fixed text (`count`), or has items with fields. */
export function lookUpNames(
  path: EffectsFilePath,
  list: RouteSpec,
  items: readonly unknown[],
  lookups: NameLookupLog,
): void {
  if (list.count !== undefined) {
    if (items.length > 0) lookups.noteFound([...path, 'count']);
    else lookups.noteMissed([...path, 'count'], `no answer to "list" had "${list.count}"`, false);
  } else if (items.length > 0) {
    lookUpPointers(path, list, items, lookups);
    lookUpStateWords(path, list, items, lookups);
  }
}

const pathOfList = ({ name, place }: EffectSpec): EffectsFilePath => place ?? ['effects', name, 'list'];

/** Where the file has, or would have, the `where` of this effect's list. */
export const pathOfWhereField = (effect: EffectSpec): EffectsFilePath => [...pathOfList(effect), 'where'];

/** Matches the name of any order that the harness makes up. */
const ORDER_NAME = /order-[\da-f]{10}/;

/** Reads the response to the `list` of an effect or a book, for the order that `values` names. */
export function countListedEffects(
  counted: EffectSpec,
  list: RouteSpec,
  answer: ListResponseBody,
  values: PlaceholderLookup,
  lookups: NameLookupLog,
): ListedEffects {
  const { name: effect, place } = counted;
  const all = itemsInListResponse(list, answer, values);
  lookUpNames(pathOfList(counted), list, all, lookups);
  const items = filterByOrder(list, all, values);
  if (items.length > 0) lookups.noteFound(pathOfWhereField(counted));
  const isUnnamed = (item: unknown) => !items.includes(item) && !ORDER_NAME.test(JSON.stringify(item));
  const unnamedItems = list.where === undefined ? all.filter(isUnnamed).length : 0;
  const subject = String(values('order'));
  const changes = items.flatMap((item, index) => {
    const to = stateOfListedItem(list, item);
    const money = list.amount === undefined ? {} : { amount: amountFrom(valueAtJsonPointer(item, list.amount)) ?? 0 };
    return to === 'held' || to === 'stands' ? [{ effect, subject, id: `item ${index + 1}`, to, ...money }] : [];
  });
  const { state } = list;
  const words = state === undefined ? [] : items.map((item) => asText(valueAtJsonPointer(item, state)) ?? 'no state');
  /** A book may be named after a state, such as "paid". Its text must then not count the items that are in another state. */
  const isBook = place !== undefined;
  const itemCount = isBook ? changes.length : items.length;
  const count = `${itemCount === 0 ? 'no' : itemCount} ${effect} for ${subject}`;
  const states = words.length === 0 ? '' : ` (${words.join(', ')})`;
  const revertedItems = items.filter((item) => stateOfListedItem(list, item) === 'gone').length;
  return {
    changes,
    unnamedItems,
    ...(revertedItems > 0 && { revertedItems }),
    text: `${count}${states}`,
    summary: { text: `${itemCount}${states}`, itemCount },
  };
}
