/** Resolves the target `builtin:reference` to the reference orchestrator. Mutants follow after a plus, as in `reference+trustsHolds`. */

import { mutantRows, mutator, withMutants } from '../../../conformance/harness/mutant.ts';
import type { CreateTarget } from '../../../conformance/harness/process/targets/in-process.ts';
import { type Parsed, refused } from '../../../model/input.ts';
import { MUTANTS } from './mutants/orchestrator.ts';
import { OrchestratorJournal } from './reference/journal.ts';
import { Orchestrator } from './reference/reference-orchestrator.ts';

export type SagaMutant = keyof typeof MUTANTS;
export const SAGA_MUTANTS = mutantRows('reference+', MUTANTS);

export function builtinOrchestrator(name: string): Parsed<CreateTarget> {
  const [base, ...typed] = name.split('+');
  if (base !== 'reference') return refused('', `there is no built-in orchestrator "${base}"`, 'use builtin:reference');
  return withMutants(MUTANTS, typed, 'the built-in orchestrator', (...names): CreateTarget => {
    const mutate = mutator<Orchestrator, SagaMutant>(MUTANTS, names);
    return async ({ dataDir }) => mutate(new Orchestrator(new OrchestratorJournal(dataDir)));
  });
}
