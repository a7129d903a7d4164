/**
 * Finds out whether the drafts `a` and `b` of `finality compare` belong to a *family*: the built-in model of delegated tasks, or that of
 * sagas. If they do, the code of that family is loaded, and says what to search. Drafts of composites belong to no family.
 */

import type { Family } from '../../model/family/family.ts';
import { usageError } from '../input-error.ts';
import { isDraftFile } from '../inputs/drafts/draft-file.ts';
import { familyFrom } from '../inputs/drafts/family-draft.ts';
import { familyOf } from '../kinds/definitions.ts';
import { kindRecordedAs, modelKindOf } from '../kinds/index.ts';
import type { ComparedFamily } from '../kinds/searches.ts';

/** The document `on` or a built-in name tells the family. Only if neither can is the draft file `b` run to find out. */
function familyAsked(a: string, b: string, on: string | undefined): Family | undefined {
  if (on === undefined) {
    const names = [a, b].filter((name) => !isDraftFile(name));
    return names.length === 0 ? familyFrom(b) : names.map(familyOf).find((family) => family !== undefined);
  }
  const { drafts } = modelKindOf(on);
  if (drafts !== undefined) return drafts.family;
  throw usageError(`--on ${on}: it is neither a task nor a workflow that can be read`);
}

/** Returns undefined for drafts of composites. `on` is the file of a task or a workflow, and `allow` lists the faults. */
export async function comparedFamilies(
  a: string,
  b: string,
  on: string | undefined,
  allow?: string,
): Promise<ComparedFamily | undefined> {
  const family = familyAsked(a, b, on);
  return family && (await kindRecordedAs(family.kind).searches()).comparison?.({ a, b, on, allow });
}
