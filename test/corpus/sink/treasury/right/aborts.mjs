// Writes ABORT itself when it is told to abort and the log is empty; its promises answer PREPARED while the store is down.
import { build } from '../core.mjs';
export const createSink = build({ ways: { abortWrites: true, standsWhenDown: true, errorWhenDown: true } });
