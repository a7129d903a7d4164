/**
 * This file says what a good end of a composite is, for the explorer and for the point of no return. The composite must be
 * closed, and no property that the draft claims may be violated. The path there may not count on a fault, and some faults use
 * no budget, so they are recognized here by the name of the step and by its observations.
 */
import type { Draft } from '../../../../model/composite/draft.ts';
import { propertySet } from '../../../../properties/property-set.ts';
import { PROPERTIES } from '../../../../properties/registry.ts';
import { type Act, childNameAtIndex } from '../../../composite/act.ts';
import type { ExplorationContext } from '../../../model-checker/no-return/context.ts';
import { StateSpace } from '../../../model-checker/successors/state-space.ts';
import { isRequired } from '../required.ts';
import { compositeAssembly } from './assembly.ts';
import type { CompositeBounds } from './bounds.ts';

/** TB, the property of time bounds, needs a clock. */
const UNTIMED_PROPERTIES = PROPERTIES.filter(({ id }) => id !== 'TB');

/** Matches the name of a delivery at which the sink refuses or posts at once, its store is down, or an attacker presents a handle. */
const FAULTY_DELIVERY = /\bact:(refused|at_once)\b|\bverification:EF-081\b|\bpresented:(?!bound\b)/;

export function compositeContext(draft: Draft, act: Act, bounds: CompositeBounds): ExplorationContext {
  // The reduction `deadMessages` drops the messages to which no machine can react any more.
  const space = new StateSpace(compositeAssembly(draft, act, bounds, UNTIMED_PROPERTIES), { deadMessages: true });
  const { observer } = space.assembly;
  const required = propertySet(UNTIMED_PROPERTIES.flatMap((each, index) => (isRequired(each, draft) ? [index] : [])));
  const isLostAnswer = (id: number) => {
    // Only the type and the outcome matter here, so any position in the trace, child and composite will do.
    const observation = observer?.observation(id, 0, undefined, 0);
    return observation?.type === 'log.answered' && ['unknown', 'refused_no_value'].includes(observation.outcome);
  };
  return {
    space,
    nameOf: (child) => childNameAtIndex(act, child),
    required,
    isUnbudgetedFault: ({ name, observations }) =>
      FAULTY_DELIVERY.test(name) || observations.some(({ id }) => isLostAnswer(id)),
  };
}
