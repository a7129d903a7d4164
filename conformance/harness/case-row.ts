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
  /** Once the case has passed, it is played again with a loss of power at each kill, if the target writes to its data folder. */
  readonly hasDefaultPowerCut?: true;
  /** The case moves the clocks of real processes ahead. Its kills stay plain ones under `--power-loss`. */
  readonly skipsTime?: boolean;
  /** The case may take much of the suite's time. With lanes it begins early, so that the other lanes do not wait for it at the end. */
  readonly isLong?: true;
}

/** Whether a run has this case. `named` has the ids that the user chose, if any. */
export const isWanted = (
  { id, needsPowerLoss }: Pick<CaseRow, 'id' | 'needsPowerLoss'>,
  named: readonly string[] | null | undefined,
  cutsPower: boolean | undefined,
): boolean => named?.includes(id) ?? (needsPowerLoss !== true || cutsPower === true);
