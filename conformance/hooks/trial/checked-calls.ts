/**
 * Calls the hooks as the sink kit would, and checks each response. For every call, it counts the holds and effects of the order before
 * and after, and gives both counts and the response to the duties in `../record/judge.ts`. It then compares the balances. A violation
 * goes to the `Verdict`, which throws.
 *
 * For example, if `post` returns "refused" and the count afterwards is `{ held: 0, posted: 1 }`, the case fails.
 *
 * A count with `isInferred` was read from no books, and only repeats the earlier responses. `driver.hasProviderRecords` means that the hooks call a
 * simulated provider, which shows each hold and payment and has unlimited funds.
 */

import { preciseTime, sleep } from '../../io/clock.ts';
import { NotApplicable, NotReached } from '../../io/could-not-run.ts';
import { type HookName, hookFor, type Outcome } from '../../kit/sink/hooks.ts';
import { hookNameOfCall, isDefinite } from '../record/calls.ts';
import type { HoldsAndEffects } from '../record/count.ts';
import type { CompletedCall, Order } from '../record/facts.ts';
import type { FaultPlan } from '../record/fault.ts';
import {
  asksAboutOpenPost,
  judgeBooks,
  judgeLastTry,
  judgeOpenPost,
  judgeReference,
  judgeResponse,
} from '../record/judge.ts';
import { judgeChanges } from '../record/judge-changes.ts';
import { MAX_TRYING_MS, RETRY_DELAYS_MS } from '../record/retries.ts';
import { type HookViolation, RULE_OF_HOOK } from '../record/violation.ts';
import type { HooksDriver } from './driver.ts';
import { isRefusalOfNewOrder, isRefusedByLimit, lackOfFundsBehind, mayMeetLimit } from './lack-of-funds.ts';
import type { MoneyComparison } from './money-comparison.ts';
import type { Verdict } from './verdict.ts';

/** A call that is to be made. The plan says which of its requests to the provider meet a fault. */
type PlannedCall = readonly [hook: HookName, order: Order, plan?: FaultPlan | undefined];

/** The delay between two tries once `RETRY_DELAYS_MS` is used up. */
const LONG_DELAY_MS = 1_000;

const SERVICE_MAY_NOT_RECONNECT =
  'Earlier, the test has disturbed a connection of your service to its store. Check that the service connects again, or exits, after such a fault.';

interface Parts {
  readonly driver: HooksDriver;
  readonly money: MoneyComparison;
  readonly verdict: Verdict;
  /** This function is called after the usual tries. It returns whether the call gets a further one (`recovery.ts`). */
  readonly recovery?: (tries: number) => Promise<boolean>;
}

export class CheckedCalls {
  private readonly parts: Parts;

  constructor(parts: Parts) {
    this.parts = parts;
  }

  /** Makes one call. Its response may be "unknown" or "not now", but it must not be false. */
  async once(hook: HookName, order: Order, plan?: FaultPlan): Promise<CompletedCall> {
    return (await this.together([[hook, order, plan]]))[0] as CompletedCall;
  }

  /** Retries a call until its response is definite, and fails the case if it never is. Like the kit, it looks up before it retries a post. */
  async untilDefinite(hook: HookName, order: Order): Promise<Outcome> {
    const deadline = preciseTime() + MAX_TRYING_MS;
    for (let tries = 0; ; tries++) {
      const mayBePosted = hook === 'post' && order.phase === 'posting';
      if (mayBePosted && (await this.untilDefinite('lookUp', order)) === 'done') return 'done';
      const called = await this.once(hook, order);
      if (isDefinite(called.outcome)) return called.outcome;
      const isLastTry = tries >= RETRY_DELAYS_MS.length || preciseTime() > deadline;
      if (isLastTry && (await this.parts.recovery?.(tries)) !== true) await this.failLastTry(called);
      await sleep(RETRY_DELAYS_MS[tries] ?? LONG_DELAY_MS);
    }
  }

  /**
   * Makes concurrent calls, and checks each response against what the books hold when it arrives. A caller that pauses calls passes
   * `send`, which makes the same calls and returns them in the same order. The books are then read after the last response.
   */
  async together(
    calls: readonly PlannedCall[],
    send?: () => Promise<readonly CompletedCall[]>,
  ): Promise<readonly CompletedCall[]> {
    const { driver } = this.parts;
    const before = await Promise.all(calls.map((call) => this.countBefore(call)));
    const withCount = async (called: CompletedCall) => ({ called, after: await driver.count(called.order) });
    const results = await Promise.all(
      send === undefined ? calls.map((each) => driver.call(...each).then(withCount)) : (await send()).map(withCount),
    );
    const completed = results.map(({ called }) => called);
    if (driver.hasProviderRecords && driver.provider.hasGuessedSender)
      throw new NotApplicable('its requests do not say which key they are for');
    const refusal = results.find(({ called, after }) => isRefusalOfNewOrder(called, after, driver.fixture.canReserve));
    if (refusal !== undefined) await this.explainRefusal(refusal.called);
    for (const [index, { called, after }] of results.entries()) {
      /** "not now" speaks only for the requests of its own call. Concurrent calls for one order send requests that look alike. */
      const sharesOrder = completed.some((other) => other !== called && other.order === called.order);
      if (!sharesOrder || called.outcome !== 'not now')
        this.checkResponse(called, before[index] as HoldsAndEffects, after);
    }
    await this.parts.money.compareAfterCalls();
    return completed;
  }

