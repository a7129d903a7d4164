// Does not ask when it is told: it asks the log by itself every seven seconds and says PREPARED until it has read a decision.
import { build } from '../core.mjs';

export const createSink = build({ ways: { pollMs: 7000 } });
