/**
 * Implements `runConformance`, which tests a real program in one role: first by named cases, then by generated schedules. The harness
 * simulates all other parties. `ConformanceRun` opens the target and the record, hides secrets, and makes the outcome. `describeConformance`
 * uses that class too, once for all tests of a suite.
 */

import { randomBytes } from 'node:crypto';
import { hooksOptionsIn } from '../../conformance/harness/hooks-options.ts';
import type { TargetBase } from '../../conformance/harness/process/targets/target.ts';
import type { Role } from '../../conformance/harness/role.ts';
import { searchPlanIn } from '../../conformance/harness/runner/plan.ts';
import { runSuite, type SuiteOptions } from '../../conformance/harness/runner/suite.ts';
import type { SuiteRequest } from '../../conformance/harness/runner/suite-progress.ts';
import { type NamedSchedule, savedSchedules } from '../../conformance/harness/search/saved.ts';
import { preciseTime } from '../../conformance/io/clock.ts';
import type { CreateHooks } from '../../conformance/kit/hooks/instance.ts';
import type { AnyAct } from '../../conformance/kit/sink/hooks.ts';
import type { WorkflowDocument } from '../../model/saga/workflow-document.ts';
import { combinedEffort } from '../../properties/results/effort.ts';
import type { ConformanceResult } from '../../properties/results/result.ts';
import { flagsAsOptionsField } from '../../reports/index.ts';
import { classified } from '../../reports/policy/plan-members.ts';
import { logPath, tracePath } from '../files.ts';
import { hasNoProgram, NO_PROGRAM } from '../fingerprints/absent-program.ts';
import { normalFormOfScripts } from '../fingerprints/script-form.ts';
import { pathForRecord } from '../fingerprints/target-files.ts';
import { normalFormOfFile } from '../fingerprints/test-form.ts';
import { usageError } from '../input-error.ts';
import { workflowDocumentFrom } from '../inputs/documents.ts';
import type { TemporaryRunFolder } from '../scratch.ts';
import type { SecretHider } from '../secrets.ts';
import { isGated } from '../store/job.ts';
import type { OpenRun } from '../store/open-run.ts';
import { refuseOverwriting, writeOrPrintProblem } from '../store/results.ts';
import { VERSION } from '../version.ts';
import { CONFORMANCE_DEFAULTS, type ConformanceOptions, planConformance } from './conformance-plan.ts';
import { checkOptionNames } from './option-names.ts';
import type { AsRole, OptionsFor } from './options-for.ts';
import type { Outcome } from './outcome.ts';
import { claimUnnamedSuite, fileOfCaller, nameOfSuite } from './suite-name.ts';
import { effortOfOptions } from './suite-options.ts';
import { type AnyTarget, type RoleName, roleFrom, type TargetInput, targetNamesOf, withTarget } from './target.ts';
import { optionsToRepeat, targetOptionsIn } from './target-options.ts';
import { TestProgress } from './test-progress.ts';
import { finishTest, openRecordOfTest, parseTestLimits, runUntilSignalOrTimeout } from './test-run.ts';
import { runningTestFile, type SuiteLocation } from './test-runner.ts';
import { resultWithWarningRules } from './warning-rules.ts';

/** Of a case that did not pass: the target's own log, and all messages to and from it. */
export interface CaseLog {
  readonly id: string;
  readonly log: string;
  readonly messages: string;
}

export interface Conformance extends Outcome<ConformanceResult> {
  /** For each case that did not pass, the target's log and the messages that were exchanged. */
  readonly logs: readonly CaseLog[];
  /** The generated schedules that failed, each as `{ id, schedule }`. To repeat a failure, pass its `schedule` as the option of that name. */
  readonly schedules: readonly NamedSchedule[];
}

export const logText = ({ log, messages }: CaseLog): string =>
  `# log of the target\n${log}\n# messages: > to the target, < from it\n${messages}`;

/**
 * Runs the suite for hooks, and returns its outcome. A violation does not throw, so assert `ok`.
 *
 * @example
 * const { ok, text } = await runConformance('hooks', createHooks, { ledger, cases: ['hooks-balance'] });
 * expect(ok, text).toBe(true);
 */
