/**
 * The faults that only a schedule from fast-check has: a stop at a statement, and a wait before a post. The named cases try each of
 * them, so the harness's own search is not offered any.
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

export const WAIT = { at: 'wait before post#1', fault: 'time-passes' } as const;

export const hasWait = (injector: Injector<string>): boolean => injector.stepsAt(new RegExp(` ${WAIT.at}$`)).length > 0;

export class DrawnFaults {
  private readonly trial: HooksTrial;
  private readonly injector: Injector<string>;
  /** Time passes only once, since all reservations would be over after a second wait. */
  private wait: { readonly clock: HooksClock; readonly since: number } | undefined;

  private constructor(trial: HooksTrial, injector: Injector<string>, clock: HooksClock | undefined) {
    this.trial = trial;
    this.injector = injector;
    this.wait = clock && { clock, since: clock.now };
  }

  /** A wait makes further orders, which the assertions of a property without `ledger`, `provider` or `database` need not expect. */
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

  /** Makes the call if the schedule stops it at a statement. Both kinds of faults are for the first call of a hook for its key. */
  async before(hook: HookName, order: Order): Promise<Heard | undefined> {
    const { trial, injector, wait } = this;
    if (trial.driver.history.calls.some((each) => each.hook === hook && each.order === order)) return undefined;
    if (hook === 'post' && wait !== undefined && injector.at(`${order.name} wait before post`, [WAIT.fault])) {
      this.wait = undefined;
      await almostExpire(trial, wait.clock, order, wait.since);
    }
    const [source] = trial.driver.fixture.stores;
    if (source === undefined) return undefined;
    const rows = applicable(SCHEDULED_IN_STORES, trial, hook).filter((row) => canHappenAt(row, source));
    const form = new RegExp(`^(${order.name} statement (\\d+) of ${hook})#1$`);
    const step = injector.stepsAt(form).find(({ fault }) => rows.some(({ name }) => name === fault));
    const row = rows.find(({ name }) => name === step?.fault);
    if (step === undefined || row === undefined) return undefined;
    const [, call = '', nth] = form.exec(step.at) ?? [];
    const onPause = (): void => void injector.at(call, [step.fault]);
    const attempt = await interrupt(trial, [hook, order], { source, point: { nth: Number(nth), usualMs: 0 } }, row, {
      onPause,
    });
    const { called } = attempt;
    await endOtherOrders(trial, attempt);
    /** The kit releases a key only when it has given up waiting for its reserve. */
    return hook === 'reserve' && order.phase.startsWith('releas') ? { outcome: 'unknown' } : called;
  }
}
