// Messages change nothing: the log is asked every 50 minutes and at the timer, and PREPARED is the answer until then.
import { build } from '../core.mjs';
export const createSink = build({ ways: { deaf: true, pollMs: 3_000_000 } });
