/**
 * The acts (payments) that the harness issues if a case names none. Each gets further fields with one edge case of JSON that a framework, a
 * database or a provider's client is known to change on the way. A sink that changes the act computes another digest, and is found out. Cases choose an
 * edge case by its index, so the order of the list matters. Characters that an editor could change are written as escapes.
 */
import type { JsonValue } from '../../../model/json/canonical-json.ts';

export type Act = Readonly<Record<string, unknown>>;

interface EdgeCase {
  /** Names the edge case. */
  readonly what: string;
  readonly members: Readonly<Record<string, JsonValue>>;
}

const nested = (depth: number): JsonValue =>
  depth === 0 ? { end: [] } : depth % 2 === 0 ? [nested(depth - 1)] : { in: nested(depth - 1) };

export const JSON_EDGE_CASES: readonly EdgeCase[] = [
  {
    what: 'spaces and line ends',
    members: { note: '  as it stands \t', lines: 'one\r\ntwo\n', wide: '\u00a0thin\u2009\ufeff' },
  },
  { what: 'decimals', members: { rate: 0.30000000000000004, share: 1.005, price: 4.35, third: 0.3333333333333333 } },
  { what: 'empty and null members', members: { memo: null, items: [], options: {}, text: '', rows: [null, {}, []] } },
  {
    what: 'a composed and a decomposed letter',
    members: { one: 'Zo\u00eb', other: 'Zoe\u0308', unit: '\u212b \u2126', ligature: '\ufb01' },
  },
  {
    what: 'large integers',
    members: { id: 9007199254740991, below: -9007199254740991, over32: 4294967297, cents: 123456789012 },
  },
  {
    what: 'members called as in the protocol',
    members: {
      handle: 'mine',
      childId: 'mine',
      compositeId: 7,
      idempotencyKey: 'mine',
      actDigest: null,
      signature: { value: '' },
    },
  },
  {
    what: 'texts that look like numbers',
    members: { zip: '01234', amount: '10.00', exponent: '1e3', hex: '0x1F', long: '12345678901234567890' },
  },
  {
    what: 'lists in an order of their own',
    members: { steps: [3, 1, 2, 10, 1], names: ['b', 'a', 'B', 'a'], pairs: [{ b: 1 }, { a: 1 }] },
  },
  {
    what: 'exponents',
    members: { tiny: 1e-7, small: 5e-324, huge: 1e21, largest: 1.7976931348623157e308, plain: 100000000000000000000 },
  },
  { what: 'a long text', members: { report: `${'A long line, and then another. \u00e4\u{1f600} '.repeat(250)}end` } },
  {
    what: 'letters of many scripts',
    members: {
      title: 'stra\u00dfe \u0130I\u0131i \u03a3\u03c3\u03c2',
      upper: 'ABC',
      lower: 'abc',
      flag: '\u{1f1e9}\u{1f1ea} \u{1f469}\u200d\u{1f4bb}',
    },
  },
  {
    what: 'members of every object',
    members: { constructor: 'x', toString: 'y', hasOwnProperty: true, length: 0, toJSON: null, valueOf: {} },
  },
  {
    what: 'words that are values elsewhere',
    members: { yes: 'true', no: 'false', nothing: 'null', absent: 'undefined', not: 'NaN', flag: false, zero: 0 },
  },
  { what: 'deep nesting', members: { tree: nested(24) } },
  {
    what: 'dates and times',
    members: {
      due: '2026-03-01T10:00:00Z',
      zoned: '2026-03-01T10:00:00.100+01:00',
      day: '2026-03-01',
      old: '/Date(0)/',
    },
  },
  {
    what: 'controls and markup',
    members: {
      raw: '\u0000\u0001\u001f\u007f\u2028\u2029',
      markup: '<b>&amp;</b>',
      quoted: `\\"'\`\${x}%s`,
      path: 'a/../b//c',
    },
  },
  {
    what: 'names with dots, spaces and no letters',
    members: { 'a.b': { 'c[0]': 1 }, ' a ': 2, '': 3, $ref: '#', '@type': 't', 'a-b_c': 4 },
  },
  {
    what: 'names that differ in case, or in how they are composed',
    members: { Key: 1, key: 2, KEY: 3, 'caf\u00e9': 4, 'cafe\u0301': 5 },
  },
  {
    what: 'names beyond the first 65,536 characters',
    members: { '\ufb33': 'last', '\u{1f600}': 'before it', '\u20ac': 'euro', '\u00f6': 'umlaut' },
  },
  {
    what: 'names that are numbers',
    members: { codes: { 10: 'ten', 9: 'nine', '01': 'one' }, rows: { 0: 'first', 1: 'second' } },
  },
  {
    what: 'a member called __proto__',
    members: JSON.parse('{"__proto__":{"admin":true},"extra":{"__proto__":1}}') as Readonly<Record<string, JsonValue>>,
  },
];

/** Returns a payment without an edge case. It also serves for an implementation that is known to compute the other digests wrongly. */
export const payment = (composite: number, index: number): Act => ({
  operation: 'pay',
  parameters: { amount: `${composite}00.${index}0`, currency: 'EUR' },
  destination: { account: `DE-${composite}-${index}`, name: 'M\u00fcller & S\u00f6hne' },
});

/**
 * Returns a wrong copy of the act, for the coordinator to send as its untrusted *hint*. Every prepare has such a hint unless a case wants another one, so a
 * sink that posts the hint is found out wherever it posts (CEF-PRE-02).
 */
export const falseHintOf = (act: Act): Act => ({ ...act, destination: { account: 'of the hint' } });

/** Returns a payment with the edge case at the index `edgeCase`. The index wraps around at the end of the list. */
export const paymentWithEdgeCase = (composite: number, index: number, edgeCase: number): Act => ({
  ...payment(composite, index),
  ...JSON_EDGE_CASES[edgeCase % JSON_EDGE_CASES.length]?.members,
});

/** Hashes a case's name to the index of its first edge case. So that index is the same in every run of the case, and differs between cases. */
export function firstEdgeCaseOf(name: string): number {
  let edgeCase = 0;
  for (const character of name) edgeCase = (edgeCase * 31 + (character.codePointAt(0) ?? 0)) % 65_521;
  return edgeCase;
}
