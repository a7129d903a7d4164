/** Ends every command that gives a verdict: it prints the result as text or JSON, reports that result to the CI system, and sets the exit code. */
import { type Report, resultJson, shardJson } from '../../reports/index.ts';
import { finishRunAndReport, type Outcome, type ReportOptions, type RunOptions } from '../../runs/library/outcome.ts';
import type { OpenRun } from '../../runs/store/open-run.ts';
import { withProgressAndInterrupt } from './attended.ts';
import { reportRunToCi } from './ci.ts';
import { print, terminalColours } from './terminal.ts';

export interface CommandOutputOptions extends ReportOptions {
  readonly json?: boolean;
}

/** Returns the options in which a command differs from a call of the library: it stores its record, and uses the terminal's colours. */
export const commandLineRunOptions = (): RunOptions => ({ store: true, paint: terminalColours() });

/** Prints an outcome, and returns its exit code. The outcome of a shard has a `part` in place of a `record`. */
export function printOutcome(
  { kind, result, text, record, part, exitCode }: Outcome<Report['result']>,
  { json }: CommandOutputOptions,
): number {
  /** Set first, so that the exit code is right even if the output cannot be written. */
  process.exitCode = exitCode;
  print(json !== true ? text : part === null ? resultJson(kind, result) : shardJson(part));
  if (record !== null) reportRunToCi(record);
  return exitCode;
}

/** Calls a function of the library that takes long, and shows its outcome. */
export async function runAndPrintOutcome<O extends Outcome<Report['result']>>(
  output: CommandOutputOptions,
  call: (options: RunOptions) => Promise<O>,
): Promise<O> {
  const outcome = await withProgressAndInterrupt((control) => call({ ...commandLineRunOptions(), ...control }));
  printOutcome(outcome, output);
  return outcome;
}

/** Stores and shows a report that a command has made without the library. Give `plan` only if the run's options have changed since its start. */
export const storeAndPrintReport = (
  run: OpenRun,
  report: Report & { readonly interrupted?: boolean },
  text: () => string,
  output: CommandOutputOptions,
  plan?: unknown,
): number => printOutcome(finishRunAndReport(run, report, text, output, plan), output);
