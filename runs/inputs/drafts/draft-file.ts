/**
 * Reads a draft from a user's file: `./my-draft.ts`, `./my-draft.ts@HEAD~1` as git has it, or `./my-draft.ts+switch=value`. The file first runs in a separate
 * process (`reading.ts`) with limits on time and memory, which sends back tables. Only a draft that needs its functions (`isOpenDraft`) is then run in this
 * process too.
 */

import { spawnSync } from 'node:child_process';
import { basename, dirname, resolve } from 'node:path';
import { builtFile, IS_SOURCE, pathInPackage } from '../../../conformance/io/package-files.ts';
import type { Draft } from '../../../model/composite/draft.ts';
import { type DraftDefinition, draftOf, readDefinition } from '../../../model/composite/draft-definition.ts';
import { readDocument } from '../../../model/files/document.ts';
import { programTextOf } from '../../../model/files/encoding.ts';
import { LIMITS, type Parsed, parsed, refused } from '../../../model/input.ts';
import type { Outlines } from '../../../model/machine/outline.ts';
import { MachineRefused } from '../../../model/machine/table.ts';
import type { ModelNote } from '../../../model/model-note.ts';
import { isDocumentName, readBytes } from '../../files.ts';
import { notice } from '../../notices.ts';
import { hasParts } from '../../parts.ts';
import { compileDefinition, type DraftCompileResult, type DraftText, problemOf } from './closing.ts';
import { FILE_DETAILS_BY_DRAFT, fileWarnings, switchesNamedIn } from './file-details.ts';
import { definitionWithDigest, evaluateModelFile } from './in-process.ts';

const NAME = /^(?<path>-|.+?\.(?:jsonc?|ya?ml|gz|[cm]?[jt]s))(?:@(?<revision>[^+]+))?(?<more>(?:\+[^+]+)*)$/i;
const MAX_MEMORY_MIB = 1024;
/** The limit of processor time, including the start of the process. Our largest machine takes less than a second. */
const MOST_SECONDS = 30;
/** A file that only waits uses no processor time. So it is also killed after this many times the limit in real time. */
const WALL_TIME_FACTOR = 10;

export const isDraftFile = (name: string): boolean => NAME.test(name);

/** Whether the file is a system or a protocol that the user has written in code. All other models are documents. */
export const isUserModelFile = (file: string): boolean => isDraftFile(file) && !isDocumentName(file);

/** Returns the path in such a name. The list is empty for a built-in draft, and for a revision in git, which never changes. */
export function fileOfDraft(name: string): readonly string[] {
  const { path, revision } = NAME.exec(name)?.groups ?? {};
  return path === undefined || revision !== undefined ? [] : [path];
}

/** What follows the file in such a name: `nodes=4` and `omit=PIECE` in `./mine.ts+nodes=4+omit=PIECE`. */
export const suffixesOf = (name: string): readonly string[] => NAME.exec(name)?.groups?.more?.split('+').slice(1) ?? [];

export interface NamedFile {
  readonly path: string;
  /** With its revision, as a draft is named. */
  readonly file: string;
  readonly more: readonly string[];
  readonly bytes: Parsed<Uint8Array>;
}

export function fileNamed(name: string): NamedFile {
  const { path = '', revision } = NAME.exec(name)?.groups ?? {};
  const more = suffixesOf(name);
  if (revision === undefined) return { path, file: path, more, bytes: readBytes(path, LIMITS.draftBytes) };
  return { path, file: `${path}@${revision}`, more, bytes: committed(path, revision) };
}

/** The program that reads a draft, as arguments of a Node process. */
export const draftReaderArguments = (): readonly string[] =>
  IS_SOURCE
    ? ['--import', import.meta.resolve('tsx'), pathInPackage(hasParts() ? 'package/reading.ts' : 'bin/reading.ts')]
    : [builtFile('reading.js')];

