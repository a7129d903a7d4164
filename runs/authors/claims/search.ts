/**
 * Defines `ClaimSearch`, one search for violations of a few claims by any engine, and turns a list of such searches into a check for the judge. A `side` is
 * the index of a draft in its pair: the baseline or the changed draft. An *exercised* property is one whose situation has come up.
 */

import type { TablesAfterRun } from '../../../model/composite/changed-transitions.ts';
import type { PropertyId } from '../../../properties/property.ts';
import type { ComparedSide, SeparatingSchedule } from '../../../properties/results/result.ts';
import type { ComparisonOptions, Pair } from '../comparison/options.ts';
import { type ComparedDraft, separatingSchedule } from '../comparison/separating-schedule.ts';
import {
  type CheckFindings,
  type PlannedCheck,
  runUnlessStopped,
  type StopAndProgressCallbacks,
} from '../judge/plan.ts';
import { searchingDraft } from '../search/search.ts';
import { type NamedSetting, propertiesCheckedIn } from '../search/setting.ts';

export interface ClaimViolation {
  readonly steps: number;
  readonly run: SeparatingSchedule;
  /** The other draft was given the same seeded run, and violates the property too. */
  readonly failsInBoth?: boolean;
}

export interface SearchFindings {
  readonly violations: readonly ClaimViolation[];
  readonly exercised: readonly string[];
  /** Why the search is incomplete, and so cannot pass the properties that it has not found violated. */
  readonly unfinished?: string | undefined;
  /** These properties may be violated, although no run shows it. They cannot pass, even if the search need not end. */
  readonly suspected?: readonly string[];
  /** The transition tables of the machines, which record the transitions that the search has taken. */
  readonly tables?: readonly TablesAfterRun[];
}

export const NOTHING_FOUND: SearchFindings = { violations: [], exercised: [] };

export interface ClaimSearch {
  readonly name: string;
  checks(property: PropertyId): boolean;
  /** Whether every run of this search is also a run of the other search. This search is then left out after the other one has ended. */
  isWithin?(other: ClaimSearch): boolean;
  run(side: ComparedSide, properties: readonly PropertyId[]): Promise<SearchFindings>;
}

export const TOO_MANY_STATES = 'it needs a higher --max-states';

/** Makes a search by the specialised model checker. Each monitor multiplies the states, so only the requested properties get one. */
export const specialisedSearch = (
  sides: Pair<ComparedDraft>,
  setting: NamedSetting,
  options: Pick<ComparisonOptions, 'mostStates' | 'stop' | 'pause'>,
): ClaimSearch => ({
  name: setting.name,
  checks: (property) => propertiesCheckedIn(setting).some(({ id }) => id === property),
  async run(side, only) {
    const tables: TablesAfterRun[] = [];
    const slices = searchingDraft(
      sides[side].draft,
      setting,
      { mostStates: options.mostStates, only, until: only },
      (each) => tables.push(each),
    );
    const { violations, exercised, upTo } = await runUnlessStopped(slices, options);
    return {
      violations: violations.map((each) => ({
        steps: each.path.length,
        run: separatingSchedule(each, side, sides, setting),
      })),
      exercised,
      tables,
      // `upTo` is null after a complete search, and otherwise the depth that the search has reached.
      unfinished: upTo === null ? undefined : TOO_MANY_STATES,
    };
  },
});

/** A counterexample of a comparison. */
export interface ComparedViolation extends Pick<ClaimViolation, 'failsInBoth'> {
  readonly property: string;
  /** A property that says that something can happen is violated without a run, and `why` then says how. */
  readonly steps: number | null;
  readonly run: SeparatingSchedule | undefined;
  readonly why?: string | undefined;
  /** No setting of the comparison has a shorter one. */
  readonly isShortest?: boolean;
  /** This search can look for the same in the other draft. */
  readonly search?: ClaimSearch;
}

/** In a comparison, the judge knows each of the two drafts by its side. */
export type ComparisonCheck = PlannedCheck<ComparedSide, ComparedViolation>;

/**
 * Combines some searches into one check for the judge. A property that one search breaks is left out of the later ones. `gaps` says why a property is not
 * settled.
 */
export function checkOfSearches(
  role: ComparisonCheck['role'],
  searches: readonly ClaimSearch[],
  onSearch?: (name: string) => void,
): Pick<ComparisonCheck, 'role' | 'run'> {
  async function run(
    side: ComparedSide,
    properties: readonly string[],
    { stop }: StopAndProgressCallbacks,
  ): Promise<CheckFindings<ComparedViolation>> {
    const counterexamples: ComparedViolation[] = [];
    const exercised: string[] = [];
    const tables: TablesAfterRun[] = [];
    const gaps = new Map<string, string>();
    const doubts = new Map<string, string>();
    const ended: ClaimSearch[] = [];
    const isOpen = (id: string): boolean => !counterexamples.some(({ property }) => property === id);
    for (const search of searches) {
      const asked = (properties as readonly PropertyId[]).filter((id) => search.checks(id) && isOpen(id));
      if (asked.length === 0 || stop() || ended.some((other) => search.isWithin?.(other))) continue;
      onSearch?.(search.name);
      const found = await search.run(side, asked);
      counterexamples.push(...found.violations.map((each) => ({ ...each, property: each.run.property, search })));
      exercised.push(...found.exercised);
      for (const id of found.suspected ?? [])
        doubts.set(id, `the search "${search.name}" violates it, but the run was not found: ${TOO_MANY_STATES}`);
      if (found.unfinished === undefined) ended.push(search);
      tables.push(...(found.tables ?? []));
      for (const id of found.unfinished === undefined ? [] : asked.filter(isOpen))
        if (!gaps.has(id)) gaps.set(id, `the search "${search.name}" did not end: ${found.unfinished}`);
    }
    return { counterexamples, exercised, tables, gaps, doubts };
  }
  return { role, run };
}
