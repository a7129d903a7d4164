/**
 * Resolves the inputs of the library's functions. A caller may give a document, a draft or a model as a path or as a value. The readers tell
 * the kind of an input by its file name, so a value gets a made-up name, such as `inline.task.json`, and is passed on in `inline`. The file
 * also has the helpers that refuse options without effect.
 */

import { fileURLToPath } from 'node:url';
import type { DraftDefinition } from '../../model/composite/draft-definition.ts';
import type { GateDraftDefinition, SagaDraftDefinition } from '../../model/family/definition.ts';
import { isSystem } from '../../model/system/definition-schema.ts';
import { filesOfOptions } from '../fingerprints/asked-files.ts';
import { usageError } from '../input-error.ts';
import type { InlineInputs } from '../inputs/composite-file.ts';
import { isProtocol } from '../inputs/drafts/closing.ts';
import { nameWithParameters, type SettingOptions } from '../inputs/settings.ts';

/** A path or file URL, the content of a document, or what `defineSystem` or `defineProtocol` returns. */
export type Input = string | URL | object;

/** A name as after `--draft`, the path or URL of a draft file, or what `defineDraft` returns. */
export type DraftInput = string | URL | DraftDefinition | GateDraftDefinition | SagaDraftDefinition;

const INLINE_PROTOCOL = 'inline-protocol.ts';
const INLINE_SYSTEM = 'inline-system.ts';
const INLINE_DRAFT = 'inline-draft.ts';

export const isPath = (input: unknown): input is string | URL => typeof input === 'string' || input instanceof URL;

export const pathOf = (path: string | URL): string => (typeof path === 'string' ? path : fileURLToPath(path));

/** The name of a draft or protocol, and its definition if it was given as a value. */
export function resolveDraftInput(draft: Input): { readonly name: string; readonly definition?: object } {
  if (isPath(draft)) return { name: pathOf(draft) };
  if (isSystem(draft)) return { name: INLINE_SYSTEM, definition: draft };
  return { name: isProtocol(draft) ? INLINE_PROTOCOL : INLINE_DRAFT, definition: draft };
}

export interface ResolvedInputs {
  readonly file: string;
  readonly draft: string;
  readonly inline: InlineInputs;
  /** The files that the run depends on. */
  readonly files: readonly string[];
}

export function resolveInputs(
  input: Input,
  options: { readonly draft?: DraftInput; readonly faults?: string; readonly corpus?: string } & SettingOptions,
): ResolvedInputs {
  const { name: draft, definition } = resolveDraftInput(options.draft ?? 'reference');
  const others = filesOfOptions({ ...options, draft: definition === undefined ? draft : '' });
  if (isPath(input)) {
    const file = pathOf(input);
    return {
      file: nameWithParameters(file, options.set),
      draft,
      inline: { definition },
      files: [...new Set([file, ...filesOfOptions({ draft: file }), ...others])],
    };
  }
  /** A document names its kind in `format`. Anything else counts as a composite. */
  const kind = /^composite-finality\/(task|workflow)$/.exec(String(Object(input).format))?.[1] ?? 'composite';
  /** A composite document has a `coordinator`, as a user-defined protocol does, but only a document has a `format`. */
  const isOwn = (isProtocol(input) || isSystem(input)) && !('format' in input);
  const file = isOwn ? resolveDraftInput(input).name : `inline.${kind}.json`;
  return { file: nameWithParameters(file, options.set), draft, inline: { document: input, definition }, files: others };
}

/**
 * Throws a usage error for the first given option for which `isIdle` is true. Such an option would do nothing for `what`, and its user expects
 * an effect.
 */
export function refuseOptionsWithoutEffect(options: object, what: string, isIdle: (option: string) => boolean): void {
  const [name, value] = Object.entries(options).find(([key, each]) => each !== undefined && isIdle(key)) ?? [];
  if (name === undefined) return;
  const flag = name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
  throw usageError(`--${value === false ? 'no-' : ''}${flag} would do nothing for ${what}: leave it out`);
}

/** Refuses `--sink` and `--vectors`, which apply only to drafts of composites. `what` names the other kind of model in the message. */
export function refuseVectors(options: object, what: string): void {
  const flag = ['sink', 'vectors'].find((name) => Object(options)[name] !== undefined);
  if (flag === undefined) return;
  throw usageError(
    `--${flag}: vectors do not apply to ${what}. A vector is a script for the child of a composite, which a sink implements`,
    `leave out --${flag}`,
  );
}
