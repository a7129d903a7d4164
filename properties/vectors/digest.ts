/**
 * These vectors check the digest of an act, and the digest d(C) of a composite's join rule (which children must post) and list of children (CEF-DIG-06 to
 * CEF-DIG-09, CEF-DIG-11). Another implementation (Python's json and hashlib) has computed the published digests, so that an error in our code cannot
 * confirm itself. `EXAMPLE_CHILDREN` has the id, act digest, sink and `required` of each child of the example in `composite.ts`.
 */
import type { BindingRules } from '../../model/composite/binding-rules.ts';
import { actDigest, type ChildTuple } from '../../model/composite/digest.ts';
import { ACTS, compositeDigestUnder, EXAMPLE_CHILDREN, JOIN_RULE } from './composite.ts';
import type { Vector } from './vector.ts';

const PUBLISHED = 'sha256:3952d3fc42734e8423ec0632f1ddf72032487174083824c6f9863d81b4536652';
const PUBLISHED_PAY = 'sha256:4b2d9854081101e0731bf9991c1301ffcb432e3e59d85ffa252515c01e773a72';
/** This is the digest of the list `CHILDREN_TO_SORT`. Sorted by code unit, and not by number or locale, its ids are 10, 9, B and a. */
const PUBLISHED_ORDER = 'sha256:29474259cffe341365ce0b467fed237d0727395485633444d16dcdcc9debb932';

const replaced = (childId: string, change: Partial<ChildTuple>): readonly ChildTuple[] =>
  EXAMPLE_CHILDREN.map((tuple) => (tuple.childId === childId ? { ...tuple, ...change } : tuple));

/** Another list or join rule must give another digest (CEF-DIG-09). */
const editChangesDigest = (what: string, tuples: readonly ChildTuple[], joinRule: string = JOIN_RULE): Vector => ({
  check: 'digest',
  case: `${what} changes d(C)`,
  clauses: ['CEF-DIG-06', 'CEF-DIG-09'],
  failureUnder: (rules) =>
    compositeDigestUnder(rules, tuples, joinRule) === compositeDigestUnder(rules)
      ? 'both lists have the same digest'
      : undefined,
});

const mismatchOf = (digest: string, expected: string): string | undefined =>
  digest === expected ? undefined : `the digest is ${digest}, not ${expected}`;

const ambiguousFieldBoundary = (rules: BindingRules): string | undefined => {
  const list = (childId: string, digest: string): readonly ChildTuple[] => [
    { childId, actDigest: digest, sinkId: 'S', required: true },
  ];
  return compositeDigestUnder(rules, list('a', 'D1')) === compositeDigestUnder(rules, list('aD', '1'))
    ? 'the child "a" with digest "D1" and the child "aD" with digest "1" have one d(C)'
    : undefined;
};

const CHILDREN_TO_SORT: readonly ChildTuple[] = ['a', '9', 'B', '10'].map((childId) => ({
  childId,
  actDigest: actDigest(ACTS.pay),
  sinkId: 'S',
  required: true,
}));

export const DIGEST_VECTORS: readonly Vector[] = [
  {
    check: 'digest',
    case: 'an act has the published digest',
    clauses: ['CEF-DIG-08', 'CEF-DIG-11'],
    failureUnder: () => mismatchOf(actDigest(ACTS.pay), PUBLISHED_PAY),
  },
  {
    check: 'digest',
    case: 'd(C) covers join rule, ids, act digests, sinks and which are required, as published',
    clauses: ['CEF-DIG-06', 'CEF-DIG-08'],
    failureUnder: (rules) => mismatchOf(compositeDigestUnder(rules), PUBLISHED),
  },
  {
    check: 'digest',
    case: 'a permuted list has the same d(C)',
    clauses: ['CEF-DIG-07'],
    failureUnder: (rules) =>
      mismatchOf(compositeDigestUnder(rules, [...EXAMPLE_CHILDREN].reverse()), compositeDigestUnder(rules)),
  },
  {
    check: 'digest',
    case: 'children are ordered by the code units of their ids',
    clauses: ['CEF-DIG-06', 'CEF-DIG-07'],
    failureUnder: (rules) => mismatchOf(compositeDigestUnder(rules, CHILDREN_TO_SORT, 'ALL_REQUIRED'), PUBLISHED_ORDER),
  },
  {
    check: 'digest',
    case: 'no two lists share a canonical text',
    clauses: ['CEF-DIG-08', 'CEF-DIG-09'],
    failureUnder: ambiguousFieldBoundary,
  },
  editChangesDigest('making a required child optional', replaced('book', { required: false })),
  editChangesDigest('making an optional child required', replaced('notify', { required: true })),
  editChangesDigest('removing a child', EXAMPLE_CHILDREN.slice(1)),
  editChangesDigest('adding a child', [
    ...EXAMPLE_CHILDREN,
    { childId: 'audit', actDigest: actDigest({ log: '1' }), sinkId: 'sink-of-audit', required: true },
  ]),
  editChangesDigest('substituting a child', replaced('book', { childId: 'book2' })),
  editChangesDigest(
    'another act of a child',
    replaced('pay', { actDigest: actDigest({ ...ACTS.pay, to: 'supplier-18' }) }),
  ),
  editChangesDigest('another sink of a child', replaced('pay', { sinkId: 'sink-of-book' })),
  editChangesDigest('another join rule', EXAMPLE_CHILDREN, 'ALL_REQUIRED'),
];
