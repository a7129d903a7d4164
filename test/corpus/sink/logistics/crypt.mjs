// RFC 8785 text, digests and handle signatures. No state.
import { createHash, createHmac } from 'node:crypto';
export const canon = (v) => {
  if (Array.isArray(v)) return '[' + v.map(canon).join(',') + ']';
  if (v !== null && typeof v === 'object')
    return '{' + Object.keys(v).filter((k) => v[k] !== undefined).sort().map((k) => JSON.stringify(k) + ':' + canon(v[k])).join(',') + '}';
  return JSON.stringify(v);
};
export const digest = (act) => 'sha256:' + createHash('sha256').update(canon(act), 'utf8').digest('hex');
export const sign = (handle, k) => {
  const body = Object.fromEntries(Object.entries(handle).filter(([m]) => m !== 'signature'));
  return createHmac('sha256', Buffer.from(k, 'base64url')).update(canon(body), 'utf8').digest('base64url');
};
export const verified = (handle, keys, anyUse = false) => {
  const s = handle?.signature;
  if (!s || typeof s !== 'object' || s.alg !== 'HS256' || typeof s.value !== 'string') return false;
  return keys.some((k) => k.kid === s.kid && k.alg === s.alg && (anyUse || k.use === 'ped') && typeof k.jwk?.k === 'string' && sign(handle, k.jwk.k) === s.value);
};
export const fail = (kind, reasonCode, message = reasonCode) =>
  Object.assign(new Error(message), { code: kind === 'definite' ? -32010 : -32011, data: { kind, reasonCode } });
const DEFINITE = new Set([-32010, -32700, -32600, -32601, -32602]);
export const isDefinite = (e) => {
  const kind = e?.data?.kind;
  return kind === 'definite' || (kind !== 'indefinite' && DEFINITE.has(e?.code));
};
