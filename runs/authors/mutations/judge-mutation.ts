/**
 * Judges one mutation for `finality mutate --simulate`. The registry says which kind of check must catch the mutation:
 * fixed test vectors, lint rules, or properties in seeded runs. This file hands the mutation to that kind of check.
 */

import { parsedValueOrThrow } from '../../../model/input.ts';
import { type ExpectedVerdict, expectedVerdict } from '../../../model/registry/index.ts';
import type { CampaignJobRunner } from '../../../sims/run/campaign/jobs.ts';
import { CompositeSystem } from '../../../sims/systems/composite/system.ts';
import { systemOf } from '../../kinds/engines.ts';
import type { Examples } from './examples.ts';
import { measuredSteps } from './expectations.ts';
import { type DraftWithSuffix, mutantOf } from './mutants.ts';
import { type JudgedMutation, judgeMutantInSeededRuns, type MutantRunOptions, type MutantTest } from './seeded-runs.ts';
import { judgeMutationByLint, judgeMutationByVectors } from './static-checks.ts';

export async function judgeMutation(
  runner: CampaignJobRunner,
  id: string,
  examples: Examples,
  options: MutantRunOptions,
): Promise<JudgedMutation> {
  const expected = expectedVerdict(id);
  if (expected?.judgedBy === 'vectors') return { row: judgeMutationByVectors(expected), found: [] };
  if (expected?.judgedBy === 'lint') return { row: judgeMutationByLint(expected, examples.document), found: [] };
  const mutantTest =
    expected === undefined
      ? familyMutantTest(id, examples)
      : compositeMutantTest(expected, examples, options.draftWith);
  return judgeMutantInSeededRuns(runner, mutantTest, options);
}

function compositeMutantTest(
  { id, caughtBy }: ExpectedVerdict,
  { plan }: Examples,
  draftWith?: DraftWithSuffix,
): MutantTest {
  const { mutation, mutant, original } = mutantOf(id, draftWith);
  return { mutation, mutant: new CompositeSystem(mutant), original: new CompositeSystem(original), plan, caughtBy };
}

/** For a mutation of delegated tasks or sagas, the registry has a length only for the first expected property. */
function familyMutantTest(id: string, { families, plan: { seed } }: Examples): MutantTest {
  for (const { family, scenarios, actFor, hasComparableLengths } of families) {
    const mutation = family.mutations.find((each) => each.id === id);
    if (mutation === undefined) continue;
    const draft = parsedValueOrThrow(family.parse(`${family.reference.name}+${id}`));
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
