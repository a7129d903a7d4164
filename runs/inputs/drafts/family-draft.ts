/**
 * Reads a draft of a *family*, which is a built-in model other than the composite: the delegation gate, or sagas. The draft is given by its name, its file or
 * its definition. A family's machines depend on the task or workflow (`acts`), so a file is compiled to tables for those.
 *
 * The result of compiling has the definition's plain fields in `data`, and its tables in `closed`. `family.given` builds a machine without the file's edits.
 */

import type { Acts, CompiledForActs } from '../../../model/family/compile-draft.ts';
import { familyDraftOf, readFamilyDefinition } from '../../../model/family/definition.ts';
import { editedTablesOf, type Family, type FamilyDraft } from '../../../model/family/family.ts';
import { readDocument } from '../../../model/files/document.ts';
import { LIMITS, type Parsed, parsed, refused } from '../../../model/input.ts';
import type { EditedMachine } from '../../../model/machine/unaffected.ts';
import { EXIT } from '../../exit.ts';
import { isDocumentName } from '../../files.ts';
import { orThrow } from '../../input-error.ts';
import { familyOf } from '../../kinds/definitions.ts';
import { notice } from '../../notices.ts';
import { refuseUnsupportedXStateVersion } from '../xstate-version.ts';
import {
  compileInChildProcess,
  compileInThisProcess,
  draftReaderArguments,
  fileNamed,
  isDraftFile,
} from './draft-file.ts';
import { FILE_DETAILS_BY_DRAFT, fileWarnings } from './file-details.ts';
import { readCheckingMutation } from './idle-mutation.ts';

/** Returns undefined if the file holds something else, such as a draft of composites. */
function compileFamilyDraft(name: string, acts?: Acts, definition?: object): Parsed<CompiledForActs | undefined> {
  const { path, more, bytes } = fileNamed(name);
  if (definition === undefined && bytes.ok && isDocumentName(path))
    return readDocument(bytes.value, { name: 'draft', kind: /^draft$/, maxBytes: LIMITS.draftBytes, read: switchesIn });
  const answer =
    definition !== undefined
      ? compileInThisProcess(definition, path, more, acts)
      : bytes.ok
        ? compileInChildProcess({ path, more, bytes: bytes.value }, draftReaderArguments(), acts)
        : bytes;
  return answer.ok ? parsed('closed' in answer.value ? answer.value : undefined) : answer;
}

function switchesIn(value: unknown): Parsed<CompiledForActs | undefined> {
  const family = familyOf(Object(value).extends);
  if (family === undefined) return parsed(undefined);
  const read = readFamilyDefinition(family, value, true);
  return read.ok ? parsed({ data: { ...read.value, machines: [] }, closed: [], outlines: {}, notes: [] }) : read;
}

/** Undefined for a draft of composites. A file is run to find out. */
export function familyFrom(name: string, definition?: object): Family | undefined {
  if (definition !== undefined) return familyOf(Object(definition).extends);
  return familyOf(isDraftFile(name) ? orThrow(name, compileFamilyDraft(name))?.data.extends : name);
}

/** A file's machines are made for `acts`. `reference` and `published` are those of the family. */
export function familyDraftFrom<Draft extends FamilyDraft, Act>(
  family: Family<Draft, Act>,
  name: string,
  acts: readonly Act[],
  definition?: object,
): Draft {
  refuseUnsupportedXStateVersion();
  const { kind, prefix, of } = family;
  if (!isDraftFile(name))
    return orThrow('--draft', family.parse(familyOf(name) === undefined ? `${prefix}${name}` : name), EXIT.usage);
  const read = (asked: string): Parsed<Draft> => {
    const answer = compileFamilyDraft(asked, { kind, all: acts }, definition);
    if (!answer.ok) return answer;
    if (answer.value === undefined || familyOf(answer.value.data.extends)?.kind !== kind)
      return refused('/extends', `it is no draft of ${of}`, `write '${prefix}reference' or '${prefix}published'`);
    const { data, closed, outlines, notes } = answer.value;
    const { file, more } = fileNamed(asked);
    const draft = familyDraftOf(family, data, closed, file, more);
    if (!draft.ok) return draft;
    // A built-in draft may be shared, so the details belong to a copy.
    const own = { ...draft.value };
    FILE_DETAILS_BY_DRAFT.set(own, { outlines, unreachable: data.unreachable, ...fileWarnings(file, notes, data) });
    return parsed(own);
  };
  const editedMachinesOf = (draft: Draft): readonly EditedMachine[] =>
    acts.flatMap((act) =>
      Object.entries(editedTablesOf(draft, family.cacheKeysOf(act)).machines).flatMap(([machine, edited]) =>
        edited === undefined ? [] : [{ name: machine, edited, given: family.uneditedMachineOf(draft, act, machine) }],
      ),
    );
  const draft = orThrow(name, readCheckingMutation(name, read, editedMachinesOf));
  if (draft.written === undefined) notice(`note: ${name} is ${draft.name}`);
  return draft;
}

/** The name of a built-in draft tells its kind. That of a file does not, even if it begins like one. */
export const kindOfDraft = (draft: string): Family['kind'] | undefined =>
  isDraftFile(draft) ? undefined : familyOf(draft)?.kind;
