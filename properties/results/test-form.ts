/** The normal form of a test: all that decides what is tried and judged, as one value for each path. */
import * as z from 'zod';

/** A text is there only as its digest, so that no secret is. */
export const testFormSchema = z.record(z.string().max(4_096), z.union([z.boolean(), z.number(), z.string().max(64)]));
export type TestForm = z.infer<typeof testFormSchema>;

/** These end the name of a second digest of a condition: of all that it leads to, or else of the files that it is written in. */
export const IN_DEPTH = ' in depth';
export const OR_ITS_SOURCE = ' or its source';

/** This follows the path of a command, in the name of the digest of the scripts that the command names. */
export const ITS_SCRIPT = "'s script";

/** For paths with dots, in which `*` is any one name and `(a|b)` either. It also matches all below them. */
export const pathsLike = (...paths: readonly string[]): RegExp =>
  new RegExp(`^(?:${paths.join('|').replaceAll('.', '\\.').replaceAll('*', '[^.]+')})(?=\\.|$)`);
