/**
 * Where GitHub Actions runs a command, what fails is shown at the change and in the summary of the job. Workflow commands go to stderr, which
 * the runner reads as well, so that stdout is the same everywhere.
 */

import { appendFileSync } from 'node:fs';
import { isAbsolute, join, relative } from 'node:path';
import {
  type Decision,
  decisionAnnotations,
  decisionMarkdown,
  errorAnnotation,
  formatted,
  type NamedRecord,
  PLAIN,
  type RunRecord,
} from '../../reports/index.ts';
import { clausesOf, clauseText, meaningOf } from '../../runs/clause-text.ts';
import { systemReason } from '../../runs/files.ts';
import { repositoryRoot } from '../../runs/fingerprints/repository.ts';
import { isBelow } from '../../runs/fingerprints/target-files.ts';
import { pageAssets } from '../../runs/page-assets.ts';
import { writeOrNotice } from '../../runs/store/results.ts';
import { envelopeOf } from '../../runs/store/run-file.ts';
import { asWorkflowCommands } from './runner-log.ts';
import { note } from './terminal.ts';

/** `FINALITY_CI`, which `--ci` sets, or what the environment looks like. */
function detected(): string {
  return process.env.FINALITY_CI ?? (process.env.GITHUB_ACTIONS === 'true' ? 'github' : 'none');
}

/** GitHub names files from the root of the repository. A command may have run in a folder below it. */
export function inRepository(run: RunRecord): RunRecord {
  const root = repositoryRoot() ?? process.env.GITHUB_WORKSPACE ?? '';
  /** A record that was made outside of a repository does not have its folder. */
  const isOfRepository = run.header.code !== undefined || repositoryRoot() !== undefined;
  const here = relative(root, '');
  const folder = run.header.folder ?? (!isOfRepository && isBelow(here) ? here : '');
  const placed = (file: string | null): string | null => {
    if (file === null || file === '') return file;
    if (!isAbsolute(file)) return join(folder, file);
    return isBelow(relative(root, file)) ? relative(root, file) : file;
  };
  return {
    ...run,
    header: { ...run.header, artifact: placed(run.header.artifact) },
    checks: run.checks.map((check) => ({
      ...check,
      shows: check.shows.map((each) => ({ ...each, file: placed(each.file) })),
    })),
  };
}

export function tellCi(run: RunRecord): void {
  if (detected() !== 'github') return;
  const means = { paint: PLAIN, clauseText, clausesOf, meaningOf, pageAssets };
  annotate(formatted('annotations', inRepository(run), null, means));
  summarize(formatted('markdown', run, null, means));
}

/** `file` gets the same summary as GitHub does, in any CI system. */
export function tellCiOfDecision(decision: Decision, given: readonly NamedRecord[], file: string | undefined): void {
  const runs = given.map(({ path, record }) => ({ path, record: inRepository(record), envelope: envelopeOf(path) }));
  if (file !== undefined) writeOrNotice(file, decisionMarkdown(decision, runs));
  if (detected() !== 'github') return;
  annotate(decisionAnnotations(decision, runs));
  summarize(decisionMarkdown(decision, runs));
}

export function tellCiOfError(title: string, { message }: Error): void {
  if (detected() === 'github') annotate(errorAnnotation(title, message.split('\n')));
}

function annotate(commands: string): void {
  if (commands !== '') asWorkflowCommands(() => note(commands.trimEnd()));
}

function summarize(markdown: string): void {
  const summary = process.env.GITHUB_STEP_SUMMARY;
  if (summary === undefined || summary === '') return;
  try {
    appendFileSync(summary, `${markdown.trimEnd()}\n\n`);
  } catch (error) {
    /** The verdict does not depend on the summary. */
    note(`the summary of the job cannot be written: ${systemReason(error)}`);
  }
}
