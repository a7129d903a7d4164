/** `--card-key`: whether the signature of a card verifies, over the canonical form of the official SDK (A2A-CARD). */
import { createPublicKey, type KeyObject } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { AgentCard } from '@a2a-js/sdk';
import type { FlattenedJWSInput } from 'jose';
import { type Parsed, parsed, refused } from '../../../model/input.ts';
import { missing } from '../../process/targets/own-program.ts';

/** `file` has one key, as a JWK or in PEM. No problem quotes it, since it may be a private one. */
export function readCardKey(file: string): Parsed<KeyObject> {
  const problems = missing({ '@a2a-js/sdk': '1', jose: '6' }).map((each) => ({ ...each, pointer: '--card-key' }));
  if (problems.length > 0) return { ok: false, problems };
  try {
    const text = readFileSync(file, 'utf8').trim();
    return parsed(createPublicKey(text.startsWith('{') ? { key: JSON.parse(text), format: 'jwk' } : text));
  } catch {
    return refused(
      '--card-key',
      `no key can be read from ${file}`,
      'name a file with one public key, as a JWK or in PEM',
    );
  }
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
