/** The faults under which the judge proves the claims of a changed composite, for `compare` and `verify` alike. */

import type { Draft } from '../../../model/composite/draft.ts';
import type { CompositeBounds } from '../../../sims/systems/composite/model-checked/bounds.ts';
import { eachUpTo, USUAL, withBothAccesses, withFaults } from '../../../sims/systems/composite/proved/faults.ts';

const isRogue = ({ rules }: Draft): boolean => rules.coordinator === 'rogue';

/** The usual faults, together with those that a changed transition handles. A dishonest coordinator lies without being asked to. */
export const faultsAround = (draft: Draft, focus: readonly string[]): CompositeBounds =>
  withFaults({ ...USUAL, rogueActs: Number(isRogue(draft)) }, focus);

/** The prover reads a budget of 1 as any number. Split accesses to the log would take ten times as long with a dishonest coordinator. */
export function setsToProve(draft: Draft, faults: CompositeBounds): readonly CompositeBounds[] {
  const anyNumber = eachUpTo(faults, 1);
  return isRogue(draft) ? [anyNumber] : withBothAccesses(anyNumber, draft);
}

/** As in `the usual faults + revocation`. */
export const faultsAroundText = (focus: readonly string[]): string => ['the usual faults', ...focus].join(' + ');

export const proofScope = (faults: string): string => `for any number of children, under ${faults}`;
