/** Two orders compete for funds that cover only one: one after the other, at once, and with one stopped at each statement or write. */
import { NotReached } from '../../../io/could-not-run.ts';
import { stopPointsOf } from '../database/statement-cases.ts';
import { callWithStop } from '../database/stops.ts';
import { newAccount, OPENING_FUNDS } from '../money/accounts.ts';
import { competitorOf, takingHook } from '../money/competitor.ts';
import { Breakpoints } from '../pause-points/breakpoints.ts';
import { usualCall } from '../pause-points/usual-call.ts';
import type { Order } from '../trial/history.ts';
import { answered, ended } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';

/** For hooks with a limit on each payment. The orders are then as large as those of the other cases. */
const SMALL_FUNDS = 2_700;
const ROUNDS_AT_ONCE = 4;
const MOST_STOPPED_CALLS = 12;

/** Its competitor is about as large. */
const largeOrder = ({ driver }: HooksTrial, funds: number): Order =>
  driver.order(undefined, { account: newAccount(funds), amount: Math.ceil((2 * funds) / 3) });

async function fundsThatCanBeUsedUp(trial: HooksTrial): Promise<number> {
  const hook = takingHook(trial.driver);
  for (const funds of [OPENING_FUNDS, SMALL_FUNDS]) {
    const order = largeOrder(trial, funds);
    const outcome = await answered(trial, hook, order);
    if (trial.canReserve) await ended(trial, order, 'release');
    if (outcome === 'done') return funds;
  }
  throw new NotReached(`${hook} does not accept two thirds of the funds of a new account, so no orders can compete`);
}

export async function competeForLastFunds(trial: HooksTrial): Promise<void> {
  const { driver } = trial;
  const hook = takingHook(driver);
  const lastHook = trial.canReserve ? 'release' : 'post';
  const funds = await fundsThatCanBeUsedUp(trial);
  type Call = readonly [typeof hook, Order];
  /** A refusal must leave nothing that a repeat takes for a reservation, or that a release gives back. */
  const compete = async (meet: (first: Call, second: Call) => Promise<unknown>): Promise<void> => {
    const first = largeOrder(trial, funds);
    const second = competitorOf(driver, first);
    await meet([hook, first], [hook, second]);
    for (const order of [first, second]) if (trial.canReserve) await trial.call(hook, order);
    for (const order of [second, first]) await ended(trial, order, lastHook);
  };
  await compete((first, second) => trial.call(...first).then(() => trial.call(...second)));
  const { database } = driver.fixture;
  if (database !== undefined) {
    for (const point of await stopPointsOf(trial, database, hook)) {
      const order = largeOrder(trial, funds);
      await callWithStop(trial, database, [hook, order], point, 'rival-last-funds');
      await ended(trial, order, lastHook);
    }
  } else if (!trial.callsProvider) {
    const breakpoints = await Breakpoints.open(trial);
    const { changes } = await usualCall(trial, hook, breakpoints);
    const asking = (call: Call) => () => driver.ask(...call);
    for (const point of breakpoints.pointsAmong(changes, hook, MOST_STOPPED_CALLS))
      await compete((first, second) =>
        trial.together([first, second], () => breakpoints.overlapAt(point, asking(first), asking(second))),
      );
  }
  for (let round = 0; round < ROUNDS_AT_ONCE; round++) await compete((...both) => trial.together(both));
}
