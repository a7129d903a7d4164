// Ed25519 handles, no receipts; stays PREPARED while the log is silent until its timer; asks for a lost reservation again under its id.
import { createPublicKey, verify } from 'node:crypto';
import { canon } from '../crypt.mjs';
import { build } from '../core.mjs';
const ed = (handle, keys) => {
  const s = handle.signature;
  if (!s || s.alg !== 'Ed25519' || typeof s.value !== 'string' || !/^[A-Za-z0-9_-]{86}$/.test(s.value)) return false;
  const { signature, ...body } = handle;
  return keys.some((k) => {
    if (k.kid !== s.kid || k.use !== 'ped' || k.alg !== 'Ed25519') return false;
    try { return verify(null, Buffer.from(canon(body)), createPublicKey({ key: k.jwk, format: 'jwk' }), Buffer.from(s.value, 'base64url')); } catch { return false; }
  });
};
export const createSink = build({ ways: { verify: ed, receipts: false, silence: 'PREPARED', reserveAgain: true, capabilities: { signatures: ['Ed25519'] } } });
