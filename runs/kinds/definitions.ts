/** Lists what compiles the definitions of each kind of model. The process that runs a draft file loads only this list, so keep its imports small. */

import { compositeModel } from '../../extras/own-models/drafts-with-roles/model.ts';
import { protocolAnswer } from '../../extras/own-models/protocol/model/closing.ts';
import { SAGA_FAMILY } from '../../extras/sagas/model/draft.ts';
import type { Draft } from '../../model/composite/draft.ts';
import { GATE_FAMILY } from '../../model/delegation/draft.ts';
import type { Family } from '../../model/family/family.ts';
import type { InputProblem } from '../../model/input.ts';
import type { ModelNote } from '../../model/model-note.ts';
import { FAULT_FREE } from '../../sims/systems/composite/model-checked/bounds.ts';
import { plainAct } from '../../sims/systems/composite/model-checked/searchable.ts';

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
  /** Makes the parties of a draft that adds roles, and throws what is wrong with them. */
  roles?(draft: Draft): void;
}

export const DEFINITION_COMPILERS: Readers = {
  protocol: protocolAnswer,
  roles: (draft) => compositeModel(draft, { act: plainAct(2), bounds: FAULT_FREE, mode: 'run' }),
};
