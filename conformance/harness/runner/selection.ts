/** Which cases a run has. The user names cases by their ids, and the short run of a role by the word `short`. */
import { asksForShortRun } from '../../../properties/results/short-run.ts';
import { isWanted } from '../case-row.ts';
import type { CaseRow, Role } from '../role.ts';

export interface Selection {
  /** Ids of the cases to run, among which may be the word for the short run; absent: all. */
  readonly only?: readonly string[] | undefined;
  /** `--power-loss`. */
  readonly cutsPower?: boolean | undefined;
}

/** The cases that the run may have, as far as that is known before the target has started. */
export const candidatesOf = (role: Role, { only, cutsPower }: Selection): readonly CaseRow[] =>
  role.cases.filter(
    (each) => isWanted(each, only, cutsPower) || (asksForShortRun(only) && role.isInShortRun?.(each) === true),
  );

/** Whether a candidate stays in the run, after what the first case has learnt about the target. A named case always stays. */
export function staysInRun(role: Role, { only }: Selection, candidate: CaseRow, learnt: object): boolean {
  if (only === undefined) return role.isInProfile?.(candidate, learnt) ?? true;
  return only.includes(candidate.id) || role.isInShortRun?.(candidate, learnt) === true;
}
