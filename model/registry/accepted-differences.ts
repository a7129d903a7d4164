/**
 * The exceptions to `expected-verdicts.ts`: a property was expected to catch a mutation, and rightly does not. The
 * expectation itself stays unchanged, so that the difference remains visible in `finality mutate` and in
 * `docs/generated/mutations.md`.
 *
 * Both rows have one reason. These two mutations show only if a prepared child cannot post, which breaks assumption A4.
 * That alone splits the composite C, so the property NoSplit fails with or without the mutation.
 */
export interface AcceptedDifference {
  readonly id: `M-${string}`;
  /** The property that was expected to fail and does not. */
  readonly by: string;
  readonly reason: string;
}

const BROKEN_PROMISE =
  'the child breaks its promise (A4 off), and that splits C, not the mutation, as the registry says itself: the same ' +
  'schedule without the mutation has the same split, so the mutation is not the reason why NoSplit fails';

export const ACCEPTED_DIFFERENCES: readonly AcceptedDifference[] = [
  { id: 'M-36', by: 'NoSplit', reason: BROKEN_PROMISE },
  { id: 'M-60', by: 'NoSplit', reason: BROKEN_PROMISE },
];
