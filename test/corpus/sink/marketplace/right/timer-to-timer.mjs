import { build } from '../core.mjs';

export const createSink = build({ ways: { name: 'timer-to-timer', stepwise: true, retryMs: 250 } });
