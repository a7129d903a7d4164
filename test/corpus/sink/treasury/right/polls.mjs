// Never listens: commit and abort change nothing; it asks the log every half hour, and at its timer.
import { build } from '../core.mjs';
export const createSink = build({ ways: { pollMs: 1_800_000 } });
