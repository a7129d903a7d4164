/** The idempotency keys of the client. */
import { createHash } from 'node:crypto';
import type { KeyForm } from '../file/answer-schema.ts';

/** The same plain key always gives the same UUID. */
export function keyIn(form: KeyForm, plain: string): string {
  if (form === 'plain') return plain;
  const digest = createHash('sha256').update(plain).digest('hex');
  const uuid = digest.replace(/^(.{8})(.{4}).(.{3}).(.{3})(.{12}).*/, '$1-$2-4$3-8$4-$5');
  return form === 'uuid' ? uuid : `"${uuid}"`;
}
