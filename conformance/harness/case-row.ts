/** One row of a role's table of test cases. The runner reads it to select, schedule and report the case, whether that is a named case or a generated one. */
export interface CaseRow {
  /** Users and stored results refer to the case by this id, so never change it. */
  readonly id: string;
  /** The id of the whole case, if this is only a part of it. */
  readonly partOf?: string;
  /** One sentence that says what the case does. */
  readonly title: string;
  /** The ids of all clauses of the draft and rules of the contract that the case checks. */
  readonly clauses: readonly string[];
  /** The usual fix, which a report prints if the case fails. */
  readonly hint: string;
  /** The case runs only with `--power-loss`, or if the user names it. */
  readonly needsPowerLoss?: true;
  /** Once the case has passed, it runs again with a loss of power at each kill, if the target writes to its data folder. */
  readonly hasDefaultPowerCut?: true;
  /** The case moves the clocks of real processes ahead. Its kills stay plain ones under `--power-loss`. */
  readonly skipsTime?: boolean;
  /** The case may take much of the suite's time. If cases run in parallel, it begins early, so that the other workers do not wait for it at the end. */
  readonly isLong?: true;
  /** The case finds many bugs within seconds, so no long case overtakes it. */
  readonly isQuickToFail?: true;
}

/** Whether a run has this case. `named` has the ids that the user chose, if any. */
export const isWanted = (
  { id, needsPowerLoss }: Pick<CaseRow, 'id' | 'needsPowerLoss'>,
  named: readonly string[] | null | undefined,
  cutsPower: boolean | undefined,
): boolean => named?.includes(id) ?? (needsPowerLoss !== true || cutsPower === true);
