// What every sink here needs from the page and has no choice in: RFC 8785, digests, signatures, kinds of errors.
import { createHash, createHmac, createPublicKey, verify } from 'node:crypto';

const codePoints = (a, b) => Buffer.compare(Buffer.from(a, 'utf8'), Buffer.from(b, 'utf8'));

export const canon = (v, odd = null) => {
  if (Array.isArray(v)) return `[${v.map((x) => canon(x, odd)).join(',')}]`;
  if (v === null || typeof v !== 'object') return JSON.stringify(v);
  let names = Object.keys(v);
  if (odd === 'dropsNulls') names = names.filter((n) => v[n] !== null);
  names.sort(odd === 'sortsByCodePoint' ? codePoints : undefined);
  return `{${names.map((n) => `${JSON.stringify(n)}:${canon(v[n], odd)}`).join(',')}}`;
};

export const digestOf = (act, odd = null) =>
  `sha256:${createHash('sha256').update(canon(act, odd), 'utf8').digest('hex')}`;

export const signed = (handle, keys, odd = null) => {
  const s = handle?.signature;
  if (!s || typeof s !== 'object' || typeof handle.handleId !== 'string') return false;
  const key = keys.find((k) => k.kid === s.kid && (k.use === 'ped' || odd === 'anyKeyUse'));
  if (!key || key.alg !== s.alg) return false;
  const body = Object.fromEntries(Object.entries(handle).filter(([n]) => n !== 'signature'));
  const text = Buffer.from(canon(body), 'utf8');
  if (s.alg === 'HS256') {
    if (typeof key.jwk?.k !== 'string') return false;
    return createHmac('sha256', Buffer.from(key.jwk.k, 'base64url')).update(text).digest('base64url') === s.value;
  }
  if (s.alg === 'Ed25519' || s.alg === 'EdDSA') {
    try {
      const value = Buffer.from(s.value, 'base64url');
      return value.toString('base64url') === s.value
        && verify(null, text, createPublicKey({ key: key.jwk, format: 'jwk' }), value);
    } catch { return false; }
  }
  return false;
};

export const definite = (e, odd = null) => {
  const kind = e?.data?.kind;
  if (odd !== 'codeBeforeKind') {
    if (kind === 'definite') return true;
    if (kind === 'indefinite') return false;
  }
  return e?.code === -32010 || e?.code === -32700 || (e?.code <= -32600 && e?.code >= -32602);
};

export const fail = (kind, reasonCode, code = kind === 'definite' ? -32010 : -32011) =>
  Object.assign(new Error(reasonCode), { code, data: { kind, reasonCode } });
