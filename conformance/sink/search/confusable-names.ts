/**
 * Lists different ids that a buggy sink may store under one key, for example because it ignores case, trims spaces, or joins two ids with a
 * separator. `draw.ts` gives them to generated composites. The order of the lists decides what a seed draws.
 */
import type { Composite } from './scenario.ts';

/** `called` is the end of the composite's id, and `isLong` pads that id to the greatest length. */
export type CompositeNames = Pick<Composite, 'called' | 'childIds' | 'isLong'>;
const named = (called: string, childId: string): CompositeNames => ({ called, childIds: [childId] });

/** Each item is one kind of confusion, and lists pairs of composites that this confusion takes for one. */
export const CONFUSABLE_COMPOSITES: readonly (readonly (readonly [CompositeNames, CompositeNames])[])[] = [
  [[named('order', 'pay'), named('ORDER', 'Pay')]],
  [[named('order', 'pay'), named('order ', ' pay')]],
  [[named('order', 'pay'), named('order ', 'pay')]],
  [[named('caf\u00e9', 'pay'), named('cafe\u0301', 'pay')]],
  // One name is a prefix of the other. The `n` avoids a clash with unnamed composites, which are called by their number.
  [[named('n1', 'pay'), named('n12', 'pay')]],
  [[named('order', 'pay'), named('order', 'ship')]],
  // The two ids give the same string if they are joined with the separator.
  ['', '-', '.', ':', '_', '/', '|', ' '].map((between) => [named(`x${between}a`, 'b'), named('x', `a${between}b`)]),
  // The ids differ only in their last character, so a key that is cut short confuses them.
  [
    [
      { ...named('1', '1'.padStart(128, 'x')), isLong: true },
      { ...named('2', '1'.padStart(128, 'x')), isLong: true },
    ],
  ],
  // The ids have a special meaning as keys of objects, or in paths, queries and URLs.
  ['__proto__', 'constructor', 'a/../b', 'o\'clock "x"', 'two\nlines', '%00 %2F', '\u{1f9fe}'].map((odd) => [
    named(odd, odd),
    named(`${odd}.`, odd),
  ]),
];
/** Each item lists ids for the children of one composite, which a buggy sink may take for one. */
export const CONFUSABLE_SIBLINGS: readonly (readonly string[])[] = [
  ['pay', 'Pay', 'PAY'],
  ['pay', 'pay ', ' pay'],
  ['pay', 'pay1', 'pay12'],
  ['caf\u00e9', 'cafe\u0301', 'cafe'],
  ['1', '2', '3'].map((end) => end.padStart(128, 'x')),
];
