/**
 * Has the steps that every run of `finality test` shares, whatever its role: `parseTestLimits` reads the limits, `openRecordOfTest` opens the record,
 * `runUntilSignalOrTimeout` stops the work on a signal or a timeout, and `finishTest` reports. In a header, `build` is `files` if digests of files identify
 * the target.
 */

import { savedSchedules } from '../../conformance/harness/search/saved.ts';
import { clearTimeout, setTimeout } from '../../conformance/io/timers.ts';
import type { ConformanceResult } from '../../properties/results/result.ts';
import { conformanceText, type RunHeader, type TextColours } from '../../reports/index.ts';
import { digestedFiles } from '../fingerprints/asked-files.ts';
import { usageError } from '../input-error.ts';
import { durationFrom, integerFrom, shardFrom } from '../inputs/documents.ts';
import { notice } from '../notices.ts';
import type { OpenRun } from '../store/open-run.ts';
import { saveSchedule } from '../store/results.ts';
import { CONFORMANCE_DEFAULTS, type ConformanceOptions } from './conformance-plan.ts';
import {
  finishRunAndReport,
  finishShard,
  type Outcome,
  openRun,
  type ReportOptions,
  type RunOptions,
} from './outcome.ts';
import {
  headerWithWarningRules,
  resultWithWarningRules,
  type WarningOptions,
  warningRulesFrom,
} from './warning-rules.ts';

/** Parses the limits of a run, and refuses the options that no role can obey. */
export function parseTestLimits({ callTimeout, jobs, timeout, timeBudget, shard, sources = [] }: ConformanceOptions) {
  if (shard !== undefined && timeBudget !== undefined)
    throw usageError(
      '--shard and --time-budget: parts that end by the clock do not add up to one run; say --runs instead',
    );
  /** The file that a misspelt name stands for could change unnoticed. */
  const absent = sources.filter((path) => digestedFiles([path]).length === 0);
  if (absent.length > 0) throw usageError(`--sources ${absent.join(' ')}: there is no such file that could be read`);
  return {
    responseTimeoutMs: integerFrom('--call-timeout', callTimeout ?? CONFORMANCE_DEFAULTS.callTimeout, 100, 600_000),
    jobs: integerFrom('--jobs', jobs ?? CONFORMANCE_DEFAULTS.jobs, 1, 64),
    seconds: timeout === undefined ? undefined : integerFrom('--timeout', timeout, 1, 1_000_000),
    budgetMs: timeBudget === undefined ? undefined : durationFrom('--time-budget', String(timeBudget)),
    shard: shard === undefined ? null : shardFrom(shard),
  };
}

/**
 * Opens the record. A run is resumed only if files identify the target, since what another build has passed must not count for this one.
 * `isSame` is a phrase for the notice, such as "X is still the same sink". `file` is the content of the file that describes the test.
 */
export function openRecordOfTest(
  begun: RunHeader,
  options: RunOptions & WarningOptions,
  isSame: string,
  file?: WarningOptions,
): OpenRun {
  const header = headerWithWarningRules(begun, warningRulesFrom(options, file));
  const resume = options.resume === true && header.build === 'files';
  if (options.resume === true && !resume)
    notice(`--resume: nothing says that ${isSame}, so it begins anew; --sources can say it`);
  const run = openRun(header, { ...options, resume });
  const isReplay = Array.isArray(Object(header.plan).only);
  if (header.build === 'unknown' && header.job === null && run.isStored && !isReplay && options.resume !== true)
    notice(
      'note: outside of a CI job, a gate will count this run only with --sources and the files that the target consists of',
    );
  return run;
}

/** Calls `onStart`, and then `work`. The caller's signal or the timeout aborts `end`, with the reason that is given for what did not run. */
export async function runUntilSignalOrTimeout<Result>(
  { signal, onStart }: RunOptions,
  seconds: number | undefined,
  work: (end: AbortController) => Promise<Result>,
): Promise<Result> {
  onStart?.();
  const end = new AbortController();
  const interrupt = (): void => end.abort('the run was interrupted');
  if (signal?.aborted === true) interrupt();
  signal?.addEventListener('abort', interrupt);
  const late = seconds && setTimeout(() => end.abort(`the ${seconds} s of --timeout were over`), 1000 * seconds);
  return work(end).finally(() => {
    clearTimeout(late);
    signal?.removeEventListener('abort', interrupt);
  });
}

export interface Tested {
  readonly result: ConformanceResult;
  /** The files of its failures. */
  readonly schedules?: readonly { readonly id: string; readonly schedule: object }[];
}

/** Ends a conformance run, also one that was merged from shards. */
export function finishTest(
  run: OpenRun,
  { result: judged, schedules = savedSchedules(judged) }: Tested,
  options: ReportOptions & Pick<RunOptions, 'signal'>,
): Outcome<ConformanceResult> {
  const result = resultWithWarningRules(judged, run.header);
  const interrupted = options.signal?.aborted === true;
  if (interrupted)
    notice(`interrupted: what is printed covers only the ${result.search ? 'schedules' : 'cases'} that were done`);
  const report = { kind: 'conformance', result, interrupted } as const;
  if (run.isStored) for (const { id, schedule } of schedules) saveSchedule(id, schedule);
  const { search } = result;
  const text = (paint: TextColours, isVerbose: boolean) => conformanceText(result, paint, isVerbose);
  if (run.header.shard === null) return finishRunAndReport(run, report, text, options);
  const ran = search?.levels.reduce((sum, level) => sum + level.ran, 0);
  if (ran !== undefined) return finishShard(run, report, `${ran} schedules, against ${result.target}`, options);
  const random = result.random === null ? '' : `, ${result.random.runs} random schedules`;
  return finishShard(run, report, `${result.cases.length} cases${random}, against ${result.target}`, options);
}
