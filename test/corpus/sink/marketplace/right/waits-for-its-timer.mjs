import { build } from '../core.mjs';

export const createSink = build({ ways: { name: 'waits-for-its-timer', waitsForTimer: true, neverSaysRejected: true } });
