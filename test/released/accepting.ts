/** Follows the upgrade step for a stored policy whose runs have a warning: each entry then accepts these ids. */
export function accepting(policyText: string, ids: readonly string[]): string {
  const policy = JSON.parse(policyText);
  const evidence = policy.evidence.map((entry: { effort?: object }) => ({
    ...entry,
    effort: { ...entry.effort, acceptedWarnings: ids },
  }));
  return JSON.stringify({ ...policy, evidence });
}
