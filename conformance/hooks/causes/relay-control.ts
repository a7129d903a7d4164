/**
 * The relay to a vendor's service cannot carry every request unharmed. So before a report blames a call that has failed without a fault,
 * two control runs repeat the calls on fresh keys: one through the relay, and one without it.
 */
import { NotJudged } from '../../io/could-not-run.ts';
import type { FailedCall } from '../record/counterexample.ts';
import type { Order } from '../record/history.ts';
import { triesOwnHost } from '../trial/either-host.ts';
import { callUnchecked } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { callsToRepeat, prepareControl, repeat, Twins } from './control-run.ts';
import { playAgain, ruleOutHost } from './host-control.ts';

function whatToDo(keepsHost: boolean): string {
  const usual = keepsHost
    ? 'The relay has another port than the service. Let the hooks take the address only from `providerUrl`, also for signatures, and let the service accept that address'
    : "The relay has another address than the service, speaks no TLS to the hooks, and sets `Host` to the service. If the hooks sign their requests, let them sign the service's own address, or run the service on 127.0.0.1 without TLS";
  return `${usual}. "The relay" in docs/reference/hooks-suite.md lists all that the relay changes. If you cannot avoid that, leave out \`provider\`, and let the hooks call the service directly`;
}

class RelayControl {
  private readonly trial: HooksTrial;
  private readonly failed: FailedCall;
  private readonly orders: Order[] = [];

  constructor(trial: HooksTrial, failed: FailedCall) {
    this.trial = trial;
    this.failed = failed;
  }

  /** Whether the calls work in hooks that have just started with this URL. */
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

  async releaseAll(): Promise<void> {
    const reservations = this.orders.splice(0).filter(({ parent }) => this.trial.canReserve && parent === undefined);
    for (const order of reservations) await this.release(order).catch(() => {});
  }

  /** A reserve without a definite response may have reserved too. Hooks that have never worked get only one try. */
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
  /** Only the relay refuses live keys and hosts, so after its refusal nothing may go past it. */
  const mayGoOn = (): boolean => fixture.problem === undefined;
  if (relay === undefined || service === undefined || !trial.canKill) return;
  if (failed === undefined || !mayGoOn()) return ruleOutHost(trial);
  const control = new RelayControl(trial, failed);
  const failsOnlyAtRelay =
    !(await control.passesAt(relay.url)) && mayGoOn() && (await control.passesAt(service.directUrl));
  if (mayGoOn()) await control.releaseAll();
  if (!failsOnlyAtRelay) return;
  const passesAtRelay = (): Promise<boolean> => control.passesAt(relay.url).finally(() => control.releaseAll());
  if (await triesOwnHost(driver, passesAtRelay)) playAgain(trial);
  trial.withdrawFailures();
  trial.hopeless = `the hooks do not work through the relay: see the message of ${trial.options.name}`;
  throw new NotJudged(
    `a call fails through the relay at \`providerUrl\`, and works without the relay. Through the relay, ${failed.saw} ${whatToDo(relay.http.keepsHost)}`,
  );
}