  /** Checks what the books hold for an order between calls, and returns that count. */
  async checkBooks(order: Order): Promise<HoldsAndEffects> {
    await this.parts.driver.letProviderCatchUp();
    const count = await this.parts.driver.count(order);
    this.parts.driver.ages.noteExpiries();
    this.parts.verdict.report(judgeBooks(order, count), order);
    return count;
  }

  /**
   * Applies the duties to one response. They must see the order's phase from before the response, so the phase advances afterwards. `judgeReference` expects
   * each repeated post to return the same id.
   */
  private checkResponse(called: CompletedCall, before: HoldsAndEffects, after: HoldsAndEffects): void {
    const { driver, verdict } = this.parts;
    const { history, provider, setup } = driver;
    verdict.report(judgeChanges(called, provider.books.compared), called);
    verdict.report(judgeResponse(called, before, after, setup.books.mayLookUpLag), called);
    verdict.notePassed(
      RULE_OF_HOOK[hookFor(called.hook, called.order.call)],
      `${hookNameOfCall(called)} answers ${called.outcome}`,
    );
    driver.advancePhase(called);
    /** Books would show a second effect themselves. */
    if (after.isInferred === true) verdict.report(judgeReference(called, history), called);
  }

  /** Counts the holds (`held`) and effects (`posted`) before a call. Before a lookup, the ledger adds what that count does not show. */
  private async countBefore([hook, order]: PlannedCall): Promise<HoldsAndEffects> {
    const count = await this.checkBooks(order);
    if (hook !== 'lookUp') return count;
    /** Only `post` has said that the effect exists. If the lookup misses it, the ledger tells which of the two hooks is wrong. */
    if (count.isInferred === true && count.posted === 1)
      return { ...count, isMissingInLedger: await this.parts.money.lacksPayment(order) };
    /** Behind a service, or with several stores, a lookup may read another place than the money is in. It must find what was paid. */
    const { service, stores } = this.parts.driver.fixture;
    const mayReadElsewhere = service !== undefined || stores.length > 1;
    const isPaid = count.posted === undefined && mayReadElsewhere && (await this.parts.money.showsPayment(order));
    return isPaid ? { ...count, posted: 1 } : count;
  }

  /** A lookup that stays unclear is right if its post is still under way. The lookup of a new key on the same account tells which hook is wrong. */
  private async violationOfOpenPost(called: CompletedCall, count: HoldsAndEffects): Promise<HookViolation | undefined> {
    const { driver, money } = this.parts;
    if (!asksAboutOpenPost(called, count) || (await money.showsPayment(called.order))) return undefined;
    const other = driver.helperOrder({ act: called.order.call.act });
    return judgeOpenPost(called, (await driver.call('lookUp', other)).outcome);
  }

  /** Fails the run, since this call was the last try and its response is still not definite. */
  private async failLastTry(called: CompletedCall): Promise<void> {
    const { fixture, history } = this.parts.driver;
    const count = await this.parts.driver.count(called.order);
    const violation = (await this.violationOfOpenPost(called, count)) ?? judgeLastTry(called, count);
    /** The hooks may only be passing on that their service has stopped working. */
    const mayHaveLostStore = fixture.storesOfService.length > 0 && history.state.connectionLostAt !== undefined;
    const saw = mayHaveLostStore ? `${violation.saw} ${SERVICE_MAY_NOT_RECONNECT}` : violation.saw;
    this.parts.verdict.report({ ...violation, saw }, called);
  }

  /**
   * Allows the refusal of a new order if the funds or a limit of the service explain it. Ends the case without a verdict if the hooks refuse every new order, as
   * they rightly do once their stock is used up. Any other refusal is left to the duties.
   */
  private async explainRefusal(refused: CompletedCall): Promise<void> {
    const { driver, money } = this.parts;
    const { hook, order } = refused;
    if (mayMeetLimit(order, driver)) {
      const isUsual = driver.accounts?.chargeOfOrder(order)?.isUsual === true;
      const mayLackFunds = !isUsual && !money.isSurelyCovered(order);
      if (!mayLackFunds && !(await isRefusedByLimit(refused, driver))) return;
      /** Only a generated history can go on without its order. */
      if (isUsual)
        throw new NotReached(
          `${hook} refuses a second order of one account, which this case needs: raise that limit for the test`,
        );
      return driver.history.add({ type: 'may lack funds', order, at: hook });
    }
    const lackOfFunds = driver.hasProviderRecords ? undefined : await lackOfFundsBehind(refused, driver);
    if (lackOfFunds === undefined) return;
    this.parts.verdict.noteCallNotDone(refused.hook, refused.order, 'refused');
    throw lackOfFunds;
  }
}
