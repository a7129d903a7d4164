/** Tests a real implementation of a role: its named cases, then generated schedules. The harness plays all other parties. */

import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import type { Target } from '../../harness/process/targets/target.ts';
import { searchIn } from '../../harness/runner/plan.ts';
import { runSuite, type SuiteOptions } from '../../harness/runner/suite.ts';
import { type NamedSchedule, savedSchedules } from '../../harness/search/saved.ts';
import type { CreateHooks } from '../../kit/hooks/instance.ts';
import type { ConformanceResult } from '../../properties/results/result.ts';
import { withOptions } from '../../reports/index.ts';
import { FAILURES } from '../files.ts';
import { hasNoProgram, NO_PROGRAM } from '../fingerprints/absent-program.ts';
import { formOfScripts } from '../fingerprints/script-form.ts';
import { formOfFile } from '../fingerprints/test-form.ts';
import { usageError } from '../input-error.ts';
import { workflowDocumentFrom } from '../inputs/workflow-file.ts';
import type { OpenRun } from '../store/open-run.ts';
import { refuseOverwriting, written } from '../store/results.ts';
import { VERSION } from '../version.ts';
import { CONFORMANCE_DEFAULTS, type ConformanceOptions, planned } from './conformance-plan.ts';
import type { Outcome } from './outcome.ts';
import { type AnyTarget, namingOf, type RoleName, roleFrom, type TargetInput, withTarget } from './target.ts';
import { targetOptionsIn } from './target-options.ts';
import { TestProgress } from './test-progress.ts';
import { finishTest, limitsOf, openTest, untilEnded } from './test-run.ts';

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

export function runConformance(
  role: 'hooks',
  createHooks: CreateHooks,
  options?: ConformanceOptions,
): Promise<Conformance>;
export function runConformance(role: RoleName, target: TargetInput, options?: ConformanceOptions): Promise<Conformance>;
export function runConformance(role: RoleName, target: AnyTarget, options?: ConformanceOptions): Promise<Conformance>;
export async function runConformance(
  roleName: RoleName,
  input: AnyTarget,
  options: ConformanceOptions = {},
): Promise<Conformance> {
  const role = roleFrom(roleName, input);
  const naming = namingOf(role, input, options);
  const { name, shown } = naming;
  refuseOverwriting(undefined, options);
  const { budgetMs, seconds, shard, ...limits } = limitsOf(options);
  const { plan, header } = planned(role, naming, shard, options);
  let opened: OpenRun | undefined;
  const open = (target?: Target): OpenRun => {
    const written = target?.written ?? (workflow && { workflow });
    const ofFile = written && {
      ...formOfFile(role.name, written),
      ...formOfScripts(written, role.file?.of(name)?.path),
    };
    const { probe, startCmd: run = name } = options;
    const test = probe === undefined ? ofFile : { ...ofFile, ...formOfScripts({ probe, run }) };
    opened ??= openTest({ ...header(target?.effort), test }, options, `${shown} is still the same ${role.name}`);
    return opened;
  };
  const workflow = options.workflow === undefined ? undefined : workflowDocumentFrom(options.workflow);
  /** If loading a module fails, it is the run that failed, so its record begins first. */
  return withTarget(role, input, { ...options, beforeLoading: open }, async (target, scratch, conceal) => {
    if (target.isElsewhere === true && options.yesSandbox !== true)
      throw usageError(`${shown}: the suite has real effects there; say --yes-sandbox if that is what it is for`);
    const run = open(target);
    const logs = new Map<string, CaseLog>();
    let folders = 0;
    const progress = new TestProgress();
    const search = searchIn(plan);
    const began = performance.now();
    const suite = (end: AbortController): SuiteOptions => ({
      ...limits,
      target,
      version: VERSION,
      signal: end.signal,
      level: plan.level,
      cutsPower: plan.powerLoss === true,
      ...(plan.probe === null ? {} : { probe: plan.probe }),
      ...(workflow === undefined ? {} : { workflow }),
      ...(plan.only === null ? {} : { only: plan.only }),
      ...(shard === null ? {} : { part: shard }),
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
    });
    const judged = conceal(await untilEnded(options, seconds, (end) => runSuite(role, suite(end))));
    const further = targetOptionsIn(options, conceal.command);
    const tested = {
      ...judged,
      target: shown,
      ...(further === undefined ? {} : { options: further }),
      unseen: judged.sink === null && hasNoProgram(name) ? [...judged.unseen, NO_PROGRAM] : judged.unseen,
    };
    const schedules = savedSchedules(tested);
    /** A saved schedule is played without these too, so only the commands in reports have them. */
    const flags = [further, judgingOptionsIn(options)].filter((each) => each !== undefined);
    const result = flags.length === 0 ? tested : { ...tested, options: flags.join(' ') };
    if (run.isStored) for (const each of logs.values()) written(join(FAILURES, `${each.id}.log`), logText(each));
    return { ...finishTest(run, { result, schedules }, options), logs: [...logs.values()], schedules };
  }).finally(() => opened?.close());
}

/** The options that decide whether a case fails, unless they have their default values. */
function judgingOptionsIn({ level, callTimeout }: ConformanceOptions): string | undefined {
  const unlessUsual = (value: unknown, usual: unknown) => String(value ?? usual) !== String(usual) && String(value);
  return withOptions({
    level: unlessUsual(level, CONFORMANCE_DEFAULTS.level),
    'call-timeout': unlessUsual(callTimeout, CONFORMANCE_DEFAULTS.callTimeout),
  }).options;
}
