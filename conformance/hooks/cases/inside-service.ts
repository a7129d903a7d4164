/**
 * The statements of a service that the suite has started are pause points too, if the service works through relays to its stores.
 * The first case that wants such points finds that out. If the service does not, it keeps the direct URLs for the rest of the run.
 * Only `hooks-last-funds` and the cases `hooks-…-statements` use these points. No call is held at a statement that a job sends while no
 * call is open.
 */

import { preciseTime } from '../../io/clock.ts';
import { NotReached } from '../../io/could-not-run.ts';
import type { Order } from '../record/history.ts';
import type { HooksSetup } from '../setup/setup.ts';
import { callUnchecked, heldOrder, postedOrder } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';

/** A call must still end before its timeout after it has been held, and has waited for a concurrent call. */
const SLOWEST_CALL_MS = 2_000;

const INSIDE = 'the inside of your service, whose statements have met no race or fault';

/** Each completes "since", and ends with a remedy. */
const WHY_DIRECT = {
  fails:
    'the service does not work after a restart with the URL of a relay to its store: let it connect without TLS if its URL has none, start on the tables of an earlier start, and keep all its books and logins in that store',
  bypasses:
    'the service sends nothing through the relay to its store: let it take the URL from DATABASE_URL, or from the placeholder of that store in a file',
  isSlow: `a call takes more than ${SLOWEST_CALL_MS / 1000} s through the relay: start a faster build of the service`,
} as const;

export const ONE_PROCESS_OF_SERVICE =
  "a crash or a second replica of your service, so a mark or a lock in its memory passes: test the service's own code as the hooks of a second suite";

export const insideGap = (whyDirect: string): string => `${INSIDE}, since ${whyDirect}`;

/** Without a ledger, the further orders would come out of the vendor's stock. */
export const mayEnterService = ({ backends, books }: HooksSetup): boolean =>
  backends.vendorService?.isStarted === true && backends.stores.size > 0 && books.hasLedger;

/** The line under `Not tested` for a run that has not tried to hold the statements of this service. */
export function gapOfService(setup: HooksSetup): string | null {
  const { vendorService, stores } = setup.backends;
  if (vendorService === undefined) return null;
  if (mayEnterService(setup)) return `${INSIDE}: run the cases hooks-…-statements`;
  const steps = [
    ...(vendorService.isStarted ? [] : [setup.advice.howToStartService]),
    ...(stores.size > 0 ? [] : [setup.advice.howToAddStore]),
    ...(setup.books.hasLedger ? [] : ['give a `ledger`']),
  ];
  return `${INSIDE}: if the service is yours and has a database server, ${steps.join(', and ')}`;
}

/** Whether the books from before the restart are still there. No response is judged. */
async function hasKeptBooks(trial: HooksTrial, paid: Order, ready: Order): Promise<boolean> {
  return (
    (await callUnchecked(trial, 'post', ready)) === 'done' &&
    (await trial.driver.call('lookUp', paid)).outcome === 'done' &&
    (await trial.money.isRightOnce(paid)) &&
    trial.money.isRightOnce(ready)
  );
}

/** Pays a new order, and watches only its calls, since the ledger's requests lead to statements too. */
async function troubleOfNewOrder(trial: HooksTrial): Promise<keyof typeof WHY_DIRECT | undefined> {
  const { driver } = trial;
  const order = driver.newOrder({});
  await driver.prepare();
  const began = preciseTime();
  const reserving = trial.canReserve ? callUnchecked(trial, 'reserve', order) : Promise.resolve();
  const paying = reserving.then(() => callUnchecked(trial, 'post', order));
  const [outcome, ...steps] = await Promise.all([
    paying,
    ...driver.fixture.storesOfService.map((store) => store.stepsOf(paying)),
  ]);
  const msOfCall = (preciseTime() - began) / (trial.canReserve ? 2 : 1);
  if (outcome !== 'done' || !(await trial.money.isRightOnce(order))) return 'fails';
  if (steps.flat().length === 0) return 'bypasses';
  return msOfCall > SLOWEST_CALL_MS ? 'isSlow' : undefined;
}

/** Starts the service anew behind the relays. Returns why it cannot stay there. */
async function troubleBehindRelays(trial: HooksTrial, paid: Order, ready: Order): Promise<string | undefined> {
  try {
    await trial.driver.fixture.restartService(true);
    const trouble = (await hasKeptBooks(trial, paid, ready)) ? await troubleOfNewOrder(trial) : 'fails';
    return trouble && WHY_DIRECT[trouble];
  } catch {
    return WHY_DIRECT.fails;
  }
}

async function tryRelays(trial: HooksTrial): Promise<void> {
  const { driver } = trial;
  const [paid, ready] = [await postedOrder(trial), await heldOrder(trial)];
  const trouble = await driver.offRecord(() => troubleBehindRelays(trial, paid, ready));
  /** The service may have lost these accounts. */
  for (const order of driver.history.orders) trial.money.forget(order);
  if (trouble === undefined) return;
  trial.findings.whyServiceIsDirect = trouble;
  driver.accounts?.forgetFailure();
  /** A service may start only on empty tables. The runner then plays the case once more, with new stores and without a restart. */
  await driver.fixture.restartService(false).catch((error: Error) => {
    throw new NotReached(`after a restart, ${error.message}`);
  });
  /** The hooks may have a login that the service has lost. */
  await driver.fixture.connection.kill();
}

/** Call this first in a case with `holdsService`. Afterwards the pause points of the service are among those of the stores. */
export async function enterService(trial: HooksTrial): Promise<void> {
  const { fixture, setup } = trial.driver;
  if (!mayEnterService(setup) || trial.findings.whyServiceIsDirect !== null) return;
  if (fixture.storesOfService.length === 0) await tryRelays(trial);
  for (const store of fixture.storesOfService) await store.learnJobs?.();
}
