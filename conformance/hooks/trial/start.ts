/** Starts the hooks for one case, and tells a failure of that case from one that would end every case in the same way. */
import type { TrialOptions } from '../../harness/trial.ts';
import { CannotStart, CouldNotRun, NotApplicable, NotReached, Unanswered } from '../../io/could-not-run.ts';
import type { FixtureNeeds } from '../fixture/fixture.ts';
import type { Order } from '../record/history.ts';
import type { Learnt } from '../record/learnt.ts';
import type { HooksTarget } from '../setup/setup.ts';
import { clockForJobsIn, hasMovedAllClocks, noteUnusableClock } from './background-jobs.ts';
import type { HooksDriver } from './driver.ts';
import { startWithEitherHost } from './either-host.ts';
import { findRecords } from './find-records.ts';
import { whyNoClockIn } from './may-skip.ts';
import type { MoneyComparison } from './money-comparison.ts';

/** What a case asks for that must be arranged before the hooks start. */
export interface StartDemands {
  /** The case moves the clocks ahead. */
  readonly skipsTime?: boolean;
  /** The case moves the clock of the hooks through its silences, unless it is being played again. */
  readonly skipsSilences?: boolean;
  /** The case also holds calls at the SQL statements of the vendor's service. */
  readonly holdsService?: boolean;
  /** If the hooks have jobs, the case gets a clock for their retries: from its start, or only when it is played again for that. */
  readonly clockForJobs?: 'from the start' | 'on demand';
}

/** True if this play of the case could have a clock for the retries of jobs. */
const mayHaveClockForJobs = (options: TrialOptions<HooksTarget>, { clockForJobs }: StartDemands): boolean =>
  clockForJobs !== undefined &&
  whyNoClockIn(options) === undefined &&
  clockForJobsIn(options.target.setup) !== 'unusable';

export const isFirstPlay = ({ timeoutFactor = 1 }: TrialOptions<HooksTarget>): boolean => timeoutFactor === 1;

/** True if the case has no clock, and would get one for its jobs if it were played again. */
export const mayPlayAgainOnClock = (
  options: TrialOptions<HooksTarget>,
  demands: StartDemands,
  needs: FixtureNeeds,
): boolean => needs.skipsTime !== true && isFirstPlay(options) && mayHaveClockForJobs(options, demands);

/** Decides which costly parts the fixture of a case gets. `learnt` is what the earlier cases of the run have found out. */
export function fixtureNeedsOf(
  options: TrialOptions<HooksTarget>,
  learnt: Learnt,
  demands: StartDemands,
): FixtureNeeds {
  const isFirstCase = learnt.records === null;
  /** If the service needs its own `Host` header, the first case has ended early, before it could see every connection. */
  const hasFirstCaseEndedEarly = options.target.setup.backends.vendorService?.host.needsOwnHost === true;
  const worksThroughRelays = learnt.holdsService && learnt.whyServiceIsDirect === null;
  const mayHaveClock = whyNoClockIn(options) === undefined;
  const demanded = clockForJobsIn(options.target.setup);
  const hasJobs = learnt.hasJobs || demanded === 'needed';
  const isPlayedAgainForClock = demanded !== undefined && !isFirstPlay(options);
  const wantsClockForJobs = isPlayedAgainForClock || (demands.clockForJobs === 'from the start' && hasJobs);
  const isClockForJobs = demands.skipsTime !== true && wantsClockForJobs && mayHaveClockForJobs(options, demands);
  const skipsTime = isClockForJobs || (demands.skipsTime === true && mayHaveClock);
  return {
    skipsTime,
    isClockForJobs,
    /** A sweep lets no balance lag, so a store may hold the due time of a job although no job is known. */
    resumesTime: skipsTime && (hasJobs || hasMovedAllClocks(options.target.setup)),
    skipsSilences: demands.skipsSilences === true && mayHaveClock && isFirstPlay(options),
    watchesSockets: isFirstCase || hasFirstCaseEndedEarly,
    relaysService: demands.holdsService === true && worksThroughRelays,
  };
}

/** Starts the hooks. In the first case of a run, it also finds out what shows their holds and effects. */
export async function startHooks(driver: HooksDriver, money: MoneyComparison): Promise<void> {
  const hasStartedBefore = driver.records !== null;
  await startWithEitherHost(driver).catch((error: unknown) => {
    /** The harness moves a process's clock by a preloaded library. Hooks that have started without that library are not blamed. */
    if (!(error instanceof CannotStart) || driver.fixture.clock?.variables.LD_PRELOAD === undefined) throw error;
    const why = `the hooks do not start on the harness's clock: ${error.message}`;
    /** The runner plays the case again, which then needs no clock. */
    const { skipsSilences, isClockForJobs } = driver.fixture.needs;
    if (isClockForJobs) noteUnusableClock(driver.setup);
    if (skipsSilences || isClockForJobs) throw new NotReached(why);
    throw hasStartedBefore ? new NotApplicable(why) : error;
  });
  await money.begin();
  driver.records ??= await findRecords(driver, (order) => checkInvariantAfter(order, money));
}

/**
 * Follows each call of the order by which `findRecords` looks for the books. The balance of that order is not compared, since the
 * case repeats such calls on its own accounts. But an invariant breaks only once, so its failure is recorded now, and fails the case.
 */
async function checkInvariantAfter(order: Order, money: MoneyComparison): Promise<void> {
  money.forget(order);
  await money.afterCalls().catch(() => {
    money.wasBrokenBefore = true;
  });
}

/**
 * Returns why no further case should run after this error, or undefined if they may. A command that responds to no call, or a mistake
 * in the set-up, would fail every case in the same slow way.
 */
export function whyFatal(error: unknown, { accounts, fixture }: HooksDriver, caseName: string): string | undefined {
  if (error instanceof Unanswered) return error.message;
  if (!(error instanceof CouldNotRun)) return undefined;
  const hasLedgerNeverWorked = accounts?.isOpeningChecked === false;
  const isOfSetUp = error.fault === 'adapter' || hasLedgerNeverWorked || fixture.problem !== undefined;
  return isOfSetUp ? `the set-up has a mistake: see the message of ${caseName}` : undefined;
}
