/** Builds the mutant of the commit protocol for a mutation, and the draft without the mutation to compare it with. */

import { type Draft, parseDraft } from '../../../model/composite/draft.ts';
import type { Mutation } from '../../../model/composite/mutation.ts';
import { MUTATIONS } from '../../../model/composite/mutations.ts';
import { parsedValueOrThrow } from '../../../model/input.ts';

/** Extends a draft by a part of a name: `+M-17`, `+coordinator=rogue`, or nothing. */
export type DraftWithSuffix = (more: string) => Draft;

const referenceWith: DraftWithSuffix = (more) => parsedValueOrThrow(parseDraft(`reference${more}`));

/** Throws unless the mutation changes a rule of the state machines. */
export function mutantOf(
  id: string,
  draftWith: DraftWithSuffix = referenceWith,
): {
  readonly mutation: Mutation;
  readonly mutant: Draft;
  readonly original: Draft;
} {
  const mutation = (MUTATIONS as readonly Mutation[]).find((each) => each.id === id);
  if (mutation === undefined) throw new RangeError(`no machine reads ${id}`);
  // A mutation may also set switches. The original gets those too, so that the two drafts differ only in the bug.
  const needed = Object.entries(mutation.setting ?? {}).map(([name, value]) => `+${name}=${value}`);
  return { mutation, mutant: draftWith(`+${id}`), original: draftWith(needed.join('')) };
}
