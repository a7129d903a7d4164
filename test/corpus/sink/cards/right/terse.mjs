// Says the least: no receipts, no reports, an error in place of HOLD until its timer has fired.
import { build } from '../core.mjs';

export const createSink = build({ ways: { terse: true } });
