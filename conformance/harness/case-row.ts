/** What the runner knows of a case, named or generated. */
export interface CaseRow {
  /** Permanent. */
  readonly id: string;
  /** What is done, in a sentence. */
  readonly title: string;
  /** Every clause of the draft and rule of the contract that it judges. */
  readonly clauses: readonly string[];
  /** The usual fix. */
  readonly hint: string;
  /** It belongs to a run only with `--power-loss`. */
  readonly needsPowerLoss?: true;
}

/** Whether a run has this case. `named` has the ids that the user chose, if any. */
export const isWanted = (
  { id, needsPowerLoss }: Pick<CaseRow, 'id' | 'needsPowerLoss'>,
  named: readonly string[] | null | undefined,
  cutsPower: boolean | undefined,
): boolean => named?.includes(id) ?? (needsPowerLoss !== true || cutsPower === true);
