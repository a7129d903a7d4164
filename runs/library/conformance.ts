/** Tests a real implementation of a role: its named cases, then generated schedules. The harness plays all other parties. */

import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { searchIn } from '../../conformance/runner/plan.ts';
import { runSuite, type SuiteOptions } from '../../conformance/runner/suite.ts';
import { type NamedSchedule, savedSchedules } from '../../conformance/search/saved.ts';
import type { Effort } from '../../properties/results/effort.ts';
import type { ConformanceResult } from '../../properties/results/result.ts';
import { conformanceText, type Paint } from '../../reports/index.ts';
import { FAILURES } from '../files.ts';
import { hasNoProgram, NO_PROGRAM } from '../fingerprints/absent-program.ts';
import { durationFrom, integerFrom } from '../inputs/documents.ts';
import { workflowDocumentFrom } from '../inputs/workflow-file.ts';
import { notice } from '../notices.ts';
import type { OpenRun } from '../store/open-run.ts';
import { refuseOverwriting, saveSchedule, written } from '../store/results.ts';
import { VERSION } from '../version.ts';
import { CONFORMANCE_DEFAULTS, type ConformanceOptions, planned } from './conformance-plan.ts';
import { finish, finishPart, type Outcome, openRun, type ReportOptions } from './outcome.ts';
import { namingOf, type RoleName, roleFrom, type TargetInput, withTarget } from './target.ts';
import { targetOptionsIn } from './target-options.ts';
import { TestProgress } from './test-progress.ts';

/** Of a case that did not pass: the target's own log, and all messages to and from it. */
export interface CaseLog {
  readonly id: string;
  readonly log: string;
  readonly messages: string;
}

export interface Conformance extends Outcome<ConformanceResult> {
  readonly logs: readonly CaseLog[];
  /** The generated schedules that the target failed in, each as the content of a file for `schedule` or `corpus`. */
  readonly schedules: readonly NamedSchedule[];
}

export const logText = ({ log, messages }: CaseLog): string =>
  `# log of the target\n${log}\n# messages: > to the target, < from it\n${messages}`;

export async function runConformance(
  roleName: RoleName,
  input: TargetInput,
  options: ConformanceOptions = {},
): Promise<Conformance> {
  const role = roleFrom(roleName);
  const naming = namingOf(role, input, options);
  const { name, shown } = naming;
  refuseOverwriting(undefined, options);
  const { budgetMs, seconds, ...limits } = limitsOf(options);
  const { plan, header } = planned(role, naming, options);
  let opened: OpenRun | undefined;
  const open = (effort?: Effort): OpenRun => {
    if (opened !== undefined) return opened;
    const made = header(effort);
    /** Cases that another build passed must not count for this one. */
    const resume = options.resume === true && made.build === 'files';
    if (options.resume === true && !resume)
      notice(
        `--resume: nothing says that ${shown} is still the same ${role.name}, so it begins anew; --sources can say it`,
      );
    opened = openRun(made, { ...options, resume });
    return opened;
  };
  const workflow = options.workflow === undefined ? undefined : workflowDocumentFrom(options.workflow);
  /** If loading a module fails, it is the run that failed, so its record begins first. */
  return withTarget(role, input, { ...options, beforeLoading: open }, async (target, scratch, conceal) => {
    const run = open(target.effort);
    options.onStart?.();
    const { end, release } = ending(options.signal, seconds);
    const logs = new Map<string, CaseLog>();
    let folders = 0;
    const progress = new TestProgress();
    const search = searchIn(plan);
    const began = performance.now();
    const suite: SuiteOptions = {
      ...limits,
      target,
      version: VERSION,
      signal: end.signal,
      level: plan.level,
      ...(plan.probe === null ? {} : { probe: plan.probe }),
      ...(workflow === undefined ? {} : { workflow }),
      ...(plan.only === null ? {} : { only: plan.only }),
      ...(run.header.shard === null ? {} : { part: run.header.shard }),
      ...(search === undefined ? {} : { search }),
      ...(budgetMs === undefined ? {} : { isOutOfTime: () => performance.now() - began > budgetMs }),
      searching: (played, of, failures) => options.onProgress?.(progress.schedule(played, of, failures)),
      nonce: randomBytes(4).toString('hex'),
      dataDir: () => (target.needsFolder ? scratch.folder() : `memory-${++folders}`),
      started: ({ id }, left) => options.onProgress?.(progress.started(id, left)),
      heard: (id, { log, messages, trace }) => {
        logs.set(id, conceal({ id, log, messages }));
        if (run.isStored && trace !== '') written(join(FAILURES, `${id}.trace.ndjson`), conceal(trace));
      },
      judged: ({ id, verdict }, ms) => {
        run.took(id, ms);
        progress.judged(verdict.verdict === 'failed');
        if (options.failFast === true && verdict.verdict === 'failed') end.abort(`--fail-fast: ${id} had failed`);
      },
      journal: { recalled: (key) => run.recalled(key), keep: (key, value) => run.keep(key, conceal(value)) },
    };
    const judged = conceal(await runSuite(role, suite).finally(release));
    const further = targetOptionsIn(options, conceal.command);
    const result = {
      ...judged,
      target: shown,
      ...(further === undefined ? {} : { options: further }),
      unseen: judged.sink === null && hasNoProgram(name) ? [...judged.unseen, NO_PROGRAM] : judged.unseen,
    };
    const schedules = savedSchedules(result);
    const interrupted = options.signal?.aborted === true;
    if (interrupted) notice('interrupted: what is printed covers only the cases that were done');
    if (run.isStored) for (const each of logs.values()) written(join(FAILURES, `${each.id}.log`), logText(each));
    return { ...finishTest(run, { result, schedules }, options, interrupted), logs: [...logs.values()], schedules };
  }).finally(() => opened?.close());
}

