/**
 * Chooses the faults under which `compare` and `verify` prove the claims of a changed composite. Both commands use this file, so that they agree. `focus`
 * names the unusual faults, such as `revocation`, that a changed transition handles.
 */

import type { Draft } from '../../../model/composite/draft.ts';
import type { CompositeBounds } from '../../../sims/systems/composite/model-checked/bounds.ts';
import {
  USUAL_FAULT_BOUNDS,
  withEveryBudgetSetTo,
  withFaults,
  withSplitAccessIfNeeded,
} from '../../../sims/systems/composite/proved/faults.ts';

const isRogue = ({ rules }: Draft): boolean => rules.coordinator === 'rogue';

/** Returns the usual faults together with those of `focus`. A dishonest (`rogue`) coordinator also gets a budget for lies. */
export const usualFaultsPlus = (draft: Draft, focus: readonly string[]): CompositeBounds =>
  withFaults({ ...USUAL_FAULT_BOUNDS, rogueActs: Number(isRogue(draft)) }, focus);

/**
 * Returns the sets of faults to prove under. The prover reads a budget of 1 as any number. Accesses to the log are tried both as one step and as three, except
 * with a dishonest coordinator, where three would take ten times as long.
 */
export function faultSetsToProve(draft: Draft, faults: CompositeBounds): readonly CompositeBounds[] {
  const anyNumber = withEveryBudgetSetTo(faults, 1);
  return isRogue(draft) ? [anyNumber] : withSplitAccessIfNeeded(anyNumber, draft);
}

/** As in `the usual faults + revocation`. */
export const usualFaultsPlusText = (focus: readonly string[]): string => ['the usual faults', ...focus].join(' + ');

export const proofScopeText = (faults: string): string => `for any number of children, under ${faults}`;
