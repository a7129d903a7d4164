/**
 * A *run* is a series of checked calls with one verdict. A trial has the run of its case, and after a violation also some *control runs*,
 * which look for the cause (`../causes/`). All runs of a trial share the driver and its history, but each has its own parts that judge.
 *
 * A control run lacks three parts. It must end soon, so it waits neither for the recovery of the hooks nor for the retry of a job. And it
 * checks no invariant, since a broken invariant stays broken.
 */
import type { HookCounterexample } from '../record/counterexample.ts';
import type { Learnt } from '../record/learnt.ts';
import type { BackgroundJobs } from './background-jobs.ts';
import { BalanceReader } from './balance-reader.ts';
import { CheckedCalls } from './checked-calls.ts';
import type { HooksDriver } from './driver.ts';
import type { Invariants } from './invariants.ts';
import { JobRetries } from './job-retries.ts';
import { MoneyComparison } from './money-comparison.ts';
import { ReceivedSum } from './received-sum.ts';
import { waitsForRecovery } from './recovery.ts';
import { Verdict } from './verdict.ts';

export interface CheckedRun {
  /** Makes calls through the driver, retries them, and checks each response. */
  readonly calls: CheckedCalls;
  /** Compares balances, and checks invariants. */
  readonly money: MoneyComparison;
  readonly received: ReceivedSum;
  readonly verdict: Verdict;
}

export interface ControlResult {
  /** The control run has ended without a violation or an error. */
  readonly hasPassed: boolean;
  readonly counterexamples: readonly HookCounterexample[];
}

export function runOfCase(
  driver: HooksDriver,
  jobs: BackgroundJobs,
  invariants: Invariants,
  learnt: Learnt,
): CheckedRun {
  const verdict = new Verdict(driver);
  const balances = new BalanceReader(driver);
  const retries = new JobRetries(driver, jobs, balances);
  const received = new ReceivedSum(driver, jobs, learnt.hasLateReceipts);
  const money = new MoneyComparison({ driver, jobs, balances, verdict, received, retries, invariants });
  const recovery = (tries: number): Promise<boolean> => waitsForRecovery(driver, jobs, tries);
  return { verdict, money, received, calls: new CheckedCalls({ driver, money, verdict, recovery }) };
}

/** Returns the parts of a control run. If the run of the case has stopped comparing balances, they would tell nothing in the control run either. */
export function controlRunAfter(ofCase: CheckedRun, driver: HooksDriver, jobs: BackgroundJobs): CheckedRun {
  const verdict = new Verdict(driver);
  const received = new ReceivedSum(driver, undefined, ofCase.received.isLate);
  const money = new MoneyComparison({ driver, jobs, balances: new BalanceReader(driver), verdict, received });
  if (ofCase.money.isStopped) money.stopComparing();
  return { verdict, money, received, calls: new CheckedCalls({ driver, money, verdict }) };
}
