/**
 * Finds a role, such as `sink`, by its name. A test runner needs a role's cases synchronously, so `import()` cannot be used. The library's build treats these
 * imports like `import defer`: a role's modules run when the role is first asked for.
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
