/**
 * The simulator of composites keeps the observations of a run in one `Int32Array`, and `JointMonitor.stepAll` checks them all after the
 * run. This file gives the layout of that array, which has one record of four integers for each observation.
 *
 * The monitors' current states are in a second array, with one *slot* for each composite and one for each child. A record says which two
 * slots its observation reads and writes. This file imports nothing, so that the bundler can inline its constants.
 */
export const RECORD_SIZE = 4;

/** This field of a record has the observation id. */
export const OBSERVATION_ID_FIELD = 0;
/** This field has the slot of the global state of the observation's composite. */
export const GLOBAL_SLOT = 1;
/** This field has the slot of the local state of the observation's child, or `NO_CHILD_SLOT`. */
export const LOCAL_SLOT = 2;
/** The joint monitor writes the number of the observation's joint verdict into this field. */
export const VERDICT_FIELD = 3;

/** An observation about no child uses this slot, which always holds the initial local state. */
export const NO_CHILD_SLOT = 0;
