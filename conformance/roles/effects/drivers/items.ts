/** Counts an effect from the program's own account of it: the answer to `list`. */

import { type Answered, itemsIn, STATES, stateIn } from '../../../../io/listing.ts';
import { asText, filled, leavesOf, pointedAt, type Values } from '../../../../io/values.ts';
import { misspeltName } from '../../../../model/nearest-name.ts';
import { type Lookups, nearestOf, type Path } from '../file/lookups.ts';
import type { Effect, Route } from '../file/spec.ts';
import type { Change } from '../history/events.ts';
import { amountFrom } from '../provider/ledger.ts';

export const isForOneOrder = (list: Route): boolean =>
  /\{order\}|\{id\}|:id\b/.test(JSON.stringify([list.call, list.run, list.sql, list.with, list.body, list.form]));

function ofOrder(list: Route, items: readonly unknown[], values: Values): readonly unknown[] {
  if (list.count !== undefined) return items;
  if (list.where !== undefined) {
    const conditions = Object.entries(list.where).map(([at, is]) => [at, asText(filled(is, values))] as const);
    return items.filter((item) => conditions.every(([at, is]) => asText(pointedAt(item, at)) === is));
  }
  return isForOneOrder(list) ? items : items.filter((item) => JSON.stringify(item).includes(String(values('order'))));
}

export const itemsOfOrder = (list: Route, answer: Answered, values: Values): readonly unknown[] =>
  ofOrder(list, itemsIn(list, answer, values), values);

export interface Listed {
  /** As if each item that exists had just been made. */
  readonly changes: readonly Change[];
  readonly text: string;
  /** How many items were not counted only because they name no order. */
  readonly unnamedItems: number;
  readonly revertedItems?: number;
  /** Only the number and the states. */
  readonly gist: string;
}

/** An item without the member that a pointer names is not counted, and neither is one with a word that is not listed. */
function lookUpMembers(path: Path, list: Route, items: readonly unknown[], lookups: Lookups): void {
  if (items.length === 0 || list.count !== undefined) return;
  const { state, amount, where = {} } = list;
  const members = leavesOf(items[0]).map(([name]) => `/${name.replaceAll('.', '/')}`);
  const pointers = Object.keys(where).map((pointer) => [pointer, 'where', pointer]);
  if (amount !== undefined) pointers.push([amount, 'amount']);
  for (const [pointer = '', ...place] of state === undefined ? pointers : [...pointers, [state, 'state']])
    if (items.some((item) => pointedAt(item, pointer) !== undefined)) lookups.find([...path, ...place]);
    else lookups.miss([...path, ...place], `no item of "list" had "${pointer}"${nearestOf(pointer, members)}`, true);
  if (state === undefined) return;
  const seen = items.map((item) => pointedAt(item, state));
  const unlisted = items.flatMap((item) =>
    stateIn(list, item) === undefined ? (asText(pointedAt(item, state)) ?? []) : [],
  );
  for (const name of STATES)
    for (const [index, word] of (list[name] ?? []).entries()) {
      const meant = unlisted.find((each) => each === String(word)) ?? misspeltName(String(word), unlisted);
      const lacks = `no item of "list" was ${JSON.stringify(word)}`;
      if (seen.includes(word)) for (const found of [[name], [name, index]]) lookups.find([...path, ...found]);
      else if (meant !== undefined)
        lookups.miss([...path, name, index], `${lacks}; the nearest is "${meant}"`, name !== 'gone');
      else if (unlisted.length > 0 && name !== 'gone')
        lookups.miss([...path, name], `${lacks}, and one was "${unlisted[0]}", which counts as gone`, false);
    }
}

const pathOfList = ({ name, place }: Effect): Path => place ?? ['effects', name, 'list'];

/** Where the file has, or would have, the `where` of this effect's list. */
export const whereOf = (effect: Effect): Path => [...pathOfList(effect), 'where'];

/** The names of all orders of the harness begin so. */
const ORDER_NAME = /order-[\da-f]{10}/;

export function listed(counted: Effect, list: Route, answer: Answered, values: Values, lookups: Lookups): Listed {
  const { name: effect, place } = counted;
  const all = itemsIn(list, answer, values);
  const path = pathOfList(counted);
  lookUpMembers(path, list, all, lookups);
  if (list.count !== undefined && all.length > 0) lookups.find([...path, 'count']);
  else if (list.count !== undefined) lookups.miss([...path, 'count'], `no answer to "list" had "${list.count}"`, false);
  const items = ofOrder(list, all, values);
  if (items.length > 0) lookups.find(whereOf(counted));
  const isUnnamed = (item: unknown) => !items.includes(item) && !ORDER_NAME.test(JSON.stringify(item));
  const unnamedItems = list.where === undefined ? all.filter(isUnnamed).length : 0;
  const subject = String(values('order'));
  const changes = items.flatMap((item, index) => {
    const to = stateIn(list, item);
    const money = list.amount === undefined ? {} : { amount: amountFrom(pointedAt(item, list.amount)) ?? 0 };
    return to === 'held' || to === 'stands' ? [{ effect, subject, id: `item ${index + 1}`, to, ...money }] : [];
  });
  const { state } = list;
  const words = state === undefined ? [] : items.map((item) => asText(pointedAt(item, state)) ?? 'no state');
  /** The name of a book may be that of a state, so what does not count there is not counted in its text either. */
  const { length } = place === undefined ? items : changes;
  const count = `${length === 0 ? 'no' : length} ${effect} for ${subject}`;
  const states = words.length === 0 ? '' : ` (${words.join(', ')})`;
  const revertedItems = items.filter((item) => stateIn(list, item) === 'gone').length;
  return {
    changes,
    unnamedItems,
    ...(revertedItems > 0 && { revertedItems }),
    text: `${count}${states}`,
    gist: `${length}${states}`,
  };
}