export function runConformance<Act = AnyAct>(
  role: 'hooks',
  createHooks: CreateHooks<Act>,
  options?: OptionsFor<'hooks'>,
): Promise<Conformance>;
/**
 * Runs the suite of a role against a target, as `finality test` does. A violation does not throw, so assert `ok`.
 *
 * @example
 * const { ok, text } = await runConformance('sink', 'module:./sink.ts', { failFast: true });
 * expect(ok, text).toBe(true);
 */
export function runConformance<const Name>(
  role: AsRole<Name>,
  target: TargetInput,
  options?: OptionsFor<AsRole<Name>>,
): Promise<Conformance>;
/** These signatures take the options of all roles. The run is refused if its role would ignore one of them. */
export function runConformance<Act = AnyAct>(
  role: 'hooks',
  createHooks: CreateHooks<Act>,
  options?: ConformanceOptions,
): Promise<Conformance>;
export function runConformance(role: RoleName, target: TargetInput, options?: ConformanceOptions): Promise<Conformance>;
export function runConformance(role: RoleName, target: AnyTarget, options?: ConformanceOptions): Promise<Conformance>;
export async function runConformance(
  roleName: RoleName,
  input: AnyTarget,
  options: ConformanceOptions = {},
): Promise<Conformance> {
  checkOptionNames('runConformance', options);
  /** A name tells its target from others, and a function does not. The shards of one run may be in several files. */
  const isAnonymous = typeof input !== 'string' && options.shard === undefined;
  /** The caller may be a helper that the test files of several services share. */
  const file = isAnonymous ? (runningTestFile() ?? fileOfCaller(runConformance)) : undefined;
  const testSuite = file && nameOfSuite({ file, title: `${options.name ?? roleName} conformance`, namesakes: 0 });
  if (testSuite !== undefined && options.name === undefined && isStored(options)) claimUnnamedSuite(testSuite, input);
  return testRole(roleName, input, options, { testSuite });
}

const isStored = ({ store, events }: ConformanceOptions): boolean => store === true || events !== undefined;

/** Runs the suite without checking the names of the options, since `finality test` also passes options for its own output. Only a test gives `ofTest`. */
export async function testRole(
  roleName: RoleName,
  input: AnyTarget,
  options: ConformanceOptions,
  ofTest?: Pick<SuiteLocation, 'testSuite'>,
): Promise<Conformance> {
  const run = new ConformanceRun(roleName, input, options, undefined, ofTest?.testSuite);
  try {
    const result = await run.judge((asked) => runSuite(run.role, asked));
    if (ofTest !== undefined) run.record?.joinTestRun();
    return run.finish(result);
  } finally {
    run.record?.close();
  }
}

/** One run with one record. The target is open only while `judge` runs, which a test runner calls for each of its tests. */
export class ConformanceRun {
  readonly role: Role;
  /** The level, the cases and the other choices that decide what the suite checks. */
  readonly suiteRequest: SuiteRequest;
  /** The name of the target without secrets. */
  readonly shown: string;
  /** The record is open from the first call of `judge` on. */
  record: OpenRun | undefined;
  /** See `Target.survivesKill`. */
  survivesKill: string | undefined;
  private readonly input: AnyTarget;
  private readonly options: ConformanceOptions;
  private readonly name: string;
  private readonly limits: ReturnType<typeof parseTestLimits>;
  private readonly planned: ReturnType<typeof planConformance>;
  private readonly workflow: WorkflowDocument | undefined;
  /** Where the suite is in its test file. It is set only under a test runner. */
  private readonly place: SuiteLocation | undefined;
  private readonly testSuite: string | undefined;
  private readonly logs = new Map<string, CaseLog>();
  private conceal: SecretHider;
  private folders = 0;