export function limitsOf({ callTimeout, jobs, timeout, timeBudget }: ConformanceOptions) {
  return {
    patienceMs: integerFrom('--call-timeout', callTimeout ?? CONFORMANCE_DEFAULTS.callTimeout, 100, 600_000),
    jobs: integerFrom('--jobs', jobs ?? CONFORMANCE_DEFAULTS.jobs, 1, 64),
    seconds: timeout === undefined ? undefined : integerFrom('--timeout', timeout, 1, 1_000_000),
    budgetMs: timeBudget === undefined ? undefined : durationFrom('--time-budget', String(timeBudget)),
  };
}

/** Aborted by the caller's signal or by the timeout, with the reason that cases which did not run will give. */
export function ending(signal: AbortSignal | undefined, seconds: number | undefined) {
  const end = new AbortController();
  const interrupt = (): void => end.abort('the run was interrupted');
  if (signal?.aborted === true) interrupt();
  signal?.addEventListener('abort', interrupt);
  const late = seconds && setTimeout(() => end.abort(`the ${seconds} s of --timeout were over`), 1000 * seconds);
  const release = (): void => {
    clearTimeout(late);
    signal?.removeEventListener('abort', interrupt);
  };
  return { end, release };
}

interface Tested {
  readonly result: ConformanceResult;
  /** The files of its failures. */
  readonly schedules?: readonly { readonly id: string; readonly schedule: object }[];
}

/** Ends a conformance run, also one that was merged from shards. */
export function finishTest(
  run: OpenRun,
  { result, schedules = savedSchedules(result) }: Tested,
  options: ReportOptions,
  interrupted = false,
): Outcome<ConformanceResult> {
  const report = { kind: 'conformance', result, interrupted } as const;
  if (run.isStored) for (const { id, schedule } of schedules) saveSchedule(id, schedule);
  const { search } = result;
  const text = (paint: Paint, isVerbose: boolean) => conformanceText(result, paint, isVerbose);
  if (run.header.shard === null) return finish(run, report, text, options);
  const ran = search?.levels.reduce((sum, level) => sum + level.ran, 0);
  if (ran !== undefined) return finishPart(run, report, `${ran} schedules, against ${result.target}`, options);
  const random = result.random === null ? '' : `, ${result.random.runs} random schedules`;
  return finishPart(run, report, `${result.cases.length} cases${random}, against ${result.target}`, options);
}
