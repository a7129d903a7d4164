// Asks the log every ten seconds by itself, before and after it reserves, and at each retry tells the operator again.
import { build } from '../core.mjs';
export const createSink = build({ ways: { pollMs: 10_000, retryMs: 5000, readFirst: true, alertOften: true, backoffMs: 1000 } });
