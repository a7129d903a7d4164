/**
 * A *trial* is one run of one case against a vendor's hooks. `HooksTrial` is what a case gets: it holds the parts that do the work, and
 * answers the runner's questions. A short case uses the parts like this:
 *
 *     const order = trial.driver.newOrder();
 *     await trial.calls.untilDefinite('reserve', order);   // retries, and checks each response
 *     await trial.driver.kill();
 *     await trial.calls.untilDefinite('post', order);      // throws if the hooks break a duty
 */

import type { ScheduleStep } from '../../../properties/results/result.ts';
import type { Timeline } from '../../../properties/results/timeline.ts';
import { type Check, type Identity, Trial, type TrialOptions } from '../../harness/trial.ts';
import { NotApplicable } from '../../io/could-not-run.ts';
import type { Hooks } from '../../kit/sink/hooks.ts';
import { CaseLocks } from '../fixture/case-locks.ts';
import { nameOf } from '../record/history.ts';
import type { Learnt } from '../record/learnt.ts';
import { scheduleOf, timelineOf } from '../record/narration.ts';
import type { Violation } from '../record/violation.ts';
import type { HooksSetup, HooksTarget } from '../setup/setup.ts';
import { BackgroundJobs, clockForJobsIn } from './background-jobs.ts';
import { CheckedCalls } from './checked-calls.ts';
import { HooksDriver } from './driver.ts';
import { Findings } from './findings.ts';
import { BROKEN_BEFORE, MoneyComparison } from './money-comparison.ts';
import { PausePointChoice } from './pause-point-choice.ts';
import { fixtureNeedsOf, mayPlayAgainOnClock, type StartDemands, startHooks, whyFatal } from './start.ts';
import { TimeBudget } from './time-budget.ts';
import { Verdict } from './verdict.ts';

/** The balance of one account, for hooks without a ledger. `cases/funds.ts` measures it as the largest amount that `reserve` accepts. */
export interface FreeFunds {
  /** Returns what is wrong with the funds after a call of this hook, if anything. */
  mismatch(hook: Exclude<keyof Hooks, 'lookUp'>): Promise<Pick<Violation, 'saw' | 'moved'> | undefined>;
  /** Measures the funds anew, and takes the result for right. */
  startOver(): Promise<void>;
}

/** What a trial must know of its case before the hooks start. */
export interface CaseDemands extends StartDemands {
  /** Returns why the case does not apply, as far as that is known without a start, or else null. */
  whyNotStarted?(trial: HooksTrial): string | null;
}

export class HooksTrial extends Trial<HooksTarget> {
  /** The name in reports. It must not change, since a user's baseline of known failures has it. */
  readonly identity: Identity = { name: "the sink kit on the vendor's hooks", version: this.options.version };
  /** What the user has said about the hooks. */
  readonly setup: HooksSetup = this.options.target.setup;
  readonly canKill: boolean = this.options.target.cannotCrash === null;
  /** Makes orders, calls and kills the hooks, and records the history. It checks nothing. */
  readonly driver: HooksDriver;
  /** Makes calls through the driver, retries them, and checks each response. */
  readonly calls: CheckedCalls;
  /** Compares balances, and checks invariants. */
  readonly money: MoneyComparison;
  /** Gives background jobs time for their work and their retries. */
  readonly jobs: BackgroundJobs;
  /** Turns the first violation into the failed check of the report. */
  readonly verdict: Verdict;
  /** Knows where a call of these hooks can be held. */
  readonly pausePoints: PausePointChoice;
  /** What earlier cases have found out about the hooks, and what this case adds. */
  readonly findings: Findings;
  readonly time = new TimeBudget(this.setup.limits.timeoutMs);
  /** The case `hooks-balance` sets this while it measures the funds, so that a control run can measure them too. */
  freeFunds: FreeFunds | undefined;
  private readonly demands: CaseDemands;
  private readonly locks = new CaseLocks();
  private readonly stopWebhooks: () => void;

