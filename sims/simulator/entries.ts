/**
 * The kinds of events in the simulator's queue. Each event has two integers, `a` and `b`. This file has no imports, so
 * that the bundler puts its constants in place.
 */

/** `a` is the child, counted over all composites, and `b` the event of its machine. */
export const MESSAGE_TO_CHILD = 0;
/** `a` is the leg, and `b` the event of its machine. */
export const MESSAGE_TO_LEG = 1;
/** `a` is the timer, counted over all instances, and `b` its generation. */
export const TIMER = 2;
/** An access reaches the log. `a` is the instance that calls, and `b` the access, as `log-accesses.ts` packs it. */
export const LOG_ACCESS = 3;
/** A log that has read earlier now writes. `a` and `b` are those of the access. */
export const LOG_WRITE = 4;
/** The log's reply reaches its caller. `a` and `b` are those of the access, with the reply in place of the fault. */
export const LOG_REPLY = 5;
/** The party `a` may reach the log again. */
export const LOG_UP = 6;
/** The party `a` is back after a crash. */
export const RESTART = 7;
/** The coordinator `b` begins the composite `a`. */
export const START = 8;
/** `a` is the place of the fault in `POKES`. */
export const OUTSIDE_FAULT = 9;
/** The time bound `b` of the instance `a` is due. */
export const BOUND = 10;
/** The sweeper tries to abort the composite `a`. */
export const SWEEP = 11;
