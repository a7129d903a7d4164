/**
 * The point of no return of a failing simulated run is its first step after which no good end can be reached. This file hands
 * the run to the model checker, which looks for that step in the state space of the same act with the same faults.
 */
import type { Draft } from '../../../../model/composite/draft.ts';
import type { Observation } from '../../../../model/observation.ts';
import type { Act } from '../../../composite/act.ts';
import type { CompositeScenario } from '../../../composite/scenario.ts';
import { noReturnOfTrace } from '../../../model-checker/no-return/point-of-no-return.ts';
import type { PointOfNoReturn } from '../../../run/timeline/no-return.ts';
import { compositeContext } from './context.ts';
import { simulatedRunForModelChecker } from './simulated-run.ts';

const MAX_CHILDREN = 4;
/** So many steps may be tried to find the run in the state space, and then to find good ends from its states. */
const STEP_BUDGETS = { forMatching: 40_000, forGoodEnds: 80_000 };

/**
 * `trace` has the observations of the composite that has failed, up to the violation. If the point is not found, the
 * field `unknown` of the result says why.
 */
export function compositeNoReturn(
  draft: Draft,
  act: Act,
  scenario: CompositeScenario,
  trace: readonly Observation[],
): PointOfNoReturn {
  const { length } = act.children;
  if (trace.at(-1)?.type === 'bound.passed')
    return { unknown: 'a time bound was missed, and it is searched for in an exploration, which has no clock' };
  if (length > MAX_CHILDREN)
    return { unknown: `it is searched for with up to ${MAX_CHILDREN} children, and this schedule has ${length}` };
  const explored = simulatedRunForModelChecker(draft, act, scenario, trace);
  const find = (replica: boolean) =>
    noReturnOfTrace(
      compositeContext(draft, explored.act, { ...explored.bounds, replica }),
      explored.trace,
      STEP_BUDGETS,
    );
  const found = find(false);
  // No observation says whether a replica of the log has answered, so replicas are tried only if the run does not fit without.
  return 'unknown' in found && scenario.faults.replica > 0 ? find(true) : found;
}
