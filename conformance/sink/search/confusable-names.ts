/** Different names that a sink may store under one key. */
import type { Composite } from './scenario.ts';

export type Names = Pick<Composite, 'called' | 'childIds' | 'isLong'>;
const named = (called: string, childId: string): Names => ({ called, childIds: [childId] });

/** Names of two composites that a careless key takes for one, by the kind of carelessness. */
export const TWINS: readonly (readonly (readonly [Names, Names])[])[] = [
  [[named('order', 'pay'), named('ORDER', 'Pay')]],
  [[named('order', 'pay'), named('order ', ' pay')]],
  [[named('order', 'pay'), named('order ', 'pay')]],
  [[named('caf\u00e9', 'pay'), named('cafe\u0301', 'pay')]],
  /** Not digits alone: a composite without a name is called by its number. */
  [[named('n1', 'pay'), named('n12', 'pay')]],
  [[named('order', 'pay'), named('order', 'ship')]],
  ['', '-', '.', ':', '_', '/', '|', ' '].map((between) => [named(`x${between}a`, 'b'), named('x', `a${between}b`)]),
  [
    [
      { ...named('1', '1'.padStart(128, 'x')), isLong: true },
      { ...named('2', '1'.padStart(128, 'x')), isLong: true },
    ],
  ],
  ['__proto__', 'constructor', 'a/../b', 'o\'clock "x"', 'two\nlines', '%00 %2F', '\u{1f9fe}'].map((odd) => [
    named(odd, odd),
    named(`${odd}.`, odd),
  ]),
];
/** Ids of siblings that a careless key takes for one. */
export const SIBLINGS: readonly (readonly string[])[] = [
  ['pay', 'Pay', 'PAY'],
  ['pay', 'pay ', ' pay'],
  ['pay', 'pay1', 'pay12'],
  ['caf\u00e9', 'cafe\u0301', 'cafe'],
  ['1', '2', '3'].map((end) => end.padStart(128, 'x')),
];
