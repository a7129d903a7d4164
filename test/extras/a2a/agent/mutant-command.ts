import { existsSync } from 'node:fs';
import { bundle } from '../../../examples/a2a/agent-process.ts';
import type { AgentMutant } from './mutants.ts';

let program = '';

/** A command that takes the arguments of the example agent. One bundle serves all mutants. */
export function mutantCommand(names: readonly AgentMutant[]): string {
  if (!existsSync(program)) program = bundle('test/extras/a2a/agent/mutant-process.ts', 'agent-mutants');
  return `env MUTANTS=${names.join('+')} '${process.execPath}' '${program}'`;
}
