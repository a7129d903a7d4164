/**
 * Builds the child's machine under the rules of any draft: the reference's chart, with the other readings of the source
 * and the bugs that can be planted. `chart` is edited in place.
 */
import type { AnyStateMachine } from 'xstate';
import type { RoleMachine } from '../../machine/setup.ts';
import { Variant } from '../../machine/variant.ts';
import { referenceChild } from '../child.ts';
import { CHILD_ALPHABET } from '../child-events.ts';
import type { ChildGuardArgs } from '../child-guards.ts';
import type { ChildRules } from '../rules.ts';
import { addMutations } from './child-mutations.ts';
import { addReadings } from './child-readings.ts';

export function childMachine(rules: ChildRules, chart: AnyStateMachine = referenceChild()): RoleMachine {
  const child = new Variant<ChildGuardArgs>(chart);
  addReadings(child, rules);
  addMutations(child, rules);
  return { role: 'child', machine: child.machine(), alphabet: CHILD_ALPHABET };
}
