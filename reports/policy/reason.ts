/** The answer of a gate, as a list of reasons. */
export interface Reason {
  /** The name of a policy entry, or `baseline`. */
  readonly about: string;
  /** The run that the reason is about; null if there is none. */
  readonly run: string | null;
  /** `missing`: there was nothing to judge. */
  readonly answer: 'yes' | 'no' | 'missing';
  readonly why: string;
  /** The check of the same run that shows the same bug. The table has only that one. */
  readonly repeats?: string;
}

export interface Decision {
  readonly answer: Reason['answer'];
  readonly reasons: readonly Reason[];
}
