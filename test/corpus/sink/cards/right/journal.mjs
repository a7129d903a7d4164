// Keeps everything in an append-only file of its own; told to abort with an empty log, it writes ABORT itself.
import { build } from '../core.mjs';

export const createSink = build({ ways: { journal: true, abortWrites: true } });
