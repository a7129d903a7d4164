/** `finality learn compose.yml`. It reads files, and runs nothing. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { isObject, jsonIn, pointedAt } from '../../io/values.ts';
import { textOf } from '../../model/files/encoding.ts';
import { LIMITS, type Parsed } from '../../model/input.ts';
import { type ComposeInput, draftFromCompose } from './compose/draft.ts';
import type { Files } from './compose/project.ts';

/** A file that is missing and one that cannot be read get the same line under `guessed`. */
function unlessUnreadable<Value>(read: () => Value): Value | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

function textAt(path: string): string | undefined {
  const stats = statSync(path);
  if (!stats.isFile() || stats.size > LIMITS.documentBytes) return undefined;
  const text = textOf(readFileSync(path), LIMITS.documentBytes);
  return text.ok ? text.value : readFileSync(path, 'latin1');
}

const ON_DISK: Files = {
  text: (path) => unlessUnreadable(() => textAt(path)),
  names: (path) => unlessUnreadable(() => readdirSync(path).sort()),
  exists: existsSync,
};

/** It is told by its text or its name, so that a damaged one gets the errors of a Compose file. */
export function isComposeFile(path: string, bytes: Uint8Array): boolean {
  const decoded = textOf(bytes, LIMITS.yamlBytes);
  const text = decoded.ok ? decoded.value : '';
  if (/^["']?(?:openapi|swagger)["']?\s*:/m.test(text)) return false;
  const hasServices = /^ *["']?services["']?\s*:/m.test(text) && /\b(?:image|build|extends)["']?\s*:/.test(text);
  const json = jsonIn(text);
  if (json !== undefined) return isObject(pointedAt(json, '/services'));
  return hasServices || /compose.*\.ya?ml$/i.test(basename(path));
}

export const learnCompose = (input: ComposeInput): Parsed<string> => draftFromCompose(input, ON_DISK);
