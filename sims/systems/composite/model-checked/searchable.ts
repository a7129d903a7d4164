/** This file hands a composite to the model checker. It also builds the plain composite that is searched if the user gives none. */

import type { Draft } from '../../../../model/composite/draft.ts';
import { type Act, childNameAtIndex } from '../../../composite/act.ts';
import type { ModelWithinBounds } from '../../../model-checker/assembly.ts';
import { allowOptionValue } from './allow-option.ts';
import { compositeAssembly } from './assembly.ts';
import { type CompositeBounds, FAULT_FREE } from './bounds.ts';
import type { ComparisonSetting } from './settings.ts';

/** Returns full bounds, in which only the faults of the setting may happen. */
export const boundsOfSetting = ({ bounds }: ComparisonSetting): CompositeBounds => ({ ...FAULT_FREE, ...bounds });

/** Returns a composite whose children all prepare and have valid handles. */
export function plainAct(required: number, optional = 0): Act {
  return {
    compositeId: 'C',
    joinRule: optional > 0 ? 'ALL_THEN_OPTIONAL' : 'ALL_REQUIRED',
    children: Array.from({ length: required + optional }, (_, index) => ({
      child: `child ${index + 1}`,
      ttlMs: 1000,
      required: index < required,
      verification: 'ok' as const,
    })),
    deadlineMs: 1000,
    compositeHandle: 'current',
  };
}

/** A comparison makes a draft's coordinator dishonest without renaming the draft, so a failure file must say so. */
export const storedDishonesty = ({ lies }: Draft): { readonly dishonest?: true } =>
  lies === undefined ? {} : { dishonest: true };

/**
 * Returns the input of a search. `setting` goes into the id of a failure, and `stored` into its file, so neither may change its form. With
 * `onlyActingChild`, a check of liveness follows only the runs in which no other child acts.
 */
export function searchableComposite(
  draft: Draft,
  act: Act,
  bounds: CompositeBounds,
  onlyActingChild?: number,
): ModelWithinBounds & { readonly stored: object } {
  const { logAccess, composites } = bounds;
  const restriction = onlyActingChild === undefined ? {} : { onlyActingChild };
  return {
    setting: { act, bounds },
    stored: {
      act,
      allow: allowOptionValue(bounds),
      logAccess,
      ...(composites === 2 && { composites }),
      ...restriction,
      ...storedDishonesty(draft),
    },
    assembly: (properties) => compositeAssembly(draft, act, bounds, properties),
    nameOf: (child) => childNameAtIndex(act, child),
    ...restriction,
  };
}
