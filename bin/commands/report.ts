/**
 * Defines `finality report RUN…`, which prints stored records in another format, such as JUnit or HTML, without running anything again. A record's *envelope*
 * has the times and the host of its run.
 */
import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { Command, Option } from 'commander';
import { formatted, formattedTogether, NO_COLOURS, RUN_FORMATS, type RunFormat } from '../../reports/index.ts';
import { clausesOf, clauseText, meaningOf } from '../../runs/clause-text.ts';
import { writeAtomically } from '../../runs/files.ts';
import { inputsOf } from '../../runs/fingerprints/asked-files.ts';
import { isFolder } from '../../runs/fingerprints/target-files.ts';
import { orThrow, usageError } from '../../runs/input-error.ts';
import { pageAssets } from '../../runs/page-assets.ts';
import { reportedRuns } from '../../runs/store/reported-runs.ts';
import { type KeptRun, runsFrom } from '../../runs/store/run-file.ts';
import { envelopePath } from '../../runs/store/run-folders.ts';
import { withRepositoryPaths } from '../output/ci.ts';
import { allowingGitHubCommands } from '../output/runner-log.ts';
import { print, printToStderr, terminalColours } from '../output/terminal.ts';

interface ReportOptions {
  readonly format: RunFormat;
  readonly output?: string;
  readonly verbose?: boolean;
}

/** A CI system reads these formats, and needs their paths to be relative to the repository. */
const FORMATS_WITH_PATHS = /^(annotations|sarif|ctrf)$/;

export function reportCommand(): Command {
  return new Command('report')
    .argument(
      '[runs...]',
      'records of runs: files, folders of them, names under .finality/runs, or latest (the default)',
    )
    .addOption(new Option('--format <format>', 'what to make of it').choices(RUN_FORMATS).default('text'))
    .option('--output <file>', 'write it there instead of printing it; replaces any file but an input')
    .option('--verbose', 'for text: print every step, cause and fact')
    .addHelpText(
      'after',
      `
Whatever was required and did not hold is red in every format, and so is what could not run, was not exercised or never ended.
The exit code says only whether the report was written; the run's own verdict is its command's exit code.
Several records, or a folder, give one report of all of them; as json that is an array. After a test runner, latest
stands for all its suites. A record of older code is marked, or left out if its test has run again.

  text                   what does not hold, and what shows it
  html                   a page to look at: what fails, step by step, in one file that needs no network
  json                   everything, as one document
  junit                  for Jenkins, GitLab and most others
  ctrf                   Common Test Report Format
  sarif                  findings for code scanning
  markdown               for $GITHUB_STEP_SUMMARY, with sequence diagrams
  annotations            commands of GitHub Actions, at most ten
  implementation-status  the section of an Internet-Draft that RFC 7942 describes

Exit codes: 0 written; 64 usage; 65 the run cannot be read, or the file cannot be written.

Examples:
  finality report
  finality report latest --format html --output report.html
  finality report .finality/runs --format junit --output finality.xml
  finality report latest --format markdown >> "$GITHUB_STEP_SUMMARY"
  finality report latest --format annotations
  finality report nightly.events.ndjson --format sarif --output finality.sarif`,
    )
    .action((names: readonly string[], options: ReportOptions) =>
      report(names.length === 0 ? ['latest'] : names, options),
    );
}

function report(names: readonly string[], { format, output, verbose: isVerbose = false }: ReportOptions): void {
  const given = [...new Map(runsFrom(names).map((run) => [resolve(run.path), run])).values()];
  if (output !== undefined) refuseInputAsOutput(output, given);
  const { shown, superseded } = reportedRuns(given);
  for (const path of superseded)
    printToStderr(`${path} is outdated and left out: its test has run again on changed code`);
  const runs = shown.map((run) =>
    FORMATS_WITH_PATHS.test(format) ? { ...run, record: withRepositoryPaths(run.record) } : run,
  );
  /** The formats are pure functions, so they are given the colours, the look-ups in the registry of clauses, and the assets of a page. */
  const formatHelpers = {
    paint: output === undefined ? terminalColours() : NO_COLOURS,
    isVerbose,
    clauseText,
    clausesOf,
    meaningOf,
    pageAssets,
  };
  const [only] = given.length > 1 || names.length > 1 || names.some(isFolder) ? [] : runs;
  const text =
    only === undefined
      ? formattedTogether(format, runs, formatHelpers)
      : formatted(format, only.record, only.envelope, { ...formatHelpers, whyOutdated: only.whyOutdated });
  if (output === undefined && format === 'annotations') allowingGitHubCommands(() => print(text));
  else if (output === undefined) print(text);
  else orThrow(output, writeAtomically(output, text.endsWith('\n') ? text : `${text}\n`));
}

function refuseInputAsOutput(output: string, runs: readonly KeptRun[]): void {
  if (output === '') throw usageError('--output needs a file');
  const target = identityOf(output);
  const isOutput = (input: string): boolean => target !== undefined && identityOf(input) === target;
  for (const { path, record } of runs) {
    if ([path, envelopePath(path)].some(isOutput))
      throw usageError(`--output ${output} is the record of a run that is reported: name another file`);
    if (inputsOf(path, record).some(isOutput))
      throw usageError(`--output ${output} is an input of the run ${path}: name another file`);
  }
}

/** Returns a text that is equal for all names and links of one file, or undefined if there is no such file. */
function identityOf(path: string): string | undefined {
  try {
    const stat = statSync(path, { bigint: true });
    return stat.isFile() ? `${stat.dev} ${stat.ino}` : undefined;
  } catch {
    return undefined;
  }
}
