/**
 * The part of `hooks-restarts` for `provider: { run }`: the vendor's service is killed and started again between two calls.
 * That finds a hold or a mark that is only in its memory, and a start-up routine that frees or books too much.
 *
 * A start is costly, so there is only one. Before it, one order is brought into each state, and afterwards each order goes on.
 */
import type { Order } from '../record/facts.ts';
import { endOrder, expectReleased, furtherHeldOrder, postedOrder } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';

const AFTER_RESTART = 'After the service was killed and started again';

export const serviceNotKilled = (why: string): string =>
  `a crash of your service was not tested, since the service does not survive a restart: ${why}. If it is a test double, give it \`kills: false\`. Otherwise let it keep its books across a start, and \`kills: true\` shows what it loses`;

/** The orders that only hooks with holds have. */
interface Reservations {
  readonly toRelease: Order;
  readonly released: Order;
  /** Its release has come before its reserve. */
  readonly overtaken: Order;
}

async function makeReservations(trial: HooksTrial): Promise<Reservations> {
  return {
    toRelease: await furtherHeldOrder(trial),
    released: await endOrder(trial, await furtherHeldOrder(trial), 'release'),
    overtaken: await endOrder(trial, trial.driver.furtherOrder(), 'release'),
  };
}

async function goOnWith(trial: HooksTrial, { toRelease, released, overtaken }: Reservations): Promise<void> {
  await trial.calls.once('reserve', toRelease);
  await expectReleased(trial, await endOrder(trial, toRelease, 'release'), 'hooks/hold-left');
  await trial.calls.untilDefinite('release', released);
  for (const order of [released, overtaken]) await trial.calls.once('reserve', order);
  await expectReleased(trial, released, 'hooks/revived');
  await expectReleased(trial, overtaken, 'hooks/overtaken');
}

function warnIfServiceIsNotKilled(trial: HooksTrial): void {
  const why = trial.findings.whyServiceIsNotKilled;
  if (why !== null) trial.remark('service-not-killed', serviceNotKilled(why));
}

export async function restartServiceBetweenCalls(trial: HooksTrial): Promise<void> {
  const { driver, calls } = trial;
  if (!trial.mayKillService) return warnIfServiceIsNotKilled(trial);
  const paid = await postedOrder(trial);
  const reservations = trial.canReserve ? await makeReservations(trial) : undefined;
  const toPost = await furtherHeldOrder(trial);
  /** The kill follows this post at once, while its work may still wait in a queue. */
  const justPaid = await endOrder(trial, await furtherHeldOrder(trial), 'post');
  await driver.killService();
  /** A client of the hooks may need some tries until it has connected again. */
  await calls.untilDefinite('lookUp', paid);
  await trial.money.compareAll(undefined, AFTER_RESTART);
  await endOrder(trial, toPost, 'post');
  for (const order of [paid, justPaid]) {
    await calls.once('post', order);
    await calls.untilDefinite('lookUp', order);
  }
  if (reservations !== undefined) await goOnWith(trial, reservations);
}
