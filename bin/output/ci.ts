/**
 * Where GitHub Actions runs a command, what fails is shown at the change and in the summary of the job. Workflow commands go to stderr, which
 * the runner reads as well, so that stdout is the same everywhere.
 */
import { appendFileSync } from 'node:fs';
import { isAbsolute, join, relative } from 'node:path';
import { formatted, PLAIN, type RunRecord } from '../../reports/index.ts';
import { clausesOf, clauseText, meaningOf } from '../../runs/clause-text.ts';
import { systemReason } from '../../runs/files.ts';
import { isBelow } from '../../runs/fingerprints/target-files.ts';
import { pageAssets } from '../../runs/page-assets.ts';
import { asWorkflowCommands } from './runner-log.ts';
import { note } from './terminal.ts';

/** `FINALITY_CI`, which `--ci` sets, or what the environment looks like. */
function detected(): string {
  return process.env.FINALITY_CI ?? (process.env.GITHUB_ACTIONS === 'true' ? 'github' : 'none');
}

/** GitHub names files from the root of the repository. A command may have run in a folder below it. */
export function inRepository(run: RunRecord): RunRecord {
  const { GITHUB_WORKSPACE: root = '' } = process.env;
  const folder = root === '' ? '' : relative(root, '');
  if (!isBelow(folder)) return run;
  const placed = (file: string | null) => (file === null || isAbsolute(file) ? file : join(folder, file));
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
  const commands = formatted('annotations', inRepository(run), null, means).trimEnd();
  if (commands !== '') asWorkflowCommands(() => note(commands));
  const summary = process.env.GITHUB_STEP_SUMMARY;
  if (summary === undefined || summary === '') return;
  try {
    appendFileSync(summary, `${formatted('markdown', run, null, means).trimEnd()}\n\n`);
  } catch (error) {
    /** The verdict does not depend on the summary. */
    note(`the summary of the job cannot be written: ${systemReason(error)}`);
  }
}
