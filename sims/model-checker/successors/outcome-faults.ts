/**
 * Some faults are no action of their own, but one outcome of an ordinary action, such as a lost reply to a read. They have no budget, so a
 * check of liveness must know of them, or it would let them go on for ever.
 */

/** A set of the bits below. */
export type OutcomeFaults = number;

export const NO_OUTCOME_FAULT: OutcomeFaults = 0;
/** A fault has kept the log's answer from the caller. A log that answers "unknown" by itself does not count. */
export const NO_ANSWER: OutcomeFaults = 1;
/** A refused write has returned no value, a replica has served an access, or a sink has refused. */
export const OTHER_FAULT: OutcomeFaults = 2;

/** Whether such an outcome can still happen after the faults have ended. Only a missing answer can, and only if the log owes no answer. */
export const outlastsFaults = (faults: OutcomeFaults, isAnswerOwed: boolean): boolean =>
  faults === NO_OUTCOME_FAULT || (faults === NO_ANSWER && !isAnswerOwed);