  constructor(
    roleName: RoleName,
    input: AnyTarget,
    options: ConformanceOptions,
    place?: SuiteLocation,
    testSuite = place?.testSuite,
  ) {
    this.role = roleFrom(roleName, input);
    const naming = targetNamesOf(this.role, input, options);
    refuseOverwriting(undefined, options);
    this.input = input;
    this.options = options;
    this.place = place;
    this.testSuite = testSuite;
    this.name = naming.name;
    this.shown = naming.shown;
    this.conceal = naming.conceal;
    this.limits = parseTestLimits(options);
    this.planned = planConformance(this.role, naming, this.limits.shard, options);
    this.workflow = options.workflow === undefined ? undefined : workflowDocumentFrom(options.workflow);
    const { level, powerLoss, probe, only } = this.planned.plan;
    this.suiteRequest = {
      level,
      cutsPower: powerLoss === true,
      ...(probe !== null && { probe }),
      ...(only !== null && { only }),
    };
  }

  /**
   * Opens the target, calls `suite` with the options of the whole run, and closes the target. The result may have secrets until `resultForReport`
   * has hidden them.
   */
  judge(
    suite: (asked: SuiteOptions) => Promise<ConformanceResult>,
    seconds = this.limits.seconds,
  ): Promise<ConformanceResult> {
    const { role, input, options, shown } = this;
    /** If loading a module fails, it is the run that failed, so its record begins first. */
    return withTarget(
      role,
      input,
      { ...options, beforeLoading: () => this.open() },
      async (target, scratch, conceal) => {
        if (target.isElsewhere === true && options.yesSandbox !== true)
          throw usageError(`${shown}: the suite has real effects there; say --yes-sandbox if that is what it is for`);
        this.conceal = conceal;
        const record = this.open(target);
        const result = await runUntilSignalOrTimeout(options, seconds, (end) =>
          suite(this.suiteOptions(target, scratch, record, end)),
        );
        this.survivesKill ??= target.survivesKill?.();
        return result;
      },
    );
  }

  /** Returns the result without secrets, and with what repeats the run: flags for a command (`options`), or values for a test (`inCode`). */
  resultForReport(judged: ConformanceResult): ConformanceResult {
    const { input, options, conceal, survivesKill } = this;
    const flags = [targetOptionsIn(options, conceal.command), judgingOptionsIn(options)].filter(
      (each) => each !== undefined,
    );
    const result = resultWithWarningRules(conceal(judged), this.open().header);
    const isAbsent = result.sink === null && hasNoProgram(this.name);
    const variable = (typeof input === 'function' && /^\w+$/.exec(input.name)?.[0]) || this.role.factory;
    /** `unseen` has the lines under `Not tested`. For hooks, the first line is the largest gap, and must stay first. */
    const unseen = survivesKill
      ? result.unseen.toSpliced(Number(this.role.name === 'hooks'), 0, survivesKill)
      : result.unseen;
    /** A function or a URL is left to a variable of the user's test. A number or a flag is written out. */
    const given = Object.entries(options).filter(([name]) => hooksOptionsIn(options).includes(name));
    const literals = Object.fromEntries(given.filter(([, value]) => ['number', 'boolean'].includes(typeof value)));
    const variables = hooksOptionsIn(options).filter((name) => !(name in literals));
    const inCode = {
      ...(typeof input !== 'string' && { variable }),
      options: { ...literals, ...optionsToRepeat(options, conceal.command) },
      ...(variables.length > 0 && { variables }),
    };
    return {
      ...result,
      target: this.shown,
      ...(flags.length > 0 && { options: flags.join(' ') }),
      ...((this.place !== undefined || typeof input !== 'string' || given.length > 0) && { inCode }),
      unseen: [...unseen, ...(isAbsent ? [NO_PROGRAM] : [])],
    };
  }

  finish(judged: ConformanceResult): Conformance {
    const { options, conceal } = this;
    const [record, result] = [this.open(), this.resultForReport(judged)];
    /** A saved schedule has only the options of the target, and not those that judge. */
    const schedules = savedSchedules({ ...result, options: targetOptionsIn(options, conceal.command) ?? '' });
    const outcome = finishTest(record, { result, schedules }, options);
    /** A case that has passed may have the log of an earlier attempt, which shows no failure. */
    const logs = outcome.ok ? [] : [...this.logs.values()];
    if (record.isStored) for (const each of logs) writeOrPrintProblem(logPath(each.id), logText(each));
    return { ...outcome, logs, schedules };
  }

