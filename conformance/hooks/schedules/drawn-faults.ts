/**
 * The two kinds of faults that only a schedule drawn by the user's own property test (with fast-check) has: an interruption at an SQL
 * statement, and a long wait before a post. The named cases try each of them already, so the harness's own search is not offered any.
 *
 * The `Injector` holds the schedule. `stepsAt` lists its steps at some places, and `at` returns the fault for a place and marks it as
 * injected.
 */

import type { Injector } from '../../harness/search/injector.ts';
import type { Heard } from '../../kit/hooks/wire.ts';
import type { HookName } from '../../kit/sink/hooks.ts';
import { almostExpire, clockOrWhyNot } from '../cases/time.ts';
import { endOtherOrders, interrupt } from '../interruptions/interrupt.ts';
import { applicable, canHappenAt, SCHEDULED_IN_STORES } from '../interruptions/table.ts';
import type { Order } from '../record/history.ts';
import type { HooksClock } from '../time/hooks-clock.ts';
import type { HooksTrial } from '../trial/trial.ts';

/** The step by which almost the whole time of a hold passes. `#1` means the first time that the run comes to this place. */
export const WAIT = { at: 'wait before post#1', fault: 'time-passes' } as const;

export const hasWait = (injector: Injector<string>): boolean => injector.stepsAt(new RegExp(` ${WAIT.at}$`)).length > 0;

export class DrawnFaults {
  private readonly trial: HooksTrial;
  private readonly injector: Injector<string>;
  /** The clock, and its time before the first hold. It is unset after the wait, since every hold would have expired after a second one. */
  private wait: { readonly clock: HooksClock; readonly since: number } | undefined;

  private constructor(trial: HooksTrial, injector: Injector<string>, clock: HooksClock | undefined) {
    this.trial = trial;
    this.injector = injector;
    this.wait = clock && { clock, since: clock.now };
  }

  /**
   * Gets the clock if the schedule has a wait. A wait makes further orders, which the assertions of a test without `ledger`, `provider` or
   * `database` need not expect, so such a test gets none.
   */
  static async begin(trial: HooksTrial, injector: Injector<string>): Promise<DrawnFaults> {
    const { driver } = trial;
    const mayWait =
      hasWait(injector) &&
      trial.canReserve &&
      (driver.accounts ?? driver.fixture.service ?? driver.fixture.stores[0]) !== undefined;
    const clock = mayWait ? await clockOrWhyNot(trial) : undefined;
    driver.beginTrace();
    return new DrawnFaults(trial, injector, typeof clock === 'string' ? undefined : clock);
  }

  /**
   * Call this before each call of the kit. If the schedule interrupts that call at a statement, this makes the call, and returns its
   * response. Otherwise it returns undefined, and the caller makes the call. Only the first call of a hook for an order gets these faults.
   */
  async before(hook: HookName, order: Order): Promise<Heard | undefined> {
    const isRetry = this.trial.driver.history.calls.some((each) => each.hook === hook && each.order === order);
    if (isRetry) return undefined;
    if (hook === 'post') await this.waitIfScheduled(order);
    return this.interruptIfScheduled(hook, order);
  }

  private async waitIfScheduled(order: Order): Promise<void> {
    const { trial, injector, wait } = this;
    if (wait === undefined || !injector.at(`${order.name} wait before post`, [WAIT.fault])) return;
    this.wait = undefined;
    await almostExpire(trial, wait.clock, order, wait.since);
  }

  /** A step such as `{ at: 'key-1 statement 2 of post#1', fault: 'connection-cut' }` names the statement and the row of the table. */
  private async interruptIfScheduled(hook: HookName, order: Order): Promise<Heard | undefined> {
    const { trial, injector } = this;
    const [source] = trial.driver.fixture.stores;
    if (source === undefined) return undefined;
    const rows = applicable(SCHEDULED_IN_STORES, trial, hook).filter((row) => canHappenAt(row, source));
    const placePattern = new RegExp(`^(${order.name} statement (\\d+) of ${hook})#1$`);
    const step = injector.stepsAt(placePattern).find(({ fault }) => rows.some(({ name }) => name === fault));
    const row = rows.find(({ name }) => name === step?.fault);
    if (step === undefined || row === undefined) return undefined;
    const [, place = '', nth] = placePattern.exec(step.at) ?? [];
    const onPause = (): void => void injector.at(place, [step.fault]);
    const attempt = await interrupt(trial, [hook, order], { source, point: { nth: Number(nth), usualMs: 0 } }, row, {
      onPause,
    });
    const { called } = attempt;
    await endOtherOrders(trial, attempt);
    /**
     * If a concurrent release has overtaken the reserve, the kit hears "unknown". It releases a key only after it has given up waiting for
     * the reserve.
     */
    return hook === 'reserve' && (order.phase === 'releasing' || order.phase === 'released')
      ? { outcome: 'unknown' }
      : called;
  }
}
