/** A file of code that is given as the subject of a command: a system or a protocol of one's own. */
import { basename } from 'node:path';
import { type Parsed, parsed, refused } from '../../model/input.ts';
import { OMIT } from '../../model/machine/omissions.ts';
import type { SystemDefinition } from '../../model/system/definition.ts';
import { isSystem, readSystem, systemModel } from '../../model/system/system-model.ts';
import { OpenSystem } from '../../sims/open/system.ts';
import { ProtocolSystem } from '../../sims/systems/protocol/system.ts';
import { orThrow } from '../input-error.ts';
import { codeFromFile, protocolFromValue } from './drafts/draft-file.ts';
import { loadedValue } from './drafts/in-process.ts';

/** A system as its file has it. */
export interface OwnDefinition {
  /** With its revision, as commands take it. */
  readonly file: string;
  readonly digest: string;
  readonly definition: SystemDefinition;
}

export type Own = ProtocolSystem | (OwnDefinition & { readonly more: readonly string[] });

/** `value`: the definition, if the caller has made it in this process. */
export function ownFrom(name: string, value?: object): Own {
  if (value !== undefined && !isSystem(value)) return new ProtocolSystem(orThrow(name, protocolFromValue(name, value)));
  const code =
    value === undefined ? orThrow(name, codeFromFile(name)) : { file: name, more: [], ...loadedValue(value) };
  if ('protocol' in code) return new ProtocolSystem(code);
  return { ...code, definition: orThrow(name, readSystem(code.definition)) };
}

export function ownSystemFrom(name: string, value?: object): ProtocolSystem | OpenSystem {
  const own = ownFrom(name, value);
  return own instanceof ProtocolSystem ? own : orThrow(name, openSystemOf(own, own.more));
}

export function openSystemOf(
  { file, digest, definition }: OwnDefinition,
  more: readonly string[] = [],
): Parsed<OpenSystem> {
  if (more.length > 0) return refused(`+${more[0]}`, 'a system has no switches', `leave it out, or use +${OMIT}…`);
  const model = systemModel(definition, basename(file).replace(/\.[cm]?[jt]s(@.*)?$/, ''));
  return model.ok ? parsed(new OpenSystem({ name: [file, ...more].join('+'), digest, model: model.value })) : model;
}
