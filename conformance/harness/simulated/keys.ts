/**
 * The fixed keys with which the harness signs handles and the log's evidence. They are public, and prove nothing outside a test. There is one ring of keys for
 * each algorithm, and the target declares which algorithms it can verify.
 */
import { createPrivateKey } from 'node:crypto';
import {
  type Ed25519PrivateKey,
  type KeyUse,
  publicHalf,
  type SigningKey,
  type VerificationKey,
} from '../../../model/json/signature.ts';

export interface KeyRing {
  /** The keys that sign handles, and the log's evidence of a decision. */
  readonly ped: SigningKey;
  readonly log: SigningKey;
  /** A key that the target is never told of, for signatures that it must refuse. */
  readonly untrustedKey: SigningKey;
}

export const ALGORITHMS = ['HS256', 'Ed25519'] as const;
export type Algorithm = (typeof ALGORITHMS)[number];

/** RFC 8410: the fixed start of an unencrypted PKCS #8 Ed25519 key, before its 32 bytes of seed. */
const PKCS8_START = Buffer.from('302e020100300506032b657004220420', 'hex');

function ed25519(kid: string, use: KeyUse, seed: string): Ed25519PrivateKey {
  const der = Buffer.concat([PKCS8_START, Buffer.from(seed.padEnd(32, '.')).subarray(0, 32)]);
  const { x = '', d = '' } = createPrivateKey({ key: der, format: 'der', type: 'pkcs8' }).export({ format: 'jwk' });
  return { kty: 'OKP', crv: 'Ed25519', alg: 'Ed25519', kid, use, x, d };
}

const hs256 = (kid: string, use: KeyUse, text: string): SigningKey => ({
  kty: 'oct',
  alg: 'HS256',
  kid,
  use,
  k: Buffer.from(text.padEnd(32, '.')).toString('base64url'),
});

const RINGS: Readonly<Record<Algorithm, KeyRing>> = {
  HS256: {
    ped: hs256('ped-1', 'ped', 'composite-finality ped'),
    log: hs256('log-1', 'log', 'composite-finality log'),
    untrustedKey: hs256('stranger', 'ped', 'somebody else'),
  },
  Ed25519: {
    ped: ed25519('ped-2', 'ped', 'composite-finality ped'),
    log: ed25519('log-2', 'log', 'composite-finality log'),
    untrustedKey: ed25519('stranger-2', 'ped', 'somebody else'),
  },
};

export const keyRing = (algorithm: Algorithm): KeyRing => RINGS[algorithm];

/** The keys that `initialize` names, for every algorithm. */
export const KEYS: readonly VerificationKey[] = ALGORITHMS.flatMap((algorithm) => {
  const { ped, log } = RINGS[algorithm];
  return [ped, log].map((key) => (key.alg === 'Ed25519' ? publicHalf(key) : key));
});

export const NAMED_KEYS = KEYS.map((jwk) => ({ kid: jwk.kid, alg: jwk.alg, use: jwk.use, jwk }));

/**
 * The first of the declared algorithms that the harness has, HS256 if none is declared; undefined if it has none of
 * them.
 */
export function agreedAlgorithm(signatures: readonly string[] = ['HS256']): Algorithm | undefined {
  return signatures.find((each): each is Algorithm => (ALGORITHMS as readonly string[]).includes(each));
}
