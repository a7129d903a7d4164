/**
 * A *resource* is one object at a provider, such as a payment or a seat. `ledger.ts` moves it from state to state:
 *
 *     created --prepare--> held --commit--> applied --undo--> reverted     (shortcuts: `do` to applied, `abort` to reverted)
 */
import type { EffectState } from '../events/events.ts';
import { type Money, sumOfAmounts } from '../events/money.ts';
import type { MockCall } from './request.ts';

/** A `created` resource has an id, but has had no effect yet. */
export type ResourceState = 'created' | 'held' | 'applied' | 'reverted';

/**
 * Why a resource is not in the state that its last request has asked for.
 * - `pending`: the provider has accepted the request, and decides later.
 * - `customer`: the resource waits until the customer pays on the provider's payment page.
 * - `action`: the resource waits for a customer who never acts, as in an abandoned 3-D Secure check.
 * - `failed`: the provider has declined the request.
 * - `expired`: the hold or the payment page has run out, so the resource is reverted.
 */
type Substate = 'pending' | 'customer' | 'action' | 'failed' | 'expired';

/** An undo or an abort that the provider has accepted. */
export interface Refund extends Money {
  readonly id: string;
  readonly call: MockCall;
  state: 'pending' | 'succeeded' | 'failed';
}

export interface Resource {
  /** The name of its effect in the effects file, such as `pay`. */
  readonly effect: string;
  readonly id: string;
  /** The order that it is for; empty if that is not known. */
  readonly subject: string;
  /** The request that has created it. */
  readonly call: MockCall;
  /** The fields of the requests that have created or updated it. */
  fields: Readonly<Record<string, unknown>>;
  state: ResourceState;
  substate?: Substate | undefined;
  /** True once it has been applied. Among reverted resources, this tells a refunded payment from a released hold. */
  wasApplied: boolean;
  /** When it was created, in seconds since 1970. */
  readonly created: number;
  /** When its payment page closes, in seconds since 1970. */
  pageExpiresAt?: number;
  /** Only at an agent: the task that has made it. `looks` counts how often the program has polled the task. */
  task?: { state: 'working' | 'completed' | 'canceled'; looks: number; isStalled: boolean };
  /** The amount that the program has asked for. */
  money: Money;
  /** The amount that is held or was captured, which may be less. */
  taken?: number | undefined;
  readonly refunds: Refund[];
  /** The ids of other objects that a sandbox has made for it, such as its charge. */
  readonly aliases: string[];
  /** True while a search that lags does not show it. */
  isHiddenFromSearch?: boolean;

  // If a capture takes 6 of a hold of 9, some providers keep 3 on hold. That *rest* is a resource of its own.
  /** The rest that a partial capture of this resource has left. */
  rest?: Resource | undefined;
  /** Only of a rest: the original hold, and the capture that has left the rest. */
  readonly restOf?: { readonly whole: Resource; readonly capture: MockCall };
  /** Only of a rest: that very capture has come again, and has taken of the rest. So the rest counts as a second effect. */
  isDuplicate?: boolean;
}

const WORD_OF_STATE = { held: 'held', applied: 'stands', reverted: 'gone' } as const;

/** Translates a state into the word that effects files and recorded events have for it. */
export const fileWordOfState = (state: Exclude<ResourceState, 'created'>): EffectState => WORD_OF_STATE[state];

export const isHeldOrApplied = ({ state }: Resource): boolean => state === 'held' || state === 'applied';

/** Returns the sum of the refunds, including those that are still pending. */
export const refundedAmountOf = ({ refunds }: Resource): number =>
  sumOfAmounts(refunds.filter(({ state }) => state !== 'failed').map(({ amount }) => amount));

/** Returns what can still be captured or refunded, or undefined if the amount is not known. */
export const remainingAmountOf = (resource: Resource): number | undefined =>
  resource.taken === undefined ? undefined : sumOfAmounts([resource.taken, -refundedAmountOf(resource)]);

/** Returns the id of another object of the same payment: `ch_n_1` for `pi_n_1` and the prefix `ch`. An id from a sandbox comes first. */
export const relatedObjectIdOf = ({ id, aliases }: Resource, prefix: string): string =>
  [id, ...aliases].find((each) => each.startsWith(`${prefix}_`)) ?? id.replace(/^[a-z]+/, prefix);
