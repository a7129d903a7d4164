// Posts and releases leave in batches every twenty minutes; until then it answers POSTING and RELEASED.
import { build } from '../core.mjs';
export const createSink = build({ ways: { laterMs: 1_200_000, freesRefused: true } });
