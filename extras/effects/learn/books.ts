/** Finds a read whose answers show whether an effect stands: the program's own record of it. */

import type { WrittenList } from '../../../conformance/harness/effects-file/schema.ts';
import { isObject, leavesOf, pointedAt } from '../../../conformance/io/values.ts';
import type { Claims, Part } from './flow.ts';
import type { Template } from './templates.ts';
import { STANDS } from './words.ts';

/** The answer to a read after some actions. */
export interface Sample {
  readonly read: Template;
  readonly done: readonly Part[];
  /** Undefined for a 404. */
  readonly json: unknown;
}

const STATE = /(state|status|paid)$/i;

const itemsAt = (json: unknown, each: string): readonly unknown[] => [pointedAt(json, each) ?? []].flat();

const listsIn = (json: unknown, at = ''): readonly string[] =>
  Array.isArray(json)
    ? [at]
    : Object.entries(isObject(json) ? json : {}).flatMap(([name, each]) => listsIn(each, `${at}/${name}`));

/** It must count one item wherever the effect stands, and none elsewhere. A list of items is tried first, since it shows a double. */
function bookIn(standing: readonly unknown[], others: readonly unknown[]): WrittenList | undefined {
  for (const each of new Set([...listsIn(standing[0]), ''])) {
    const items = standing.flatMap((json) => itemsAt(json, each));
    const states = leavesOf(items[0]).flatMap(([name]) => (STATE.test(name) ? `/${name.replaceAll('.', '/')}` : []));
    if (items.length !== standing.length) continue;
    for (const state of states) {
      const wordsIn = (all: readonly unknown[]) =>
        [...new Set(all.map((item) => pointedAt(item, state)))].filter((word): word is string =>
          /^[A-Za-z_ -]{1,30}$/.test(String(word ?? '')),
        );
      const [stands, gone] = [wordsIn(items), wordsIn(others.flatMap((json) => itemsAt(json, each)))];
      const isShown = others.length > 0 || stands.some((word) => STANDS.test(word));
      if (isShown && stands.length > 0 && !gone.some((word) => stands.includes(word)))
        return { ...(each !== '' && { each }), state, stands, ...(gone.length > 0 && { gone }) };
    }
    if (others.length > 0 && others.every((json) => itemsAt(json, each).length === 0))
      return each === '' ? {} : { each };
  }
  return undefined;
}

export function bookOf(effect: string, claims: Claims, samples: readonly Sample[]): WrittenList | undefined {
  const stands = ({ done }: Sample) =>
    done.flatMap((part) => claims.get(part.template)?.get(effect) ?? []).at(-1) === 'stands';
  const idOf = ({ read }: Sample) => JSON.stringify(read.written);
  for (const id of new Set(samples.map(idOf))) {
    const own = samples.filter((sample) => idOf(sample) === id);
    const [standing, others] = [own.filter(stands), own.filter((sample) => !stands(sample))];
    const book =
      standing[0] &&
      bookIn(
        standing.map(({ json }) => json),
        others.map(({ json }) => json),
      );
    const { unknown: _, ...read } = standing[0]?.read.written ?? {};
    if (book !== undefined) return { ...read, ...book };
  }
  return undefined;
}
