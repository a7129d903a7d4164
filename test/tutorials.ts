/** The guides that lead from a failure to its repair and to the gate, in ten minutes each. */
export const TUTORIALS: readonly string[] = [
  'docs/guides/vendor.md',
  'docs/guides/spec-author.md',
  'docs/extras/effects/double-charge.md',
  'docs/extras/own-models/model-to-code.md',
];
