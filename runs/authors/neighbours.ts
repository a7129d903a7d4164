/**
 * Tests the readings that `published` prints and that a machine follows, alone and in pairs, for violations that need
 * both. Two readings may be harmless alone and wrong together, which a table of single rules cannot show.
 */

import {
  PUBLISHED_SWITCHES,
  REFERENCE_SWITCHES,
  SWITCH_NAMES,
  SWITCHES,
  type SwitchName,
} from '../../model/composite/switches.ts';
import type { NeighboursResult } from '../../properties/results/findings.ts';
import { scheduleLines } from '../../sims/model-checker/counterexamples/failure.ts';
import { boundOptions } from '../../sims/systems/composite/model-checked/allow-option.ts';
import { type CompositeBounds, FAULT_FREE, namedBounds } from '../../sims/systems/composite/model-checked/bounds.ts';
import { plainAct } from '../../sims/systems/composite/model-checked/searchable.ts';
import type { SearchJob } from '../workers/jobs.ts';
import type { SearchResult } from './search/search.ts';

/** Per pair some thousand states, those with the fewest registry steps first. */
const WITHIN: readonly { readonly bounds: CompositeBounds; readonly mostStates: number }[] = [
  { bounds: { ...FAULT_FREE, lostReplies: 'of writes', coordinatorCrashes: 1 }, mostStates: 20_000 },
  { bounds: { ...FAULT_FREE, stops: 1 }, mostStates: 20_000 },
  { bounds: { ...FAULT_FREE, revocations: 1, logAccess: 'split' }, mostStates: 4_000 },
];

/** Single readings are searched completely; otherwise a violation could not be attributed to the pair. */
const ALONE = 500_000;

const MACHINES: readonly string[] = ['child', 'coordinator', 'log', 'operator'];
/** These switches only change names of outcomes, not schedules. */
const NAMES: readonly SwitchName[] = ['quorum_outcome', 'abort_by_child_code'];

const READINGS: readonly string[] = SWITCH_NAMES.filter(
  (name) =>
    PUBLISHED_SWITCHES[name] !== REFERENCE_SWITCHES[name] &&
    MACHINES.includes(SWITCHES[name].readBy) &&
    !NAMES.includes(name),
).map((name) => `${name}=${PUBLISHED_SWITCHES[name]}`);

const SETS: readonly (readonly string[])[] = [
  ...READINGS.map((reading) => [reading]),
  ...READINGS.flatMap((first, index) => READINGS.slice(index + 1).map((second) => [first, second])),
];

const draftOf = (readings: readonly string[]): string => ['reference', ...readings].join('+');

/** In the order that `togetherOnly` expects. */
export const NEIGHBOUR_JOBS: readonly SearchJob[] = SETS.flatMap((readings) =>
  WITHIN.map(({ bounds, mostStates }): SearchJob => {
    const most = readings.length === 1 ? ALONE : mostStates;
    return {
      kind: 'scene',
      draft: draftOf(readings),
      setting: { judgedBy: 'steps', act: plainAct(2), bounds },
      mostStates: most,
    };
  }),
);

/**
 * For each pair and property the shortest schedule, if neither reading alone violates the property within the same
 * bounds.
 */
export function togetherOnly(scenes: readonly SearchResult[]): NeighboursResult {
  const sceneOf = (readings: readonly string[], within: number): SearchResult | undefined =>
    scenes[SETS.findIndex((each) => each.join() === readings.join()) * WITHIN.length + within];
  const found = SETS.filter(({ length }) => length === 2).flatMap((readings) =>
    WITHIN.flatMap(({ bounds }, within) => {
      const apart = readings.flatMap((each) => sceneOf([each], within) ?? []);
      const isHarmlessAlone = (id: string, steps: number) =>
        apart.every(
          ({ violations, upTo }) => violations.every(({ property }) => property !== id) && (upTo === null || upTo >= steps),
        );
      return (sceneOf(readings, within)?.violations ?? [])
        .filter(({ property, path }) => isHarmlessAlone(property, path.length))
        .map(({ property, path }) => ({
          readings,
          draft: draftOf(readings),
          bounds: namedBounds(bounds),
          options: boundOptions(bounds),
          property,
          schedule: scheduleLines(path),
        }));
    }),
  );
  return {
    readings: READINGS,
    searches: scenes.length,
    states: scenes.reduce((sum, { states }) => sum + states, 0),
    within: WITHIN.map(({ bounds }) => namedBounds(bounds)),
    found: found.filter((each) =>
      found.every(
        (other) =>
          other === each ||
          other.draft !== each.draft ||
          other.property !== each.property ||
          other.schedule.length > each.schedule.length ||
          (other.schedule.length === each.schedule.length && found.indexOf(other) > found.indexOf(each)),
      ),
    ),
  };
}
