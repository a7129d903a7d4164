/**
 * Defines `finality findings`, which prints our review of the Internet-Draft. Every counterexample and every repair is searched again. An issue's `search`
 * finds its counterexample, and `timed` checks a time bound that the issue proposes. The option `lanes` is the number of searches that run at once.
 */
import { Command } from 'commander';
import type { ReviewIssue } from '../../properties/results/findings.ts';
import { findingsText } from '../../reports/index.ts';
import { findings } from '../../runs/authors/findings/findings.ts';
import { EXIT } from '../../runs/exit-code.ts';
import { type WorkerOptions, workersFrom } from '../../runs/library/work.ts';
import { evidenceOf } from '../../runs/review/evidence.ts';
import { ISSUES } from '../../runs/review/issues.ts';
import { OpenRun } from '../../runs/store/open-run.ts';
import { refuseOverwriting } from '../../runs/store/results.ts';
import { headerOf } from '../../runs/store/run-header.ts';
import { type ReportingOptions, withReportOptions, withWorkersOption } from '../options/shared-options.ts';
import { storeAndPrintReport } from '../output/conclude.ts';
import { withCommandWorkers } from '../output/runner.ts';
import { printToStderr } from '../output/terminal.ts';

type FindingsOptions = ReportingOptions & WorkerOptions;

export function findingsCommand(): Command {
  const command = new Command('findings');
  return withReportOptions(withWorkersOption(command))
    .addHelpText(
      'after',
      `
Prints docs/generated/findings.md, the same bytes however many workers there are.

Exit codes: 0 every finding is confirmed, and every repair holds; 1 one is not, or does not; 2 a repair was not seen whole;
64 usage; 70 our own fault; 130 interrupted.

Examples:
  finality findings > findings.md
  finality findings --json`,
    )
    .action(async (options: FindingsOptions) => {
      process.exitCode = await report(options);
    });
}

async function report(options: FindingsOptions): Promise<number> {
  const workers = workersFrom(options);
  refuseOverwriting(undefined, options);
  const run = new OpenRun(headerOf('findings', [], null), options);
  const result = await withCommandWorkers(workers, async ({ runner, stop, show }) => {
    const issues: ReviewIssue[] = [];
    for (const { search, timed, ...issue } of ISSUES) {
      if (stop()) return undefined;
      show(`Checking issue ${issues.length + 1} of ${ISSUES.length} and its repair`);
      issues.push({ ...issue, evidence: await evidenceOf(search), ...(timed && { bound: await evidenceOf(timed) }) });
    }
    const progress = (done: number, of: number) => show(`Checking other readings: ${done} of ${of} searches`);
    const readings = await findings(runner, { lanes: workers, stop, progress });
    return readings && { ...readings, issues };
  });
  if (result === undefined) {
    printToStderr('interrupted: the page is written only once everything has been searched');
    return EXIT.interrupted;
  }
  return storeAndPrintReport(run, { kind: 'findings', result }, () => findingsText(result), options);
}
