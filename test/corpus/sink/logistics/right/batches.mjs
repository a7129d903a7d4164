// Posts and releases leave in batches, every 50 minutes of virtual time; until then the answers say POSTING and RELEASED.
import { build } from '../core.mjs';
export const createSink = build({ ways: { postEveryMs: 3_000_000, releaseEveryMs: 3_000_000 } });
