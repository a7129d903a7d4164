/**
 * Carries out three interruptions of a paused call for `interrupt.ts`: a kill of the hooks, a kill of their service or of one replica, and a *top-up*, in
 * which the user's `ledger.deposit` adds funds to the account. Each of them ends the pause. `within(promise, ms)` waits for at most `ms`.
 */

import { letArrivedIoBeRead, preciseTime, within } from '../../io/clock.ts';
import type { TestAccount } from '../money/accounts.ts';
import type { TopUps } from '../money/top-ups.ts';
import type { Pause } from '../pause-points/pause-points.ts';
import type { Order } from '../record/facts.ts';
import type { HookFault } from '../record/fault.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { CONNECTION_CUT } from './table.ts';

/** Kills the hooks while their call is paused. The paused step then never reaches its server. */
export async function killHooks({ driver }: HooksTrial, pause: Pause): Promise<void> {
  /**
   * `letArrivedIoBeRead` lets pending callbacks run. The call must have been sent before the kill. And hooks in this process must have begun to close
   * before their database client sees the cut.
   */
  await letArrivedIoBeRead();
  await driver
    .kill()
    .then(letArrivedIoBeRead)
    .finally(() => pause.resume({ fault: CONNECTION_CUT.fault, faultOfRetries: CONNECTION_CUT.fault }));
}

/** The paused step gets to its store within so long, and a rival shows within so long whether it is blocked. */
export const LONGEST_WAIT_MS = 2_000;

/** Kills a program, and runs `whileDead` before that program starts again. */
type Kill = (whileDead: () => Promise<void>) => Promise<void>;

/** Kills the program while its step is paused, or once the store has carried that step out. The relay then cuts the connection. */
export async function killAtStep(pause: Pause, fault: HookFault, kill: Kill): Promise<void> {
  const { promise: death, resolve: noteDeath } = Promise.withResolvers<void>();
  const readyForKill = new Promise<void>((noteReady) => {
    const beforeCut = (): Promise<void> => {
      noteReady();
      return death;
    };
    pause.resume({ fault: { ...fault, beforeCut } });
  });
  await within(readyForKill, LONGEST_WAIT_MS);
  /** The cut frees the locks of the dead program, which its next start may need. */
  await kill(async () => noteDeath());
}

const UNCLEAR_TOP_UPS = 'the free funds after some top-ups, since `ledger.deposit` has failed while a call was paused';

/** Makes a top-up, and records how it has ended. */
export async function recordedTopUp(
  { driver, findings }: HooksTrial,
  topUps: TopUps,
  account: TestAccount,
): Promise<void> {
  const topUpBeganAt = preciseTime();
  const isDone = await topUps.add(account);
  const text = isDone ? `ledger.deposit adds ${topUps.amount} to the account` : 'ledger.deposit fails';
  driver.history.add({ type: 'note', kind: 'fault', text, about: undefined, topUpBeganAt });
  if (!isDone) findings.gaps.add(UNCLEAR_TOP_UPS);
}

/** Adds funds to the account of the paused call. The call goes on once the top-up has ended, or is blocked by it. */
export async function topUpDuringPause(trial: HooksTrial, order: Order, pause: Pause): Promise<void> {
  const { topUps, accounts } = trial.driver;
  const account = accounts?.chargeOfOrder(order)?.account;
  if (topUps === undefined || account === undefined) return pause.resume();
  let hasEnded = false;
  const adding = recordedTopUp(trial, topUps, account).then(() => {
    hasEnded = true;
  });
  /** No relay sees a deposit at a direct URL, so only its time shows that it is blocked. The relays do see one through the service. */
  const othersWait = within(
    pause.untilOthersWait(() => hasEnded),
    LONGEST_WAIT_MS,
  );
  await Promise.all([within(adding, topUps.blockedAfterMs), othersWait]).finally(() => pause.resume());
  await adding;
}
