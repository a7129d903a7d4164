/**
 * Selects the cases of a run. The user names cases by their ids, a part of one as `ID.NAME`, and the role's *short run*, a quick subset, by the word `short`. The selection has two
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

/** The results of a run are kept by their rows, so a part must be the same row each time. */
const partsOfCases = new WeakMap<CaseRow, Map<string, CaseRow | undefined>>();

/** Returns the parts of this case that are among the names. */
function partsNamed(role: Role, whole: CaseRow, names: readonly string[]): readonly CaseRow[] {
  const prefix = `${whole.id}.`;
  const partNamed = (id: string): CaseRow | undefined => {
    const part = role.partOfCase?.(whole, id.slice(prefix.length));
    return part && { ...part, id, partOf: whole.id };
  };
  const parts = partsOfCases.getOrInsert(whole, new Map());
  const ids = new Set(names.filter((name) => name.startsWith(prefix)));
  return [...ids].flatMap((id) => parts.getOrInsertComputed(id, partNamed) ?? []);
}

/** Returns the cases that the run may have, as far as that is known before the target has started. */
export const candidateCasesOf = (role: Role, { only, cutsPower }: Selection): readonly CaseRow[] =>
  role.cases.flatMap((each) => {
    const isWhole = isWanted(each, only, cutsPower) || (asksForShortRun(only) && role.isInShortRun?.(each) === true);
    return [...(isWhole ? [each] : []), ...partsNamed(role, each, only ?? [])];
  });

/** Returns whether a candidate stays in the run, given the capabilities that the first case has found (`learnt`). A named case always stays. */
export function staysInRun(role: Role, { only }: Selection, candidate: CaseRow, learnt: object): boolean {
  if (only === undefined) return role.isInProfile?.(candidate, learnt) ?? true;
  return only.includes(candidate.id) || role.isInShortRun?.(candidate, learnt) === true;
}
