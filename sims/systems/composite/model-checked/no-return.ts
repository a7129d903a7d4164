/** The point of no return of a simulated run, searched for in an exploration of the same act with the same mishaps. */
import type { Draft } from '../../../../model/composite/draft.ts';
import type { Observation } from '../../../../model/observation.ts';
import type { Act } from '../../../composite/act.ts';
import type { Scenario } from '../../../composite/scenario.ts';
import { noReturnIn } from '../../../model-checker/no-return/point-of-no-return.ts';
import type { NoReturn } from '../../../run/timeline/no-return.ts';
import { compositeContext } from './context.ts';
import { asExploration } from './simulated-run.ts';

const MOST_CHILDREN = 4;
const LIMITS = { mostFollowed: 40_000, mostSearched: 80_000 };

/** `trace`: the observations of the composite that failed, up to the violation. */
export function compositeNoReturn(draft: Draft, act: Act, scenario: Scenario, trace: readonly Observation[]): NoReturn {
  const { length } = act.children;
  if (trace.at(-1)?.type === 'bound.passed')
    return { unknown: 'a time bound was missed, and it is searched for in an exploration, which has no clock' };
  if (length > MOST_CHILDREN)
    return { unknown: `it is searched for with up to ${MOST_CHILDREN} children, and this schedule has ${length}` };
  const explored = asExploration(draft, act, scenario, trace);
  const find = (replica: boolean) =>
    noReturnIn(compositeContext(draft, explored.act, { ...explored.bounds, replica }), explored.trace, LIMITS);
  const found = find(false);
  /** No observation says which node of the log has answered. */
  return 'unknown' in found && scenario.faults.replica > 0 ? find(true) : found;
}