/** `reader` has the Node.js arguments of the process that runs the file. `keepsCharts` says that the generic engine will run the draft in any case. */
export function draftFromFile(name: string, reader = draftReaderArguments(), keepsCharts = false): Parsed<Draft> {
  const { path, file, more, bytes } = fileNamed(name);
  if (!bytes.ok) return bytes;
  if (isDocumentName(path)) {
    const read = (value: unknown) => readDefinition(value, true);
    const definition = readDocument(bytes.value, { name: 'draft', kind: /^draft$/, maxBytes: LIMITS.draftBytes, read });
    return definition.ok
      ? withDetails(draftOf(definition.value, {}, file, more), definition.value, { file, outlines: {}, notes: [] })
      : definition;
  }
  const answer = compileInChildProcess({ path, more, bytes: bytes.value }, reader);
  const isOpen = answer.ok && ('isOpenDraft' in answer.value || (keepsCharts && 'machines' in answer.value));
  return draftIn(isOpen ? runHere(path, bytes.value, more) : answer, { path, file, more });
}

/** A definition that the caller made in this process, under the name of a file. */
export function draftFromValue(name: string, definition: object, keepsCharts = false): Parsed<Draft> {
  const [path = '', ...more] = name.split('+');
  return draftIn(compileInThisProcess(definition, path, more, undefined, { keepsCharts }), { path, file: path, more });
}

/** Runs a file in this process, after the separate process has shown that it ends. */
function runHere(path: string, bytes: Uint8Array, more: readonly string[]): Parsed<CompiledDefinition> {
  const text = programTextOf(bytes);
  if (!text.ok) return text;
  const loaded = evaluateModelFile(path, text.value);
  return loaded.ok
    ? compileInThisProcess(Object(loaded.value.definition), path, more, undefined, {
        ...loaded.value,
        text: text.value,
        keepsCharts: true,
      })
    : loaded;
}

/** Compiles a definition in this process. */
export function compileInThisProcess(
  definition: object,
  path: string,
  more: readonly string[],
  acts?: DraftText['acts'],
  file: { readonly digest?: string; readonly text?: string; readonly keepsCharts?: boolean } = {},
): Parsed<CompiledDefinition> {
  const digest = () => file.digest ?? definitionWithDigest(definition).digest;
  try {
    return withoutProblems(
      compileDefinition(definition, {
        path,
        more,
        acts,
        say: () => {},
        digest,
        keepsCharts: file.keepsCharts === true,
      }),
    );
  } catch (error) {
    if (!(error instanceof MachineRefused)) throw error;
    return { ok: false, problems: [problemOf(error, file.text)] };
  }
}

const withoutProblems = (answer: DraftCompileResult): Parsed<CompiledDefinition> =>
  'problems' in answer ? { ok: false, problems: answer.problems } : parsed(answer);

function draftIn(answer: Parsed<CompiledDefinition>, { path, file, more }: Omit<NamedFile, 'bytes'>): Parsed<Draft> {
  if (!answer.ok) return answer;
  if ('protocol' in answer.value)
    return refused('', 'it exports a protocol of its own, not a draft', `give it as the FILE: finality sim ${path}`);
  if ('isOpen' in answer.value)
    return refused('', 'it exports a system of its own, not a draft', `give it as the FILE: finality sim ${path}`);
  if ('closed' in answer.value)
    return refused(
      '/extends',
      `it extends ${answer.value.data.extends}, which is no draft of composites`,
      'give it with a task or a workflow, and compare it with a draft of its own kind',
    );
  if ('isOpenDraft' in answer.value) throw new RangeError(`${path} has not been run in this process`);
  const { definition, machines, outlines, added, notes, open } = answer.value;
  const draft = draftOf(definition, machines, file, more, added);
  return withDetails(draft.ok && open !== undefined ? parsed({ ...draft.value, open }) : draft, definition, {
    file,
    outlines,
    notes,
  });
}

function withDetails(
  draft: Parsed<Draft>,
  definition: Pick<DraftDefinition, 'extends' | 'switches' | 'failOnWarnings' | 'acceptWarnings'>,
  {
    file,
    outlines,
    notes,
  }: { readonly file: string; readonly outlines: Outlines; readonly notes: readonly ModelNote[] },
): Parsed<Draft> {
  const namedSwitches = [...switchesNamedIn(definition.extends), ...Object.keys(definition.switches ?? {})];
  if (!draft.ok) return draft;
  // A file that only sets switches gives a built-in draft, which may be shared. The details belong to a copy.
  const own = { ...draft.value };
  FILE_DETAILS_BY_DRAFT.set(own, { outlines, namedSwitches, ...fileWarnings(file, notes, definition) });
  return parsed(own);
}

