/** Validates the JWKs with which a sink verifies signatures; `use` says whose signatures a key is for. No error message quotes a key. */
import * as z from 'zod';
import type { VerificationKey } from '../../../model/json/signature.ts';

const named = { kid: z.string().min(1), use: z.enum(['ped', 'log', 'receipt']) };
const bytes = (pattern: RegExp, what: string) => z.string().regex(pattern, `must be base64url of ${what}`);

export const keysSchema: z.ZodType<readonly VerificationKey[]> = z
  .array(
    z.discriminatedUnion('alg', [
      z.object({
        ...named,
        alg: z.literal('Ed25519'),
        kty: z.literal('OKP'),
        crv: z.literal('Ed25519'),
        x: bytes(/^[\w-]{43}$/, '32 bytes'),
        d: z.never('is the private half, with which a sink could issue handles: remove it').optional(),
      }),
      z.object({
        ...named,
        alg: z.literal('HS256'),
        kty: z.literal('oct'),
        k: bytes(/^[\w-]{43,}$/, '32 bytes or more'),
      }),
    ]),
  )
  .refine((keys) => keys.some(({ use }) => use === 'ped'), 'none has "use": "ped", so no handle could be verified')
  .refine((keys) => new Set(keys.map(({ kid }) => kid)).size === keys.length, 'two have the same "kid"');

export function checkedKeys(keys: unknown): readonly VerificationKey[] {
  const read = keysSchema.safeParse(keys);
  if (read.success) return read.data;
  throw new Error(
    read.error.issues.map(({ path, message }) => `${['keys', ...path].join('.')}: ${message}`).join('; '),
  );
}
