/** Kinds of entries in the simulator's queue. In a file without imports, so that the bundler puts them in place. */

export const MESSAGE_TO_CHILD = 0;
export const MESSAGE_TO_LEG = 1;
export const TIMER = 2;
export const LOG_ATOMIC = 3;
export const LOG_EFFECT = 4;
export const LOG_REPLY = 5;
export const RESTART = 6;
export const START = 7;
export const LOG_UP = 8;
export const LOG_WRITE = 9;
export const POKE = 10;
export const BOUND = 11;
export const SWEEP = 12;
