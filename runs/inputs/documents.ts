/**
 * Reads the inputs that several commands share: documents, drafts, scenarios, corpora, and options with numbers. Input that cannot be used causes an
 * `InputError` that names its path or option. A draft's `written` has the edits of its file, and `open` its added roles and properties.
 */

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type * as z from 'zod';
import { readSchedule, type SavedSchedule, type SearchableRole } from '../../conformance/harness/search/saved.ts';
import { type CompositeDocument, readCompositeDocument } from '../../model/composite/composite-document.ts';
import { type Draft, parseDraft, switchesWithoutEffect, underProfile } from '../../model/composite/draft.ts';
import { editedTables } from '../../model/composite/machines.ts';
import { readerFromSchema } from '../../model/files/document.ts';
import { type Parsed, parsed } from '../../model/input.ts';
import { readWorkflowDocument, type WorkflowDocument } from '../../model/saga/workflow-document.ts';
import { isPropertyId } from '../../properties/registry.ts';
import { faultsFrom } from '../../sims/composite/faults-option.ts';
import { type CompositeScenario, readScenario } from '../../sims/composite/scenario.ts';
import { SAVED_PATH_FORMAT } from '../../sims/model-checker/explorer/saved-path.ts';
import { parseShard, type ShardPosition } from '../../sims/run/campaign/parts.ts';
import type { CorpusSchedule } from '../../sims/run/failures/corpus.ts';
import type { ReadFailure } from '../../sims/run/failures/failure-file.ts';
import type { System } from '../../sims/system.ts';
import { EXIT } from '../exit.ts';
import { fileErrorText, isDocumentName, pathForMessage, readBytes } from '../files.ts';
import { badInput, InputError, orThrow, usageError } from '../input-error.ts';
import { readAnyFailure, systemNamed } from '../kinds/engines.ts';
import { notice } from '../notices.ts';
import { FAILURE_FILE, readDocumentOrThrow } from './document-file.ts';
import { draftFromFile, draftFromValue, isDraftFile } from './drafts/draft-file.ts';
import { readCheckingMutation } from './drafts/idle-mutation.ts';
import { refuseUnsupportedXStateVersion } from './xstate-version.ts';

/** Parses the bytes of a file with `read`. If the caller has given `value` in place of a file, its JSON is parsed. */
export function readFrom<T>(path: string, read: (bytes: Uint8Array) => Parsed<T>, value?: object): T {
  const bytes = value === undefined ? readBytes(path) : parsed(Buffer.from(JSON.stringify(value)));
  const document = bytes.ok ? read(bytes.value) : bytes;
  return orThrow(pathForMessage(path), document);
}

export const documentFrom = (path: string, value?: object): CompositeDocument =>
  readFrom(path, readCompositeDocument, value);

export const workflowDocumentFrom = (file: string, value?: object): WorkflowDocument =>
  readFrom(file, readWorkflowDocument, value);

/** Reads a policy or a baseline. If `absent` is given, it is returned for a missing file. */
export function jsonFrom<T>(path: string, schema: z.ZodType<T>, absent?: T): T {
  if (absent !== undefined && !existsSync(path)) return absent;
  return readDocumentOrThrow(path, {
    name: 'policy or baseline',
    kind: /^(policy|baseline)$/,
    read: readerFromSchema(schema),
    namesLines: true,
  });
}

/** A generated schedule that `finality test` kept. */
export function scheduleFrom(path: string, role: SearchableRole): SavedSchedule {
  return readDocumentOrThrow(path, {
    name: 'saved schedule',
    kind: /schedule$/,
    read: (value) => readSchedule(role, value),
  });
}

/** The definitions of drafts that were given as values, which are needed again for another profile. */
const DEFINITIONS = new WeakMap<Draft, object>();

/**
 * Reads a draft from its name, its file or its definition. Pass `keepsCharts` if the draft will run on the generic engine in any case, which needs the file's
 * charts and not only their tables.
 */
export function draftFrom(name: string, definition?: object, keepsCharts = false): Draft {
  refuseUnsupportedXStateVersion();
  const isFile = isDraftFile(name);
  const read = (asked: string): Parsed<Draft> => {
    if (definition !== undefined) return draftFromValue(asked, definition, keepsCharts);
    return isFile ? draftFromFile(asked, undefined, keepsCharts) : parseDraft(asked);
  };
  const draft = readCheckingMutation(name, read, editedTables);
  if (!draft.ok) throw new InputError(isFile ? name : '--draft', draft.problems, isFile ? EXIT.badInput : EXIT.usage);
  if (definition !== undefined) DEFINITIONS.set(draft.value, definition);
  if (isFile && draft.value.written === undefined) notice(`note: ${name} is ${draft.value.name}`);
  const { mutation } = draft.value;
  if (mutation !== undefined && !isPropertyId(mutation.caughtBy)) {
    notice(`note: ${mutation.id} is caught by ${mutation.caughtBy}, which is no property here yet`);
  }
  const silent = switchesWithoutEffect(draft.value);
  if (silent.length > 0) notice(`note: no machine reads these switches of ${name} yet: ${silent.join(', ')}`);
  return draft.value;
}

