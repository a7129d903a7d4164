/** The acts of the cases are as difficult as they say: an editor that normalises a file must not make them easy. */
import { describe, expect, test } from 'vitest';
import {
  firstEdgeCaseOf,
  JSON_EDGE_CASES,
  payment,
  paymentWithEdgeCase,
} from '../../../../conformance/harness/simulated/acts.ts';
import { DIGEST_ACTS, editsOf } from '../../../../conformance/sink/cases/digests.ts';
import { canonicalJson } from '../../../../model/json/canonical-json.ts';

const byCodePoint = (one: string, other: string) => Buffer.compare(Buffer.from(one), Buffer.from(other));

describe('the vector for the order of names', () => {
  const names = DIGEST_ACTS.map((act) => Object.keys(act)).find((all) => all.includes('\ufb33')) ?? [];

  test('has a name that every normalisation changes', () => {
    for (const form of ['NFC', 'NFD', 'NFKC', 'NFKD'] as const) expect('\ufb33'.normalize(form)).not.toBe('\ufb33');
    expect(names).toContain('\ufb33');
  });

  test('is in another order by code point than by UTF-16 code unit', () => {
    expect(names.toSorted(byCodePoint)).not.toEqual(names.toSorted());
  });
});

describe('difficult payments', () => {
  const acts = JSON_EDGE_CASES.map((_, turn) => paymentWithEdgeCase(1, 0, turn));

  test('differ from each other, and from the plain one', () => {
    const texts = new Set([payment(1, 0), ...acts].map(canonicalJson));
    expect(texts.size).toBe(JSON_EDGE_CASES.length + 1);
  });

  test('keep a member called __proto__ as a member', () => {
    const named = acts.filter((act) => Object.hasOwn(act, '__proto__'));
    expect(named.length).toBe(1);
    expect(canonicalJson(named[0])).toContain('"__proto__":{"admin":true}');
  });

  test('begin with the same one in every run of a case', () => {
    expect(firstEdgeCaseOf('commit-posts-once')).toBe(firstEdgeCaseOf('commit-posts-once'));
    expect(firstEdgeCaseOf('commit-posts-once')).not.toBe(firstEdgeCaseOf('abort-releases'));
  });
});

test('every edit of an act makes another act', () => {
  const act = { ...payment(1, 0), memo: null, urgent: false, parts: [1, 2.5, { of: 'it' }] };
  const texts = editsOf(act).map((edit) => canonicalJson(edit.act));
  expect(texts.length).toBeGreaterThan(20);
  expect(texts).not.toContain(canonicalJson(act));
});
