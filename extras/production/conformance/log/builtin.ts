/**
 * Builds the in-process target for a name such as `builtin:reference+amnesia`: the reference log with the named mutants applied. A mutant's name alone stands
 * for `reference+NAME`. `withMutants` checks the names, and `LOG_MUTANTS` lists them for the user.
 */

import { mutantRows, mutator, withMutants } from '../../../../conformance/harness/mutant.ts';
import type { CreateTarget } from '../../../../conformance/harness/process/targets/in-process.ts';
import type { Parsed } from '../../../../model/input.ts';
import { MUTANTS } from './mutants/log.ts';
import { ReferenceLog } from './reference/reference-log.ts';

export type LogMutant = keyof typeof MUTANTS;
export const LOG_MUTANTS = mutantRows('', MUTANTS);

export function builtinLog(name: string): Parsed<CreateTarget> {
  const typed = name.split('+').filter((each) => each !== 'reference');
  return withMutants(MUTANTS, typed, 'the built-in log, builtin:reference,', (...names): CreateTarget => {
    const mutate = mutator<ReferenceLog, LogMutant>(MUTANTS, names);
    return (host) => mutate(new ReferenceLog(host));
  });
}
