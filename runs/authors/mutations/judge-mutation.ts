/**
 * Judges one mutation for `finality mutate --simulate`. The registry says which kind of check must catch the mutation:
 * fixed test vectors, lint rules, or properties in seeded runs. This file hands the mutation to that kind of check.
 */

import { trusted } from '../../../model/input.ts';
import { type ExpectedVerdict, expectedVerdict } from '../../../model/registry/index.ts';
import type { RunJobs } from '../../../sims/run/campaign/jobs.ts';
import { CompositeSystem } from '../../../sims/systems/composite/system.ts';
import { systemOf } from '../../kinds/engines.ts';
import type { Examples } from './examples.ts';
import { measuredSteps } from './expectations.ts';
import { type DraftWith, mutantOf } from './mutants.ts';
import { bySimulator, type JudgedMutation, type MutantTest, type TableOptions } from './seeded-runs.ts';
import { byLint, byVectors } from './static-checks.ts';

export async function judgeMutation(
  runner: RunJobs,
  id: string,
  examples: Examples,
  options: TableOptions,
): Promise<JudgedMutation> {
  const expected = expectedVerdict(id);
  if (expected?.judgedBy === 'vectors') return { row: byVectors(expected), found: [] };
  if (expected?.judgedBy === 'lint') return { row: byLint(expected, examples.document), found: [] };
  const mutantTest =
    expected === undefined
      ? familyMutantTest(id, examples)
      : compositeMutantTest(expected, examples, options.draftWith);
  return bySimulator(runner, mutantTest, options);
}

function compositeMutantTest({ id, caughtBy }: ExpectedVerdict, { plan }: Examples, draftWith?: DraftWith): MutantTest {
  const { mutation, mutant, original } = mutantOf(id, draftWith);
  return { mutation, mutant: new CompositeSystem(mutant), original: new CompositeSystem(original), plan, caughtBy };
}

/** For a mutation of delegated tasks or sagas, the registry has a length only for the first expected property. */
function familyMutantTest(id: string, { families, plan: { seed } }: Examples): MutantTest {
  for (const { family, scenarios, actFor, hasComparableLengths } of families) {
    const mutation = family.mutations.find((each) => each.id === id);
    if (mutation === undefined) continue;
    const draft = trusted(family.parse(`${family.reference.name}+${id}`));
    const steps = hasComparableLengths ? measuredSteps(id) : null;
    return {
      mutation,
      mutant: systemOf(draft),
      original: systemOf(family.withoutMutation(draft)),
      plan: { act: actFor(mutation), scenarios, seed },
      caughtBy: mutation.caughtBy.map((by, index) => ({ by, steps: index === 0 ? steps : null })),
    };
  }
  throw new RangeError(`no machine reads ${id}`);
}