  /** `learnt` is what the earlier cases of the run have found out. */
  constructor(options: TrialOptions<HooksTarget>, learnt: Learnt, demands: CaseDemands = {}) {
    super(options);
    /** An earlier case may have run in another process, so its result about the `Host` header is applied here. */
    if (learnt.needsOwnHost) this.setup.backends.vendorService?.host.noteOwnHost();
    const needs = fixtureNeedsOf(options, learnt, demands);
    const driver = new HooksDriver(this.setup, { ...options, name: this.name }, learnt.records, needs);
    this.driver = driver;
    this.demands = demands;
    const previous = options.previousTrial instanceof HooksTrial ? options.previousTrial : undefined;
    this.findings = new Findings(learnt, driver, previous?.findings);
    this.verdict = new Verdict(driver, this);
    const hasJobs = learnt.hasJobs || clockForJobsIn(this.setup) === 'needed';
    this.jobs = new BackgroundJobs(driver, hasJobs, mayPlayAgainOnClock(options, demands, needs), previous?.jobs);
    this.money = new MoneyComparison(driver, this.jobs, this.findings.gaps, (violation, order) =>
      this.verdict.reportBalance(violation, order),
    );
    this.calls = new CheckedCalls(driver, this.money, this.verdict, this.jobs);
    this.pausePoints = new PausePointChoice(driver, this.canKill, this.findings.gaps);
    this.stopWebhooks = driver.receiveWebhooks((text) => this.remark('webhook-refused', text));
  }

  start(): Promise<void> {
    return this.watchForFatalError(this.startIfApplicable());
  }

  /** Most cases need something that many hooks lack. The first case of a run always starts the hooks, and later ones only if they apply. */
  private async startIfApplicable(): Promise<void> {
    const hasStartedBefore = this.driver.records !== null;
    const whyNot = hasStartedBefore ? this.demands.whyNotStarted?.(this) : null;
    if (whyNot) throw new NotApplicable(whyNot);
    const { skipsTime, skipsSilences } = this.driver.fixture.needs;
    const movesClock = skipsTime === true || skipsSilences === true;
    await this.locks.acquire(this.setup.backends, movesClock);
    await startHooks(this.driver, this.money);
    if (this.money.wasBrokenBefore) this.findings.gaps.add(BROKEN_BEFORE);
  }

  /** Passes on the result of the work. If its error would repeat in every further case, `fatalReason` tells the runner to skip those cases. */
  watchForFatalError<T>(work: Promise<T>): Promise<T> {
    return work.catch((error: unknown) => {
      if (error instanceof Error) error.message = this.driver.fixture.withoutSecrets(error.message);
      this.fatalReason = whyFatal(error, this.driver, this.options.name) ?? this.fatalReason;
      throw error;
    });
  }

  /** False for post-only hooks. */
  get canReserve(): boolean {
    return this.driver.fixture.canReserve;
  }

  /** True if a ledger, an invariant or a measurement of the free funds shows balances. */
  get seesBalances(): boolean {
    return (this.driver.accounts ?? this.driver.fixture.books.audit ?? this.freeFunds) !== undefined;
  }

  // The runner uses the members below.

  get lastRequest(): string | undefined {
    const last = this.driver.history.calls.at(-1);
    return last && nameOf(last);
  }

  /** The checks of a control run do not count for the verdict. */
  override check(check: Check): void {
    if (!this.verdict.isInControlRun) super.check(check);
  }

  /** With `--power-loss`, this returns the function that cuts the power, provided that a call is open. */
  override interruption = () => (this.driver.isInCall ? () => void this.driver.kill() : undefined);

  now(): number {
    return this.time.elapsedMs;
  }

  timeline(): Timeline {
    const witnesses = this.failures.flatMap(({ after }) => after ?? []);
    return timelineOf(this.verdict.historyToShow, witnesses, this.driver.canReverse);
  }

  schedule(): readonly ScheduleStep[] {
    return scheduleOf(this.verdict.historyToShow);
  }

  /** Stops the hooks. Only a generated schedule has a `spare`, in which it leaves healthy hooks running for the next schedule. */
  end(): Promise<void> {
    const { reuse } = this.options;
    const { fixture } = this.driver;
    const isLeftForNext = reuse !== undefined && fixture.isReusable && this.failures.length === 0 && !fixture.problem;
    this.stopWebhooks();
    return this.locks.releaseAfter(async () => (isLeftForNext ? reuse.leave(fixture) : fixture.end()));
  }
}
