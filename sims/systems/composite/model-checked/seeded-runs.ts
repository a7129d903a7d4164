/**
 * `finality verify` adds seeded runs of the simulator to its search. They check the properties that need a clock or the end of
 * a run, and they inject faults that the search leaves out by default. Without them, a draft that is wrong only there would pass.
 */
import type { Act } from '../../../composite/act.ts';
import { MAIN_SCENARIOS } from '../../../composite/built-in-scenarios.ts';
import type { CompositeScenario, Faults } from '../../../composite/scenario.ts';
import { makingSampleRuns, type Sample } from '../../../run/campaign/sample.ts';
import type { AnyScenario } from '../../../system.ts';
import type { CompositeSystem } from '../system.ts';
import type { CompositeBounds } from './bounds.ts';

/** A sample says which properties the runs have exercised and violated. */
export type SeenInRuns = Sample<Act, AnyScenario>;

/** In this scenario a child that has promised is stopped by law. What follows is rare in random runs, so a third of the runs has this scenario. */
const LEGAL_STOP_SCENARIOS = MAIN_SCENARIOS.filter(({ name }) => name === 'promises-broken');

/** Makes the runs with a fixed seed, and yields their number so far. */
export function inSeededRuns(
  system: CompositeSystem,
  act: Act,
  bounds: CompositeBounds,
  runs: number,
): Generator<number, Sample<Act, CompositeScenario>, boolean | undefined> {
  const within = (scenarios: readonly CompositeScenario[]) =>
    scenarios.map((each) => withoutExcludedFaults(each, bounds));
  const planOf = (scenarios: readonly CompositeScenario[]) => ({ act, scenarios: within(scenarios), seed: '1' });
  return makingSampleRuns(system, [
    { plan: planOf(MAIN_SCENARIOS), runs: Math.ceil((runs * 2) / 3) },
    { plan: planOf(LEGAL_STOP_SCENARIOS), runs: Math.floor(runs / 3) },
  ]);
}

/** If the user has excluded a fault that a search allows by default, the runs exclude it too. */
function withoutExcludedFaults(scenario: CompositeScenario, bounds: CompositeBounds): CompositeScenario {
  const isLogReached = bounds.logOutages === 0 && !bounds.unreachable;
  const excluded: Partial<Faults> = {
    ...(bounds.coordinatorCrashes === 0 ? { coordinatorCrash: 0 } : {}),
    ...(bounds.childCrashes === 0 ? { childCrash: 0 } : {}),
    ...(isLogReached ? { logOutage: 0, logGone: 0 } : {}),
    ...(bounds.lostReplies === 'none' ? { replyLoss: 0 } : {}),
  };
  return { ...scenario, faults: { ...scenario.faults, ...excluded } };
}
