/** The agent of examples/a2a with the mutants that `MUTANTS=A+B` names. They are in place before the first request is read. */

import { mutator } from '../../../../conformance/harness/mutant.ts';
import { agent } from '../../../../examples/a2a/agent/main.ts';
import { type Agent, type AgentMutant, MUTANTS } from './mutants.ts';

mutator<Agent, AgentMutant>(MUTANTS, (process.env.MUTANTS ?? '').split('+') as AgentMutant[])(agent);
