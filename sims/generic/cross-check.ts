/**
 * Cross-checks a finished search with seeded runs of the simulator. The simulator has its own code for the network, timers and crashes, so it can
 * find a violation that the search misses by a mistake. `verification.ts` calls this file if `crossCheckRuns` is set.
 *
 * `isCapacityAssumed` says that the capacity is only the default. `makingSampleRuns` runs the seeded runs, and `withCountAsProgress` reports their progress.
 * `engineRemarks` adds warnings to a result.
 */

import { GrowsWithoutEnd, SystemRefused } from '../../model/system/model.ts';
import { remark } from '../../properties/results/remarks/index.ts';
import { engineRemarks } from '../../properties/results/remarks/of-models.ts';
import type { ExploredProperty } from '../../properties/results/result.ts';
import { type InterruptibleWork, withCountAsProgress } from '../model-checker/slices.ts';
import type { VerificationOutput } from '../model-checker/verification-result.ts';
import { makingSampleRuns } from '../run/campaign/sample.ts';
import { replayableFailure } from '../run/failures/replayable-failure.ts';
import { GENERIC_SCENARIOS, type GenericScenario } from './scenario.ts';
import type { GenericSystem } from './system.ts';

/** The runs are short, since the search has covered the long schedules, and a mistake in the meaning of a step shows early. */
const MAXIMUM_EVENTS = 400;

/** If the user has chosen a network capacity that has cut the search, the verdict holds only up to that capacity, so the runs keep to it too. */
function scenariosOf({ compiled }: GenericSystem, { result }: VerificationOutput): readonly GenericScenario[] {
  const { capacity, isCapacityAssumed } = compiled.model.network;
  const isBound = isCapacityAssumed !== true && result.cutBy?.includes('capacity') === true;
  return GENERIC_SCENARIOS.map((each) => ({ ...each, maximumEvents: MAXIMUM_EVENTS, ...(isBound && { capacity }) }));
}

/** Returns the search's result, with the violations added that only the runs find. */
export function* crossChecking(
  system: GenericSystem,
  searched: VerificationOutput,
  runs: number,
): InterruptibleWork<VerificationOutput> {
  const { result } = searched;
  const known = result.properties.flatMap(({ property, verdict }) => (verdict === 'violated' ? [property] : []));
  const plan = { act: {}, scenarios: scenariosOf(system, searched), seed: '1' };
  /** These errors only end the runs: data may grow beyond the search's bounds, and a known violation is more useful than a refusal of the model. */
  const endsRuns = (error: unknown): error is Error =>
    error instanceof GrowsWithoutEnd || (error instanceof SystemRefused && known.length > 0);
  const sample = yield* withCountAsProgress('seeded runs', makingSampleRuns(system, [{ plan, runs }], known, endsRuns));
  const found = [...sample.violated.values()].map((run) => replayableFailure(system, run));
  const withVerdictOfRuns = (each: ExploredProperty): ExploredProperty =>
    sample.violated.has(each.property)
      ? { ...each, verdict: 'violated', excuse: `in ${sample.runs} seeded runs, though not in the search` }
      : each;
  const givenUp =
    sample.endedBy && `the seeded runs were given up after ${sample.runs} of ${runs}: ${sample.endedBy.message}`;
  return {
    ...searched,
    result: {
      ...result,
      seededRuns: sample.runs,
      properties: result.properties.map(withVerdictOfRuns),
      failures: [...result.failures, ...found.map(({ summary }) => summary)],
      ...(givenUp && engineRemarks([remark('runs-given-up', givenUp)], result)),
    },
    files: [...searched.files, ...found.map(({ failure }) => failure)],
    interrupted: sample.interrupted,
  };
}
