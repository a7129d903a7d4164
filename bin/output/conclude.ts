/** How every judging command ends: the result on standard output, annotations for the CI system, and the exit code. */
import { partJson, type Report, resultJson } from '../../reports/index.ts';
import { finish, type Outcome, type ReportOptions, type RunOptions } from '../../runs/library/outcome.ts';
import type { OpenRun } from '../../runs/store/open-run.ts';
import { attended } from './attended.ts';
import { tellCi } from './ci.ts';
import { paint, print } from './terminal.ts';

export interface Output extends ReportOptions {
  readonly json?: boolean;
}

/** What a command adds to the options of the library. */
export const asCommand = (): RunOptions => ({ store: true, paint: paint() });

export function show(
  { kind, result, text, record, part, exitCode }: Outcome<Report['result']>,
  { json }: Output,
): number {
  /** Set first, so that the exit code is right even if the output cannot be written. */
  process.exitCode = exitCode;
  print(json !== true ? text : part === null ? resultJson(kind, result) : partJson(part));
  if (record !== null) tellCi(record);
  return exitCode;
}

/** Calls a function of the library that takes long, and shows its outcome. */
export async function runAndShow<O extends Outcome<Report['result']>>(
  output: Output,
  call: (options: RunOptions) => Promise<O>,
): Promise<O> {
  const outcome = await attended((control) => call({ ...asCommand(), ...control }));
  show(outcome, output);
  return outcome;
}

/** For a command that makes its report itself. `plan`: only if it changed during the run. */
export const conclude = (
  run: OpenRun,
  report: Report & { readonly interrupted?: boolean },
  text: () => string,
  output: Output,
  plan?: unknown,
): number => show(finish(run, report, text, output, plan), output);
