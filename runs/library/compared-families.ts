/** What `finality compare` searches if its drafts are of the delegation gate, or of sagas. */

import type { Family } from '../../model/family/family.ts';
import { usageError } from '../input-error.ts';
import { isDraftFile } from '../inputs/drafts/draft-file.ts';
import { familyFrom } from '../inputs/drafts/family-draft.ts';
import { familyOf } from '../kinds/definitions.ts';
import { kindRecordedAs, modelKindOf } from '../kinds/index.ts';
import type { ComparedFamily } from '../kinds/searches.ts';

/** A file is run only if neither a name nor the document tells the family. */
function familyAsked(a: string, b: string, on: string | undefined): Family | undefined {
  if (on === undefined) {
    const names = [a, b].filter((name) => !isDraftFile(name));
    return names.length === 0 ? familyFrom(b) : names.map(familyOf).find((family) => family !== undefined);
  }
  const { drafts } = modelKindOf(on);
  if (drafts !== undefined) return drafts.family;
  throw usageError(`--on ${on}: it is neither a task nor a workflow that can be read`);
}

/** Undefined for drafts of composites. `on`: the file of a task or a workflow. */
export async function comparedFamilies(
  a: string,
  b: string,
  on: string | undefined,
  allow?: string,
): Promise<ComparedFamily | undefined> {
  const family = familyAsked(a, b, on);
  return family && (await kindRecordedAs(family.kind).searches()).comparison?.({ a, b, on, allow });
}
