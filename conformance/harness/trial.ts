/**
 * A *trial* is one attempt at one case against the target. Each role extends this base, which collects the checks that make the verdict. For example,
 * the runner constructs a trial, awaits `start`, runs the case, reads `checks` and `timeline`, and calls `end`.
 */

import type { WorkflowDocument } from '../../model/saga/workflow-document.ts';
import type { Reason } from '../../properties/results/reasons/index.ts';
import { type Remark, type RemarkDetails, type RemarkName, remark } from '../../properties/results/remarks/index.ts';
import type { CaseResult, ConformanceResult, ScheduleStep } from '../../properties/results/result.ts';
import type { Timeline } from '../../properties/results/timeline.ts';
import { NotJudged } from '../io/could-not-run.ts';
import type { PowerLossSetup, PowerSupply } from './power/supply.ts';
import type { Target, TargetBase } from './process/targets/target.ts';
import type { Transcript } from './process/transcript.ts';
import type { ReuseSlot } from './search/reuse-slot.ts';
import type { KnownComposites } from './simulated/issuer.ts';

/** What all trials of a run have in common. */
export interface TrialSettings<Tested extends TargetBase = TargetBase> {
  readonly target: Tested;
  /** The version of the harness. */
  readonly version: string;
  /** How long the harness waits for a response, in real time. */
  readonly responseTimeoutMs: number;
  /** Returns a fresh, empty folder. */
  readonly dataDir: () => string;
  /** Only for the role `saga`: the user's own steps and compensations, which are searched in place of the suite's. */
  readonly workflow?: WorkflowDocument;
  /** A command that looks at the real system behind the target, such as its database. */
  readonly probe?: string;
  /** The seed of all that the run generates. */
  readonly seed?: string;
  /** A random word for this run, so that a target that outlives a run never sees the same id in two runs. */
  readonly nonce?: string;
  /** The signed transactions of earlier trials with the same name. Signing takes most of a trial's time, so tests share this cache. */
  readonly compositeCache?: KnownComposites;
  /** It is aborted if the run must end early. Its reason is a phrase for the report. */
  readonly signal?: AbortSignal;
  /** A trial ends without a verdict once its `progress` has stood still for this many seconds. */
  readonly stallSeconds?: number | undefined;
  /** The settings of `--power-loss` for the whole run. Without that flag, only the trial with the default power cut has them. */
  readonly powerLoss?: PowerLossSetup | undefined;
  /** The user has switched the default power cut off. */
  readonly skipsPowerCut?: boolean;
  /** The user has asked by `verbose` for all values of the statements in a report. */
  readonly showsValues?: boolean;
  /** No report shows this trial, as none shows a step of shrinking, so its failure needs no lines of code. */
  readonly isUnreported?: boolean;
  /** The runner calls this with the messages of each trial that has failed or could not run. */
  readonly onTranscript?: (id: string, transcript: Transcript) => void;
}

export interface TrialOptions<Tested extends TargetBase = Target> extends TrialSettings<Tested> {
  /** The name of the trial, which is unique in the run. It is mostly the id of the case. */
  readonly name: string;
  readonly transcript?: Transcript;
  /**
   * The factor on the time that the target gets for its work in real time. It is 1 by default, and more in a retry. It does not stretch
   * `responseTimeoutMs`.
   */
  readonly timeoutFactor?: number;
  /** The trial of the same case that has just ended, if there is one. A role can take from it what that trial has seen. */
  readonly previousTrial?: Trial | undefined;
  /** The set-up that an earlier trial of this case has asked for, by throwing `RerunRequest`. */
  readonly runSetup?: object | undefined;
  /** The time at which the trial's clock begins. The default is 0. */
  readonly clockStartMs?: number;
  /** True if an earlier trial has shown that the target has no virtual clock. */
  readonly isInRealTime?: boolean;
  /**
   * Lets one process serve many generated schedules, to save its start. `start` may take from this slot the process that the schedule
   * before has left, and `end` may leave a process there. A named case and a retry have no slot.
   */
  readonly reuse?: ReuseSlot;
  /** This trial's simulated power, under `--power-loss`. It must be told of each kill, and then drops what was not synced in `dataDir`. */
  readonly power?: PowerSupply | undefined;
}

/**
 * Ends a trial that needs another set-up, whose fields only the role knows, such as one with a clock that can be moved. The runner then makes a trial
 * with that set-up. If the case has tried the set-up already, it ends without a verdict, and `why` is its message.
 */
export class RerunRequest<Setup extends object = object> extends NotJudged {
  readonly nextSetup: Setup;
  /** The set-up of the trial that has ended. */
  readonly endedSetup: Setup;
  /** What the trial has found out for all later cases. It counts even if the target has not started. */
  readonly learnt: object;

  constructor(why: string, endedSetup: Setup, changes: Partial<Setup>, learnt: object = {}) {
    super(why);
    this.nextSetup = { ...endedSetup, ...changes };
    this.endedSetup = endedSetup;
    this.learnt = learnt;
  }
}

