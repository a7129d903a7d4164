/**
 * Searches both drafts in the same settings, and compares the results property by property. A property gets a verdict
 * for each draft. If the verdicts differ, it also gets the shortest schedule that shows the difference.
 */

import type { Property, PropertyId } from '../../../properties/property.ts';
import {
  BASELINE,
  CHANGED,
  type ComparedProperty,
  type ComparedVerdict,
  type ComparisonResult,
  type SeparatingSchedule,
  type Side,
} from '../../../properties/results/result.ts';
import { type Concurrency, mapConcurrently } from '../../../sims/run/campaign/concurrency.ts';
import type { SentDraft } from '../../../sims/system.ts';
import type { JobRunner } from '../../workers/jobs.ts';
import type { DraftSearchOptions, SearchResult, ViolatingPath } from '../search/search.ts';
import { type NamedSetting, propertiesCheckedIn } from '../search/setting.ts';
import type { Pair } from './options.ts';
import { type ComparedDraft, separatingSchedule } from './separating-schedule.ts';

/**
 * Returns one pair of results for each setting, or undefined if the comparison was stopped. The option `changes` has
 * the transitions in which the drafts differ, and each result says whether its search has taken one of them.
 */
export async function searchBoth(
  runner: JobRunner,
  drafts: Pair<SentDraft>,
  settings: readonly NamedSetting[],
  options: DraftSearchOptions & Concurrency,
): Promise<readonly Pair<SearchResult>[] | undefined> {
  const { mostStates, changes = [] } = options;
  const jobs = settings.flatMap((setting) => drafts.map((draft) => ({ draft, setting })));
  // A worker does a job of the kind `scene` by calling `searchDraft`. `skipsCovered` skips a state that is new to no
  // single monitor, which changes no verdict and loses no shortest path.
  const results = await mapConcurrently(jobs, options, (job) =>
    runner.do({ kind: 'scene', ...job, mostStates, changes, skipsCovered: true }),
  );
  if (options.stop()) return undefined;
  const resultOf = (index: number, side: Side) => results[index * drafts.length + side] as SearchResult;
  return settings.map((_, index) => [resultOf(index, BASELINE), resultOf(index, CHANGED)]);
}

interface SearchedSetting {
  readonly setting: NamedSetting;
  readonly results: Pair<SearchResult>;
}

/** `results` is what `searchBoth` has returned for these settings. */
export function compareSearches(
  sides: Pair<ComparedDraft>,
  settings: readonly NamedSetting[],
  results: readonly Pair<SearchResult>[],
): Omit<ComparisonResult, 'children'> {
  const searched = settings.map((setting, index) => ({ setting, results: results[index] as Pair<SearchResult> }));
  const compared = sides[BASELINE].properties.flatMap((property) => {
    const checking = searched.filter(({ setting }) => propertiesCheckedIn(setting).includes(property));
    return checking.length === 0 ? [] : [compareProperty(property, sides, checking)];
  });
  return {
    drafts: [sides[BASELINE].draft.name, sides[CHANGED].draft.name],
    settings: searched.map(({ setting: { name }, results: [baseline, changed] }) => ({
      name,
      states: [baseline.states, changed.states],
      upTo: [baseline.upTo, changed.upTo],
    })),
    properties: compared.map(({ row }) => row),
    schedules: compared.flatMap(({ schedule }) => schedule ?? []),
  };
}

function compareProperty(
  property: Property,
  sides: Pair<ComparedDraft>,
  searched: readonly SearchedSetting[],
): { readonly row: ComparedProperty; readonly schedule: SeparatingSchedule | undefined } {
  const verdictIn = (side: Side) => verdictOf(property.id, sides[side].isRequired(property), searched, side);
  const verdicts = [verdictIn(BASELINE), verdictIn(CHANGED)] as const;
  const change = changeOf(...verdicts);
  const worseSide = change === 'broken' || change === 'sooner' ? CHANGED : BASELINE;
  const found = change === 'same' ? undefined : shortestViolation(property.id, searched, worseSide);
  return {
    row: { property: property.id, verdicts, change },
    schedule: found && separatingSchedule(found.violation, worseSide, sides, found.setting),
  };
}

function verdictOf(
  id: PropertyId,
  claimed: boolean,
  searched: readonly SearchedSetting[],
  side: Side,
): ComparedVerdict {
  const found = shortestViolation(id, searched, side);
  if (found !== undefined)
    return { verdict: 'violated', claimed, steps: found.violation.path.length, upTo: null, runs: null };
  const isExercised = searched.some(({ results }) => results[side].exercised.includes(id));
  const depthsOfUnfinished = searched.flatMap(({ results }) => results[side].upTo ?? []);
  if (depthsOfUnfinished.length === 0)
    return { verdict: isExercised ? 'held' : 'not exercised', claimed, steps: null, upTo: null, runs: null };
  return { verdict: 'not judged', claimed, steps: null, upTo: Math.min(...depthsOfUnfinished), runs: null };
}

/** The sort is stable, so of two equally short paths the one from the earlier setting wins. */
function shortestViolation(
  id: PropertyId,
  searched: readonly SearchedSetting[],
  side: Side,
): { readonly setting: NamedSetting; readonly violation: ViolatingPath } | undefined {
  const all = searched.flatMap(({ setting, results }) =>
    results[side].violations.filter((each) => each.property === id).map((violation) => ({ setting, violation })),
  );
  return all.toSorted((a, b) => a.violation.path.length - b.violation.path.length)[0];
}

/** `steps` is the length of a draft's shortest counterexample, or null if it has none. */
export function changeOf(baseline: ComparedVerdict, changed: ComparedVerdict): ComparedProperty['change'] {
  if (baseline.steps === changed.steps) return 'same';
  if (baseline.steps === null) return 'broken';
  if (changed.steps === null) return 'repaired';
  return changed.steps < baseline.steps ? 'sooner' : 'later';
}
