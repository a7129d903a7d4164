/**
 * The context of the organization's machine, which counts the tool calls of a task, and the function by which the
 * organization answers a request to compensate (GATE-28, GATE-29, AMB-G07). An answer is a `StatedOutcome`: `reversed`,
 * `partial`, `refused`, or `nothing` if there was no effect. It is stored under the request's idempotency key, so that
 * a retry gets the same answer. The wrong values of `rules` plant bugs.
 */
import { combinedStatedOutcome, type Delegates, NO_DELEGATES } from './delegates.ts';
import type { DelegationRules } from './rules.ts';
import type { StatedOutcome } from './vocabulary.ts';

/** The calls are only counted, because all effects of one task are alike. */
export interface CallCounters {
  /** Calls that wait for a human's approval. */
  readonly waiting: number;
  /** Calls under way: each will take effect or fail. */
  readonly flying: number;
  /** Effects that have not been reversed. */
  readonly standing: number;
  /** Effects that have been reversed. */
  readonly undone: number;
  /** Calls under way that belong to no known task. */
  readonly unseen: number;
  /** By mistake, the run was repeated or the task was created again. */
  readonly isDoubled: boolean;
  readonly delegates: Delegates;
  /** The stored answers under the keys 1 and 2. Only a faulty delegator uses the second key. */
  readonly answers: readonly [StatedOutcome | null, StatedOutcome | null];
}

export const NO_CALLS: CallCounters = {
  waiting: 0,
  flying: 0,
  standing: 0,
  undone: 0,
  unseen: 0,
  isDoubled: false,
  delegates: NO_DELEGATES,
  answers: [null, null],
};

interface CompensationRequest {
  /** The idempotency key. */
  readonly key: 1 | 2;
  /** The choice of the engine: whether all effects, all but one, or none can be reversed. */
  readonly act: 'possible' | 'in part' | 'impossible';
}

export interface CompensationReply {
  readonly says: StatedOutcome;
  /** How many effects this request reverses, including effects that are reversed a second time. */
  readonly reversed: number;
  /** The organization has answered under this key before. */
  readonly repeat: boolean;
  /** The fields of the context that the request changes. */
  readonly after: Partial<CallCounters>;
}

/** GATE-31: the organization can speak for the whole task only after its delegates have answered. */
export const mustAskDelegates = (rules: DelegationRules, { delegates }: CallCounters): boolean =>
  rules.speaksFor === 'all effects of the task' && delegates.areInvolved && !delegates.isHeard;

/**
 * Answers a request to compensate. It returns undefined while the organization must wait for its calls in flight (the
 * rule `quiesces`) or for its delegates.
 */
export function answerToCompensationRequest(
  rules: DelegationRules,
  calls: CallCounters,
  { key, act }: CompensationRequest,
): CompensationReply | undefined {
  const { flying, undone, answers, delegates } = calls;
  const known = answers[key - 1];
  if (known !== null && known !== undefined)
    return { says: known, reversed: rules.onRepeat === 'reverse again' ? undone : 0, repeat: true, after: {} };
  if (flying > 0 && rules.quiesces === 'true') return undefined;
  if (mustAskDelegates(rules, calls)) return undefined;
  const own = ownReversal(rules, calls, act);
  const ofDelegates = delegates.isHeard && delegates.says !== null ? [delegates.says] : [];
  const says = combinedStatedOutcome([own.says, ...ofDelegates]);
  return { ...own, says, repeat: false, after: { ...own.after, answers: answersWith(calls, key, says) } };
}

/** Returns the stored answers with `says` under this key. */
export const answersWith = ({ answers }: CallCounters, key: 1 | 2, says: StatedOutcome): CallCounters['answers'] =>
  key === 1 ? [says, answers[1]] : [answers[0], says];

/** Reverses the effects of the organization's own calls, as far as `act` allows. */
function ownReversal(
  rules: DelegationRules,
  { standing, undone }: CallCounters,
  act: CompensationRequest['act'],
): Pick<CompensationReply, 'says' | 'reversed' | 'after'> {
  if (standing + undone === 0) return { says: 'nothing', reversed: 0, after: {} };
  if (act === 'impossible') return { says: 'refused', reversed: 0, after: {} };
  if (rules.reversal === 'only reported') return { says: 'reversed', reversed: 0, after: {} };
  if (act === 'in part' && standing > 1)
    return { says: 'partial', reversed: standing - 1, after: { standing: 1, undone: undone + standing - 1 } };
  /** A request under another key is a new request, so it refunds again what the first one refunded (M-69). */
  return { says: 'reversed', reversed: standing + undone, after: { standing: 0, undone: undone + standing } };
}
