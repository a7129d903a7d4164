/** How much may go wrong in an exploration of a delegated task. Numbers are budgets; what is true may happen at any time. */
export interface DelegationBounds {
  readonly revocations: number;
  /** Times in which the task fails or is rejected. */
  readonly failures: number;
  /** `any`: both sides restart whenever they like. A side that loses nothing by it is the same as before. */
  readonly restarts: 'any' | 'one each' | 'none';
  /** Messages that are lost for good, so that only a repeat brings them back; others arrive at some time, or never. */
  readonly losses: number;
  readonly identityRevocations: number;
  /** Write-offs that no escalation asked for. */
  readonly writeOffs: number;
  /** Results that are sent although the task was canceled (AG-05). */
  readonly lateAnswers: number;
  /** Whether an effect may resist its reversal. */
  readonly refusals: boolean;
  /** Whether evidence arrives that is not bound to this delegation. */
  readonly forgeries: boolean;
  /** Whether the archive job, reconciliation and the owner of the budget come by. */
  readonly jobs: boolean;
}

export const DELEGATION_BOUNDS: DelegationBounds = {
  revocations: 1,
  failures: 1,
  restarts: 'any',
  losses: 0,
  identityRevocations: 1,
  writeOffs: 1,
  lateAnswers: 1,
  refusals: true,
  forgeries: true,
  jobs: true,
};

export const delegationBudgets = (bounds: DelegationBounds): Readonly<Record<string, number>> => ({
  revocations: bounds.revocations,
  failures: bounds.failures,
  'delegator restarts': bounds.restarts === 'one each' ? 1 : 0,
  'organization restarts': bounds.restarts === 'one each' ? 1 : 0,
  losses: bounds.losses,
  'identity revocations': bounds.identityRevocations,
  'write-offs': bounds.writeOffs,
  'late answers': bounds.lateAnswers,
});

/** In the order and words in which they are printed. */
export function namedDelegationBounds(
  bounds: DelegationBounds,
): readonly { readonly name: string; readonly value: string }[] {
  return Object.entries(bounds).map(([name, value]) => ({
    name: name.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`),
    value: value === true ? 'yes' : value === false ? 'no' : String(value),
  }));
}

/** The faults that may happen, each with its budget if it has one. */
export const delegationFaultsText = (bounds: DelegationBounds): string =>
  namedDelegationBounds(bounds)
    .filter(({ value }) => !['0', 'no', 'none'].includes(value))
    .map(({ name, value }) => (value === 'yes' ? name : `${name} (${value})`))
    .join(', ');
