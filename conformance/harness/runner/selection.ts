/**
 * Selects the cases of a run. The user names cases by their ids, and the role's *short run*, a quick subset, by the word `short`. The selection has two
 * steps, since the first case shows what the target can do: `candidateCasesOf` before that case, and `staysInRun` after it.
 */
import { asksForShortRun } from '../../../properties/results/short-run.ts';
import { isWanted } from '../case-row.ts';
import type { CaseRow, Role } from '../role.ts';

export interface Selection {
  /** The ids of the cases to run, which may include `short`. Without this field, all cases run. */
  readonly only?: readonly string[] | undefined;
  /** True under `--power-loss`. */
  readonly cutsPower?: boolean | undefined;
}

/** Returns the cases that the run may have, as far as that is known before the target has started. */
export const candidateCasesOf = (role: Role, { only, cutsPower }: Selection): readonly CaseRow[] =>
  role.cases.filter(
    (each) => isWanted(each, only, cutsPower) || (asksForShortRun(only) && role.isInShortRun?.(each) === true),
  );

/** Returns whether a candidate stays in the run, given the capabilities that the first case has found (`learnt`). A named case always stays. */
export function staysInRun(role: Role, { only }: Selection, candidate: CaseRow, learnt: object): boolean {
  if (only === undefined) return role.isInProfile?.(candidate, learnt) ?? true;
  return only.includes(candidate.id) || role.isInShortRun?.(candidate, learnt) === true;
}
