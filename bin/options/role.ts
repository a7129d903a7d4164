/** Finds the role among the arguments of a command such as `finality doctor` or `init`. It is the first word, or `sink` if that word names no role. */
import type { Role } from '../../conformance/harness/role.ts';
import { usageError } from '../../runs/input-error.ts';
import { roleNamesText } from '../../runs/library/target.ts';
import { defaultRole, roleNamed } from '../../runs/roles.ts';

/** `what` has the names of the other arguments, for errors. The last one may be absent if `isLastOptional` is true. */
export function splitOffRole(
  words: readonly (string | undefined)[],
  what: readonly string[],
  isLastOptional = false,
): { readonly role: Role; readonly rest: readonly string[] } {
  const given = words.filter((word) => word !== undefined);
  const [first = '', ...others] = given;
  const named = roleNamed(first);
  const rest = named === undefined ? given : others;
  if (rest.length > what.length)
    throw usageError(`"${first}" is no role that can be tested; there is ${roleNamesText()}`);
  if (rest.length < what.length - (isLastOptional ? 1 : 0))
    throw usageError(`missing required argument '${what[rest.length]}' (add --help for usage and examples)`);
  return { role: named ?? defaultRole(), rest };
}
