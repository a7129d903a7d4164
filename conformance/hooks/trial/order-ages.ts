/**
 * Knows how old each order is on the clock of the case. The duties depend on that: a hold may expire once its time is over, a post may be repeated for a day,
 * and a key may be deleted once its order has ended long ago.
 */
import { DAY, HOUR, SECOND } from '../../harness/effects-file/lengths.ts';
import type { CallRecord, Order } from '../record/facts.ts';
import type { CaseHistory } from '../record/history.ts';

/** The contract asks hooks to know a key a day after its order has ended. From this age on, a forgotten key is only a warning. */
const KEPT_KEY_MS = 26 * HOUR;
/** A store may round the end of a hold down to the second. */
const ROUNDING_MS = 2 * SECOND;
/** The longest delay of `setTimeout`, and the most milliseconds that fit into 32 bits. It is 24.8 days. */
const LONGEST_TIMER_MS = 2 ** 31 - 1;

export class OrderAges {
  /** For each order that has had a reserve, the earliest time at which its hold may end. */
  private readonly holdEnds = new Map<Order, number>();
  /** When the first post or release of each order began. */
  private readonly endings = new Map<Order, number>();
  /** The orders that have had a reserve a day or more after their end. */
  private readonly reservedWhenOld = new Set<Order>();
  private readonly history: CaseHistory;
  readonly now: () => number;

  constructor(history: CaseHistory, now: () => number) {
    this.history = history;
    this.now = now;
  }

  /** Call this just before a call is sent. */
  noteCall({ hook, order }: Pick<CallRecord, 'hook' | 'order'>): void {
    if (hook === 'reserve' && this.msSinceEnd(order) >= DAY) this.reservedWhenOld.add(order);
    if (hook === 'reserve') this.holdEnds.getOrInsert(order, this.now() + order.call.holdMs);
    else if (hook !== 'lookUp') this.endings.getOrInsert(order, this.now());
  }

  /** Records which holds may have expired by now. Call this after each response and each read, and before it is judged. */
  noteExpiries(): void {
    const now = this.now();
    for (const [order, end] of this.holdEnds)
      if (now > end - ROUNDING_MS && order.money.state === 'held' && !order.mayHaveExpired)
        this.history.add({ type: 'hold is over', order });
  }

  /** Returns Infinity for an order without a reserve. */
  holdEndOf(order: Order): number {
    return this.holdEnds.get(order) ?? Infinity;
  }

  msSinceReserve(order: Order): number {
    return this.now() - (this.holdEndOf(order) - order.call.holdMs);
  }

  /** An order ends by its post, its release or the end of its hold, whichever comes first. Returns 0 for an order that is open. */
  msSinceEnd(order: Order): number {
    return Math.max(0, this.now() - Math.min(this.endings.get(order) ?? Infinity, this.holdEndOf(order)));
  }

  /** After a day, a service may have forgotten the idempotency key of a post. The last hour is left out, since a service may round. */
  mayRepeatPost(order: Order): boolean {
    return this.now() - (this.endings.get(order) ?? Infinity) < DAY - HOUR;
  }

  wasReservedWhenOld(order: Order): boolean {
    return this.reservedWhenOld.has(order);
  }

  mayBeForgotten(order: Order): boolean {
    return this.msSinceEnd(order) >= KEPT_KEY_MS;
  }

  /** A timer whose delay overflows fires at once. So that is the likely reason if such a hold is gone within minutes. */
  mayHaveOverflowed(order: Order): boolean {
    return order.call.holdMs > LONGEST_TIMER_MS && this.msSinceReserve(order) < HOUR;
  }
}
