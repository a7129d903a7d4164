/**
 * Two readings of the specification may each be harmless alone, and unsafe together. This file looks for such pairs. It
 * takes the literal readings that `reference` has repaired, puts them back alone and in pairs, and reports the
 * violations that only a pair has.
 */

import {
  PUBLISHED_SWITCHES,
  REFERENCE_SWITCHES,
  SWITCH_NAMES,
  SWITCHES,
  type SwitchName,
} from '../../../model/composite/switches.ts';
import type { ReadingPairsResult } from '../../../properties/results/findings.ts';
import { scheduleLines } from '../../../sims/model-checker/counterexamples/failure.ts';
import { verifyOptionsForBounds } from '../../../sims/systems/composite/model-checked/allow-option.ts';
import { type CompositeBounds, FAULT_FREE, namedBounds } from '../../../sims/systems/composite/model-checked/bounds.ts';
import { plainAct } from '../../../sims/systems/composite/model-checked/searchable.ts';
import type { SearchJob } from '../../workers/jobs.ts';
import type { SearchResult } from '../search/search.ts';

/** There are many pairs, so each is searched only up to `mostStates`. The shortest paths come first. */
const FAULT_SETS: readonly { readonly bounds: CompositeBounds; readonly mostStates: number }[] = [
  { bounds: { ...FAULT_FREE, lostReplies: 'of writes', coordinatorCrashes: 1 }, mostStates: 20_000 },
  { bounds: { ...FAULT_FREE, stops: 1 }, mostStates: 20_000 },
  { bounds: { ...FAULT_FREE, revocations: 1, logAccess: 'split' }, mostStates: 4_000 },
];

/** A single reading is searched completely, since otherwise a violation could not be blamed on the pair. */
const MOST_STATES_OF_SINGLE_READING = 500_000;

/** A switch changes the behaviour of the model only if one of these parties reads it. */
const PARTIES: readonly string[] = ['child', 'coordinator', 'log', 'operator'];
/** These switches change only the names of outcomes. */
const COSMETIC_SWITCHES: readonly SwitchName[] = ['quorum_outcome', 'abort_by_child_code'];

const isRepaired = (name: SwitchName): boolean => PUBLISHED_SWITCHES[name] !== REFERENCE_SWITCHES[name];
const changesBehaviour = (name: SwitchName): boolean =>
  PARTIES.includes(SWITCHES[name].readBy) && !COSMETIC_SWITCHES.includes(name);

/** Each reading has the form that it has in the name of a draft, such as `drive_all=false`. */
const LITERAL_READINGS: readonly string[] = SWITCH_NAMES.filter(
  (name) => isRepaired(name) && changesBehaviour(name),
).map((name) => `${name}=${PUBLISHED_SWITCHES[name]}`);

const PAIRS: readonly (readonly string[])[] = LITERAL_READINGS.flatMap((first, index) =>
  LITERAL_READINGS.slice(index + 1).map((second) => [first, second]),
);
const COMBINATIONS: readonly (readonly string[])[] = [...LITERAL_READINGS.map((reading) => [reading]), ...PAIRS];

const draftOf = (readings: readonly string[]): string => ['reference', ...readings].join('+');

/** One search for each combination of readings under each set of faults. */
export const PAIR_JOBS: readonly SearchJob[] = COMBINATIONS.flatMap((readings) =>
  FAULT_SETS.map(
    ({ bounds, mostStates }): SearchJob => ({
      kind: 'scene',
      draft: draftOf(readings),
      setting: { judgedBy: 'steps', act: plainAct(2), bounds },
      mostStates: readings.length === 1 ? MOST_STATES_OF_SINGLE_READING : mostStates,
    }),
  ),
);

/** Whether a search has found no violation of the property, and has gone at least `steps` deep. */
const holdsIn = ({ violations, upTo }: SearchResult, id: string, steps: number): boolean =>
  violations.every(({ property }) => property !== id) && (upTo === null || upTo >= steps);

/** `results` are those of `PAIR_JOBS`, in that order. */
export function violationsOfPairs(results: readonly SearchResult[]): ReadingPairsResult {
  const resultOf = (readings: readonly string[], faultSet: number): SearchResult | undefined => {
    const combination = COMBINATIONS.findIndex((each) => each.join() === readings.join());
    return results[combination * FAULT_SETS.length + faultSet];
  };
  const found = PAIRS.flatMap((readings) =>
    FAULT_SETS.flatMap(({ bounds }, faultSet) => {
      const singles = readings.flatMap((reading) => resultOf([reading], faultSet) ?? []);
      return (resultOf(readings, faultSet)?.violations ?? [])
        .filter(({ property, path }) => singles.every((single) => holdsIn(single, property, path.length)))
        .map(({ property, path }) => ({
          readings,
          draft: draftOf(readings),
          bounds: namedBounds(bounds),
          options: verifyOptionsForBounds(bounds),
          property,
          schedule: scheduleLines(path),
        }));
    }),
  );
  // Several sets of faults may show the same violation of a pair. Only the first of the shortest schedules is kept.
  const shortestFirst = found.toSorted((a, b) => a.schedule.length - b.schedule.length);
  const shortest = found.filter(
    (each) => each === shortestFirst.find(({ draft, property }) => draft === each.draft && property === each.property),
  );
  return {
    readings: LITERAL_READINGS,
    searches: results.length,
    states: results.reduce((sum, { states }) => sum + states, 0),
    within: FAULT_SETS.map(({ bounds }) => namedBounds(bounds)),
    found: shortest,
  };
}
