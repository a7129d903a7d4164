/** Lists what compiles the definitions of each kind of model. The process that runs a draft file loads only this list, so keep its imports small. */

import { protocolAnswer } from '../../extras/own-models/protocol/model/closing.ts';
import { SAGA_FAMILY } from '../../extras/sagas/model/draft.ts';
import { GATE_FAMILY } from '../../model/delegation/draft.ts';
import type { Family } from '../../model/family/family.ts';
import type { InputProblem } from '../../model/input.ts';
import type { ModelNote } from '../../model/model-note.ts';

/** A *family* is a built-in model whose machines are built for each document: the delegation gate, and sagas. */
export const FAMILIES = Object.values({
  gate: GATE_FAMILY,
  saga: SAGA_FAMILY,
}) as readonly Family[];

/** Undefined for any name but that of a draft of a family. */
export const familyOf = (name: unknown): Family | undefined =>
  FAMILIES.find(({ prefix }) => typeof name === 'string' && name.startsWith(prefix));

interface Readers {
  /** Compiles what `defineProtocol` returns to tables. `more` has the suffixes after the file's name. */
  protocol?(
    definition: unknown,
    more: readonly string[],
  ):
    | { readonly protocol: object; readonly warnings: readonly ModelNote[] }
    | { readonly problems: readonly InputProblem[] };
}

export const DEFINITION_COMPILERS: Readers = {
  protocol: protocolAnswer,
};
