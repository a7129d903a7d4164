/**
 * The three cases that run generated histories (`../histories/`). Each is one *slice* of the pairs of values:
 *
 * - `hooks-repeats` has fresh keys. It varies the state, the amount, the funds, the lookups and what came before.
 * - `hooks-many-orders` has the account with more than a page of orders.
 * - `hooks-time` has all ages and lengths. If a job writes to a store as time passes, `job-faults.ts` also lets each of its writes meet a fault.
 *   `expired-holds.ts` does the same for the calls that find their hold expired.
 */
import { PAST_ORDERS, USUAL_FUNDS } from '../../../properties/results/ledger-effort.ts';
import { DAY, HOUR, SECOND } from '../../harness/effects-file/lengths.ts';
import { MAX_UNFENCED_LEAD_MS } from '../../harness/fence/fence.ts';
import { SEARCH_DEFAULTS } from '../../harness/runner/search-record.ts';
import { NotApplicable } from '../../io/could-not-run.ts';
import { type Abilities, HOLD_SECONDS } from '../histories/dimensions.ts';
import type { DrawnHistory } from '../histories/draw.ts';
import type { History } from '../histories/history.ts';
import type { Slice } from '../histories/situations.ts';
import { leaveOneReplica } from '../interruptions/replicas.ts';
import { hasInvariant } from '../setup/setup.ts';
import type { HooksClock } from '../time/hooks-clock.ts';
import { longestHoldMs } from '../trial/hold-lengths.ts';
import { compareAtEnd, postedOrder } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { interruptCallsOfExpiredHolds } from './expired-holds.ts';
import { HistoryRun } from './history-run.ts';
import { tryFaultsInTimedJobs } from './job-faults.ts';
import { gapIfWeeksMustNotPass } from './long-skips.ts';
import { learnWhetherServiceSurvives } from './restart-experiment.ts';
import { movableClock } from './time.ts';
import { gapWithoutFence, HOLD_LEFT_MS, noTimeSkippedError, noteClockGap } from './time-skips.ts';

/** Every run of `hooks-time` skips about so much, so a hold up to this length needs no permission. */
const USUAL_SKIP_MS = 26 * HOUR;

const WITHOUT_MANY_ORDERS = 'an account with many orders, so hooks that read only one page of a list would pass';
const WITHOUT_TIMED_JOBS =
  'faults in the jobs that run as time passes, such as a sweep of expired holds: the suite interrupts those only for hooks with holds, a `ledger` and a `database`';

/** Returns how many orders one account may get. At the sandbox of a real provider, that is none unless the user allows them. */
const pastOrdersOf = ({ driver, findings }: HooksTrial): number =>
  driver.fixture.books.ledger?.pastOrders ?? (findings.callsOtherMachine ? 0 : PAST_ORDERS);

/** Call this after a first payment, which shows whether balances have `free`, and whether the hooks call another machine. */
function abilitiesOf(trial: HooksTrial): Abilities {
  const { driver, canReserve, setup } = trial;
  const { accounts, topUps, canReverse, hasProviderRecords } = driver;
  const usualFunds = accounts?.scale.funds ?? USUAL_FUNDS;
  const hasAccounts = accounts !== undefined && pastOrdersOf(trial) > 0;
  return {
    canReserve,
    /** Only a ledger shows what a refund does. */
    canRefund: canReverse && hasAccounts && !hasProviderRecords,
    hasAccounts,
    hasFunds: hasAccounts && accounts.showsFreeFunds === true,
    usualFunds,
    hasSmallAccounts: !hasInvariant(setup.books),
    topUp: topUps?.amount ?? 0,
    manyOrders: hasAccounts ? Math.min(pastOrdersOf(trial), Math.floor(usualFunds / 2)) : 0,
    longestHoldSeconds: Math.min(HOLD_SECONDS.short, setup.program.statedHoldMs / SECOND),
    mostAge: 'fresh',
  };
}

/** fast-check is loaded only now, since no other part of a test needs it. */
async function drawn({ options }: HooksTrial, slice: Slice, abilities: Abilities): Promise<DrawnHistory> {
  const { drawHistory } = await import('../histories/draw.ts');
  return drawHistory(options.seed ?? SEARCH_DEFAULTS.seed, slice, abilities);
}

function noteMissingPairs(
  { findings, caseId }: HooksTrial,
  { pairsMissingWithout }: DrawnHistory,
  run: HistoryRun,
): void {
  const [example, ...others] = pairsMissingWithout(run.missedOrders);
  if (example === undefined || run.waits.haveHooksStopped) return;
  const pairs = others.length === 0 ? '1 pair' : `${others.length + 1} pairs`;
  findings.gaps.add(
    `${pairs} of values in ${caseId}, such as ${example}, since the hooks declined their orders or their account was judged no further: raise the limits of the test's accounts`,
  );
}

async function runFreshSlice(trial: HooksTrial, slice: Slice): Promise<void> {
  const history = await drawn(trial, slice, abilitiesOf(trial));
  const run = new HistoryRun(trial, history.history);
  await run.takeSteps();
  noteMissingPairs(trial, history, run);
}

/** `hooks-repeats` */
export async function varyFreshOrders(trial: HooksTrial): Promise<void> {
  await postedOrder(trial);
  await runFreshSlice(trial, 'repeats');
}

