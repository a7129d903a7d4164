/** How every command reads a composite document: parsed, held to the lint, its act, and the draft under the profile that it claims. */

import { conclude, type Output } from '../../bin/output/conclude.ts';
import { note, paint, printProblems } from '../../bin/output/terminal.ts';
import type { CompositeDocument } from '../../model/composite/composite-document.ts';
import { type Draft, REFERENCE } from '../../model/composite/draft.ts';
import { lint } from '../../properties/lint/index.ts';
import type { LintResult } from '../../properties/results/result.ts';
import { lintText } from '../../reports/index.ts';
import type { Act } from '../../sims/systems/composite/act.ts';
import { actOfDocument, profileOf } from '../../sims/systems/composite/act-of-document.ts';
import { EXIT } from '../exit.ts';
import { filesOfOptions } from '../fingerprints/asked-files.ts';
import { headerOf, OpenRun, type RunPlace } from '../store/open-run.ts';
import { BAD_INPUT, documentFrom, draftUnder, Refused } from './documents.ts';
import { STRICT_EXAMPLE } from './examples.ts';

export interface LintOptions extends Output, RunPlace {
  /** As it was typed, because a draft may be a file. */
  readonly draft?: string;
}

export interface ReadingOptions extends LintOptions {
  /** Go on with a document that the lint refuses. */
  readonly despiteLint?: boolean;
  /** Set by commands whose standard output is a trace or a model: what the lint found goes to standard error then. */
  readonly isPrinter?: boolean;
}

export interface CompositeFile {
  readonly document: CompositeDocument;
  readonly act: Act;
  readonly draft: Draft;
}

/** A document that the lint refuses ends the command with exit code 1, unless `--despite-lint` is given. */
export function compositeFrom(file: string, asked: Draft, options: ReadingOptions): CompositeFile {
  const document = documentFrom(file);
  holdToLint({ file, findings: lint(document, asked.switches) }, asked, options);
  const act = actOfDocument(document);
  if (act.ok) return { document, act: act.value, draft: draftUnder(asked, profileOf(document)) };
  printProblems(file, act.problems);
  throw new Refused(BAD_INPUT);
}

/** The example that every mutation is tried on. What the lint says of it is judged by `finality main`. */
export const strictExample = (): CompositeFile => compositeFrom(STRICT_EXAMPLE, REFERENCE, { despiteLint: true });

/** Ends the command if the lint refuses the document, unless `--despite-lint` is given. */
export function holdToLint(result: LintResult, draft: Pick<Draft, 'name'>, options: ReadingOptions): void {
  if (options.despiteLint !== true && result.findings.some(({ level }) => level === 'MUST'))
    refuse(result, draft, options);
}

function refuse(result: LintResult, draft: Pick<Draft, 'name'>, options: ReadingOptions): never {
  const isPrinter = options.isPrinter === true;
  const code = isPrinter ? EXIT.violated : concludeLint(result, draft, options);
  if (isPrinter) note(lintText(result, paint()));
  note('The lint refuses this document, so nothing was simulated or explored; --despite-lint goes on all the same.');
  throw new Refused(code);
}

/** What the lint finds is a result like any other: it is printed, kept as a run, and decides the exit code. */
export function concludeLint(result: LintResult, draft: Pick<Draft, 'name'>, options: LintOptions): number {
  const { file } = result;
  const files = [file, ...filesOfOptions({ draft: options.draft ?? '' })];
  const run = new OpenRun(headerOf('lint', files, { document: file, draft: draft.name }), options);
  return conclude(run, { kind: 'lint', result }, () => lintText(result, paint()), options);
}
