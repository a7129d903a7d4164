/** An A2A agent under test. */
import { refused } from '../../../model/input.ts';
import { AGENT_RULES } from '../../contract/compensation-rules.ts';
import type { Role } from '../../role.ts';
import { agentTarget } from './agent-target.ts';
import { CASES, SUITE_VERSION } from './cases/index.ts';
import { agentCheckup } from './doctor.ts';
import { EFFECTS_PROBE } from './effects-probe.ts';
import { AgentSubject } from './subject.ts';

export const AGENT: Role = {
  name: 'agent',
  suite: SUITE_VERSION,
  cases: CASES,
  requirements: { id: 'a2a-compensation-gate/1' },
  rules: AGENT_RULES,
  published: { methods: {}, probe: EFFECTS_PROBE },
  factory: 'createAgent',
  own: agentTarget,
  builtin: (name) => refused('', `there is no built-in agent "${name}"`, 'there is reference'),
  subject: () => new AgentSubject(),
  checkup: agentCheckup,
  starters: {},
};
