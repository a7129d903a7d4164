/** How every judging command ends: result on stdout, the record of the run, the reports that were asked for, the exit code. */
import { checksOf, formatted, PLAIN, partJson, partText, type Report, resultJson } from '../../reports/index.ts';
import { EXIT, exitCode, notWritten } from '../../runs/exit-code.ts';
import type { OpenRun } from '../../runs/store/open-run.ts';
import { written } from '../../runs/store/results.ts';
import { tellCi } from './ci.ts';
import { clausesOf, clauseText, meaningOf } from './clause-text.ts';
import { pageAssets } from './page-assets.ts';
import { paint, print } from './terminal.ts';

export interface Output {
  readonly json?: boolean;
  readonly junit?: string;
  readonly html?: string;
}

type Concluded = Report & { readonly interrupted?: boolean };

/** `plan` only where it became another one on the way. */
export function conclude(run: OpenRun, report: Concluded, text: () => string, output: Output, plan?: unknown): number {
  const code = exitCode(report);
  /** Set first, so that the exit code is right even if the output cannot be written. */
  process.exitCode = code;
  print(output.json === true ? resultJson(report.kind, report.result) : text());
  const record = run.end(report, code, plan);
  const means = { paint: PLAIN, clauseText, clausesOf, meaningOf, pageAssets };
  /** Each of them is tried, also if another one cannot be written. */
  const reports = (['junit', 'html'] as const).map((format) => {
    const path = output[format];
    return path === undefined || written(path, formatted(format, record, run.envelope, means));
  });
  tellCi(record);
  return reports.every(Boolean) && run.isKept ? code : notWritten(code);
}

/** One part of several: 1 where something is violated already, else 0; what it comes to is said by who has all of them. */
export function concludePart(run: OpenRun, report: Concluded, did: string, { json }: Output): number {
  const { shard } = run.header;
  if (shard === null) throw new Error('the whole is no part');
  const isViolated = checksOf(report).some(({ required, verdict }) => required && verdict === 'violated');
  const code = report.interrupted === true ? EXIT.interrupted : isViolated ? EXIT.violated : EXIT.held;
  process.exitCode = code;
  const violated = report.interrupted === true ? [] : run.endPart(report, code);
  const part = { shard, did, violated, path: run.path };
  print(json === true ? partJson(part) : partText(part, paint()));
  return run.isKept ? code : notWritten(code);
}
