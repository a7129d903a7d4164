// Takes every chance to end things: abort on an EMPTY log writes ABORT, CANNOT_POST frees its reservation; what is unsure is an error.
import { build } from '../core.mjs';
export const createSink = build({ ways: { abortWrites: true, strictStore: true, silence: 'error', freeCannotPost: true, alertOften: true } });
