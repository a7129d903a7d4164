import { build } from '../core.mjs';

export const createSink = build({ ways: { name: 'batch-clerk', batchMs: 20 * 60_000 } });
