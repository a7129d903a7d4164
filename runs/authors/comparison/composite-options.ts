/** The options of a comparison of two drafts of the commit protocol, and the prover's input for either of them. */

import type { Draft } from '../../../model/composite/draft.ts';
import type { ProverInput } from '../../../sims/prover/provable.ts';
import type { CompositeBounds } from '../../../sims/systems/composite/model-checked/bounds.ts';
import { plainAct } from '../../../sims/systems/composite/model-checked/searchable.ts';
import { provableComposite } from '../../../sims/systems/composite/proved/provable.ts';
import { provableWithRoles } from '../../../sims/systems/open-composite/provable.ts';
import type { ComparisonOptions } from './options.ts';

export interface CompositeOptions extends ComparisonOptions {
  /** The unusual faults whose events a changed transition handles. */
  readonly focus?: readonly string[];
}

/** The prover generalises from one child to any number of children. */
export function proverInputUnderFaults(draft: Draft, faults: readonly CompositeBounds[]): ProverInput {
  const provable = draft.written?.isOpen === true ? provableWithRoles : provableComposite;
  return provable(draft, plainAct(1), faults);
}
