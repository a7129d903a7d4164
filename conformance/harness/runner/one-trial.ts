/**
 * Makes one *trial*, which is one attempt at a case with a fresh data folder, and turns its checks and errors into a verdict.
 * This is the innermost of the layers that `one-case.ts` describes.
 *
 * A case breaks off by throwing. `UnansweredCall` says that the target has ended or has not responded in time, and `NotReached` that the situation
 * which the case waits for never came.
 */

import { hash } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { reason } from '../../../properties/results/reasons/index.ts';
import type { CaseResult } from '../../../properties/results/result.ts';
import type { CheckVerdict } from '../../../properties/results/verdict.ts';
import {
  CannotStart,
  CouldNotRun,
  NotApplicable,
  NotReached,
  UnansweredCall,
  unlessSignalAborts,
} from '../../io/could-not-run.ts';
import { withoutPassIfNotRolledBack } from '../power/blame.ts';
import { PowerSupply, type ReplayControl } from '../power/supply.ts';
import { RETRY_TIMEOUT_FACTOR } from '../process/pace.ts';
import type { TargetBase } from '../process/targets/target.ts';
import { Transcript } from '../process/transcript.ts';
import type { CaseRow, Role } from '../role.ts';
import type { Injector } from '../search/injector.ts';
import { RerunRequest, type Trial, type TrialOptions, type TrialSettings } from '../trial.ts';
import { unlessStalled } from './case-limits.ts';
import { buildCaseResult } from './case-result.ts';
import { mergeFacts, type TargetFacts } from './target-facts.ts';

export interface CaseSettings extends TrialSettings, Pick<TrialOptions, 'reuse'> {
  /** Set only in a control run under `--power-loss`. It says which data the power cuts of that run must not lose. */
  readonly control?: ReplayControl;
}

/** All that is needed to run a case, besides the case itself. */
export interface CaseContext {
  readonly role: Role;
  readonly settings: CaseSettings;
  /** What was known about the target before this trial. */
  readonly facts: TargetFacts;
  /** The trial of the same case that has just ended, if there is one. */
  readonly previous?: TrialOutcome;
  /** True in a retry, which gets longer timeouts. */
  readonly hasMoreTime?: boolean;
  /** The set-up that an earlier trial of this case has asked for by a `RerunRequest`. Only the role knows its fields. */
  readonly runSetup?: object | undefined;
}

/** A case that comes from a generated schedule has that schedule's fault injector, which also chooses the power cuts. */
export type RunnableCase = CaseRow & { readonly injector?: Injector<string> };

export interface TrialOutcome {
  readonly testCase: RunnableCase;
  /** The trial has ended. */
  readonly trial: Trial;
  /** Counts the trials of the case, from 1. */
  readonly number: number;
  readonly result: CaseResult;
  /** The facts of the context, with what this trial has added. */
  readonly facts: TargetFacts;
  /** True if the trial may have gone wrong only for lack of time, so that a retry with longer timeouts could pass. */
  readonly mayBeLate: boolean;
  /** Present if the trial has asked for another set-up. */
  readonly rerun: RerunRequest | undefined;
  /** True if the target has left files in a data folder. It is only looked up for a case with `hasDefaultPowerCut`. */
  readonly hasWrittenFiles: boolean;
  /** The record of the trial's power cuts, if its kills were such cuts. */
  readonly power: PowerSupply | undefined;
  /** The messages of a trial that has failed or could not run, unless the whole run was aborted. */
  readonly transcript: Transcript | undefined;
}

/** Either the case has come to a verdict, or an error has broken it off. */
type CaseEnding = { readonly facts: TargetFacts } & ({ readonly verdict: CheckVerdict } | { readonly error: unknown });

