/**
 * Reads a composite's document for any command. It parses and lints the document, makes the `Act` that the engines run, and adapts the draft to the document's
 * profile (strict or mitigation).
 */

import type { CompositeDocument } from '../../model/composite/composite-document.ts';
import { type Draft, REFERENCE } from '../../model/composite/draft.ts';
import { lint } from '../../properties/lint/index.ts';
import type { LintResult } from '../../properties/results/result.ts';
import type { Act } from '../../sims/composite/act.ts';
import { actOfDocument, profileOf } from '../../sims/composite/act-of-document.ts';
import { EXIT } from '../exit.ts';
import { InputError } from '../input-error.ts';
import { notice } from '../notices.ts';
import { documentFrom, draftWithProfile } from './documents.ts';
import { STRICT_EXAMPLE_PATH } from './examples.ts';

/** Values that the caller of the library gave in place of files. */
export interface InlineInputs {
  readonly document?: object | undefined;
  /** The definition of the draft. */
  readonly definition?: object | undefined;
}

export interface ReadingOptions {
  readonly inline?: InlineInputs;
  /** Go on with a document that the lint refuses. */
  readonly despiteLint?: boolean;
}

/** A document with a MUST finding of the lint, which is a verdict: the exit code is 1. */
export class LintError extends InputError {
  override readonly name = 'LintError';
  readonly result: LintResult;
  /** The name of the draft that the document was held to. */
  readonly draft: string;

  constructor(result: LintResult, draft: string) {
    const problems = result.findings
      .filter(({ level }) => level === 'MUST')
      .map(({ rule, pointer, message, remedy }) => ({ pointer, reason: `${rule}: ${message}`, remedy }));
    super(result.file, problems, EXIT.violated);
    this.result = result;
    this.draft = draft;
  }
}

export interface CompositeFile {
  readonly document: CompositeDocument;
  readonly act: Act;
  readonly draft: Draft;
}

export function compositeFrom(file: string, asked: Draft, options: ReadingOptions): CompositeFile {
  const document = documentFrom(file, options.inline?.document);
  throwOnLintErrors({ file, findings: lint(document, asked.switches) }, asked, options);
  const act = actOfDocument(document);
  if (act.ok) return { document, act: act.value, draft: draftWithProfile(asked, profileOf(document)) };
  throw new InputError(file, act.problems);
}

/** Reads the example on which every mutation is tried. Its lint findings are left to `finality main`. */
export const strictExample = (): CompositeFile => compositeFrom(STRICT_EXAMPLE_PATH, REFERENCE, { despiteLint: true });

/** Rules that find a name which the model does not have. A run leaves out that name, or the invariant that uses it. */
const ABOUT_NAMES = ['known-generations', 'dependency-graph', 'invariants-stated', 'invariants-of-effects'];

/** Throws a `LintError` for a finding of the level MUST, unless `despiteLint` is set, and prints the warnings about unknown names. */
export function throwOnLintErrors(result: LintResult, draft: Pick<Draft, 'name'>, options: ReadingOptions): void {
  if (options.despiteLint !== true && result.findings.some(({ level }) => level === 'MUST'))
    throw new LintError(result, draft.name);
  for (const { rule, pointer, message } of result.findings)
    if (ABOUT_NAMES.includes(rule)) notice(`warning: ${result.file} at ${pointer}: ${message}`);
}
