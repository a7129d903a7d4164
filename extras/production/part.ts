/** Adds the roles `log`, `coordinator` and `system`, and `finality sidecar`. */

import type { Part } from '../../bin/part.ts';
import * as coordinatorContract from './conformance/coordinator/contract.ts';
import * as coordinator from './conformance/coordinator/role.ts';
import * as logRules from './conformance/log/contract/rules.ts';
import * as log from './conformance/log/role.ts';
import * as system from './conformance/system/role.ts';
import * as systemRules from './conformance/system/rules.ts';

export const PRODUCTION_PART: Part = {
  name: 'production',
  roles: () => [
    { name: 'log', load: () => log.LOG },
    { name: 'coordinator', load: () => coordinator.COORDINATOR },
    { name: 'system', load: () => system.SYSTEM },
  ],
  rules: () => [
    { role: 'log', rules: logRules.LOG_RULES },
    { role: 'coordinator', rules: coordinatorContract.COORDINATOR_RULES },
    { role: 'system', rules: systemRules.SYSTEM_RULES },
  ],
  commands: () => [
    {
      name: 'sidecar',
      description: 'run your hooks as a whole sink, in production or under test',
      load: async () => (await import('./commands/sidecar.ts')).sidecarCommand(),
    },
  ],
};
