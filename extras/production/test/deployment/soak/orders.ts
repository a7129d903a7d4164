/** What the customers of a soak order. */
import type { Children } from '../site.ts';

export const SINKS = ['bank', 'hotel'] as const;
/** No handle expires, also not under a step of the clock. */
export const VALID_MS = 86_400_000;

export interface Terms {
  readonly ttlMs: number;
  readonly deadlineMs: number;
  /** The sink whose provider makes the hold, and refuses the post. After a COMMIT, the other one must refund. */
  readonly refusedBy?: string | undefined;
}

export const USUAL_TIMES: Terms = { ttlMs: 4_000, deadlineMs: 10_000 };

export interface Order extends Terms {
  readonly id: string;
}

const REFUSED_ONE_IN = 5;

/** Who refuses the order with this number, among those that are placed in bulk. */
export const refuserOf = (number: number): string | undefined => (number % REFUSED_ONE_IN === 0 ? 'hotel' : undefined);

/** The `compositeId` of a compensation. */
export const refundIdOf = (orderId: string, attempt = 1): string => `refund-${attempt}-of-${orderId}`;

export function childrenOf({ ttlMs, refusedBy }: Order): Children {
  const childAt = (sink: string) => (sink === refusedBy ? { ttlMs, act: { to: 'closed' } } : { ttlMs });
  return Object.fromEntries(SINKS.map((sink) => [sink, childAt(sink)]));
}
