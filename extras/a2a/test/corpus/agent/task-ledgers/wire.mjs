// Names, forms and signatures of the protocol.
import { createPrivateKey, generateKeyPairSync, randomUUID, sign } from 'node:crypto';

export const URI = 'urn:composite-finality:a2a-compensation:v1';
export const ORGANIZATION = 'https://supplier.example';
export const [WORKING, COMPLETED, CANCELED, FAILED] = ['WORKING', 'COMPLETED', 'CANCELED', 'FAILED'].map((s) => `TASK_STATE_${s}`);

export class RpcError extends Error {
  constructor(code, message) {
    super(message);
    this.code = code;
  }
}
export class HttpError extends Error {
  constructor(status, headers = {}) {
    super(`HTTP ${status}`);
    Object.assign(this, { status, headers });
  }
}

export const isObject = (value) => typeof value === 'object' && value !== null && !Array.isArray(value);
export const pending = (reason) => ({ type: 'pending', reason, retryAfterMs: 250 });
export const refusal = (code) => ({ type: 'error', code });

const isText = (value) => typeof value === 'string' && value !== '' && [...value].length <= 256;
const ABSOLUTE_URI = /^[A-Za-z][A-Za-z0-9+.-]*:(?:[\w.~:/?#[\]@!$&'()*+,;=-]|%[0-9A-Fa-f]{2})*$/;

/** Whether data are a well-formed `revoke` or `compensate`. */
export const fits = (data, type) =>
  isObject(data) && Object.keys(data).length === 4 && data.type === type &&
  isText(data.organization) && ABSOLUTE_URI.test(data.organization) && isText(data.taskId) &&
  typeof data.key === 'string' && /^[A-Za-z0-9_-]{22,128}$/.test(data.key);

/** RFC 8785. */
export function canonical(value) {
  if (Array.isArray(value)) return `[${value.map(canonical).join(',')}]`;
  if (!isObject(value)) return JSON.stringify(value);
  return `{${Object.keys(value).sort().map((k) => `${JSON.stringify(k)}:${canonical(value[k])}`).join(',')}}`;
}

export function newKey(kid = `key-${randomUUID()}`) {
  const { privateKey } = generateKeyPairSync('ed25519', {
    publicKeyEncoding: { format: 'jwk' }, privateKeyEncoding: { format: 'jwk' },
  });
  return { ...privateKey, kid };
}

/** A compact JWS over the canonical text of a value. */
export function jws(key, typ, value) {
  const input = [{ alg: 'EdDSA', kid: key.kid, typ }, value].map((v) => Buffer.from(canonical(v)).toString('base64url')).join('.');
  return `${input}.${sign(null, Buffer.from(input), createPrivateKey({ key, format: 'jwk' })).toString('base64url')}`;
}
