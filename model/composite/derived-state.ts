/**
 * Computes the state of a composite from the log and from how many children have prepared, have posted, or cannot post.
 * The source's definitions of the states overlap, and then the most alarming state wins (AMB-08).
 *
 * Clauses: CEF-THM-04, CEF-THM-06, CEF-THM-11, CEF-THM-12, CEF-THM-13; AMB-18, AMB-29, AMB-32, AMB-33.
 */

import type { CompositeState, LogValue } from '../names.ts';
import type { JoinOutcome } from './join-rule.ts';
import type { SwitchValue } from './switches.ts';

/**
 * How far the compensation of a split has come. `covering`: every effect is reversed, and no other required child can
 * still post (AMB-32). `failed`: a compensation was refused, or is unanswered past its limit (AMB-33).
 */
type Compensation = 'none' | 'open' | 'failed' | 'covering';

export interface StateFacts {
  /** The number of required children. The next three fields count among these. */
  readonly required: number;
  readonly posted: number;
  /** Includes HOLD, which is PREPARED without a reachable log (AMB-18). */
  readonly prepared: number;
  /** These can never post again (AMB-17). */
  readonly cannotPost: number;
  readonly log: LogValue;
  /** How many children must post: all required ones, or fewer under another join rule (CEF-JOIN-01..05). */
  readonly least: number;
  /** The name of the outcome once enough have posted. It is EFFECTUATED only if all must post (AMB-11). */
  readonly outcome: JoinOutcome;
  readonly compensation: Compensation;
  /** The state if the log holds COMMIT, no child has posted and none can. The source has no name for it. */
  readonly stalledState: SwitchValue<'stalled_state'>;
  /**
   * When the composite has succeeded. Under `printed`, the source's definition, enough posts suffice. `strengthened`
   * also demands a recorded COMMIT and at least one required child (AMB-29).
   */
  readonly effectDef: SwitchValue<'effect_def'>;
}

/** Returns exactly one state for every combination of facts. */
export function derivedState(facts: StateFacts): CompositeState {
  if (hasSucceeded(facts)) return facts.outcome;
  if (facts.posted > 0) return isClosing(facts) ? 'COMMIT_DECIDED' : afterSplit(facts.compensation);
  switch (facts.log) {
    case 'ABORT':
      return 'ABORTED';
    case 'COMMIT':
      return isAll(facts.cannotPost, facts) ? facts.stalledState : 'COMMIT_DECIDED';
    case 'EMPTY':
      return facts.required > 0 && facts.prepared >= facts.least ? 'PREPARED' : 'NON_EFFECTIVE';
  }
}

function hasSucceeded(facts: StateFacts): boolean {
  const enough = facts.posted >= facts.least;
  return facts.effectDef === 'printed' ? enough : enough && facts.required > 0 && facts.log === 'COMMIT';
}

/** Whether enough children can still post after COMMIT. Then a partial result is no split (CEF-THM-06). */
function isClosing(facts: StateFacts): boolean {
  return facts.log === 'COMMIT' && facts.required - facts.cannotPost >= facts.least;
}

/**
 * Whether `count` is all the required children. It is false if there are none, since an empty composite would otherwise
 * be prepared, stalled and effectuated at once (AMB-29).
 */
function isAll(count: number, facts: StateFacts): boolean {
  return facts.required > 0 && count === facts.required;
}

function afterSplit(compensation: Compensation): CompositeState {
  switch (compensation) {
    case 'covering':
      return 'CONTAINED';
    case 'failed':
      return 'UNKNOWN';
    case 'none':
    case 'open':
      return 'COMPENSATING';
  }
}
