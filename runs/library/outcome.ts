/**
 * Declares the options and the `Outcome` that all functions of the library share. Each function calls `openRun` to begin its record, and then
 * `finishRunAndReport`, or `finishShard` for a shard, to end the record, write the reports and compute the exit code.
 */
import { isWarning } from '../../properties/results/remarks/index.ts';
import {
  formatted,
  NO_COLOURS,
  type Report,
  type RunHeader,
  type RunRecord,
  sanitizedLine,
  shardText,
  type TextColours,
} from '../../reports/index.ts';
import { failingWarnings, remarksOf } from '../../reports/remarks.ts';
import type { ShardSummary } from '../../reports/text/part.ts';
import { clausesOf, clauseText, meaningOf } from '../clause-text.ts';
import { EXIT, type ExitCode, exitCode, exitCodeAfterFailedWrite } from '../exit-code.ts';
import { notice } from '../notices.ts';
import { pageAssets } from '../page-assets.ts';
import { OpenRun, type RunPlace } from '../store/open-run.ts';
import { withoutUnsavedFailures, writeOrPrintProblem } from '../store/results.ts';

export interface AbortAndProgressOptions {
  /** Ends the run early. Its outcome is then `interrupted`, has the exit code 130, and covers what was done. */
  readonly signal?: AbortSignal;
  /** Called when the inputs are accepted and the work begins. */
  readonly onStart?: () => void;
  /** Called now and then with a line that says how far the run has come. */
  readonly onProgress?: (text: string) => void;
}

export interface ReportOptions {
  /** Also write the result to this file as a JUnit report. */
  readonly junit?: string;
  /** Also write the result to this file as a web page. */
  readonly html?: string;
  /** Colours for the text of the outcome. */
  readonly paint?: TextColours;
  /** Put every step, cause and table into the text of the outcome. */
  readonly verbose?: boolean;
}

export interface RunOptions extends AbortAndProgressOptions, ReportOptions, RunPlace {}

export interface Outcome<Result> {
  /** There was at least one required check, and every required check passed. */
  readonly ok: boolean;
  /** What the command exits with: 0 passed, 1 violated, 2 inconclusive, 3 target unusable, 130 interrupted. */
  readonly exitCode: ExitCode;
  /** The run was stopped before its end. */
  readonly interrupted: boolean;
  /** The kind of run, which tells the shape of `result`. */
  readonly kind: Report['kind'];
  /** What the command prints with `--json`. `docs/result.schema.json` describes it. */
  readonly result: Result;
  /** What the command prints without `--json`. */
  readonly text: string;
  /** The checks, as `finality gate` and `finality report` read them. It is null for a shard, which is one part of a split run. */
  readonly record: RunRecord | null;
  /** What a shard did. It is null for a whole run. */
  readonly part: ShardSummary | null;
}

type Finished = Report & { readonly interrupted?: boolean };

/** The library stores a run only if it is asked to; a shard or a resumed run without a record would be lost. */
export function openRun(header: RunHeader, options: RunPlace): OpenRun {
  const needsRecord = options.events === undefined && (options.resume === true || header.shard !== null);
  return new OpenRun(header, { ...options, store: options.store ?? needsRecord });
}

/** Ends the record, and writes the reports that were asked for. `format` makes the text. Give `plan` only if the plan has changed during the run. */
export function finishRunAndReport<R extends Finished>(
  run: OpenRun,
  report: R,
  format: (paint: TextColours, isVerbose: boolean) => string,
  options: ReportOptions,
  plan?: unknown,
): Outcome<R['result']> {
  const code = exitCode(report);
  const record = run.end(report, code, plan);
  /** The formats are pure functions, so they are given the look-ups in the registry of clauses, and the assets of a page. */
  const means = { paint: NO_COLOURS, clauseText, clausesOf, meaningOf, pageAssets };
  /** Each report is tried, also if another one cannot be written. */
  const reports = (['junit', 'html'] as const).map((name) => {
    const path = options[name];
    return path === undefined || writeOrPrintProblem(path, formatted(name, record, run.envelope, means));
  });
  const final = reports.every(Boolean) && run.isKept ? code : exitCodeAfterFailedWrite(code);
  return {
    ...summary(report, final),
    text: withoutUnsavedFailures(format(options.paint ?? NO_COLOURS, options.verbose === true)),
    record,
    part: null,
  };
}

/**
 * Ends a shard, whose work `did` describes. It exits as a whole run does, except that only a warning makes it inconclusive, since another shard may exercise
 * what this one has not.
 */
export function finishShard<R extends Finished>(
  run: OpenRun,
  report: R,
  did: string,
  options: ReportOptions,
): Outcome<R['result']> {
  const { shard } = run.header;
  if (shard === null) throw new Error('the whole is no part');
  const codeOfWhole = exitCode(report);
  const failing = failingWarnings(report);
  const code = codeOfWhole === EXIT.inconclusive && failing.length === 0 ? EXIT.held : codeOfWhole;
  const failed = report.interrupted === true ? [] : run.endShard(report, code);
  const violated = failed.filter(({ verdict }) => verdict === 'violated');
  const error = failed.find(({ errorOf }) => errorOf !== undefined);
  if (error !== undefined) notice(sanitizedLine(`${error.name}: ${error.why}`));
  const warnings = remarksOf(report).filter(isWarning);
  const part = { shard, did, violated, path: run.path, ...(warnings.length > 0 && { warnings }) };
  const text = shardText(part, options.paint ?? NO_COLOURS, failing);
  return { ...summary(report, run.isKept ? code : exitCodeAfterFailedWrite(code)), text, record: null, part };
}

const summary = <R extends Finished>({ kind, result, interrupted = false }: R, code: ExitCode) => ({
  ok: code === EXIT.held,
  exitCode: code,
  interrupted,
  kind,
  result: result as R['result'],
});
