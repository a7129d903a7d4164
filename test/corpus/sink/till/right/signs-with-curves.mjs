import { build } from '../core.mjs';

export const createSink = build({
  signatures: [
    'Ed25519'
  ]
});
