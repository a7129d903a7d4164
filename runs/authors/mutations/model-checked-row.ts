/**
 * Makes the matrix row of one mutation with the model checker. The mutant and the original draft are searched within
 * the same bounds. A property catches the mutation if it fails in the mutant, and holds or fails later in the original.
 *
 * A search by `steps` checks safety, and one by `closure` checks liveness. Its `upTo` is null if it is complete, and otherwise the depth that it has reached.
 */

import type { Draft } from '../../../model/composite/draft.ts';
import { expectedVerdict } from '../../../model/registry/index.ts';
import type { PropertyId } from '../../../properties/property.ts';
import { PROPERTIES, property } from '../../../properties/registry.ts';
import type { CatchingCheck, MatrixRow } from '../../../properties/results/matrix-result.ts';
import type { CompositeBounds } from '../../../sims/systems/composite/model-checked/bounds.ts';
import { boundsOfMutant, type ExploredMutant } from '../../../sims/systems/composite/model-checked/mutants.ts';
import { plainAct } from '../../../sims/systems/composite/model-checked/searchable.ts';
import { isRequired } from '../../../sims/systems/composite/required.ts';
import { sent } from '../../../sims/systems/composite/system.ts';
import type { JobRunner } from '../../workers/jobs.ts';
import type { SearchResult } from '../search/search.ts';
import type { Setting } from '../search/setting.ts';
import { whyRegistryDiffers } from './expectations.ts';
import { matrixRowWithDefaults } from './matrix-rows.ts';
import { type DraftWithSuffix, mutantOf } from './mutants.ts';

/** A search for liveness keeps its whole graph, at kilobytes for each state, so it has a lower limit. */
const MOST_GRAPH_STATES = 100_000;

/** These properties need a clock, so only `finality mutate --simulate` can check them. */
const TIMED_PROPERTIES: readonly string[] = ['TB', 'CLOSE'];

/** Makes each search only once, because many mutations share the same search of the original draft. */
export class SearchCache {
  private readonly known = new Map<string, Promise<SearchResult>>();
  private readonly runner: JobRunner;
  private readonly mostStates: number;

  constructor(runner: JobRunner, mostStates: number) {
    this.runner = runner;
    this.mostStates = mostStates;
  }

  search(draft: Draft, mutant: ExploredMutant, judgedBy: Setting['judgedBy']): Promise<SearchResult> {
    const { children = 2, optional = 0 } = mutant;
    const setting = { judgedBy, act: plainAct(children, optional), bounds: boundsOfMutant(mutant) };
    const key = JSON.stringify([draft.name, setting]);
    const mostStates = judgedBy === 'steps' ? this.mostStates : Math.min(this.mostStates, MOST_GRAPH_STATES);
    return this.known.getOrInsertComputed(key, () =>
      this.runner.do({ kind: 'scene', draft: sent(draft), setting, mostStates }),
    );
  }
}

export async function judgeMutationByModelChecker(
  cache: SearchCache,
  row: ExploredMutant,
  draftWith: DraftWithSuffix,
): Promise<MatrixRow> {
  // Some mutations cause a violation only with certain switches, which `under` sets as a suffix of the draft's name.
  const { id, under = '' } = row;
  const { mutation, mutant, original } = mutantOf(id, (more) => draftWith(`${under}${more}`));
  const rules = Object.keys(mutation.change) as (keyof Draft['rules'])[];
  const about = {
    mutation: id,
    title: mutation.title,
    clauses: mutation.clauses,
    rules,
    judgedBy: 'explorer',
  } as const;
  if (rules.every((rule) => mutant.rules[rule] === original.rules[rule])) {
    const ruleValues = rules.map((rule) => `${rule} is ${original.rules[rule]}`).join(', ');
    return matrixRowWithDefaults({
      ...about,
      outcome: 'equivalent',
      why: `the draft is no other with it: ${ruleValues}`,
    });
  }
  const checksLiveness = allowsLiveness(boundsOfMutant(row)) && isRequired(property('T2'), mutant);
  const kinds = checksLiveness ? (['steps', 'closure'] as const) : (['steps'] as const);
  const searches = await Promise.all(
    kinds.map(async (kind) => {
      const [ofMutant, ofOriginal] = await Promise.all([
        cache.search(mutant, row, kind),
        cache.search(original, row, kind),
      ]);
      return { kind, ofMutant, ofOriginal };
    }),
  );
  const claimed = PROPERTIES.filter((each) => isRequired(each, mutant)).map((each) => each.id);
  const falls = searches
    .flatMap(({ ofMutant, ofOriginal }) => brokenBy(ofMutant, ofOriginal))
    .filter(({ by }) => claimed.includes(by))
    .toSorted((a, b) => claimed.indexOf(a.by) - claimed.indexOf(b.by));
  const bounded = searches.flatMap(({ kind, ofMutant, ofOriginal }) => {
    const upTo = [ofMutant, ofOriginal].flatMap((result) => result.upTo ?? []);
    if (upTo.length === 0) return [];
    return [kind === 'steps' ? `every schedule of up to ${Math.min(...upTo)} steps` : 'Theorem 2 is not judged'];
  });
  // The registry's expectations are about the draft `reference` only.
  const missed = draftWith('').name === 'reference' ? missedOf(id, falls, checksLiveness) : [];
  const survives = falls.length === 0 || missed.some(({ reason }) => reason === null);
  return {
    ...about,
    states: searches.reduce((sum, { ofMutant }) => sum + ofMutant.states, 0),
    bounded: bounded.length === 0 ? null : bounded.join('; '),
    outcome: !survives ? 'killed' : bounded.length === 0 ? 'survived' : 'not judged',
    why: null,
    falls,
    missed,
  };
}

/**
 * Liveness is checked for one composite with one coordinator. It assumes that no legal stop forbids a child to post.
 */
function allowsLiveness({ composites, secondCoordinator, stops }: CompositeBounds): boolean {
  return composites === 1 && !secondCoordinator && stops === 0;
}

type PropertyViolation = CatchingCheck & { readonly by: PropertyId };

/**
 * Returns the violations that the original does not have, or has only in more steps. If the original's search has not
 * gone deep enough to tell, the mutation is not blamed.
 */
function brokenBy(ofMutant: SearchResult, ofOriginal: SearchResult): readonly PropertyViolation[] {
  return ofMutant.violations.flatMap(({ property: by, path }): readonly PropertyViolation[] => {
    // A violation of liveness has no length to compare, so it counts only if the original was seen to be live.
    if (by === 'T2')
      return ofOriginal.exercised.includes('T2') && ofOriginal.violations.length === 0 ? [{ by, steps: null }] : [];
    const known = ofOriginal.violations.find((each) => each.property === by)?.path.length ?? Number.POSITIVE_INFINITY;
    const isSeen = ofOriginal.upTo === null || path.length <= ofOriginal.upTo;
    return isSeen && path.length < known ? [{ by, steps: path.length }] : [];
  });
}

/** Returns the properties that should have caught the mutation according to the registry, and have not. */
function missedOf(id: string, falls: readonly CatchingCheck[], checksLiveness: boolean): MatrixRow['missed'] {
  const expected = expectedVerdict(id)?.caughtBy ?? [];
  return expected
    .filter(({ by }) => (by === 'T2' ? checksLiveness : !TIMED_PROPERTIES.includes(by)))
    .filter(({ by }) => !falls.some((fall) => fall.by === by))
    .map(({ by }) => ({ by, reason: whyRegistryDiffers(id, by) }));
}
