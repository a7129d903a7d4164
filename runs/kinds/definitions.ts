/** Lists what compiles the definitions of each kind of model. The process that runs a draft file loads only this list, so keep its imports small. */

import { GATE_FAMILY } from '../../model/delegation/draft.ts';
import type { Family } from '../../model/family/family.ts';
import type { InputProblem } from '../../model/input.ts';
import type { ModelNote } from '../../model/model-note.ts';
import * as authoring from '../authoring.ts';
import { addedByParts } from '../parts.ts';

/** A *family* is a built-in model whose machines are built for each document: the delegation gate, and sagas. */
export const allFamilies = (): readonly Family[] => [GATE_FAMILY as Family, ...addedByParts<Family>('families')];

/** Undefined for any name but that of a draft of a family. */
export const familyOf = (name: unknown): Family | undefined =>
  allFamilies().find(({ prefix }) => typeof name === 'string' && name.startsWith(prefix));

/** A further form in which a user's file can define a model, such as that of `defineProtocol`. */
export interface DefinitionForm {
  /** What such a file may import from the package. */
  readonly exports: object;
  /** Compiles a protocol to tables. `more` has the suffixes after the file's name. */
  compileProtocol(
    definition: unknown,
    more: readonly string[],
  ):
    | { readonly protocol: object; readonly warnings: readonly ModelNote[] }
    | { readonly problems: readonly InputProblem[] };
}

export const definitionForms = (): readonly DefinitionForm[] => addedByParts('definitions');

/** The names that a draft, protocol or system file gets when it imports the package. */
export const exportsForAuthors = (): object =>
  Object.assign({}, authoring, ...definitionForms().map((form) => form.exports));
