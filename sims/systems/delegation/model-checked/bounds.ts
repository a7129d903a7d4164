/**
 * The bounds say which faults may happen in a search of a delegated task. A number is a budget for one path. A fault whose field is true may
 * happen any number of times.
 */

export interface DelegationBounds {
  /** How often the task may be revoked. */
  readonly revocations: number;
  /** How often the task may fail or be rejected. */
  readonly failures: number;
  /** With `any`, both sides restart as often as they like. That adds no states as long as a restart loses nothing. */
  readonly restarts: 'any' | 'one each' | 'none';
  /** How many messages may be lost, so that only a retry brings them back. Any other message may still be delayed for ever. */
  readonly losses: number;
  /** How often the organization's identity may be revoked. */
  readonly identityRevocations: number;
  /** How often a compensation may be written off although no escalation has asked for that. */
  readonly writeOffs: number;
  /** How often a result may be sent although the task was canceled (AG-05). */
  readonly lateAnswers: number;
  /** Whether the organization may be unable to cancel the task, or to reverse an effect. */
  readonly refusals: boolean;
  /** Whether evidence arrives that is not bound to this delegation. */
  readonly forgeries: boolean;
  /** Whether the archive job and reconciliation run, and whether the owner of the budget asks for its release. */
  readonly jobs: boolean;
}

/** These are the bounds of `finality verify`. */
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

/** Returns the budgets under the names that the spontaneous events in `assembly.ts` use. */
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

/** Lists the bounds for a report. */
export function namedDelegationBounds(
  bounds: DelegationBounds,
): readonly { readonly name: string; readonly value: string }[] {
  return Object.entries(bounds).map(([name, value]) => ({
    name: name.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`),
    value: value === true ? 'yes' : value === false ? 'no' : String(value),
  }));
}

/** Lists the faults that may happen in one line, each with its budget if it has one. */
export const delegationFaultsText = (bounds: DelegationBounds): string =>
  namedDelegationBounds(bounds)
    .filter(({ value }) => !['0', 'no', 'none'].includes(value))
    .map(({ name, value }) => (value === 'yes' ? name : `${name} (${value})`))
    .join(', ');
