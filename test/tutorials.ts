/** The guides that lead from a failure to its repair and to the gate, in ten minutes each. */
export const TUTORIALS: readonly string[] = ['vendor', 'spec-author', 'double-charge', 'model-to-code'].map(
  (name) => `docs/guides/${name}.md`,
);
