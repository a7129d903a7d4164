/**
 * The schemas of the two kinds of handle, on the wire and in documents. A child's *execution handle* is a signed
 * permission for one sink to carry out one act of one composite. The *composite handle* permits the coordinator to
 * drive that composite. A handle may have more fields than these, and the signature covers them too (CEF-DIG-10,
 * CEF-DIG-19).
 */
import * as z from 'zod';
import { LIMITS } from '../input.ts';

const PRINTABLE_ASCII = /^[\x20-\x7e]+$/;

/** 1 to 128 printable ASCII characters: ids are compared byte by byte, and no two different ids look the same. */
export const idSchema = z.string().refine((id) => id.length <= LIMITS.idLength && PRINTABLE_ASCII.test(id), {
  error: `an id has 1 to ${LIMITS.idLength} printable ASCII characters`,
  params: { remedy: 'Shorten the id, or replace the characters outside printable ASCII.' },
});

/**
 * The name of a composite or a child on the wire: any text, compared exactly. The documents of this project are
 * stricter (`idSchema`), because people read them.
 */
export const nameSchema = z.string().min(1).max(LIMITS.idLength);

/** Milliseconds since the Unix epoch. */
export const instantSchema = z.int().min(0);

/** A handle counts only while its generation is the current one, so a newer generation withdraws older handles. */
export const generationSchema = z.int().min(0);

/** This schema is strict, because the signature would not cover a fourth field. */
const signatureSchema = z.strictObject({ alg: z.string(), kid: z.string(), value: z.string() }).readonly();

/**
 * Digests are plain text here, because a wrong digest is a verdict of the verification, with a code, and not a format
 * error.
 */
const digestSchema = idSchema;

const commonFields = {
  handleId: idSchema,
  issuer: idSchema,
  compositeId: nameSchema,
  /** The hash of the composite's join rule and list of children. */
  compositeDigest: digestSchema,
  generation: generationSchema,
  expiresAt: instantSchema,
};

export const executionHandleSchema = z
  .looseObject({
    ...commonFields,
    handleType: z.never({ error: 'a child handle has no handleType; only a composite handle has' }).optional(),
    childId: nameSchema,
    actDigest: digestSchema,
    sinkId: idSchema,
    /** How often the handle may be used, such as `SINGLE_USE`. */
    reusePolicy: idSchema,
    signature: signatureSchema,
  })
  .readonly();

/** A composite handle has a type and no act, child or sink, so it cannot be mistaken for a child's (CEF-DIG-21). */
export const compositeHandleSchema = z
  .looseObject({
    ...commonFields,
    handleType: z.literal('COMPOSITE'),
    coordinatorId: idSchema,
    signature: signatureSchema,
  })
  .readonly();

/** A child's handle. `expiresAt` is in ms since the epoch, and the handle is expired from that moment on. */
export type ExecutionHandle = z.infer<typeof executionHandleSchema>;
/** The coordinator's handle. */
export type CompositeHandle = z.infer<typeof compositeHandleSchema>;
