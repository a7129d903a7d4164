/**
 * An act as a sink sends it: whatever has a digest. Half a character has none, and is refused like any other wrong
 * field.
 */
import * as z from 'zod';
import { canonicalJson, NotIJson } from '../../../model/json/canonical-json.ts';

/**
 * No `z.record`: it leaves out a field called `__proto__`, and the act would have another digest than the one that was
 * sent.
 */
export const actSchema = z
  .unknown()
  .refine(isObject, { error: 'an act is an object' })
  .refine(hasDigest, { error: 'an act is I-JSON (RFC 7493): it has no digest otherwise' })
  .meta({ type: 'object', propertyNames: { type: 'string' }, additionalProperties: {} }) as unknown as z.ZodType<
  Readonly<Record<string, unknown>>
>;

function isObject(act: unknown): boolean {
  return typeof act === 'object' && act !== null && !Array.isArray(act);
}

function hasDigest(act: unknown): boolean {
  try {
    canonicalJson(act);
    return true;
  } catch (error) {
    if (error instanceof NotIJson) return false;
    throw error;
  }
}
