/** Drafts from a Compose file in a project that exists only in memory, at `/shop`, on a machine without Compose. */
import { parse } from 'yaml';
import { EFFECTS_FILE } from '../../../../conformance/harness/effects-file/reader/read.ts';
import { draftFromCompose } from '../../../../extras/effects/learn/compose/draft.ts';
import type { DraftedService, Files } from '../../../../extras/effects/learn/compose/project.ts';
import { readDocument } from '../../../../model/files/document.ts';
import type { Parsed } from '../../../../model/input.ts';
import { problemsText } from '../../../../runs/input-error.ts';
import { createSecretHider } from '../../../../runs/secrets.ts';

export interface Surroundings {
  /** By their paths in the project. */
  readonly files?: Readonly<Record<string, string>>;
  readonly environment?: Readonly<Record<string, string>>;
  readonly here?: string;
}

function inMemory(texts: Readonly<Record<string, string>>): Files {
  const byPath = new Map(Object.entries(texts).map(([path, text]) => [`/shop/${path}`, text]));
  const names = (folder: string) => {
    const below = [...byPath.keys()].filter((path) => path.startsWith(`${folder}/`));
    const firstParts = below.map((path) => path.slice(folder.length + 1).replace(/\/.*/, ''));
    return below.length === 0 ? undefined : [...new Set(firstParts)].sort();
  };
  return { text: (path) => byPath.get(path), names, exists: (path) => byPath.has(path) || names(path) !== undefined };
}

export function attempted(compose: string | object, surroundings: Surroundings = {}): Parsed<string> {
  const { files = {}, environment = {}, here = '/shop' } = surroundings;
  const bytes = Buffer.from(typeof compose === 'string' ? compose : JSON.stringify(compose));
  const looksSecret = (name: string, value: string) => createSecretHider([], {}, [], [[name, value]])(value) !== value;
  return draftFromCompose(
    { bytes, path: '/shop/compose.yml', here, environment, looksSecret },
    inMemory(files),
    () => ({ whyNot: 'Install Compose' }),
  );
}

export function textOfDraft(compose: string | object, surroundings?: Surroundings): string {
  const draft = attempted(compose, surroundings);
  if (!draft.ok) throw new Error(problemsText('compose.yml', draft.problems));
  return draft.value;
}

export interface Draft {
  readonly guessed: readonly string[];
  readonly passEnv?: readonly string[];
  readonly services: Readonly<Record<string, DraftedService>>;
}

export const draftOf = (services: object, surroundings?: Surroundings): Draft =>
  parse(textOfDraft({ services }, surroundings));

/** What `test effects` objects to, once the draft has an action. */
export function objectionsTo(draft: string): string {
  const read = readDocument(Buffer.from(`${draft}actions: { buy: { call: POST /orders } }\n`), EFFECTS_FILE);
  return read.ok ? '' : problemsText('', read.problems);
}
