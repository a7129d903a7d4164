/**
 * The delegates: further organizations to which the organization has handed parts of the task. Messages between the two
 * may be lost or late. The delegates may refuse to reverse, and may forget their answers. The model has one party for
 * all of them, since a single missing answer already makes the whole answer incomplete.
 */
import type { DelegationRules } from './rules.ts';
import type { StatedOutcome } from './vocabulary.ts';

export interface Delegates {
  /** Whether the task has delegates at all. */
  readonly areInvolved: boolean;
  /** The numbers of their calls in flight, of their effects that are applied, and of those that are reversed. */
  readonly flying: number;
  readonly standing: number;
  readonly undone: number;
  /** The organization has passed the request for compensation on. */
  readonly isAsked: boolean;
  /** The delegates' answer. `isHeard` says whether the organization has received it. */
  readonly says: StatedOutcome | null;
  readonly isHeard: boolean;
}

export const NO_DELEGATES: Delegates = {
  areInvolved: false,
  flying: 0,
  standing: 0,
  undone: 0,
  isAsked: false,
  says: null,
  isHeard: false,
};

/** What the delegates answer, how many reversals they carry out for this request, and their counters afterwards. */
export interface Reversal {
  readonly says: StatedOutcome;
  readonly reversed: number;
  readonly after: Delegates;
}

/**
 * The delegates' reaction to a request to reverse. `reversal` is the engine's choice of whether they are able to. The
 * result is undefined while they wait for calls in flight.
 */
export function reversedByDelegates(
  rules: DelegationRules,
  delegates: Delegates,
  reversal: 'possible' | 'impossible',
): Reversal | undefined {
  const { flying, standing, undone, says } = delegates;
  // A repeated request gets the stored answer. Under the wrong rule, the delegates also reverse everything once more.
  if (says !== null) return { says, reversed: rules.onRepeat === 'reverse again' ? undone : 0, after: delegates };
  if (flying > 0 && rules.quiesces === 'true') return undefined;
  const everApplied = standing + undone;
  if (everApplied === 0) return { says: 'nothing', reversed: 0, after: { ...delegates, says: 'nothing' } };
  if (reversal === 'impossible') return { says: 'refused', reversed: 0, after: { ...delegates, says: 'refused' } };
  // Delegates that have lost their stored answer do not know what they have reversed, and so reverse that again.
  const after: Delegates = { ...delegates, standing: 0, undone: everApplied, says: 'reversed' };
  return { says: 'reversed', reversed: everApplied, after };
}

/** The answer for a whole task. Parts without effects do not count, and if the others disagree, it is `partial`. */
export function combinedStatedOutcome(parts: readonly StatedOutcome[]): StatedOutcome {
  const withEffects = parts.filter((says) => says !== 'nothing');
  const [first = 'nothing'] = withEffects;
  return withEffects.every((says) => says === first) ? first : 'partial';
}
