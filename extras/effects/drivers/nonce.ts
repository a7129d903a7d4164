/** The *nonce* is the random text that makes the names and ids of a run differ from those of every other run. */
import { randomBytes } from 'node:crypto';

/**
 * Ten hexadecimal digits, of which at least one is a letter. The nonce in capitals marks a provider's id, as in the preset `paypal`.
 * Without a letter, `{schedule}` would look like such an id, and the fault points of that one run would get other names.
 */
export function newNonce(): string {
  const nonce = randomBytes(5).toString('hex');
  return /[a-f]/.test(nonce) ? nonce : newNonce();
}
