/**
 * Loads a user's file that defines a system or a protocol. A protocol is compiled to tables in a separate process. A system has functions that the engine must
 * call, so its file runs in this process. `more` has the suffixes of the name, such as `omit=PIECE`.
 */

import type { ProtocolAnswer } from '../../../extras/own-models/protocol/model/closing.ts';
import type { ProtocolMutant } from '../../../extras/own-models/protocol/model/pieces.ts';
import type { SentProtocol } from '../../../extras/own-models/protocol/system.ts';
import { programTextOf } from '../../../model/files/encoding.ts';
import { type Parsed, parsed, refused } from '../../../model/input.ts';
import { OMIT_PREFIX } from '../../../model/machine/omissions.ts';
import { isSystem } from '../../../model/system/definition-schema.ts';
import { withImportedFiles } from '../../../runs/fingerprints/imported-files.ts';
import { textOf as textOfFile } from '../../../runs/fingerprints/target-files.ts';
import {
  type CompiledDefinition,
  compileInChildProcess,
  compileInThisProcess,
  draftReaderArguments,
  fileNamed,
  type NamedFile,
} from '../../../runs/inputs/drafts/draft-file.ts';
import { FILE_DETAILS_BY_DRAFT, fileWarnings } from '../../../runs/inputs/drafts/file-details.ts';
import { evaluateModelFile, type LoadedDefinition } from '../../../runs/inputs/drafts/in-process.ts';

export const EXPORTS_A_DRAFT = 'it exports a draft, not a protocol of its own';

export function protocolFromValue(name: string, definition: object): Parsed<SentProtocol> {
  const [path = '', ...more] = name.split('+');
  return protocolIn(compileInThisProcess(definition, path, more), { path, file: path, more });
}

type Code =
  | (SentProtocol & { readonly incomplete?: readonly ProtocolMutant[] | undefined })
  | (LoadedDefinition & Pick<NamedFile, 'file' | 'more'>);

/** A system or protocol of one's own: `./mine.ts`, or with a piece left out `./mine.ts+omit=participant.working.PREPARE`. */
export function loadUserModelFile(name: string): Parsed<Code> {
  const { path, file, more, bytes } = fileNamed(name);
  if (!bytes.ok) return bytes;
  const text = programTextOf(bytes.value);
  if (!text.ok) return text;
  const loadInThisProcess = (): Parsed<Code> => {
    const loaded = evaluateModelFile(path, text.value);
    return loaded.ok ? parsed({ ...loaded.value, file, more }) : loaded;
  };
  /** A file that looks like a system is loaded here at once. The separate process would only answer that it must be. */
  const early = looksLikeSystem(path, text.value) ? loadInThisProcess() : undefined;
  if (early?.ok === true && 'definition' in early.value && isSystem(early.value.definition)) return early;
  const answer = compileInChildProcess({ path, more, bytes: bytes.value }, draftReaderArguments());
  return answer.ok && 'isOpen' in answer.value ? loadInThisProcess() : protocolIn(answer, { path, file, more });
}

/** A file may also take its system from another one, as in `export default twoPhase(8)`. */
function looksLikeSystem(path: string, text: string): boolean {
  const definesSystem = (source: string): boolean => /\b(defineSystem|withParameters)\b/.test(source);
  if (definesSystem(text)) return true;
  if (/\b(defineProtocol|defineDraft)\b/.test(text)) return false;
  const imported = withImportedFiles([path]).slice(1);
  return imported.some((file) => definesSystem(textOfFile(file)));
}

function protocolIn(
  answer: Parsed<CompiledDefinition>,
  { path, file, more }: Omit<NamedFile, 'bytes'>,
): Parsed<SentProtocol> {
  if (!answer.ok) return answer;
  if (!('protocol' in answer.value))
    return refused('', EXPORTS_A_DRAFT, `check a draft with finality verify --draft ${path}, or finality compare`);
  const strange = more.find((each) => !each.startsWith(OMIT_PREFIX));
  if (strange !== undefined)
    return refused(
      `+${strange}`,
      'a protocol has no switches and no mutations, and no parameters',
      `leave it out, or use +${OMIT_PREFIX}…; --children sets the number of participants`,
    );
  const { warnings, ...closed } = answer.value as ProtocolAnswer;
  FILE_DETAILS_BY_DRAFT.set(closed.protocol, { outlines: {}, ...fileWarnings(file, warnings) });
  return parsed({ name: [file, ...more].join('+'), ...closed });
}
