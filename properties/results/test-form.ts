/**
 * The normal form of a test is its fingerprint. A CI policy stores it, to notice when somebody weakens the test. It has
 * all that decides what is tried and checked, flattened to one value for each dotted path into the test's file:
 *
 *     { 'network.loses': 1, 'invariants.noOverdraft': '3f2a91c07b1e', 'invariants.noOverdraft in depth': '80d4c2…' }
 */
import * as z from 'zod';

/** Numbers and booleans stand as they are. A string or a function appears only as a digest, so no secret is stored. */
export const testFormSchema = z.record(z.string().max(4_096), z.union([z.boolean(), z.number(), z.string().max(64)]));
export type TestForm = z.infer<typeof testFormSchema>;

/**
 * A condition that the user writes as a function may depend on other functions and objects, which its first digest does
 * not fully cover. It then gets a second digest, under its path with one of these suffixes. `IN_DEPTH` covers all that
 * the function can reach. If some of that cannot be inspected, `OR_ITS_SOURCE` covers the source files instead.
 */
export const IN_DEPTH = ' in depth';
export const OR_ITS_SOURCE = ' or its source';

/** If a test runs a shell command that names script files, their digest stands under the command's path plus this. */
export const ITS_SCRIPT = "'s script";

/** Returns a pattern for dotted paths, in which `*` is any one name and `(a|b)` is either name. It also matches all paths below those. */
export const pathsLike = (...paths: readonly string[]): RegExp =>
  new RegExp(`^(?:${paths.join('|').replaceAll('.', '\\.').replaceAll('*', '[^.]+')})(?=\\.|$)`);
