// Says an error wherever the page allows one: a silent log, a store that is down. Verifies the signature at every message.
// Says NEVER_PREPARED of a handle that was refused for good.
import { build } from '../core.mjs';

export const createSink = build({ ways: {
  name: 'strict-clerk', sinkId: 'clerk', silentLog: 'error', strictStore: true, verifiesAlways: true, usedSays: 'NEVER_PREPARED',
} });
