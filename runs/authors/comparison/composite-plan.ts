/**
 * Plans a comparison of two drafts of the commit protocol. The fast, specialised engines run machines as transition tables. A draft that adds roles needs the
 * slower generic engine, which also checks the properties that a draft file defines itself (`own`).
 */

import { changedTransitions, unexercisedChangeText } from '../../../model/composite/changed-transitions.ts';
import type { Draft } from '../../../model/composite/draft.ts';
import { MACHINE_KINDS, machineOf } from '../../../model/composite/machines.ts';
import { MachineTable } from '../../../model/machine/table.ts';
import type { PropertyId } from '../../../properties/property.ts';
import { PROPERTIES, property } from '../../../properties/registry.ts';
import { BASELINE, CHANGED, type ComparedSide } from '../../../properties/results/result.ts';
import { isRequired } from '../../../sims/systems/composite/required.ts';
import { CompositeSystem, sent } from '../../../sims/systems/composite/system.ts';
import type { JobRunner } from '../../workers/jobs.ts';
import {
  compositeClaimPlan,
  preventsEveryCommit,
  proverInputOf,
  searchesWithoutProof,
} from '../claims/composite-claims.ts';
import { type DraftReloader, repairsAnswer } from '../claims/repairs.ts';
import { SeededRunsOfBothDrafts } from './compared-runs.ts';
import type { ComparisonPlan } from './comparison.ts';
import type { CompositeOptions } from './composite-options.ts';
import { compositeSettings, needsGenericEngine } from './composite-settings.ts';
import { genericSurvey } from './generic/survey.ts';
import { writtenHandlersOf } from './generic/written-handlers.ts';
import type { PropertyPlan } from './judgment.ts';
import type { ComparisonOptions, Pair } from './options.ts';
import { type Survey, specialisedSurvey } from './surveys.ts';

/**
 * `rereading` loads the changed draft with other switches. Without it, the plan does not ask whether the change depends on our repairs of the specification.
 */
export function compositePlan(
  runner: JobRunner,
  drafts: Pair<Draft>,
  options: CompositeOptions,
  rereading?: DraftReloader,
): ComparisonPlan {
  const [baseline, changed] = drafts;
  const seededRuns = new SeededRunsOfBothDrafts(runner, drafts, options);
  return {
    about: { drafts: [baseline.name, changed.name], children: options.children },
    preventsEveryCommit: () => preventsEveryCommit(drafts, options),
    written: needsGenericEngine(drafts) ? writtenHandlersOf(changed) : undefined,
    claims: compositeClaimPlan(drafts, seededRuns, options),
    repairs: async (claims, neverTaken) => rereading && repairsAnswer(changed, claims, neverTaken, rereading, options),
    properties: propertyPlan(runner, drafts, seededRuns, options),
  };
}

/** `open` holds the functions of a draft file, which only the generic engine can run. */
export const ownPropertiesOf = (drafts: Pair<Draft>): readonly string[] => [
  ...new Set(drafts.flatMap(({ open }) => Object.keys(open?.properties ?? {}))),
];

function propertyPlan(
  runner: JobRunner,
  drafts: Pair<Draft>,
  seededRuns: SeededRunsOfBothDrafts,
  options: CompositeOptions,
): PropertyPlan {
  const own = ownPropertiesOf(drafts);
  const isGeneric = needsGenericEngine(drafts);
  const onlyOwn = !isGeneric;
  const generic = isGeneric || own.length > 0 ? genericSurvey(drafts, options, onlyOwn) : undefined;
  const genericFor = (id: string) => (isGeneric || own.includes(id) ? generic : undefined);
  return {
    properties: [...PROPERTIES.map(({ id }) => id), ...own],
    own,
    isClaimed: (side, id) =>
      genericFor(id)?.isClaimed(side, id) ?? isRequired(property(id as PropertyId), drafts[side]),
    whyUnjudged: (side, id) => genericFor(id)?.whyUnjudged(side, id),
    surveys: [...(isGeneric ? [] : [surveyOfTables(runner, drafts, options)]), ...(generic ? [generic] : [])],
    seededRuns,
    provableOf: (side) => proverInputOf(drafts[side], options),
    ...searchesWithoutProof(drafts, options),
  };
}

function surveyOfTables(runner: JobRunner, drafts: Pair<Draft>, options: ComparisonOptions): Survey {
  const [baseline, changed] = drafts;
  // The judge tracks the transitions of a draft file, also through the proofs.
  const changes = changed.written === undefined ? changedTransitions(changed, baseline) : [];
  return specialisedSurvey(
    runner,
    {
      sides: [new CompositeSystem(drafts[BASELINE]), new CompositeSystem(drafts[CHANGED])],
      sent: (side: ComparedSide) => sent(withCompleteTables(drafts[side])),
      settings: compositeSettings(drafts, options),
      changes,
      onResults(side, results) {
        if (side === CHANGED && changes.length > 0 && !results.some(({ hasReachedChange }) => hasReachedChange))
          options.idle?.(unexercisedChangeText(changed, baseline, changes));
      },
    },
    options,
  );
}

/**
 * Computes every transition of the draft's machines in advance (`toCompleteTable`), so that the searches need not each do so. The tables go
 * into `written`, where a draft keeps the machines of its file.
 */
function withCompleteTables(draft: Draft): Draft {
  const machines = Object.fromEntries(
    MACHINE_KINDS.map((kind) => [kind, new MachineTable(machineOf(draft, kind)).toCompleteTable()] as const),
  );
  return { ...draft, written: { from: draft.name, rules: [], ...draft.written, machines } };
}
