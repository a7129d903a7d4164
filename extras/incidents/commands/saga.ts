/**
 * Defines `finality saga JOURNAL`, which reads the journals of a saga orchestrator, and tells an operator which sagas are stuck and what to do next. That
 * analysis is a `Recovery`.
 */
import { resolve } from 'node:path';
import { Command } from 'commander';
import { print, printToStderr, terminalColours } from '../../../bin/output/terminal.ts';
import { workflowRulesOf } from '../../../extras/incidents/recovery/workflow-rules.ts';
import { recoveryPage } from '../../../extras/incidents/reports/html/page.ts';
import { recoveryJson } from '../../../extras/incidents/reports/json.ts';
import { recoveryText } from '../../../extras/incidents/reports/text.ts';
import type { Recovery } from '../../../properties/results/recovery.ts';
import { exitCodeAfterFailedWrite, exitCodeOfRecovery } from '../../../runs/exit-code.ts';
import { writeAtomically } from '../../../runs/files.ts';
import { InputError, problemsText, usageError } from '../../../runs/input-error.ts';
import { durationFrom, workflowDocumentFrom } from '../../../runs/inputs/documents.ts';
import { pageAssets } from '../../../runs/page-assets.ts';
import { refuseOverwritingOtherFiles } from '../../../runs/store/results.ts';
import { recoveryOfFiles } from '../library/journals.ts';

interface SagaOptions {
  readonly workflow?: readonly string[];
  readonly at?: string;
  readonly patience: string;
  readonly saga?: string;
  readonly json?: boolean;
  readonly html?: string;
}

export function sagaCommand(): Command {
  return new Command('saga')
    .argument('<journals...>', 'journals of sagas as traces (*.trace.ndjson), or - for standard input')
    .option(
      '--workflow <file...>',
      'workflow documents (*.workflow.json): they know deadlines, owners and inverses that a journal does not tell',
    )
    .option('--saga <name>', 'show this one, whatever its state')
    .option('--at <time>', 'the time at which deadlines are judged, such as 2026-12-21T03:00:00Z (default: now)')
    .option('--patience <time>', 'how long an orchestrator may write nothing before a person should look', '5m')
    .option('--json', 'print the view as JSON')
    .option('--html <file>', 'also write the view as a page to look at')
    .addHelpText(
      'after',
      `
Says for each saga that is not settled what it did, what was undone, what is unknown, which deadlines have passed, who
owns it, and what may be done next. A saga is settled only if the journal proves it. docs/extras/incidents.md has more.

A damaged journal is read as far as possible. A saga with a damaged or missing entry is not called settled.

Exit codes: 0 no saga needs a person; 1 at least one does; 2 none is known to, but the journal is not whole, has an unknown
name that matters, or its times are not in ms; 64 usage; 65 no journal could be read.

Examples:
  finality saga examples/journals/crashed-refund.trace.ndjson --at 2026-12-21T03:00:00Z
  finality saga examples/journals/crashed-refund.trace.ndjson --workflow examples/workflows/order-payment-shipment.workflow.json
  finality saga examples/journals/crashed-refund.trace.ndjson --json`,
    )
    .action(async (files: readonly string[], options: SagaOptions) => {
      const at = options.at === undefined ? undefined : timeFrom(options.at);
      const workflows = (options.workflow ?? []).map((file) => workflowRulesOf(workflowDocumentFrom(file)));
      const recovery = await recoveryOfFiles({
        files,
        now: Date.now(),
        patienceMs: durationFrom('--patience', options.patience),
        workflows,
        ...(at !== undefined && { at }),
        ...(options.saga !== undefined && { saga: options.saga }),
      });
      refuseEmpty(recovery, files, options.saga);
      print(options.json === true ? recoveryJson(recovery) : recoveryText(recovery, terminalColours()));
      process.exitCode = exitCodeOfRecovery(recovery);
      if (options.html !== undefined) writePage(options.html, recovery, files);
    });
}

function writePage(file: string, recovery: Recovery, files: readonly string[]): void {
  if (file === '' || files.some((each) => resolve(each) === resolve(file)))
    throw usageError('--html needs a file, and it may not be a journal');
  /** This refuses to overwrite a file that this tool has not written. */
  refuseOverwritingOtherFiles({ html: file });
  const written = writeAtomically(file, recoveryPage(recovery, pageAssets()));
  if (written.ok) return;
  printToStderr(problemsText(file, written.problems));
  process.exitCode = exitCodeAfterFailedWrite(Number(process.exitCode));
}

function refuseEmpty({ entries, sagas, journal }: Recovery, files: readonly string[], saga: string | undefined): void {
  if (entries === 0) {
    const [first] = journal.problems;
    const reason = first === undefined ? 'there is no entry of a saga' : `line ${first.line}: ${first.reason}`;
    const remedy = 'write a journal as a trace; docs/extras/incidents.md shows one';
    throw new InputError(files.join(', '), [{ pointer: '', reason, remedy }]);
  }
  if (saga === undefined || sagas.length > 0) return;
  throw usageError(`--saga ${saga}: no entry names it`);
}

/** A date with its time zone, or milliseconds on the clock of the journal. */
function timeFrom(text: string): number {
  const isDate = /^\d{4}-\d\d-\d\dT\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d:?\d\d)$/.test(text);
  const ms = isDate ? Date.parse(text) : /^\d{1,15}$/.test(text) ? Number(text) : Number.NaN;
  if (Number.isSafeInteger(ms) && ms >= 0) return ms;
  throw usageError(
    `--at ${text}: say a time with its zone, such as 2026-12-21T03:00:00Z, or milliseconds on the journal's clock`,
  );
}
