// Canonical JSON, signatures of cards, and the form of statements.
import { createPublicKey, verify } from 'node:crypto';
import { URI } from './a2a.mjs';

const isObject = (value) => value !== null && typeof value === 'object' && !Array.isArray(value);
export const listOf = (value) => (Array.isArray(value) ? value : []);
const bytesOf = (text) => Buffer.from(text, 'base64url');

function attempt(work) {
  try {
    return work();
  } catch {
    return undefined;
  }
}

/** RFC 8785. Throws for a lone surrogate. */
export function canonical(value) {
  if (Array.isArray(value)) return `[${value.map(canonical).join(',')}]`;
  if (isObject(value)) return `{${Object.keys(value).sort().map((k) => `${canonical(k)}:${canonical(value[k])}`).join(',')}}`;
  if (typeof value === 'string' && !value.isWellFormed()) throw new Error('lone surrogate');
  return JSON.stringify(value);
}

export const isCanonical = (value, bytes) => attempt(() => Buffer.from(canonical(value)).equals(bytes)) === true;

export function verifies(jwk, alg, input, signature) {
  const fitting = { OKP: ['EdDSA', 'Ed25519'], EC: ['ES256'], RSA: ['RS256'] };
  return attempt(() => {
    if (!fitting[jwk.kty].includes(alg)) return false;
    const key = { key: createPublicKey({ key: jwk, format: 'jwk' }), dsaEncoding: 'ieee-p1363' };
    return verify(jwk.kty === 'OKP' ? null : 'sha256', Buffer.from(input), key, bytesOf(signature));
  }) === true;
}

// The members of a card that a signature covers. `true` stands for a whole value.
const whole = (names) => Object.fromEntries(names.split(' ').map((name) => [name, true]));
const CARD = {
  ...whole('name description version documentationUrl iconUrl securitySchemes securityRequirements'),
  ...whole('defaultInputModes defaultOutputModes'),
  supportedInterfaces: whole('url protocolBinding protocolVersion tenant'),
  provider: whole('url organization'),
  capabilities: {
    ...whole('streaming pushNotifications extendedAgentCard'),
    extensions: whole('uri description required params'),
  },
  skills: whole('id name description tags examples inputModes outputModes securityRequirements'),
};

function signedPart(value, shape) {
  if (value === null || value === '') return undefined;
  if (typeof value !== 'object') return value;
  if (Array.isArray(value)) {
    const items = value.map((item) => signedPart(item, shape)).filter((item) => item !== undefined);
    return items.length ? items : undefined;
  }
  const members = Object.entries(value)
    .filter(([name, member]) => shape === true || (Object.hasOwn(shape, name) && !(name === 'required' && !member)))
    .map(([name, member]) => [name, signedPart(member, shape === true || shape[name])])
    .filter(([, member]) => member !== undefined);
  return members.length ? Object.fromEntries(members) : undefined;
}

export function signedByOneOf(card, keys) {
  const payload = attempt(() => Buffer.from(canonical(signedPart(card, CARD))).toString('base64url'));
  return Boolean(payload) && listOf(card.signatures).some((one) => {
    const alg = attempt(() => JSON.parse(bytesOf(one.protected)).alg);
    return alg && keys.some((key) => verifies(key, alg, `${one.protected}.${payload}`, one.signature));
  });
}

export const declaration = (card) => listOf(card?.capabilities?.extensions).find((one) => one?.uri === URI);

const only = (value, names) => isObject(value) && Object.keys(value).every((name) => names.includes(name));
const isText = (value) => typeof value === 'string' && value !== '' && [...value].length <= 256;

function isTime(value) {
  const match = typeof value === 'string' && /^(\d{4}-\d\d-\d\d)T([01]\d|2[0-3]):[0-5]\d:[0-5]\d(\.\d+)?Z$/.exec(value);
  return Boolean(match) && attempt(() => new Date(`${match[1]}T00:00:00Z`).toISOString().startsWith(match[1])) === true;
}

function isEffect(effect) {
  if (!isText(effect?.reference)) return false;
  if (effect.outcome === 'reversed') {
    return only(effect, ['reference', 'outcome', 'reversal']) && (!('reversal' in effect) || isText(effect.reversal));
  }
  const stays = effect.outcome === 'standing' || effect.outcome === 'unknown';
  return stays && only(effect, ['reference', 'outcome', 'reason']) && isText(effect.reason);
}

export function fitsSchema(payload) {
  if (!only(payload, ['type', 'organization', 'taskId', 'key', 'quiesced', 'issuedAt', 'effects'])) return false;
  const { type, effects } = payload;
  if (![payload.organization, payload.taskId, payload.key].every(isText)) return false;
  if (payload.quiesced !== true || !isTime(payload.issuedAt)) return false;
  if (type === 'no_compensation_required') return !('effects' in payload);
  if (!Array.isArray(effects) || !effects.length || effects.length > 1000 || !effects.every(isEffect)) return false;
  return type === (effects.every((effect) => effect.outcome === 'reversed') ? 'compensated' : 'not_compensated');
}

/** Takes a compact JWS apart, if its size and header are those of a statement. */
export function openJws(jws) {
  if (typeof jws !== 'string' || jws.length > 1 << 20 || !/^[\w-]+\.[\w-]+\.[\w-]+$/.test(jws)) return undefined;
  const [head, body, signature] = jws.split('.');
  return attempt(() => {
    const header = JSON.parse(bytesOf(head));
    if (!only(header, ['alg', 'kid', 'typ']) || typeof header.kid !== 'string') return undefined;
    if (header.alg !== 'EdDSA' || header.typ !== 'a2a-compensation+jws') return undefined;
    const bytes = bytesOf(body);
    return { kid: header.kid, bytes, payload: JSON.parse(bytes), input: `${head}.${body}`, signature };
  });
}
