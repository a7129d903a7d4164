/**
 * Declares the decision of the CI gate. Each `GateReason` is one row of the table that `finality gate` prints, and the worst answer among them is
 * the decision.
 */
export interface GateReason {
  /** The name of a policy entry, or `baseline`. */
  readonly about: string;
  /** The run that the reason is about; null if there is none. */
  readonly run: string | null;
  /** `missing` says that evidence is lacking, such as a run or a verdict. It fails the gate, as `no` does. */
  readonly answer: 'yes' | 'no' | 'missing';
  readonly why: string;
  /** The name of its check, if another check of the run shows the same bug. Only that other one gets a row. */
  readonly repeatedCheck?: string;
}

export interface Decision {
  readonly answer: GateReason['answer'];
  readonly reasons: readonly GateReason[];
}

export const isObjection = ({ answer }: GateReason): boolean => answer !== 'yes';
