/** Starts the hooks for one case, and tells a failure of that case from one that would end every case in the same way. */

import { CouldNotRun, UnansweredCall } from '../../io/could-not-run.ts';
import type { Order } from '../record/facts.ts';
import type { HooksDriver } from './driver.ts';
import { startWithEitherHost } from './either-host.ts';
import { findRecords } from './find-records.ts';
import type { Invariants } from './invariants.ts';
import type { MoneyComparison } from './money-comparison.ts';
import type { CheckedRun } from './run.ts';

/** Starts the hooks. In the first case of a run, it also finds out what shows their holds and effects. */
export async function startHooks(
  driver: HooksDriver,
  { money, received }: CheckedRun,
  invariants: Invariants,
): Promise<void> {
  await startWithEitherHost(driver);
  await invariants.begin();
  await received.begin();
  driver.records ??= await findRecords(driver, (order) => checkInvariantAfter(order, money, invariants));
}

/**
 * Follows each call of the order by which `findRecords` looks for the books. The balance of that order is not compared, since the
 * case repeats such calls on its own accounts. But an invariant breaks only once, so its failure is recorded now, and fails the case.
 */
async function checkInvariantAfter(order: Order, money: MoneyComparison, invariants: Invariants): Promise<void> {
  money.ignoreAccountOf(order);
  await money.checkInvariantAfterCalls().catch(() => {
    invariants.wasBrokenBefore = true;
  });
}

/**
 * Returns why no further case should run after this error, or undefined if they may. A command that responds to no call, or a mistake
 * in the set-up, would fail every case in the same slow way.
 */
export function whyFatal(error: unknown, { accounts, fixture }: HooksDriver, caseName: string): string | undefined {
  if (error instanceof UnansweredCall) return error.message;
  if (!(error instanceof CouldNotRun)) return undefined;
  /** The fault `adapter` blames the user's set-up, and `fixture.problem` is an error that the fixture has met, such as one at a relay. */
  const hasLedgerNeverWorked = accounts?.isOpeningChecked === false;
  const isOfSetUp = error.fault === 'adapter' || hasLedgerNeverWorked || fixture.problem !== undefined;
  return isOfSetUp ? `the set-up has a mistake: see the message of ${caseName}` : undefined;
}
