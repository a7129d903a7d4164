import { build } from '../core.mjs';

export const createSink = build({ name: 'ed25519', sinkId: 'ed25519', capabilities: { signatures: ['Ed25519'] } });
