/**
 * Reports the result of a command to GitHub Actions: as annotations on the files that fail, and as Markdown in the summary of the job.
 * Annotations are *workflow commands*, such as `::error file=…::`. They go to stderr, which GitHub reads too, so that stdout is the same
 * everywhere.
 */

import { appendFileSync } from 'node:fs';
import { isAbsolute, join, relative } from 'node:path';
import type { Evidence } from '../../reports/check.ts';
import {
  type Decision,
  decisionAnnotations,
  decisionMarkdown,
  errorAnnotation,
  formatted,
  NO_COLOURS,
  type RecordWithPath,
  type RunRecord,
} from '../../reports/index.ts';
import { clausesOf, clauseText, meaningOf } from '../../runs/clause-text.ts';
import { fileErrorText } from '../../runs/files.ts';
import { repositoryRoot } from '../../runs/fingerprints/repository.ts';
import { isRelativePathInside } from '../../runs/fingerprints/target-files.ts';
import { pageAssets } from '../../runs/page-assets.ts';
import { writeOrPrintProblem } from '../../runs/store/results.ts';
import { envelopeOf } from '../../runs/store/run-file.ts';
import { allowingGitHubCommands } from './runner-log.ts';
import { printToStderr } from './terminal.ts';

/** Returns `github` or `none`. The variable `FINALITY_CI`, which `--ci` sets, overrides what the environment shows. */
function ciSystem(): string {
  return process.env.FINALITY_CI ?? (process.env.GITHUB_ACTIONS === 'true' ? 'github' : 'none');
}

/**
 * Makes the paths in a record relative to the root of the repository, as GitHub expects. The command may have run in a subfolder. `artifact` is the file
 * that a report points to, and a check's `shows` are the evidence of its failure.
 */
export function withRepositoryPaths(run: RunRecord): RunRecord {
  const root = repositoryRoot() ?? process.env.GITHUB_WORKSPACE ?? '';
  /** A record that was made outside of a repository does not have its folder. */
  const isOfRepository = run.header.code !== undefined || repositoryRoot() !== undefined;
  const here = relative(root, '');
  const folder = run.header.folder ?? (!isOfRepository && isRelativePathInside(here) ? here : '');
  const placed = (file: string): string => {
    if (!isAbsolute(file)) return join(folder, file);
    return isRelativePathInside(relative(root, file)) ? relative(root, file) : file;
  };
  const withPlacedFiles = ({ timeline, ...evidence }: Evidence): Evidence => {
    const codeFrame = timeline?.codeFrame && { ...timeline.codeFrame, file: placed(timeline.codeFrame.file) };
    return {
      ...evidence,
      file: evidence.file && placed(evidence.file),
      ...(timeline && { timeline: { ...timeline, ...(codeFrame && { codeFrame }) } }),
    };
  };
  return {
    ...run,
    header: { ...run.header, artifact: run.header.artifact && placed(run.header.artifact) },
    checks: run.checks.map((check) => ({
      ...check,
      shows: check.shows.map(withPlacedFiles),
    })),
  };
}

export function reportRunToCi(run: RunRecord): void {
  if (ciSystem() !== 'github') return;
  /** The formats are pure functions, so they are given the colours, the look-ups in the registry of clauses, and the assets of a page. */
  const formatHelpers = { paint: NO_COLOURS, clauseText, clausesOf, meaningOf, pageAssets };
  annotate(formatted('annotations', withRepositoryPaths(run), null, formatHelpers));
  summarize(formatted('markdown', run, null, formatHelpers));
}

/**
 * Reports the decision of `finality gate`. The summary is also written to `file`, in any CI system. A record's *envelope* has the times and the host of its
 * run.
 */
export function reportDecisionToCi(
  decision: Decision,
  given: readonly RecordWithPath[],
  file: string | undefined,
): void {
  const runs = given.map(({ path, record }) => ({
    path,
    record: withRepositoryPaths(record),
    envelope: envelopeOf(path),
  }));
  if (file !== undefined) writeOrPrintProblem(file, decisionMarkdown(decision, runs));
  if (ciSystem() !== 'github') return;
  annotate(decisionAnnotations(decision, runs));
  summarize(decisionMarkdown(decision, runs));
}

export function reportErrorToCi(title: string, { message }: Error): void {
  if (ciSystem() === 'github') annotate(errorAnnotation(title, message.split('\n')));
}

function annotate(commands: string): void {
  if (commands !== '') allowingGitHubCommands(() => printToStderr(commands.trimEnd()));
}

function summarize(markdown: string): void {
  const summary = process.env.GITHUB_STEP_SUMMARY;
  if (summary === undefined || summary === '') return;
  try {
    appendFileSync(summary, `${markdown.trimEnd()}\n\n`);
  } catch (error) {
    /** The verdict does not depend on the summary. */
    printToStderr(`the summary of the job cannot be written: ${fileErrorText(error)}`);
  }
}