export type CompiledDefinition = Exclude<DraftCompileResult, { readonly problems: unknown }>;

/** Runs the file in a separate process, and returns what that has compiled. */
export function compileInChildProcess(
  { path, more, bytes }: Omit<NamedFile, 'file' | 'bytes'> & { readonly bytes: Uint8Array },
  reader: readonly string[],
  acts?: DraftText['acts'],
): Parsed<CompiledDefinition> {
  const text = programTextOf(bytes);
  const answer = text.ok ? run({ path: resolve(path), text: text.value, more, acts }, reader) : text;
  return answer.ok ? withoutProblems(answer.value) : answer;
}

/** A file as it was at a revision. What it imports would be as it is today, so it may import packages only. */
function committed(path: string, revision: string): Parsed<Uint8Array> {
  const show = ['-C', dirname(path), 'show', '--end-of-options', `${revision}:./${basename(path)}`];
  const { status, stdout, stderr, error } = spawnSync('git', show, { maxBuffer: LIMITS.draftBytes });
  if (error !== undefined) return refused('', `git cannot be run: ${error.message}`, 'install git, or name a file');
  if (status !== 0) {
    const reason = stderr.toString().trim().split('\n')[0] ?? '';
    return refused(`@${revision}`, `git says: ${reason}`, 'commit the file, or name a revision that has it');
  }
  if (/\bfrom\s*['"]\.{1,2}\/|\bimport\s*\(?\s*['"]\.{1,2}\//.test(stdout.toString()))
    return refused(`@${revision}`, 'it imports files of its own, which would be as they are today', 'check it out');
  return parsed(stdout);
}

function run(draft: DraftText, reader: readonly string[]): Parsed<DraftCompileResult> {
  const seconds = Number(process.env.FINALITY_DRAFT_SECONDS ?? '') || MOST_SECONDS;
  /** The process ends before inlined code has repaid its compilation. */
  const limits = [`--max-old-space-size=${MAX_MEMORY_MIB}`, '--no-warnings', '--no-turbo-inlining'];
  const limited = ['-c', `ulimit -S -t ${Math.ceil(seconds)}; exec "$0" "$@"`, process.execPath];
  const { output, error, signal, status } = spawnSync('/bin/sh', [...limited, ...limits, ...reader], {
    input: JSON.stringify(draft),
    stdio: ['pipe', 'pipe', 'pipe', 'pipe'],
    timeout: WALL_TIME_FACTOR * seconds * 1000,
    killSignal: 'SIGKILL',
    maxBuffer: 256 * 1024 * 1024,
  });
  const [, printed = '', complaints = '', fromReader = ''] = output?.map((each) => each?.toString() ?? '') ?? [];
  const lines = fromReader.trimEnd().split('\n');
  const answer = lines.at(-1);
  if (answer?.startsWith('=') === true) {
    if (printed + complaints !== '') notice((printed + complaints).trimEnd());
    return parsed(JSON.parse(answer.slice(1)) as DraftCompileResult);
  }
  const place = placeOf(lines);
  if (signal === 'SIGXCPU' || (error as NodeJS.ErrnoException | undefined)?.code === 'ETIMEDOUT')
    return refused(place, `it has not come to an end after ${seconds} s of work`, 'look for a loop there');
  if (signal !== null || status === 134)
    return refused(
      place,
      `it needs more than ${MAX_MEMORY_MIB} MiB, or was killed`,
      'look for something that grows there',
    );
  if (place === '') throw new Error(`a draft file cannot be read here: ${error?.message ?? complaints}`);
  return refused(place, `it ended the process that reads it (code ${status})`, 'a draft only exports a definition');
}

/** Returns the last place that the process has reported. A line with `@` names a place, and one with `+` the event that was tried there. */
function placeOf(lines: readonly string[]): string {
  const at = lines.findLastIndex((line) => line.startsWith('@'));
  const event = lines.slice(at + 1).findLast((line) => line.startsWith('+'));
  return [lines[at]?.slice(1) ?? '', ...(event === undefined ? [] : [`on ${event.slice(1)}`])].join(' ');
}
