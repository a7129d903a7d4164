/** Ways to rename one use of a name in a JSON value or a text, as a slip of the pen or to something else altogether. */

import * as fc from 'fast-check';
import { expect } from 'vitest';
import { seedOr } from '../search.ts';

type Path = readonly (string | number)[];

export interface Use {
  /** Of the member whose key or value is the name. */
  readonly path: Path;
  readonly isKey: boolean;
  readonly name: string;
}

/** Every key, and every text. */
export function usesIn(value: unknown, path: Path = []): readonly Use[] {
  if (typeof value === 'string') return [{ path, isKey: false, name: value }];
  if (Array.isArray(value)) return value.flatMap((item, index) => usesIn(item, [...path, index]));
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, member]) => [
    { path: [...path, name], isKey: true, name },
    ...usesIn(member, [...path, name]),
  ]);
}

/** The key under which a use stands. */
export const memberOf = ({ path }: Use): string => String(path.findLast((part) => typeof part === 'string'));

export function renamed<Value>(value: Value, { path, isKey, name }: Use, to: string): Value {
  const [first, ...rest] = path;
  if (first === undefined) return to as Value;
  const inner = (member: unknown) => renamed(member, { path: rest, isKey, name }, to);
  if (Array.isArray(value)) return value.map((item, index) => (index === first ? inner(item) : item)) as Value;
  const members = Object.entries(value as object).map(([key, member]) => {
    if (key !== first) return [key, member];
    return isKey && rest.length === 0 ? [to, member] : [key, inner(member)];
  });
  return Object.fromEntries(members) as Value;
}

const otherCase = (letter: string): string =>
  letter === letter.toUpperCase() ? letter.toLowerCase() : letter.toUpperCase();

export const RENAMINGS = {
  'in another case': (name: string) => name.replace(/[a-z]/i, otherCase),
  'with a letter twice': (name: string) => name.replace(/[a-z]/i, '$&$&'),
  'with two letters swapped': (name: string) => name.replace(/(?<=[a-z])([a-z])([a-z])/i, '$2$1'),
  'as another word': (_: string) => 'zebra',
} as const;

export interface Renaming {
  readonly use: Use;
  readonly how: keyof typeof RENAMINGS;
  readonly to: string;
}

/** Those whose new name the input lacks. */
export function renamingsOf(uses: readonly Use[], input: unknown): readonly Renaming[] {
  const present = new Set(usesIn(input).map(({ name }) => name));
  const ways = Object.keys(RENAMINGS) as readonly Renaming['how'][];
  return uses
    .flatMap((use) => ways.map((how) => ({ use, how, to: RENAMINGS[how](use.name) })))
    .filter(({ to }) => !present.has(to));
}

export interface RenamedText {
  /** The line with the new name. */
  readonly line: string;
  readonly text: string;
}

/** For each match of `names` and each way: the text with that one match renamed to a word that the text lacks. */
export function renamedTexts(text: string, names: RegExp): readonly RenamedText[] {
  const present = new Set(text.match(/\w+/g));
  return [...text.matchAll(names)].flatMap(({ 0: name, index }) =>
    Object.values(RENAMINGS)
      .map((rename) => rename(name))
      .filter((to) => to !== name && !present.has(to))
      .map((to) => {
        const [before, after] = [text.slice(0, index), text.slice(index + name.length)];
        return { line: `${before.split('\n').at(-1)}${to}${after.split('\n')[0]}`.trim(), text: before + to + after };
      }),
  );
}

/** Fails with the first of `runs` drawn renamings after which the input passes. With `RENAMINGS=all` it tries each, and names all. */
export async function expectNoneGreen<Case>(
  all: readonly Case[],
  runs: number,
  isGreen: (renaming: Case) => boolean | Promise<boolean>,
): Promise<void> {
  if (process.env.RENAMINGS === 'all') {
    const green: Case[] = [];
    for (const each of all) if (await isGreen(each)) green.push(each);
    return expect(green.map((each) => Object(each).line ?? each)).toEqual([]);
  }
  const anyOf = fc.noShrink(fc.noBias(fc.nat(all.length - 1)).map((index) => all[index] as Case));
  await fc.assert(
    fc.property(anyOf, async (renaming) => !(await isGreen(renaming))),
    { seed: seedOr(20261226), numRuns: runs },
  );
}
