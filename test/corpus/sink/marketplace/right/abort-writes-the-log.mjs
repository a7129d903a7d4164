import { build } from '../core.mjs';

export const createSink = build({ ways: { name: 'abort-writes-the-log', abortWritesLog: true, alertsEachRetry: true } });
