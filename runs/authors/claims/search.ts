/** One search for violations of a few claims, whichever engine does it. */

import type { PropertyId } from '../../../properties/property.ts';
import { CHANGED, type SeparatingSchedule, type Side } from '../../../properties/results/result.ts';
import type { Slices } from '../../../sims/model-checker/slices.ts';
import type { ComparisonOptions, Pair } from '../comparison/options.ts';
import { type ComparedDraft, separatingSchedule } from '../comparison/separating-schedule.ts';
import { searchingDraft } from '../search/search.ts';
import { type NamedSetting, propertiesCheckedIn } from '../search/setting.ts';

export interface Violation {
  readonly steps: number;
  readonly run: SeparatingSchedule;
}

export interface Findings {
  readonly violations: readonly Violation[];
  readonly exercised: readonly string[];
  /** Why the search cannot pass the properties that it has not found violated. */
  readonly unfinished?: string | undefined;
}

export interface ClaimSearch {
  readonly name: string;
  checks(property: PropertyId): boolean;
  run(side: Side, properties: readonly PropertyId[]): Promise<Findings>;
}

export const TOO_MANY_STATES = 'it needs a higher --max-states';

/** Does the work in this thread, and lets it hear an interruption. */
export async function interruptibly<Result>(
  slices: Slices<Result, unknown>,
  { stop, pause }: Pick<ComparisonOptions, 'stop' | 'pause'>,
): Promise<Result> {
  let slice = slices.next();
  for (await pause?.(); slice.done !== true; await pause?.()) slice = slices.next(stop());
  return slice.value;
}

/** A search of the specialised checker. Monitors multiply its states, so it has only those that are asked for. */
export const specialisedSearch = (
  sides: Pair<ComparedDraft>,
  setting: NamedSetting,
  options: Pick<ComparisonOptions, 'mostStates' | 'stop' | 'pause' | 'onTables'>,
): ClaimSearch => ({
  name: setting.name,
  checks: (property) => propertiesCheckedIn(setting).some(({ id }) => id === property),
  async run(side, only) {
    const slices = searchingDraft(
      sides[side].draft,
      setting,
      { mostStates: options.mostStates, only, until: only },
      side === CHANGED ? options.onTables : undefined,
    );
    const { violations, exercised, upTo } = await interruptibly(slices, options);
    return {
      violations: violations.map((each) => ({
        steps: each.path.length,
        run: separatingSchedule(each, side, sides, setting),
      })),
      exercised,
      unfinished: upTo === null ? undefined : TOO_MANY_STATES,
    };
  },
});
