/**
 * No protocol closes if faults never end, or if a party that could act never does. So liveness is checked only on *fair*
 * paths. A fair path has no more faults from some point on, and takes each *owed* action that stays enabled (weak fairness).
 * This file says which steps may go on for ever, and which actions are owed, under each choice of assumptions.
 */

import { isTimerActionOf } from '../successors/action.ts';
import { NO_MESSAGE_TYPES } from '../successors/message-types.ts';
import { OTHER_FAULT, outlastsFaults } from '../successors/outcome-faults.ts';
import type { Successor } from '../successors/successors.ts';

/** A5, A6 and A7 are assumptions of the draft's Theorem 2. */
export interface Fairness {
  /** Parties take their steps, and messages arrive. Without this, no action is owed. */
  readonly A5: boolean;
  /** In the end, the log is reachable and answers. */
  readonly A6: boolean;
  /** A coordinator starts and restarts until a child has promised or the log has decided. */
  readonly A7: boolean;
  /** From some point on only the child's timers fire, because the other side has fallen silent. */
  readonly onlyChildTimersFire?: true;
  /** No delivery of a message is owed. */
  readonly owesNoMessage?: true;
  /** A6 ends every outage of the log, but a child may still go without its answers for ever. */
  readonly owesNoAnswer?: true;
  /** The coordinator keeps the decision in place of a log, so A6 says that a coordinator always comes back. */
  readonly coordinatorKeepsDecision?: true;
}

export const ALL_FAIRNESS_ASSUMPTIONS: Fairness = { A5: true, A6: true, A7: true };

export const COORDINATOR_STARTS = 'the coordinator starts';
const LOG_RETURNS = 'the log is reachable again';

/**
 * These actions are owed only under A7, as long as a log keeps the decision. The names must equal those of the assembly's spontaneous events.
 * The suffix `, second` marks the same event at a second coordinator.
 */
export const COORDINATOR_START_ACTIONS: ReadonlySet<string> = new Set([
  COORDINATOR_STARTS,
  'the coordinator starts, second',
  'the coordinator restarts',
  'the coordinator restarts, second',
]);

/** Whether the step's action can still happen after the faults have ended. */
export function remainsPossible({ isFault, name }: Successor, fairness: Fairness): boolean {
  return !isFault && (fairness.onlyChildTimersFire !== true || isTimerActionOf(name, 'child'));
}

/** Whether a fair path may take this step infinitely often. Under A6, the log's answers may not be lost for ever. */
export function mayRepeatForEver(step: Successor, fairness: Fairness): boolean {
  const isAnswerOwed = fairness.A6 && (step.child === null || fairness.owesNoAnswer !== true);
  return remainsPossible(step, fairness) && outlastsFaults(step.outcomeFaults, isAnswerOwed);
}

/** Whether the assumptions say anything about the step's action. `isA7InForce` says that A7 is assumed and has not expired. */
export function isCoveredByAssumptions(step: Successor, fairness: Fairness, isA7InForce: boolean): boolean {
  const mustCoordinatorRun = isA7InForce || (fairness.A6 && fairness.coordinatorKeepsDecision === true);
  if (COORDINATOR_START_ACTIONS.has(step.name) && !mustCoordinatorRun) return false;
  if (step.name === LOG_RETURNS && !fairness.A6) return false;
  return remainsPossible(step, fairness);
}

/**
 * Whether an action that the assumptions cover is owed. An outcome such as a sink's refusal never is: no loop may have it, so no loop would be fair.
 */
export const isRequiredByFairness = ({ delivers, outcomeFaults }: Successor, { owesNoMessage }: Fairness): boolean =>
  (outcomeFaults & OTHER_FAULT) === 0 && (owesNoMessage !== true || delivers === NO_MESSAGE_TYPES);
