/**
 * Defines the options and the help of `finality compare A B`, which says whether a changed draft keeps its claims and which other properties it breaks.
 * `runs/library/compare.ts` does the work. Tests pin the help text.
 */

import { Command } from 'commander';
import type { TextColours } from '../../reports/index.ts';
import { compare } from '../../runs/library/compare.ts';
import { type CompareOptions, MAX_STATES } from '../../runs/library/compare-options.ts';
import {
  explicitOptions,
  type ReportingOptions,
  setParameterOption,
  withReportOptions,
  withWarningOptions,
  withWorkersOption,
} from '../options/shared-options.ts';
import { tuneForShortSearches } from '../options/short-searches.ts';
import { runAndPrintOutcome } from '../output/conclude.ts';
import { print, printToStderr, terminalColours } from '../output/terminal.ts';

/** The usual width of a plain-text mail. */
const MAIL_COLUMNS = 72;

/** An author pastes the report into a mail. So output that goes to no terminal is wrapped too, at `COLUMNS` if that is set. */
const coloursForMail = (): TextColours => ({
  ...terminalColours(),
  columns: process.stdout.columns ?? (Number(process.env.COLUMNS) || MAIL_COLUMNS),
});

export function compareCommand(): Command {
  const command = new Command('compare')
    .argument('<a>', 'the first draft, or your own system: a name, a file, or a file in git (my-draft.ts@HEAD~1)')
    .argument('<b>', 'the changed one')
    .option('--children <n>', 'required children of a composite; 2 by default')
    .option(
      '--allow <list>',
      'only these faults, named as for verify (default: each kind alone, and the usual ones with those of the change)',
    )
    .option(
      '--accept <list>',
      'departures that you mean, which then do not set the exit code: ids of rules, or dishonest-coordinator',
    )
    .addOption(setParameterOption())
    .option(
      '--on <file>',
      'for drafts of the delegation gate or of sagas: your task or workflow, instead of one of each kind',
    )
    .option(
      '--max-states <n>',
      'states to search for each kind of fault; an unfinished search is reported',
      String(MAX_STATES),
    );
  withWorkersOption(command)
    .optionsGroup('What a change of the child means for sinks:')
    .option('--vectors', 'also list test vectors: shortest scripts after which the children of A and B differ')
    .option(
      '--sink <target>',
      'also run those vectors on a whole sink: stdio:"COMMAND", http://…, module:FILE, or builtin:reference',
    )
    .option('--yes-sandbox', 'needed for a sink behind http: says that it is no production system')
    .option('--start-cmd <command>', 'starts a sink behind http, with FINALITY_DATA_DIR')
    .option('--kill-cmd <command>', 'kills that sink, as SIGKILL would')
    .option('--probe <command>', 'a program that looks at the real system behind the sink, as for finality test')
    .option('--call-timeout <ms>', 'how long to wait for a response of the sink, as for finality test')
    .option('--sources <files...>', 'files and folders that the sink consists of, if its command does not name them');
  return withReportOptions(
    withWarningOptions(command),
    'print the verdicts of both drafts, and a run for each difference',
  )
    .addHelpText(
      'after',
      `
The report begins with the change, and a line for each claim: proved, passed, proof lost, broken, or undecided.
The properties of B's own file are claims too. Into a file or a pipe, the text wraps at 72 columns, or at COLUMNS.
Each is printed when it is known, and Ctrl-C keeps it. One run follows for a broken claim, beside what A does with it.
A change of reference that keeps Theorem 1 and NoSplit gets a line on the repairs of the Internet-Draft that those need.
Then both drafts are model-checked in all other rules, and each rule that B departs from gets a line.
The report ends with the clauses of the text to rewrite.
\`finality draft init my-draft.ts\` writes a draft to edit; docs/guides/spec-author.md has an example.
\`finality report latest --format markdown\` then prints the change, the claims and the run for a pull request.
Two systems of your own are verified whole, each under its own faults. A property that B lacks is not judged.
--vectors and --sink are only for drafts of composites. For each vector, a sink follows A, B, both or neither.

Exit codes: 0 each claim is proved, or you accept its lost proof; 1 B has a new violation or a shorter one; 2 a claim is
undecided, as after --max-states or if a written transition never ran, or a warning such as a lost proof is not accepted;
64 usage; 65 a draft file that cannot be used; 70 our own fault; 130 interrupted.
With --sink, also: 1 the sink does not follow B; 2 a vector was not judged, there is no vector, or the wire lacks a
message of B; 3 the sink cannot start.

Examples:
  finality compare reference reference+M-17
  finality compare reference ./my-draft.ts --accept TB
  finality compare reference ./my-draft.ts --allow log-outage,child-crash
  finality compare reference ./my-draft.ts --sink stdio:"python3 sink.py"
  finality compare gate-reference ./my-gate.ts --on examples/a2a/purchase.task.json
  finality compare ./my-draft.ts@HEAD ./my-draft.ts --children 3
  finality compare examples/systems/two-phase.ts examples/systems/two-phase-hasty.ts`,
    )
    .action(async (a: string, b: string) => {
      const options = explicitOptions<CompareOptions & ReportingOptions>(command);
      // The library passes on the report in parts, as each becomes known. With `--json`, standard output has only the result.
      const onText: CompareOptions['onText'] = (text, part) => {
        if (options.json !== true) print(text);
        else if (part === 'answer') printToStderr(text);
      };
      await runAndPrintOutcome(options, (own) =>
        compare(a, b, { ...options, ...own, paint: coloursForMail(), onText, onShortSearches: tuneForShortSearches }),
      );
    });
}
