/**
 * Converts the client's idempotency key into the form that the server accepts: plain as `order-1a-do`, a UUID, or a UUID in quotes. The placeholder
 * `{order.uuid}` is made in the same way from the order's name.
 */
import { hash } from 'node:crypto';
import type { KeyForm } from '../../../conformance/harness/effects-file/answer-schema.ts';

/** The same plain key always gives the same UUID. */
export function keyInForm(form: KeyForm, plain: string): string {
  if (form === 'plain') return plain;
  const digest = hash('sha256', plain);
  /** The 4 and the 8 are the version and the variant of a random UUID, which a server may validate. */
  const uuid = digest.replace(/^(.{8})(.{4}).(.{3}).(.{3})(.{12}).*/, '$1-$2-4$3-8$4-$5');
  return form === 'uuid' ? uuid : `"${uuid}"`;
}
