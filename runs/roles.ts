/** Every role that can be tested. A new one is a folder in its extra, and a line in `role-named.ts` and in `role-rules.ts`. */

import type { Role } from '../conformance/harness/role.ts';
import { EFFECTS } from '../extras/effects/role.ts';
import { PARTY } from '../extras/own-models/party/conformance/role.ts';
import { ROLE_LOADERS } from './role-named.ts';

/** The role `effects` has no contract and no cases. Its program is only searched. */
export * from '../extras/effects/role.ts';
/** The role `party` gets its cases from the user's own model. */
export * from '../extras/own-models/party/conformance/role.ts';

export const ROLES: readonly Role[] = Object.values(ROLE_LOADERS).map((load) => load());

/** The JSON Schemas of the files that are targets, and of a party's wire and log, by role. */
export const ROLE_FILES: Readonly<Record<string, () => object>> = Object.fromEntries([
  [EFFECTS.name, EFFECTS.jsonSchema],
  [PARTY.name, PARTY.jsonSchema],
  ...ROLES.flatMap(({ name, file }) => (file?.jsonSchema === undefined ? [] : [[name, file.jsonSchema]])),
]);

/** The role that a command line means if it names none. */
export const DEFAULT_ROLE: Role = ROLE_LOADERS.sink();

export { roleNamed } from './role-named.ts';
