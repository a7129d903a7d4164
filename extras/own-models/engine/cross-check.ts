/** Seeded runs beside the search of a system. The simulator has its own network, timers and crashes, so it is a second opinion. */

import { GrowsWithoutEnd, SystemRefused } from '../../../model/system/model.ts';
import { remark } from '../../../properties/results/remarks/index.ts';
import { engineRemarks } from '../../../properties/results/remarks/of-models.ts';
import type { ExploredProperty } from '../../../properties/results/result.ts';
import { counting, type Slices } from '../../../sims/model-checker/slices.ts';
import type { Verified } from '../../../sims/model-checker/verification-result.ts';
import { sampling } from '../../../sims/run/campaign/sample.ts';
import { replayableFailure } from '../../../sims/run/failures/replayable-failure.ts';
import { OPEN_SCENARIOS, type OpenScenario } from './scenario.ts';
import type { OpenSystem } from './system.ts';

/** Short runs, since the search has seen the long ones, and a mistake in the meaning of a step shows early. */
const MAXIMUM_EVENTS = 400;

/** A capacity that the user has chosen is a bound of the verdict, so the runs keep to it. */
function scenariosOf({ compiled }: OpenSystem, { result }: Verified): readonly OpenScenario[] {
  const { capacity, isCapacityAssumed } = compiled.model.network;
  const isBound = isCapacityAssumed !== true && result.cutBy?.includes('capacity') === true;
  return OPEN_SCENARIOS.map((each) => ({ ...each, maximumEvents: MAXIMUM_EVENTS, ...(isBound && { capacity }) }));
}

/** The result of a search, with the violations that only the runs find. */
export function* crossChecking(system: OpenSystem, searched: Verified, runs: number): Slices<Verified> {
  const { result } = searched;
  const known = result.properties.flatMap(({ property, verdict }) => (verdict === 'violated' ? [property] : []));
  const plan = { act: {}, scenarios: scenariosOf(system, searched), seed: '1' };
  /** A violation says more than a refusal would, and runs may go further than a search that has found its bounds. */
  const endsRuns = (error: unknown): error is Error =>
    error instanceof GrowsWithoutEnd || (error instanceof SystemRefused && known.length > 0);
  const sample = yield* counting('seeded runs', sampling(system, [{ plan, runs }], known, endsRuns));
  const found = [...sample.violated.values()].map((run) => replayableFailure(system, run));
  const judged = (each: ExploredProperty): ExploredProperty =>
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
      properties: result.properties.map(judged),
      failures: [...result.failures, ...found.map(({ summary }) => summary)],
      ...(givenUp && engineRemarks([remark('runs-given-up', givenUp)], result)),
    },
    files: [...searched.files, ...found.map(({ failure }) => failure)],
    interrupted: sample.interrupted,
  };
}