/** One observation of a test case, and whether it agrees with its rule. */
export interface TrialCheck {
  /** The id of a clause of the specification, a rule of the contract, or a property. */
  readonly clause: string;
  readonly ok: boolean;
  /** What the harness has observed, as a phrase for the report. */
  readonly saw: string;
  /** The diagnosis of a failure: a code with facts, by which the report looks up a cause and a fix. */
  readonly reason?: Reason | undefined;
  /** What to change, if that is more certain than the case's usual advice, its `hint`. */
  readonly fix?: string | undefined;
  /** True if more time could make the check hold. A case is run again only if this is true of all its failed checks. */
  readonly mayBeLate?: boolean | undefined;
  /** True if the check comes from a monitor, which watches every case. Reports put it after the checks of the case itself. */
  readonly byMonitor?: boolean;
  /** The length of the trace at the moment that the check is about. `AdapterTrial` fills in the moment of the check. */
  readonly after?: number | undefined;
}

/** The name and version that a target reports. A result has them in the field `sink`, whatever the role. */
export type Identity = NonNullable<ConformanceResult['sink']>;

const MAX_REMARKS = 100;

export abstract class Trial<Tested extends TargetBase = TargetBase> {
  readonly options: TrialOptions<Tested>;
  /** The nonce and the name, as in `k3f.timer-log-empty`. Every id that the harness chooses begins with it. */
  readonly name: string;
  readonly timeoutFactor: number;
  private readonly madeChecks: TrialCheck[] = [];
  /** These are the warnings and notes of the trial. The report lists each of them once for the whole run. */
  readonly remarks: Remark[] = [];
  /** The report shows this warning with the timeline of the case, if the case passes. */
  caseWarning: Remark | undefined;
  /** How many calls the trial has interrupted, each in another way or at another point. */
  attempts = 0;
  /** A schedule without faults that repeats the failure of the case. It is saved under this id. */
  savedSchedule: CaseResult['savedSchedule'];
  /** The name of a part of the case that repeats its failure (`Role.partOfCase`). */
  failedPart: string | undefined;
  /** True if the result has the timeline also after a pass. */
  showsTimeline = false;
  /** A role sets this to why no other case can be judged after this one, so that one failure is reported and not its hundred consequences. */
  fatalReason: string | null = null;

  constructor(options: TrialOptions<Tested>) {
    this.options = options;
    this.name = options.nonce === undefined ? options.name : `${options.nonce}.${options.name}`;
    this.timeoutFactor = options.timeoutFactor ?? 1;
  }

  /** The only way to a verdict: a case fails if one check does, and passes if there are checks and all hold. */
  check(check: TrialCheck): void {
    this.madeChecks.push(check);
  }

  /** Drops the failed checks, after a repetition without the fault has shown that the target is not to blame for them. */
  withdrawFailures(): void {
    this.madeChecks.splice(0, this.madeChecks.length, ...this.madeChecks.filter(({ ok }) => ok));
  }

  /** A program can cause any number of remarks, so there is a limit. The first remark of each id is always kept. */
  remark(name: RemarkName, text: string, details?: RemarkDetails): void {
    const added = remark(name, text, details);
    const isFirstOfItsId = !this.remarks.some(({ id }) => id === added.id);
    if (isFirstOfItsId || this.remarks.length < MAX_REMARKS) this.remarks.push(added);
  }

  get checks(): readonly TrialCheck[] {
    return this.madeChecks;
  }

  get failures(): readonly TrialCheck[] {
    return this.madeChecks.filter(({ ok }) => !ok);
  }

  /** Why a check failed. It is asked when the trial is over, so a role can add what it reads from the whole trace. */
  reasonsFor({ reason }: TrialCheck): readonly Reason[] {
    return reason === undefined ? [] : [reason];
  }

  /** A number that changes as long as the case gets on. Only a role with `hasUnlimitedCases` needs it. */
  get progress(): number {
    return 0;
  }

  /** True if the harness moves the target's clock. */
  get hasVirtualClock(): boolean {
    return false;
  }

  /** Whether real time has had no part in the trial, so that no check can have failed for being late. */
  get isFreeOfRealTime(): boolean {
    return false;
  }

  /**
   * Call this for a check that `mayBeLate`. Returns whether lateness alone explains its failure, as it does for a timeout. If it does not, a
   * retry that passes leaves a warning.
   */
  isExplainedByLateness(_check: TrialCheck): boolean {
    return true;
  }

  /**
   * Under `--power-loss`, a generated schedule may cut the power just when the target syncs a file. A role that can restart the target
   * at any moment assigns this function while its case runs, and the `power` calls it at each sync. The result is the function that kills
   * the target, or undefined if the case cannot take a kill now.
   */
  interruption: () => (() => void) | undefined = () => undefined;

  abstract start(): Promise<unknown>;
  /** The target's name and version, which are known once the trial has started. */
  abstract readonly identity: Identity;
  /** The name of the latest request to the target. `finality doctor` shows it as the step at which an error came. */
  abstract readonly lastRequest: string | undefined;
  /** Returns the time on the trial's clock, in ms. */
  abstract now(): number;
  /** Returns what has happened, as lines for a text report. */
  abstract schedule(): readonly ScheduleStep[];
  /** Returns everything that was recorded, for a report to draw. */
  abstract timeline(): Timeline;
  abstract end(): Promise<void>;
}
