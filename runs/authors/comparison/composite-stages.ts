/**
 * The stages of a comparison for two drafts of the commit protocol. The specialised engines do the work, unless a draft
 * needs the generic engine. The generic engine also checks any properties that a draft file defines itself.
 */

import { changedTransitions, idleText } from '../../../model/composite/changed-transitions.ts';
import type { Draft } from '../../../model/composite/draft.ts';
import { MACHINES, machineOf } from '../../../model/composite/machines.ts';
import { MachineTable } from '../../../model/machine/table.ts';
import { BASELINE, CHANGED, type ComparisonResult } from '../../../properties/results/result.ts';
import { CompositeSystem, sent } from '../../../sims/systems/composite/system.ts';
import type { JobRunner } from '../../workers/jobs.ts';
import { answerClaims } from '../claims/claims.ts';
import { compositeClaimPlan, preventsEveryCommit, provableIn, refutationsOf } from '../claims/composite-claims.ts';
import { withClaims } from '../claims/merging.ts';
import { type Rereading, repairsAnswer } from '../claims/repairs.ts';
import { ComparedRuns } from './compared-runs.ts';
import { compareSearches, searchBoth } from './compared-searches.ts';
import type { Stages } from './comparison.ts';
import { compositeSettings, needsGenericEngine } from './composite-settings.ts';
import { type CompositeOptions, genericIn } from './generic-comparison.ts';
import type { ComparisonOptions, Pair } from './options.ts';

const ALL_PROPERTIES = false;
const ONLY_OWN_PROPERTIES = true;

/** Without `rereading`, the stage `repairs` is skipped. */
export function compositeStages(
  runner: JobRunner,
  drafts: Pair<Draft>,
  options: CompositeOptions,
  rereading?: Rereading,
): Stages {
  const [baseline, changed] = drafts;
  const seededRuns = new ComparedRuns(runner, drafts, options);
  const isGeneric = needsGenericEngine(drafts);
  return {
    about: { drafts: [baseline.name, changed.name], children: options.children },
    preventsEveryCommit: () => preventsEveryCommit(drafts, options),
    written: isGeneric ? genericIn(options).written(changed) : undefined,
    claims: (written) => answerClaims(compositeClaimPlan(drafts, seededRuns, options), options, written),
    repairs: async (claims) => rereading && repairsAnswer(changed, claims, rereading, options),
    async properties(claims) {
      if (isGeneric) return genericIn(options).allProperties(drafts, options, ALL_PROPERTIES);
      const searched = await compareBySpecialisedChecker(runner, drafts, options);
      const withSeededRuns = searched && (await seededRuns.addedTo(withClaims(searched, claims)));
      return withSeededRuns && withOwnProperties(withSeededRuns, drafts, options);
    },
    provables: [provableIn(baseline, options), provableIn(changed, options)],
    refutations: () => refutationsOf(drafts, options),
  };
}

async function compareBySpecialisedChecker(
  runner: JobRunner,
  [baseline, changed]: Pair<Draft>,
  options: ComparisonOptions,
): Promise<ComparisonResult | undefined> {
  const drafts = [withCompleteTables(baseline), withCompleteTables(changed)] as const;
  const changes = changedTransitions(changed, baseline);
  const settings = compositeSettings(drafts, options);
  const forWorkers = [sent(drafts[BASELINE]), sent(drafts[CHANGED])] as const;
  const results = await searchBoth(runner, forWorkers, settings, { ...options, changes });
  if (results === undefined) return undefined;
  // The judge has tracked the transitions of a draft file, also through the proofs.
  const isChangeUnused =
    changed.written === undefined && changes.length > 0 && !results.some((pair) => pair[CHANGED].hasReachedChange);
  if (isChangeUnused) options.idle?.(idleText(changed, baseline, changes));
  const systems = [new CompositeSystem(drafts[BASELINE]), new CompositeSystem(drafts[CHANGED])] as const;
  return { ...compareSearches(systems, settings, results), children: options.children };
}

/**
 * Computes every transition of the draft's machines in advance, so that the searches need not each do so. The tables go
 * into `written`, where a draft keeps the machines of its file.
 */
function withCompleteTables(draft: Draft): Draft {
  const machines = Object.fromEntries(
    MACHINES.map((kind) => [kind, new MachineTable(machineOf(draft, kind)).closed()] as const),
  );
  return { ...draft, written: { from: draft.name, rules: [], ...draft.written, machines } };
}

/** `open` holds the functions of a draft file, which only the generic engine can run. Here they are its properties. */
const hasOwnProperties = (draft: Draft): boolean => draft.open !== undefined;

async function withOwnProperties(
  builtIn: ComparisonResult,
  drafts: Pair<Draft>,
  options: CompositeOptions,
): Promise<ComparisonResult | undefined> {
  if (!drafts.some(hasOwnProperties)) return builtIn;
  const own = await genericIn(options).allProperties(drafts, options, ONLY_OWN_PROPERTIES);
  return (
    own && {
      ...builtIn,
      settings: [...builtIn.settings, ...own.settings],
      properties: [...builtIn.properties, ...own.properties],
      schedules: [...builtIn.schedules, ...own.schedules],
    }
  );
}
