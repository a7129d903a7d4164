/**
 * Drafts an entry of `books` for `server.ts`: a read whose responses show whether an effect is applied. For example, if `GET /orders/{id}` has the status "new"
 * before `pay` and "paid" after it, the book is that request with `state: "/status"`, `stands: ["paid"]` and `gone: ["new"]`. `each` points at a list of items
 * in the response.
 */

import type { WrittenList } from '../../../conformance/harness/effects-file/schema.ts';
import { isObject, leavesOf, valueAtJsonPointer } from '../../../conformance/io/values.ts';
import type { Claims, FlowRequest } from './flow.ts';
import type { Template } from './templates.ts';
import { APPLIED_STATE_WORDS } from './words.ts';

/** The response to a read, after the actions in `done`. */
export interface ReadSample {
  readonly read: Template;
  readonly done: readonly FlowRequest[];
  /** The body of the response. It is undefined for a 404. */
  readonly json: unknown;
}

const STATE = /(state|status|paid)$/i;

const itemsAt = (json: unknown, each: string): readonly unknown[] => [valueAtJsonPointer(json, each) ?? []].flat();

const listsIn = (json: unknown, at = ''): readonly string[] =>
  Array.isArray(json)
    ? [at]
    : Object.entries(isObject(json) ? json : {}).flatMap(([name, each]) => listsIn(each, `${at}/${name}`));

/**
 * Derives a book from the responses at which the effect was `applied`, and the others. The book must count one item in the former, and none in the latter. A
 * list of items is tried first, since it shows a duplicate.
 */
function bookIn(applied: readonly unknown[], others: readonly unknown[]): WrittenList | undefined {
  for (const each of new Set([...listsIn(applied[0]), ''])) {
    const items = applied.flatMap((json) => itemsAt(json, each));
    const states = leavesOf(items[0]).flatMap(([name]) => (STATE.test(name) ? `/${name.replaceAll('.', '/')}` : []));
    if (items.length !== applied.length) continue;
    for (const state of states) {
      const wordsIn = (all: readonly unknown[]) =>
        [...new Set(all.map((item) => valueAtJsonPointer(item, state)))].filter((word): word is string =>
          /^[A-Za-z_ -]{1,30}$/.test(String(word ?? '')),
        );
      const [stands, gone] = [wordsIn(items), wordsIn(others.flatMap((json) => itemsAt(json, each)))];
      const isShown = others.length > 0 || stands.some((word) => APPLIED_STATE_WORDS.test(word));
      if (isShown && stands.length > 0 && !gone.some((word) => stands.includes(word)))
        return { ...(each !== '' && { each }), state, stands, ...(gone.length > 0 && { gone }) };
    }
    if (others.length > 0 && others.every((json) => itemsAt(json, each).length === 0))
      return each === '' ? {} : { each };
  }
  return undefined;
}

/** Returns the first read that can serve as the effect's book, or undefined if none can. */
export function bookOf(effect: string, claims: Claims, samples: readonly ReadSample[]): WrittenList | undefined {
  const stands = ({ done }: ReadSample) =>
    done.flatMap((part) => claims.get(part.template)?.get(effect) ?? []).at(-1) === 'stands';
  const idOf = ({ read }: ReadSample) => JSON.stringify(read.written);
  for (const id of new Set(samples.map(idOf))) {
    const own = samples.filter((sample) => idOf(sample) === id);
    const [applied, others] = [own.filter(stands), own.filter((sample) => !stands(sample))];
    const book =
      applied[0] &&
      bookIn(
        applied.map(({ json }) => json),
        others.map(({ json }) => json),
      );
    const { unknown: _, ...read } = applied[0]?.read.written ?? {};
    if (book !== undefined) return { ...read, ...book };
  }
  return undefined;
}