/** `hooks-many-orders` */
export async function varyOrdersAmongMany(trial: HooksTrial): Promise<void> {
  if (pastOrdersOf(trial) > 0) await postedOrder(trial);
  if (pastOrdersOf(trial) > 0) return runFreshSlice(trial, 'many orders');
  trial.findings.gaps.add(`${WITHOUT_MANY_ORDERS}: allow its payments by \`ledger.pastOrders: ${PAST_ORDERS}\``);
  throw new NotApplicable(
    '`ledger.pastOrders` is 0, which is its default with `yesSandbox`, and for hooks that call another machine',
  );
}

/** Without a fence, the clock may be only ten minutes ahead. That still finds a release by a short timer. */
function historyOfTenMinutes({ longestHoldSeconds: ofHold, usualFunds }: Abilities, clock: HooksClock): History {
  const seconds = Math.floor(
    Math.min(MAX_UNFENCED_LEAD_MS - clock.skippedMs - SECOND, ofHold * SECOND - HOLD_LEFT_MS) / SECOND,
  );
  return {
    accounts: { a1: usualFunds },
    orders: { o1: { account: 'a1', amount: Math.min(1_901, Math.floor(usualFunds / 10)), seconds: ofHold } },
    steps: [
      { do: 'reserve', order: 'o1' },
      { do: 'wait', seconds, until: 'after the end', ofHolds: 0 },
      { do: 'post', order: 'o1' },
      { do: 'audit', order: 'o1' },
    ],
  };
}

/** `hooks-time` */
export async function letTimePass(trial: HooksTrial): Promise<void> {
  const clock = await movableClock(trial);
  if (typeof clock === 'string') throw noTimeSkippedError(trial, clock);
  if (clock.fence?.whyNot !== undefined) {
    noteClockGap(trial, gapWithoutFence(clock.fence));
    return new HistoryRun(trial, historyOfTenMinutes(abilitiesOf(trial), clock)).takeSteps();
  }
  /** Another suite of this process has moved the clock of a store. With `resumesTime`, the rerun of the case begins at that time. */
  if (clock.beganBehindStores && trial.jobs.movesAllClocks && !trial.runSetup.resumesTime)
    trial.endFor({ reason: 'began behind its stores', saw: 'a store may hold due times of the future' });
  trial.driver.beginTrace();
  const longestMs = trial.canReserve ? await longestHoldMs(trial, HOLD_SECONDS.weeks * SECOND) : 0;
  const gapOfWeeks = gapIfWeeksMustNotPass(trial);
  trial.money.comparesManyOrdersLast = gapOfWeeks !== undefined;
  if (gapOfWeeks !== undefined && longestMs > USUAL_SKIP_MS) noteClockGap(trial, gapOfWeeks);
  const history = await drawn(trial, 'time', {
    ...abilitiesOf(trial),
    ...(longestMs > 0 && { longestHoldSeconds: Math.floor(longestMs / SECOND) }),
    mostAge: gapOfWeeks === undefined ? 'weeks' : 'a day',
  });
  const run = new HistoryRun(trial, history.history);
  await run.takeSteps(history.stepsBeforeWeeks);
  const ordersBeforeAttempts = trial.driver.history.orders.length;
  /** Calls and jobs are interrupted before weeks pass, after which the hooks may rightly have stopped working. */
  if (gapOfWeeks === undefined && pastOrdersOf(trial) > 0) await interruptCallsOfExpiredHolds(trial, clock);
  const { hasJobWritten, givesHoldsBack } = run.waits;
  if (hasJobWritten && trial.canReserve && trial.driver.accounts !== undefined)
    await tryFaultsInTimedJobs(trial, clock, givesHoldsBack);
  else if (hasJobWritten || (givesHoldsBack && trial.driver.fixture.stores.length === 0))
    trial.findings.gaps.add(WITHOUT_TIMED_JOBS);
  if (trial.makesAllAttempts && history.stepsBeforeWeeks < history.history.steps.length) {
    await compareAtEnd(trial);
    /** Each wait costs two reads of every account, and those of the attempts have had their day. */
    for (const order of trial.driver.history.orders.slice(ordersBeforeAttempts)) trial.money.ignoreAccountOf(order);
    await leaveOneReplica(trial);
    await run.takeSteps();
  }
  noteMissingPairs(trial, history, run);
}

/** Runs a saved history. Its waits need what those of `hooks-time` need. */
export async function replayHistory(trial: HooksTrial, history: History): Promise<void> {
  const seconds = history.steps.reduce(
    (sum, step) => sum + (step.do === 'wait' ? Math.max(step.seconds, step.ofHolds) : 0),
    0,
  );
  const clock = seconds > 0 ? await movableClock(trial) : undefined;
  if (typeof clock === 'string') throw new NotApplicable(`no time can be skipped, since ${clock}`);
  const gapOfWeeks = seconds * SECOND > 3 * DAY ? gapIfWeeksMustNotPass(trial) : undefined;
  if (gapOfWeeks !== undefined) throw new NotApplicable(`the suite could not test ${gapOfWeeks.line}`);
  await learnWhetherServiceSurvives(trial);
  const run = new HistoryRun(trial, history);
  await run.takeSteps();
  if (run.missedOrders.size > 0) throw new NotApplicable('the hooks have declined an order of the saved history');
}