/** Reads a draft for a command that has only the specialised engines, and refuses one that needs the generic engine. */
export function specialisedDraftFrom(name: string): Draft {
  const draft = draftFrom(name);
  if (draft.written?.isOpen === true) {
    const reason = 'it runs on the generic engine, which this command does not have';
    throw new InputError(name, [{ pointer: '', reason, remedy: 'use finality verify, sim or compare' }]);
  }
  const own = Object.keys(draft.open?.properties ?? {});
  if (own.length > 0) notice(`warning: ${name}: this command does not judge its own properties: ${own.join(', ')}`);
  return draft;
}

/** Returns the draft with the profile of a document, and prints a note if that changes its name. */
export function draftWithProfile(draft: Draft, profile: Draft['switches']['profile']): Draft {
  /** The machines of a file are made anew for the profile. */
  if (draft.written !== undefined && draft.switches.profile !== profile && draft.switches.profile === 'strict')
    return draftFrom(`${draft.name}+profile=${profile}`, DEFINITIONS.get(draft));
  const under = underProfile(draft, profile);
  if (!under.ok) throw new InputError('--draft', under.problems, EXIT.usage);
  if (under.value.name !== draft.name)
    notice(`note: the act is under mitigation, so the draft is ${under.value.name}: no prevention is claimed`);
  return under.value;
}

/** `--faults`: a name, the main list, single faults, or a scenario file. */
export function scenariosFrom(text: string): readonly CompositeScenario[] {
  if (!isDocumentName(text)) {
    const named = faultsFrom(text);
    if (named.ok) return named.value;
    throw new InputError(
      '',
      named.problems.map((problem) => ({ ...problem, pointer: '--faults' })),
      EXIT.usage,
    );
  }
  return [readDocumentOrThrow(text, { name: 'scenario', kind: /^scenario$/, read: readScenario })];
}

/** A whole number, also as the command line gives it. */
export type Count = number | `${number}`;

export function choiceFrom<const Choice extends string>(
  option: string,
  text: string,
  choices: readonly Choice[],
): Choice {
  const choice = choices.find((each) => each === text);
  if (choice === undefined) throw usageError(`${option} ${text}: not one of ${choices.join(', ')}`);
  return choice;
}

/** An integer option, with its range in the message. */
export function integerFrom(option: string, text: string | number, least: number, most: number): number {
  const value = /^\d{1,12}$/.test(String(text)) ? Number(text) : Number.NaN;
  if (value >= least && value <= most) return value;
  throw usageError(`${option} ${text}: not a whole number from ${least} to ${most}`);
}

const MS: Readonly<Record<string, number>> = { s: 1_000, m: 60_000, h: 3_600_000 };

/** `90s`, `10m`, `2h`, or seconds without a unit; in ms. */
export function durationFrom(option: string, text: string): number {
  const [, count, unit = 's'] = /^([1-9]\d{0,6})([smh])?$/.exec(text) ?? [];
  if (count !== undefined) return Number(count) * (MS[unit] ?? 0);
  throw usageError(`${option} ${text}: not a length of time; say 90s, 10m or 2h`);
}

export function shardFrom(text: string): ShardPosition {
  const part = parseShard(text);
  return orThrow('--shard', part, EXIT.usage);
}

/** Reads every failure file of a folder, in the order of their names. A failure of another kind of model is refused. */
export function corpusFrom(folder: string, system: System): readonly CorpusSchedule[] {
  const { failureFile } = system;
  /** A draft file that a failure names is never run. The schedule is read for the system that is being simulated. */
  const read = (value: unknown): Parsed<ReadFailure | undefined> =>
    Object(value).format === SAVED_PATH_FORMAT.format
      ? parsed(undefined)
      : readAnyFailure(value, (draft) =>
          isDraftFile(draft) && Object(value).format === failureFile.format ? parsed(system) : systemNamed(draft),
        );
  return documentsInCorpus(folder).flatMap((path) => {
    const failure = readDocumentOrThrow(path, { ...FAILURE_FILE, read })?.failure;
    if (failure === undefined) {
      notice(`note: ${path} has the steps of a search, which seeded runs cannot take: give it to finality replay`);
      return [];
    }
    // The `tape` has the random choices of the failing run.
    const { format, id, property, act, scenario, tape } = failure;
    if (format !== failureFile.format)
      throw badInput(
        `${path}: its format is ${format}; what is simulated has failure files of format ${failureFile.format}`,
      );
    return { id, property, act, scenario, tape };
  });
}

/** Lists the documents of a corpus. An empty folder gets only a note, and a missing one is an error. */
export function documentsInCorpus(folder: string): readonly string[] {
  try {
    const names = readdirSync(folder).filter(isDocumentName);
    if (names.length === 0) notice(`note: the corpus ${folder} is empty`);
    return names.sort().map((name) => join(folder, name));
  } catch (error) {
    throw badInput(`--corpus ${folder}: ${fileErrorText(error)}`);
  }
}
