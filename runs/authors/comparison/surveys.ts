/**
 * A *survey* searches one draft for all its properties at once, in each setting of a comparison. Each search runs in a worker thread, as a job of the kind
 * `scene`.
 */

import type { ChangedTransition } from '../../../model/composite/changed-transitions.ts';
import type { PropertyId } from '../../../properties/property.ts';
import type { ComparedSide } from '../../../properties/results/result.ts';
import { mapConcurrently } from '../../../sims/run/campaign/concurrency.ts';
import type { DraftForThread } from '../../../sims/system.ts';
import type { JobRunner } from '../../workers/jobs.ts';
import { type ComparedViolation, TOO_MANY_STATES } from '../claims/search.ts';
import type { CheckFindings } from '../judge/plan.ts';
import type { SearchResult } from '../search/search.ts';
import { type NamedSetting, propertiesCheckedIn } from '../search/setting.ts';
import type { ComparisonOptions, Pair } from './options.ts';
import { type ComparedDraft, separatingSchedule } from './separating-schedule.ts';

export interface SurveyedSetting {
  readonly name: string;
  readonly states: number;
  /** Null if the search has ended. Otherwise it has seen every schedule of up to this many registry steps. */
  readonly upTo: number | null;
}

export interface SurveyFindings extends CheckFindings<ComparedViolation> {
  readonly settings: readonly SurveyedSetting[];
  /** For each property that `--max-states` has left open: the length up to which no schedule violates it. */
  readonly depths?: ReadonlyMap<string, number>;
}

export interface Survey {
  checks(property: string): boolean;
  /** `ended` has the names of the settings that need no further search. */
  run(side: ComparedSide, properties: readonly string[], ended: readonly string[]): Promise<SurveyFindings>;
}

export interface SpecialisedSurvey {
  readonly sides: Pair<ComparedDraft>;
  /** The draft in the form that a worker thread takes. */
  sent(side: ComparedSide): DraftForThread;
  readonly settings: readonly NamedSetting[];
  /** The transitions in which the drafts differ. Each result says whether its search has taken one of them. */
  readonly changes?: readonly ChangedTransition[];
  onResults?(side: ComparedSide, results: readonly SearchResult[]): void;
}

const isCheckedIn = (setting: NamedSetting, id: string): boolean =>
  propertiesCheckedIn(setting).some((each) => each.id === id);

export function specialisedSurvey(runner: JobRunner, survey: SpecialisedSurvey, options: ComparisonOptions): Survey {
  const { sides, settings: all, changes = [] } = survey;
  const { mostStates } = options;
  return {
    checks: (id) => all.some((setting) => isCheckedIn(setting, id)),
    async run(side, properties, ended) {
      const only = properties as readonly PropertyId[];
      const draft = survey.sent(side);
      const settings = all.filter((each) => !ended.includes(each.name) && only.some((id) => isCheckedIn(each, id)));
      // `skipsCovered` skips a state that is new to no single monitor, which changes no verdict and loses no shortest path.
      const searched = await mapConcurrently(settings, options, async (setting) => ({
        setting,
        result: await runner.do({ kind: 'scene', draft, setting, only, mostStates, changes, skipsCovered: true }),
      }));
      if (options.stop()) return { settings: [] };
      if (ended.length === 0)
        survey.onResults?.(
          side,
          searched.map(({ result }) => result),
        );
      const depths = depthsOfUnfinished(searched, only);
      return {
        counterexamples: only.flatMap((id) => shortestViolation(searched, id, side, sides) ?? []),
        exercised: searched.flatMap(({ result }) => result.exercised),
        gaps: new Map([...depths.keys()].map((id) => [id, TOO_MANY_STATES])),
        depths,
        settings: searched.map(({ setting: { name }, result: { states, upTo } }) => ({ name, states, upTo })),
      };
    },
  };
}

type Searched = readonly { readonly setting: NamedSetting; readonly result: SearchResult }[];

const depthsOfUnfinished = (searched: Searched, properties: readonly string[]): ReadonlyMap<string, number> =>
  new Map(
    properties.flatMap((id) => {
      const depths = searched.flatMap(({ setting, result }) => (isCheckedIn(setting, id) ? (result.upTo ?? []) : []));
      return depths.length === 0 ? [] : [[id, Math.min(...depths)] as const];
    }),
  );

/** The sort is stable, so of two equally short paths the one from the earlier setting wins. */
function shortestViolation(
  searched: Searched,
  property: string,
  side: ComparedSide,
  sides: Pair<ComparedDraft>,
): ComparedViolation | undefined {
  const [found] = searched
    .flatMap(({ setting, result }) =>
      result.violations.filter((each) => each.property === property).map((violation) => ({ setting, violation })),
    )
    .toSorted((a, b) => a.violation.path.length - b.violation.path.length);
  if (found === undefined) return undefined;
  const run = separatingSchedule(found.violation, side, sides, found.setting);
  return { property, steps: found.violation.path.length, run, isShortest: true };
}
