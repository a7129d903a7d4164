import { build } from '../core.mjs';

export const createSink = build({ ways: {
  name: 'ed25519-terse', sinkId: 'sink "7" <{~}>', signatures: ['Ed25519'], capabilities: { signatures: ['Ed25519'] }, terse: true,
  mark: `預約/..?#%00 \n🧾${'\u0301'.repeat(40)}`,   // keys and reservation ids are texts of any kind
} });
