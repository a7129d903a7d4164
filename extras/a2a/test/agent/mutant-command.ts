import { existsSync } from 'node:fs';
import { bundle } from '../examples/agent-process.ts';
import type { AgentMutant } from './mutants.ts';

let program = '';

/** A command that takes the arguments of the example agent. One bundle serves all mutants. */
export function mutantCommand(names: readonly AgentMutant[]): string {
  if (!existsSync(program)) program = bundle('extras/a2a/test/agent/mutant-process.ts', 'agent-mutants');
  return `env MUTANTS=${names.join('+')} '${process.execPath}' '${program}'`;
}
