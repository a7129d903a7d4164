/**
 * `propertyFactoryForReducer` makes properties whose monitors share one reducer, and differ only in what they demand of each observation. The reducer's
 * state is an *account* of what the tested side knows and must still do. `agent.ts` and `delegator.ts` each call `propertyFactoryForReducer` once with
 * their reducer, and then call the result for each rule.
 */
import type { Observation, ObservationType } from '../../../model/observation.ts';
import { defineProperty, type Property } from '../../property.ts';

interface Demand<Account> extends Pick<Property, 'id' | 'rule' | 'clauses' | 'exercisedWhen'> {
  readonly kind?: Property['kind'];
  /** Returns whether the observation keeps the rule, or undefined if the rule says nothing about it. */
  holds(observation: Observation, before: Account, after: Account): boolean | undefined;
  /** This is the type of the earlier observation that a report shows beside a violation. */
  readonly contradicts: ObservationType;
}

export const propertyFactoryForReducer =
  <Account>(
    initial: Account,
    next: (account: Account, observation: Observation) => Account,
    observes: readonly ObservationType[],
  ) =>
  ({ holds, contradicts, kind = 'safety', ...about }: Demand<Account>): Property =>
    defineProperty<Account, null>({
      ...about,
      kind,
      assumptions: [],
      /** A task has no children, so this choice of the children to follow has no effect, and `child` is null. */
      scope: 'listed',
      observes,
      monitor: () => ({
        whole: initial,
        child: null,
        step(before, child, observation) {
          const whole = next(before, observation);
          const isKept = holds(observation, before, whole);
          return { whole, child, exercised: isKept !== undefined, violated: isKept === false };
        },
      }),
      counterpart: (_violating, earlier) => earlier.type === contradicts,
    });
