/** Makes the remarks that the model checker (`verify`) and the prover (`prove`) put into their results. */
import type { ModelNote } from '../../../model/model-note.ts';
import { type Remark, remark, textsOf } from './index.ts';

/** Converts a note that was made while a user's model was read or run. */
export const remarkOfModel = ({ name, text, subject }: ModelNote): Remark => remark(name, text, { subject });

export interface EngineRemarks {
  readonly warnings?: readonly string[] | undefined;
  readonly remarks?: readonly Remark[] | undefined;
}

/**
 * Returns the fields `remarks` and `warnings` of a result, with `added` after the remarks of `earlier`. Despite its name, `warnings` has the
 * texts of all kinds.
 */
export function engineRemarks(
  added: readonly Remark[],
  earlier: EngineRemarks = {},
): { readonly warnings?: readonly string[]; readonly remarks?: readonly Remark[] } {
  const remarks = [...(earlier.remarks ?? []), ...added];
  return remarks.length === 0 ? {} : { warnings: textsOf(remarks), remarks };
}

/** Warns that a property is proved of the draft `baseline`, but not of the changed draft. `obstacle` says what has stopped the proof. */
export const lostProofRemark = (property: string, baseline: string, obstacle: string): Remark =>
  remark('lost-proof', `${property} is proved of ${baseline}, and the change has lost that proof; ${obstacle}`, {
    subject: property,
    rules: [property],
  });