  /**
   * Opens the record at the first call. Its field `test` is the *form* of the test: digests by which the CI gate notices that the file or the
   * scripts of the test have changed.
   */
  private open(target?: TargetBase): OpenRun {
    if (this.record !== undefined) return this.record;
    const { role, name, shown, options, workflow, testSuite } = this;
    const written = target?.written ?? (workflow && { workflow });
    const ofFile = written && {
      ...normalFormOfFile(role.name, written),
      ...normalFormOfScripts(written, role.file?.of(name)?.path),
    };
    const { probe, startCmd: run = name } = options;
    const test = probe === undefined ? ofFile : { ...ofFile, ...normalFormOfScripts({ probe, run }) };
    const header = this.planned.header(combinedEffort(effortOfOptions(role.name, options), target?.effort ?? {}));
    const { suiteId, testFile } = this.place ?? {};
    const identity = { ...(suiteId && { suiteId }), ...(testSuite && { testSuite: this.conceal(testSuite) }) };
    const plan = { ...Object(header.plan), ...classified('conformance', identity) };
    const artifact = header.artifact ?? (testFile === undefined ? null : pathForRecord(testFile));
    this.record = openRecordOfTest(
      { ...header, artifact, plan, test },
      options,
      `${shown} is still the same ${role.name}`,
      target?.written,
    );
    if (this.place !== undefined) this.record.markInterruptedUntilEnd();
    return this.record;
  }

  private suiteOptions(
    target: TargetBase,
    scratch: TemporaryRunFolder,
    record: OpenRun,
    end: AbortController,
  ): SuiteOptions {
    const { options, workflow, conceal } = this;
    const { budgetMs, shard, responseTimeoutMs, jobs } = this.limits;
    const progress = new TestProgress();
    const search = searchPlanIn(this.planned.plan);
    const began = preciseTime();
    return {
      ...this.suiteRequest,
      responseTimeoutMs,
      skipsPowerCut: options.powerLoss === false,
      seed: this.planned.plan.seed,
      showsValues: options.verbose === true,
      jobs,
      target,
      version: VERSION,
      signal: end.signal,
      ...(workflow === undefined ? {} : { workflow }),
      ...(shard === null ? {} : { part: shard }),
      ...(search === undefined ? {} : { search, searchesPastKnown: isGated() }),
      ...(budgetMs === undefined ? {} : { isOutOfTime: () => preciseTime() - began > budgetMs }),
      onSearchProgress: (played, of, failures) => options.onProgress?.(progress.schedule(played, of, failures)),
      nonce: randomBytes(4).toString('hex'),
      dataDir: () => (target.needsFolder ? scratch.folder() : `memory-${++this.folders}`),
      onCaseStart: ({ id }, left) => options.onProgress?.(progress.started(id, left)),
      onTranscript: (id, { log, messages, trace }) => {
        this.logs.set(id, conceal({ id, log, messages }));
        if (record.isStored && trace !== '') writeOrPrintProblem(tracePath(id), conceal(trace));
      },
      onCaseEnd: ({ id, verdict }, ms) => {
        record.noteCaseDuration(id, ms);
        const line = progress.judged(id, verdict.verdict === 'failed');
        if (line !== undefined) options.onProgress?.(line);
        if (options.failFast === true && verdict.verdict === 'failed') end.abort(`--fail-fast: ${id} had failed`);
      },
      journal: { recalled: (key) => record.recalled(key), keep: (key, value) => record.keep(key, conceal(value)) },
    };
  }
}

/** The options that decide whether a case fails, unless they have their default values. */
function judgingOptionsIn({ level, callTimeout }: ConformanceOptions): string | undefined {
  const unlessUsual = (value: unknown, usual: unknown) => String(value ?? usual) !== String(usual) && String(value);
  return flagsAsOptionsField({
    level: unlessUsual(level, CONFORMANCE_DEFAULTS.level),
    'call-timeout': unlessUsual(callTimeout, CONFORMANCE_DEFAULTS.callTimeout),
  }).options;
}
