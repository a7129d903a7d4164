/**
 * Builds the system or protocol that a user's file defines, for a command that is given that file. A name may have suffixes (`more`): `ring.ts+nodes=4` sets a
 * parameter, and `+omit=PIECE` leaves out a handler, a branch or an output, to make a mutant.
 */

import { basename } from 'node:path';
import { EACH_PIECE, type ProtocolMutant } from '../../../extras/own-models/protocol/model/pieces.ts';
import { ProtocolSystem } from '../../../extras/own-models/protocol/system.ts';
import { LIMITS, type Parsed, parsed, refused } from '../../../model/input.ts';
import { OMIT_PREFIX } from '../../../model/machine/omissions.ts';
import { nearestNameAdvice } from '../../../model/nearest-name.ts';
import { systemPieces } from '../../../model/system/compiler/pieces.ts';
import { readSystem, systemModel } from '../../../model/system/compiler/system-model.ts';
import type { SystemDefinition } from '../../../model/system/definition.ts';
import { isSystem } from '../../../model/system/definition-schema.ts';
import type { Model } from '../../../model/system/model.ts';
import { settingsOf } from '../../../model/system/parameters.ts';
import { isDocumentName, readBytes } from '../../../runs/files.ts';
import { orThrow, usageError } from '../../../runs/input-error.ts';
import { fileOfDraft, isDraftFile } from '../../../runs/inputs/drafts/draft-file.ts';
import { definitionWithDigest, type LoadedDefinition } from '../../../runs/inputs/drafts/in-process.ts';
import { definitionWithParameters, isParameterSuffix } from '../../../runs/inputs/settings.ts';
import { refuseUnsupportedXStateVersion } from '../../../runs/inputs/xstate-version.ts';
import { GenericSystem } from '../../../sims/generic/system.ts';
import { loadUserModelFile, protocolFromValue } from './own-file.ts';

/** A system's definition, as read from its file. */
export interface OwnDefinition {
  /** With its revision and the values of its parameters, as commands take it. */
  readonly file: string;
  readonly digest: string;
  readonly definition: SystemDefinition;
}

export type OwnModel = ProtocolSystem | (OwnDefinition & { readonly more: readonly string[] });

/** `value` is the definition, if the caller has made it in this process. `foundIn` is the system's name in a saved failure, whose parameters are taken over. */
export function loadUserModel(name: string, value?: object, foundIn?: string): OwnModel {
  refuseUnsupportedXStateVersion();
  if (value !== undefined && !isSystem(value)) return new ProtocolSystem(orThrow(name, protocolFromValue(name, value)));
  const [file = '', ...more] = name.split('+');
  const code =
    value === undefined ? orThrow(name, loadUserModelFile(name)) : { file, more, ...definitionWithDigest(value) };
  return 'protocol' in code ? new ProtocolSystem(code) : systemIn(code, foundIn);
}

function systemIn(
  code: LoadedDefinition & { readonly file: string; readonly more: readonly string[] },
  foundIn?: string,
): Exclude<OwnModel, ProtocolSystem> {
  const built = orThrow(
    code.file,
    definitionWithParameters(code.definition, code.more.filter(isParameterSuffix), foundIn),
  );
  const file = [code.file, ...settingsOf(built)].join('+');
  const omissions = code.more.filter((each) => !isParameterSuffix(each));
  return { file, digest: code.digest, definition: orThrow(file, readSystem(built)), more: omissions };
}

export function loadUserSystem(name: string, value?: object, foundIn?: string): ProtocolSystem | GenericSystem {
  const own = loadUserModel(name, value, foundIn);
  return own instanceof ProtocolSystem ? own : orThrow(name, genericSystemOf(own, own.more));
}

/** Returns a user's protocol (`whole`), and one mutant for each handler, branch or output that can be left out (`incomplete`). */
export function protocolWithOmissionsFrom(file: string): {
  readonly whole: ProtocolSystem;
  readonly incomplete: readonly ProtocolMutant[];
} {
  const code = orThrow(file, loadUserModelFile(`${file}+${OMIT_PREFIX}${EACH_PIECE}`));
  if (!('protocol' in code)) throw usageError(`${file} is a system, not a protocol`);
  const { protocol, incomplete = [] } = code;
  return { whole: new ProtocolSystem({ name: file, protocol }), incomplete };
}

export function genericSystemOf(own: OwnDefinition, more: readonly string[] = []): Parsed<GenericSystem> {
  const made = buildModelWithOmissions(own, more);
  return made.ok ? parsed(new GenericSystem({ ...made.value, digest: own.digest })) : made;
}

export interface BuiltModel {
  readonly name: string;
  readonly definition: SystemDefinition;
  readonly model: Model;
}

/** Builds the model without the pieces that `more` names, each as `omit=PIECE`. */
export function buildModelWithOmissions(
  { file, definition }: OwnDefinition,
  more: readonly string[],
): Parsed<BuiltModel> {
  const name = basename(file).replace(/\.[cm]?[jt]s([@+].*)?$/, '');
  /** Names are checked only in the complete system. The last argument of the later calls turns that check off. */
  let model = systemModel(definition, name);
  let rest = definition;
  for (const each of more) {
    if (!model.ok) break;
    const pieces = systemPieces(rest, model.value);
    const piece = each.slice(OMIT_PREFIX.length);
    const without = pieces.get(piece);
    if (without === undefined)
      return refused(
        `+${each}`,
        `no piece has that name: ${nearestNameAdvice(piece, pieces.keys())}`,
        `finality mutate ${file} names them all`,
      );
    rest = without();
    model = systemModel(rest, name, true);
  }
  return model.ok ? parsed({ name: [file, ...more].join('+'), definition: rest, model: model.value }) : model;
}

/** For commands that also take drafts: undefined unless the name is that of a system's file. */
export function systemDefinitionIn(name: string): Exclude<OwnModel, ProtocolSystem> | undefined {
  if (!isDraftFile(name) || isDocumentName(name)) return undefined;
  /** A draft is recognised by its text, so that it is not run twice. */
  const isDraft = fileOfDraft(name).some((path) => {
    const bytes = readBytes(path, LIMITS.draftBytes);
    return bytes.ok && /\bextends: *['"]/.test(Buffer.from(bytes.value).toString());
  });
  const code = isDraft ? undefined : loadUserModelFile(name);
  if (code?.ok !== true || 'protocol' in code.value) return undefined;
  return systemIn(code.value);
}
