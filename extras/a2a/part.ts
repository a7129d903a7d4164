/** Adds the roles `delegator` and `agent`. */

import type { Part } from '../../bin/part.ts';
import * as agent from './agent/role.ts';
import * as agentRules from './compensation-rules.ts';
import * as delegatorRules from './delegator/contract/rules.ts';
import * as delegator from './delegator/role.ts';

export const A2A_PART: Part = {
  name: 'a2a',
  roles: () => [
    { name: 'delegator', load: () => delegator.DELEGATOR },
    { name: 'agent', load: () => agent.AGENT },
  ],
  rules: () => [
    { role: 'delegator', rules: delegatorRules.DELEGATOR_RULES },
    { role: 'agent', rules: agentRules.AGENT_RULES },
  ],
};
