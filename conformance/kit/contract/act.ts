/**
 * The schema of an act on the wire: any JSON object that has a canonical form, and so a digest. A string with a lone surrogate has none, so such an
 * act is refused like any other invalid field.
 */
import * as z from 'zod';
import { canonicalJson, NotIJson } from '../../../model/json/canonical-json.ts';

/**
 * This avoids `z.record`, which drops a field called `__proto__` and so would change the act's digest. `meta` gives the JSON Schema that `z.record`
 * would have.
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
