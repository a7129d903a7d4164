/** Signs the cards and statements of the mock agent. Each key is derived from its name, so the keys are the same in every run. */
import { createPrivateKey, createPublicKey, hash, type KeyObject, sign } from 'node:crypto';
import { canonicalJson } from '../../../model/json/canonical-json.ts';

/** What stands before the 32 bytes of an Ed25519 key in PKCS #8. */
const PKCS8 = Buffer.from('302e020100300506032b657004220420', 'hex');

export interface Key {
  readonly kid: string;
  readonly secret: KeyObject;
  readonly published: { readonly kty: 'OKP'; readonly crv: 'Ed25519'; readonly kid: string; readonly x: string };
}

export function keyNamed(kid: string): Key {
  const seed = hash('sha256', kid, 'buffer');
  const secret = createPrivateKey({ key: Buffer.concat([PKCS8, seed]), format: 'der', type: 'pkcs8' });
  const { x = '' } = createPublicKey(secret).export({ format: 'jwk' });
  return { kid, secret, published: { kty: 'OKP', crv: 'Ed25519', kid, x } };
}

const encoded = (text: string) => Buffer.from(text).toString('base64url');

/** Returns a compact JWS of the text. Without a key, its signature is empty. */
export function signed(header: object, text: string, key: Key | null): string {
  const input = `${encoded(canonicalJson(header))}.${encoded(text)}`;
  return `${input}.${key === null ? '' : sign(null, Buffer.from(input), key.secret).toString('base64url')}`;
}

/** The card must have no member with a default value: A2A leaves those out before it signs. */
export function signedCard(card: object, key: Key): Readonly<Record<string, unknown>> {
  const [header, , signature] = signed({ alg: 'EdDSA', kid: key.kid, typ: 'JOSE' }, canonicalJson(card), key).split(
    '.',
  );
  return { ...card, signatures: [{ protected: header, signature }] };
}
