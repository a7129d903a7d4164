/** `--card-key`: whether the signature of a card verifies, over the canonical form of the official SDK (A2A-CARD). */
import { createPublicKey, type KeyObject } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import type { AgentCard } from '@a2a-js/sdk';
import type { FlattenedJWSInput } from 'jose';
import { readDocument } from '../../../model/files/document.ts';
import { textOf } from '../../../model/files/encoding.ts';
import { LIMITS, type Parsed, parsed, refused } from '../../../model/input.ts';
import { isJsonObject } from '../../../model/json/canonical-json.ts';
import { missing } from '../../process/targets/own-program.ts';

/** `file` has one key, as a JWK or in PEM. No problem quotes it, since it may be a private one. */
export function readCardKey(file: string): Parsed<KeyObject> {
  const problems = missing({ '@a2a-js/sdk': '1', jose: '6' }).map((each) => ({ ...each, pointer: '--card-key' }));
  if (problems.length > 0) return { ok: false, problems };
  try {
    return parsed(keyIn(file));
  } catch {
    return refused(
      '--card-key',
      `no key can be read from ${file}`,
      'name a file with one public key, as a JWK or in PEM',
    );
  }
}

function keyIn(file: string): KeyObject {
  if (file !== '-' && statSync(file).size > LIMITS.documentBytes) throw new RangeError('too large');
  const bytes = readFileSync(file === '-' ? 0 : file);
  const text = textOf(bytes, LIMITS.documentBytes);
  const jwk = readDocument(bytes, { name: 'key', read: parsed });
  if (jwk.ok && isJsonObject(jwk.value) && 'kty' in jwk.value)
    return createPublicKey({ key: jwk.value, format: 'jwk' });
  return createPublicKey(text.ok ? text.value : '');
}

/** `card`: as it was served. One signature is enough, since a card has two while its key is changed. */
export async function isSignedWith(card: unknown, key: KeyObject): Promise<boolean> {
  const [{ canonicalizeAgentCard }, { flattenedVerify }] = await Promise.all([import('@a2a-js/sdk'), import('jose')]);
  try {
    const served = card as AgentCard;
    const payload = Buffer.from(canonicalizeAgentCard(served)).toString('base64url');
    await Promise.any(served.signatures.map((each) => flattenedVerify({ ...each, payload } as FlattenedJWSInput, key)));
    return true;
  } catch {
    return false;
  }
}