export async function runTrial(testCase: RunnableCase, context: CaseContext): Promise<TrialOutcome> {
  const { role, settings } = context;
  const transcript = new Transcript();
  const powerLoss = testCase.skipsTime === true ? undefined : settings.powerLoss;
  const power = powerLoss && new PowerSupply(powerLoss, testCase.injector, settings.control);
  const number = (context.previous?.number ?? 0) + 1;
  const options = trialOptionsOf(nameOfTrial(testCase, number), context, power);
  const folders: string[] = [];
  const dataDir = (): string => {
    const folder = options.dataDir();
    folders.push(folder);
    return folder;
  };
  const trial = role.open({ ...options, dataDir, transcript }, context.facts.learnt, testCase);

  let hasEndedWell = false;
  const isTranscriptWanted = (): boolean => !hasEndedWell && settings.signal?.aborted !== true;
  let outcome: Omit<TrialOutcome, 'transcript'>;
  try {
    const ending = await startAndRunUnlessStalled(testCase, trial, context);
    const verdict = 'verdict' in ending ? ending.verdict : judgeError(ending.error, trial, context);
    hasEndedWell = verdict.verdict === 'passed' || verdict.verdict === 'not applicable';
    const rerun = 'error' in ending && ending.error instanceof RerunRequest ? ending.error : undefined;
    const facts = mergeFacts(ending.facts, {
      learnt: rerun?.learnt ?? {},
      hasPassedCase: verdict.verdict === 'passed',
      clockMs: trial.now(),
      fatalReason: trial.fatalReason,
      remarks: trial.remarks,
    });
    // The result is built before the trial ends, because an aborted case runs on for a while, and its later checks must not count.
    const result = buildCaseResult(testCase, trial, verdict, transcript);
    outcome = {
      testCase,
      trial,
      number,
      // A pass does not count if the power cuts were unable to roll anything back.
      result: power === undefined ? result : withoutPassIfNotRolledBack(result, power),
      facts,
      mayBeLate: couldMoreTimeHelp(trial, verdict, ending),
      rerun: verdict.verdict === 'failed' ? undefined : rerun,
      hasWrittenFiles: testCase.hasDefaultPowerCut === true && folders.some(hasFiles),
      power,
    };
  } finally {
    await trial.end().finally(() => power?.end(settings.target.server?.dataDir));
    if (isTranscriptWanted()) settings.onTranscript?.(testCase.id, transcript);
  }
  return { ...outcome, transcript: isTranscriptWanted() ? transcript : undefined };
}

const hasFiles = (folder: string): boolean => existsSync(folder) && readdirSync(folder).length > 0;

/** A server that outlives a trial must not see the same ids twice, so each trial of a case has its own name. */
function nameOfTrial({ id, partOf }: CaseRow, number: number): string {
  /** The name becomes a part of each key, which must not be much longer for a part of a case. */
  const name = partOf === undefined ? id : `${partOf}-${hash('sha256', id).slice(0, 4)}`;
  return number === 1 ? name : `${name}-trial-${number}`;
}

function trialOptionsOf(
  name: string,
  { settings, facts, previous, hasMoreTime, runSetup }: CaseContext,
  power: PowerSupply | undefined,
): TrialOptions<TargetBase> {
  // A target that cannot be restarted has lived through the earlier cases, so its clock goes on from where they ended.
  const canRestart = settings.target.cannotCrash === null;
  return {
    ...(power === undefined ? settings : withPowerCuts(settings, power)),
    name,
    clockStartMs: canRestart ? 0 : facts.clockMs,
    timeoutFactor: hasMoreTime === true ? RETRY_TIMEOUT_FACTOR : 1,
    isInRealTime: !facts.hasVirtualClock,
    previousTrial: previous?.trial,
    runSetup,
  };
}

/**
 * Puts the data folders under the power supply. It also turns the reuse of processes off, because a process that has served another
 * schedule would bring its unsynced writes along.
 */
function withPowerCuts(settings: CaseSettings, power: PowerSupply): Omit<TrialOptions<TargetBase>, 'name'> {
  const { reuse: _, ...settingsWithoutReuse } = settings;
  const { needsFolder } = settings.target;
  const dataDir = (): string => (needsFolder ? power.supervise(settings.dataDir()) : settings.dataDir());
  return { ...settingsWithoutReuse, power, dataDir };
}

/** Starts the target, and returns the facts with what the target says about itself. Throws if its version has changed during the run. */
export async function startTarget(role: Role, trial: Trial, facts: TargetFacts): Promise<TargetFacts> {
  await trial.start();
  const { identity, hasVirtualClock } = trial;
  // If two builds each pass some of the cases, neither has passed them all. That can also happen after `--resume`.
  const earlierVersion = (facts.identity ?? identity).version;
  if (earlierVersion !== identity.version)
    throw new CouldNotRun('target', `it is version ${identity.version} now, and was ${earlierVersion} in other cases`);
  return mergeFacts(facts, { identity, hasVirtualClock, learnt: role.learn?.(trial) ?? {} });
}

