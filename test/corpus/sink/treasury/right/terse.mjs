// Ed25519 first, no receipts, NEVER_PREPARED for whatever was refused, PREPARED until its timer when the log is silent.
import { build } from '../core.mjs';
export const createSink = build({ ways: { terse: true, onSilence: 'wait', capabilities: { signatures: ['Ed25519', 'HS256'] } } });
