/**
 * A short, stable hash for a few texts: FNV-1a with 64 bits over their code units. Not cryptographic. SARIF reports use it to identify
 * findings and uploads, so a change of the hash makes GitHub take every old alert for a new one.
 */

const OFFSET = 0xcbf29ce484222325n;
const PRIME = 0x100000001b3n;

export function fingerprint(texts: readonly string[]): string {
  const all = JSON.stringify(texts);
  let hash = OFFSET;
  for (let index = 0; index < all.length; index++) {
    hash = BigInt.asUintN(64, (hash ^ BigInt(all.charCodeAt(index))) * PRIME);
  }
  return hash.toString(16).padStart(16, '0');
}
