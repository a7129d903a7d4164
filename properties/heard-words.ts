/**
 * The words that the joint monitor is given for each observation of a run. This file imports nothing, so that the bundler
 * can put its constants in place.
 */
export const LETTER = 0;
/** Where the tuples of the observation's whole and of its child are. */
export const WHOLE_PLACE = 1;
export const CHILD_PLACE = 2;
/** Written by the monitor. */
export const EFFECT = 3;
/** Words for one observation. */
export const HEARD = 4;