function startAndRunUnlessStalled(testCase: CaseRow, trial: Trial, context: CaseContext): Promise<CaseEnding> {
  const { settings } = context;
  if (settings.stallSeconds === undefined) return startAndRun(testCase, trial, context);
  return unlessStalled(trial, settings.stallSeconds, settings.signal, (signal) =>
    startAndRun(testCase, trial, { ...context, settings: { ...settings, signal } }),
  );
}

/** Starts the target and runs the case. What was found out before an error is returned with that error. */
async function startAndRun(testCase: CaseRow, trial: Trial, context: CaseContext): Promise<CaseEnding> {
  const { role, settings } = context;
  let { facts } = context;
  try {
    facts = await unlessSignalAborts(startTarget(role, trial, facts), settings.signal);
    const why = role.notApplicable(testCase, trial);
    if (why !== null) return { facts, verdict: { verdict: 'not applicable', why } };
    // This lets the power supply kill the target in the middle of a sync.
    if (trial.options.power !== undefined) trial.options.power.interruption = () => trial.interruption();
    try {
      await unlessSignalAborts(role.run(testCase, trial), settings.signal);
    } finally {
      facts = mergeFacts(facts, { learnt: role.learn?.(trial) ?? {} });
    }
    if (trial.checks.length === 0) throw new NotReached('it never came to a check');
    return { facts, verdict: { verdict: trial.failures.length > 0 ? 'failed' : 'passed' } };
  } catch (error) {
    return { facts, error };
  }
}

const ENDED_BY_ITSELF = /\bit (exited with code \d+|was \w+ by SIG\w+)/;

/** Returns the verdict of a case that an error has broken off. If the error itself breaks the contract, the trial gets a failed check. */
function judgeError(error: unknown, trial: Trial, context: CaseContext): CheckVerdict {
  const saw = contractViolationIn(error, trial, context);
  const [, how] = ENDED_BY_ITSELF.exec(saw ?? '') ?? [];
  const why = how !== undefined && error instanceof UnansweredCall && { reason: reason('target/ended', { how }) };
  if (saw !== undefined) trial.check({ clause: 'CONTRACT-ANSWERS', ok: false, saw, mayBeLate: true, ...why });

  // A check that failed before the error still counts.
  if (trial.failures.length > 0) return { verdict: 'failed' };
  if (error instanceof NotApplicable) return { verdict: 'not applicable', why: error.message };
  if (error instanceof CouldNotRun) return { verdict: 'could not run', fault: error.fault, why: error.message };
  if (error instanceof CannotStart) return { verdict: 'could not run', fault: 'target', why: error.message };
  return { verdict: 'could not run', fault: 'harness', why: error instanceof Error ? error.message : String(error) };
}

/** A target that does not work usually gets no verdict. This returns the text of a failure in the two situations in which it fails instead. */
function contractViolationIn(error: unknown, trial: Trial, { facts, hasMoreTime }: CaseContext): string | undefined {
  // First, the target responds in other cases, but in no trial of this one.
  const isRetryOfWorkingTarget = facts.hasPassedCase && hasMoreTime === true;
  if (isRetryOfWorkingTarget && error instanceof UnansweredCall) return error.message;

  // Second, the target has stopped working after a power cut took some of its data.
  const isCausedByTarget =
    error instanceof CannotStart ||
    (error instanceof CouldNotRun && (error.fault === 'target' || error.fault === 'adapter'));
  const hasLostData = trial.options.power?.hasLost === true;
  if (isCausedByTarget && hasLostData && trial.failures.length === 0) return `after a power cut: ${error.message}`;
  return undefined;
}

/** More time could help if each failed check may be late, or if the moment that the case has waited for never came. */
function couldMoreTimeHelp(trial: Trial, { verdict }: CheckVerdict, ending: CaseEnding): boolean {
  if (trial.isFreeOfRealTime) return false;
  if (verdict === 'failed') return trial.failures.every((check) => check.mayBeLate);
  return 'error' in ending && ending.error instanceof NotReached;
}
