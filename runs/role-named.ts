/**
 * The roles that have a contract. A test runner needs the cases of one at once, so `import()` is no way to load it. Instead, the build
 * of the library treats these imports as `import defer` will: a role's modules run when it is first asked for.
 */

import type { Role } from '../conformance/harness/role.ts';
import * as hooks from '../conformance/hooks/role.ts';
import * as sink from '../conformance/sink/role.ts';
import * as agent from '../extras/a2a/agent/role.ts';
import * as delegator from '../extras/a2a/delegator/role.ts';
import * as coordinator from '../extras/production/conformance/coordinator/role.ts';
import * as log from '../extras/production/conformance/log/role.ts';
import * as system from '../extras/production/conformance/system/role.ts';
import * as saga from '../extras/sagas/conformance/role.ts';

export type RoleName = 'sink' | 'log' | 'saga' | 'delegator' | 'agent' | 'coordinator' | 'system' | 'hooks';

export const ROLE_LOADERS: Readonly<Record<RoleName, () => Role>> = {
  sink: () => sink.SINK,
  log: () => log.LOG,
  saga: () => saga.SAGA,
  delegator: () => delegator.DELEGATOR,
  agent: () => agent.AGENT,
  coordinator: () => coordinator.COORDINATOR,
  system: () => system.SYSTEM,
  hooks: () => hooks.HOOKS,
};

export const roleNamed = (name: string): Role | undefined =>
  Object.hasOwn(ROLE_LOADERS, name) ? ROLE_LOADERS[name as RoleName]() : undefined;
