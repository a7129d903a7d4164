/**
 * Makes sure that the harness's own relay is not the reason for a failure. The relay to a vendor's service changes the address of each
 * request, which breaks hooks that sign that address, for example.
 *
 * So before a report blames a call that has failed without any fault, two control runs repeat the calls on new keys: one through the relay,
 * and one without it. If only the second works, the violation is withdrawn, and the report says what to change.
 */
import { NotJudged } from '../../io/could-not-run.ts';
import type { FailedCall } from '../record/counterexample.ts';
import type { Order } from '../record/history.ts';
import { triesOwnHost } from '../trial/either-host.ts';
import { callUnchecked } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { callsToRepeat, prepareControl, repeat, Twins } from './control-run.ts';
import { playAgainWithOwnHost, ruleOutHost } from './host-control.ts';

/**
 * Returns the advice for hooks that fail only through the relay. `keepsHost` is true if the relay passes the `Host` header of the hooks on.
 */
function whatToDo(keepsHost: boolean): string {
  const usual = keepsHost
    ? 'The relay has another port than the service. Let the hooks take the address only from `providerUrl`, also for signatures, and let the service accept that address'
    : "The relay has another address than the service, speaks no TLS to the hooks, and sets `Host` to the service. If the hooks sign their requests, let them sign the service's own address, or run the service on 127.0.0.1 without TLS";
  return `${usual}. "The relay" in docs/reference/hooks-suite.md lists all that the relay changes. If you cannot avoid that, leave out \`provider\`, and let the hooks call the service directly`;
}

class RelayControl {
  private readonly trial: HooksTrial;
  private readonly failed: FailedCall;
  /** The orders of the control runs, which may still have holds. */
  private readonly orders: Order[] = [];

  constructor(trial: HooksTrial, failed: FailedCall) {
    this.trial = trial;
    this.failed = failed;
  }

  /** Restarts the hooks with this URL, repeats the calls, and returns whether they work. */
  async passesAt(providerUrl: string): Promise<boolean> {
    const { trial, failed } = this;
    const twins = new Twins(trial);
    const { hasPassed } = await trial.verdict.runControl(async () => {
      await prepareControl(trial);
      await trial.driver.fixture.restartAt(providerUrl);
      for (const called of callsToRepeat(failed.history, failed.order))
        await repeat(trial, called, twins.of(called.order));
    });
    this.orders.push(...twins.byOriginal.values());
    return hasPassed;
  }

  /** Releases the holds that the control runs have made, since the next cases may need the funds. */
  async releaseAll(): Promise<void> {
    const reservations = this.orders.splice(0).filter(({ parent }) => this.trial.canReserve && parent === undefined);
    for (const order of reservations) await this.release(order).catch(() => {});
  }

  /** Releases an order unless it is paid. A reserve without a definite response may have made a hold too, but such hooks get only one try. */
  private async release(order: Order): Promise<unknown> {
    const { trial } = this;
    if (order.phase === 'held') return callUnchecked(trial, 'release', order);
    if (order.phase === 'posted' || order.phase === 'released') return undefined;
    const mayBePaid = order.phase === 'posting' && (await trial.driver.call('lookUp', order)).outcome !== 'absent';
    return mayBePaid ? undefined : trial.driver.call('release', order);
  }
}

/** Call this once the case has ended. If the call fails only through the relay, this withdraws the violation, and throws. */
export async function ruleOutRelay(trial: HooksTrial): Promise<void> {
  const { driver } = trial;
  const failed = trial.verdict.failedWithoutFault;
  const { fixture } = driver;
  const { relay, service } = fixture;
  /** Only the relay refuses the keys and hosts of a production system. So after any problem at the relay, no request may go past it. */
  const mayGoOn = (): boolean => fixture.problem === undefined;
  if (relay === undefined || service === undefined || !trial.canKill) return;
  if (failed === undefined || !mayGoOn()) return ruleOutHost(trial);
  const control = new RelayControl(trial, failed);
  const failsOnlyAtRelay =
    !(await control.passesAt(relay.url)) && mayGoOn() && (await control.passesAt(service.directUrl));
  if (mayGoOn()) await control.releaseAll();
  if (!failsOnlyAtRelay) return;
  const passesAtRelay = (): Promise<boolean> => control.passesAt(relay.url).finally(() => control.releaseAll());
  /** The service may only need its own address in the `Host` header. If that helps, the runner plays the case again. */
  if (await triesOwnHost(driver, passesAtRelay)) playAgainWithOwnHost(trial);
  trial.withdrawFailures();
  /** This makes the runner skip the remaining cases. */
  trial.fatalReason = `the hooks do not work through the relay: see the message of ${trial.caseId}`;
  throw new NotJudged(
    `a call fails through the relay at \`providerUrl\`, and works without the relay. Through the relay, ${failed.saw} ${whatToDo(relay.http.keepsHost)}`,
  );
}
