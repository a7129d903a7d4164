/** Drafts, protocols and systems are code: their names, and what a changed file exports. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import * as finality from 'composite-finality';
import { createJiti } from 'jiti';
import * as xstate from 'xstate';

/** A word in a text, a key, or a member that is read. */
export const NAMES_IN_CODE = /(?<=['.])[A-Za-z]\w*|\b[A-Za-z]\w*(?=:)/g;

/** Without what is no part of the definition: comments, and the types that are erased. */
export const withoutProse = (source: string): string =>
  source.replace(/\/\*\*.*?\*\/|^type .*?^\};$/gms, '').replace(/types: \{\} as \{(?:[^{}]|\{[^{}]*\})*\},?/g, '');

export const exampleSource = (name: string): string =>
  withoutProse(readFileSync(new URL(`../../examples/${name}`, import.meta.url), 'utf8'));

const jiti = createJiti(import.meta.url, {
  fsCache: false,
  moduleCache: false,
  virtualModules: { 'composite-finality': finality, xstate },
});

/** Undefined if the file throws while it is loaded, which is no pass either. */
export function exportOf(source: string): object | undefined {
  try {
    return Object(jiti.evalModule(source, { filename: fileURLToPath(new URL('renamed.ts', import.meta.url)) })).default;
  } catch {
    return undefined;
  }
}

/** The exit code of a run, or of its refusal. A definition that is given as a value may also throw as it is. */
export const codeOf = (run: Promise<{ readonly exitCode: number }>): Promise<number> =>
  run.then(
    ({ exitCode }) => exitCode,
    (error: unknown) => (error instanceof finality.InputError ? error.exitCode : 70),
  );
