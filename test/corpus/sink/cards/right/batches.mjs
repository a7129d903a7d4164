// Posts and releases leave ten minutes after the decision was read; until then POSTING and RELEASED.
import { build } from '../core.mjs';

export const createSink = build({ ways: { delayMs: 600000 } });
