/**
 * Lists the roles that have a contract and fixed cases, such as `sink`. A test runner needs a role's cases synchronously, so `import()` cannot be used. The
 * build treats this file's namespace imports like `import defer`: a role's modules run when the role is first asked for.
 */

import type { Role } from '../conformance/harness/role.ts';
import * as hooks from '../conformance/hooks/role.ts';
import * as sink from '../conformance/sink/role.ts';
import { addedByParts } from './parts.ts';
import { ROLE_ORDER, type RoleName } from './role-names.ts';

export interface ListedRole {
  readonly name: RoleName;
  readonly load: () => Role;
}

const CORE_ROLES: readonly ListedRole[] = [
  { name: 'sink', load: () => sink.SINK },
  { name: 'hooks', load: () => hooks.HOOKS },
];

const listedRoles = (): readonly ListedRole[] =>
  [...CORE_ROLES, ...addedByParts<ListedRole>('roles')].sort(
    (a, b) => ROLE_ORDER.indexOf(a.name) - ROLE_ORDER.indexOf(b.name),
  );

export const roleNames = (): readonly RoleName[] => listedRoles().map(({ name }) => name);

export const allRoles = (): readonly Role[] => listedRoles().map(({ load }) => load());

export const roleNamed = (name: string): Role | undefined =>
  listedRoles()
    .find((each) => each.name === name)
    ?.load();

/** The role that a command line means if it names none. */
export const defaultRole = (): Role => sink.SINK;
