/**
 * Implements `--card-key`: it reads the user's public key, and checks the signature of the agent's card with it (clause A2A-CARD). The A2A SDK and `jose` are
 * optional packages, so they are loaded only here, on demand.
 */
import { createPublicKey, type KeyObject } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import type { FlattenedJWSInput } from 'jose';
import { nativeImport } from '../../../conformance/io/libraries/native.ts';
import { missingLibraries } from '../../../conformance/io/libraries/optional.ts';
import { readDocument } from '../../../model/files/document.ts';
import { decodeTextFile } from '../../../model/files/encoding.ts';
import { LIMITS, type Parsed, parsed, refused } from '../../../model/input.ts';
import { isJsonObject } from '../../../model/json/canonical-json.ts';
import { type SignedText, signedTexts } from './signed-texts.ts';

/** Reads one key, as a JWK or in PEM, from `file` (`-` is stdin). No error message quotes the content, since it may be a private key. */
export function readCardKey(file: string): Parsed<KeyObject> {
  const problems = missingLibraries(['@a2a-js/sdk', 'jose']).map((each) => ({ ...each, pointer: '--card-key' }));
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
  const text = decodeTextFile(bytes, LIMITS.documentBytes);
  const jwk = readDocument(bytes, { name: 'key', read: parsed });
  if (jwk.ok && isJsonObject(jwk.value) && 'kty' in jwk.value)
    return createPublicKey({ key: jwk.value, format: 'jwk' });
  return createPublicKey(text.ok ? text.value : '');
}

/**
 * Signers serialize a card in different ways. This returns the serialization of the served `card` over which a signature verifies, or undefined. One valid
 * signature is enough, since a card has two while its key is rotated.
 */
export async function textSignedWith(card: unknown, key: KeyObject): Promise<SignedText | undefined> {
  const { flattenedVerify } = await nativeImport<typeof import('jose')>('jose');
  try {
    const { signatures } = card as { readonly signatures: readonly FlattenedJWSInput[] };
    for (const signed of await signedTexts(card as object)) {
      const payload = Buffer.from(signed.text).toString('base64url');
      const tries = await Promise.allSettled(signatures.map((each) => flattenedVerify({ ...each, payload }, key)));
      if (tries.some(({ status }) => status === 'fulfilled')) return signed;
    }
  } catch {
    // A card that the SDK cannot read has no text that was signed.
  }
  return undefined;
}
