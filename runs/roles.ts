/** Every role that can be tested. A new one is a folder in `conformance/`, and a line here and in `role-rules.ts`. */

import { AGENT } from '../conformance/agent/role.ts';
import { COORDINATOR } from '../conformance/coordinator/role.ts';
import { DELEGATOR } from '../conformance/delegator/role.ts';
import { LOG } from '../conformance/log/role.ts';
import { PARTY } from '../conformance/party/role.ts';
import { SAGA } from '../conformance/saga/role.ts';
import { HOOKS, SINK } from '../conformance/sink/role.ts';
import { SYSTEM } from '../conformance/system/role.ts';
import { EFFECTS } from '../effects/role.ts';
import type { Role } from '../harness/role.ts';

/** A role of the user's own system: its cases come from that model. */
export * from '../conformance/party/role.ts';
/** A program without a contract: it is searched, and has no cases. */
export * from '../effects/role.ts';

export const ROLES: readonly Role[] = [SINK, LOG, SAGA, DELEGATOR, AGENT, COORDINATOR, SYSTEM, HOOKS];

/** The JSON Schemas of the files that are targets, and of a party's wire and log, by role. */
export const ROLE_FILES: Readonly<Record<string, () => object>> = Object.fromEntries([
  [EFFECTS.name, EFFECTS.jsonSchema],
  [`${EFFECTS.name}-3`, EFFECTS.systemJsonSchema],
  [PARTY.name, PARTY.jsonSchema],
  ...ROLES.flatMap(({ name, file }) => (file?.jsonSchema === undefined ? [] : [[name, file.jsonSchema]])),
]);

/** The role that a command line means if it names none. */
export const DEFAULT_ROLE: Role = SINK;

export const roleNamed = (name: string): Role | undefined => ROLES.find((each) => each.name === name);
