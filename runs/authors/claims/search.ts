/** One search for violations of a few claims, whichever engine does it. */
import type { PropertyId } from '../../../properties/property.ts';
import type { SeparatingSchedule } from '../../../properties/results/result.ts';
import type { Slices } from '../../../sims/model-checker/slices.ts';
import {
  type Compared,
  type ComparisonOptions,
  type NamedSetting,
  type Pair,
  tellingSchedule,
} from '../compared-scenes.ts';
import { exploringScene, judgedIn } from '../scenes.ts';

export const BASELINE = 0;
export const CHANGED = 1;
export type Side = typeof BASELINE | typeof CHANGED;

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
  sides: Pair<Compared>,
  setting: NamedSetting,
  options: Pick<ComparisonOptions, 'mostStates' | 'stop' | 'pause' | 'onTables'>,
): ClaimSearch => ({
  name: setting.name,
  checks: (property) => judgedIn(setting).some(({ id }) => id === property),
  async run(side, only) {
    const slices = exploringScene(
      sides[side].draft,
      setting,
      { mostStates: options.mostStates, only, until: only },
      side === CHANGED ? options.onTables : undefined,
    );
    const { fallen, exercised, upTo } = await interruptibly(slices, options);
    return {
      violations: fallen.map((each) => ({ steps: each.way.length, run: tellingSchedule(each, side, sides, setting) })),
      exercised,
      unfinished: upTo === null ? undefined : TOO_MANY_STATES,
    };
  },
});
