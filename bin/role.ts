/** The role that `finality test`, `doctor` and `init` are about: their first word, or `sink` if that names no role. */
import type { Bench } from '../conformance/role.ts';
import { BENCHES, benchNamed, DEFAULT_BENCH } from '../conformance/roles/index.ts';
import { Refused, USAGE } from './documents.ts';
import { note } from './io.ts';

export const ROLES = BENCHES.map(({ name }) => name).join(', ');

/** `what`: names of the other words, the last of which may be absent if `isLastOptional`. */
export function roleIn(
  words: readonly (string | undefined)[],
  what: readonly string[],
  isLastOptional = false,
): { readonly bench: Bench; readonly rest: readonly string[] } {
  const given = words.filter((word) => word !== undefined);
  const [first = '', ...others] = given;
  const named = others.length === 0 ? undefined : benchNamed(first);
  const rest = named === undefined ? given : others;
  if (rest.length > what.length) {
    note(`"${first}" is no role that can be tested; there is ${ROLES}`);
    throw new Refused(USAGE);
  }
  if (rest.length < what.length - (isLastOptional ? 1 : 0)) {
    note(`missing required argument '${what[rest.length]}' (add --help for usage and examples)`);
    throw new Refused(USAGE);
  }
  return { bench: named ?? DEFAULT_BENCH, rest };
}
