/** Ends a command with the findings of the linter. Like any other result, they are printed, are stored as a run, and decide the exit code. */
import type { LintResult } from '../../properties/results/result.ts';
import { flagsAsOptionsField, lintText } from '../../reports/index.ts';
import { filesOfOptions } from '../../runs/fingerprints/asked-files.ts';
import type { LintError } from '../../runs/inputs/composite-file.ts';
import { OpenRun, type RunPlace } from '../../runs/store/open-run.ts';
import { headerOf } from '../../runs/store/run-header.ts';
import { type CommandOutputOptions, storeAndPrintReport } from './conclude.ts';
import { printToStderr, terminalColours } from './terminal.ts';

export interface LintOptions extends CommandOutputOptions, RunPlace {
  /** The value of `--draft` as it was typed, which may be a file. */
  readonly draft?: string;
}

export function storeAndPrintLint(found: LintResult, draft: { readonly name: string }, options: LintOptions): number {
  const { file } = found;
  const result = {
    ...found,
    ...flagsAsOptionsField({ draft: !/^(saga-)?reference$/.test(draft.name) && options.draft }),
  };
  const files = [file, ...filesOfOptions({ draft: options.draft ?? '' })];
  const run = new OpenRun(headerOf('lint', files, { document: file, draft: draft.name }), options);
  return storeAndPrintReport(run, { kind: 'lint', result }, () => lintText(result, terminalColours()), options);
}

/**
 * Ends another command whose document the linter has refused. With `isPrinter`, stdout is kept for a trace or a model, so the findings go to
 * stderr.
 */
export function reportLintRefusal(error: LintError, options: LintOptions, isPrinter: boolean): number {
  const code = isPrinter ? error.exitCode : storeAndPrintLint(error.result, { name: error.draft }, options);
  if (isPrinter) printToStderr(lintText(error.result, terminalColours()));
  printToStderr(
    'The lint refuses this document, so nothing was simulated or explored; --despite-lint goes on all the same.',
  );
  return code;
}
