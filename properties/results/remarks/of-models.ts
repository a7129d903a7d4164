/** Puts remarks into the result of `verify` or `prove`. */
import type { ModelNote } from '../../../model/model-note.ts';
import { type Remark, remark, textsOf } from './index.ts';

export const remarkOfModel = ({ name, text, subject }: ModelNote): Remark => remark(name, text, { subject });

export interface EngineRemarks {
  readonly warnings?: readonly string[] | undefined;
  readonly remarks?: readonly Remark[] | undefined;
}

/**
 * The fields of a result for an engine's remarks, after those that `earlier` has. `warnings` has the text of each,
 * whatever its kind.
 */
export function engineRemarks(
  added: readonly Remark[],
  earlier: EngineRemarks = {},
): { readonly warnings?: readonly string[]; readonly remarks?: readonly Remark[] } {
  const remarks = [...(earlier.remarks ?? []), ...added];
  return remarks.length === 0 ? {} : { warnings: textsOf(remarks), remarks };
}

export const lostProofRemark = (property: string, baseline: string, obstacle: string): Remark =>
  remark('lost-proof', `${property} is proved of ${baseline}, and the change has lost that proof; ${obstacle}`, {
    subject: property,
    rules: [property],
  });
