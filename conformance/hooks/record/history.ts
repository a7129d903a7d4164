/**
 * The *history* of a case: its orders, every call of a hook, and every request that those calls have sent to the provider. The driver and
 * the provider's server write it. The judge and the report read it.
 *
 * A post that meets a lost reply adds one `CallRecord` with the outcome "unknown". Its `sent` has one `RequestRecord` for `/charges`, with
 * the fault, and with the `Change` that has made the payment.
 */

import type { TimelineEvent } from '../../../properties/results/timeline.ts';
import type { CallFault, Quirk } from '../../harness/search/faults.ts';
import type { HookResponse } from '../../kit/hooks/wire.ts';
import { type HookCall, type HookName, type Hooks, hookFor, type Outcome } from '../../kit/sink/hooks.ts';
import type { Entry } from './provider-books.ts';

/** One reservation and its payment, under one idempotency key. */
export interface Order {
  /** What a report calls the order in place of its key, such as `key-1`. */
  readonly name: string;
  /** The arguments of its calls: the key, the act (amount, currency and account), and how long the hold must last. */
  call: HookCall;
  /**
   * What the kit would know of the order from the responses so far. `posting` and `releasing` mean that the call has begun, and was not
   * done yet.
   */
  phase: 'new' | 'held' | 'posting' | 'posted' | 'releasing' | 'released';
  /** The account of the order in the ledger, if there is a ledger. It serves only to tell accounts apart. */
  account?: object | undefined;
  /** The simulated provider refuses each new hold or payment for this order. */
  isDeclined?: true;
  /** One of the order's requests has failed for good, although a new request might succeed. */
  hasFailedAtProvider?: true;
  /** This hook may refuse the order, as when another order competes for its funds. */
  mayBeRefusedAt?: HookName;
  /** Where a call for this order was held and what happened there, as the first sentence of a report. */
  pauseText?: string;
  /** Which background job was interrupted while it worked for this order, and by what. */
  interruptedJob?: { readonly job: 'of the call' | 'timed'; readonly after: InterruptionKind };
  /** What has come between the reserve and the post, and may have ended the hold. */
  outlived?: 'a kill' | 'a wait';
  /** Lets a new order meet the same interruption at the same pause point as this one has. Returns whether it has got to that point. */
  repeatAttempt?: () => Promise<boolean>;
  /** The hooks' own id of the effect, from the first `post` or `lookUp` that was done. */
  reference?: string;
  /** Only a reversal, such as a refund, has this: the order whose payment it undoes. */
  parent?: Order;
}

/** A call that is still to be made. */
export type Call = readonly [hook: HookName, order: Order];

/** Returns the hook by which the kit makes this call. To the kit, a reverse is a post of an order with a parent. */
export const kitHookOf = (hook: keyof Hooks): HookName => (hook === 'reverse' ? 'post' : hook);

/**
 * What happens to one request or statement. `effect` says whether the server carries it out: `now`, `late` or `never`. `reply` says what
 * the hooks get: the `true` reply, `none` (a broken connection), a `cut` one, an HTTP status, `silence` for seconds, the `stale` reply
 * to an earlier poll, or one of three errors of a store.
 */
export interface Fault extends CallFault<'silence' | 'stale' | 'conflict' | 'lock timeout' | 'I/O error'> {
  /** A fault that only some providers have, such as a capture that stays pending. The mock carries it out. */
  readonly quirk?: Quirk;
  /** The request fails for good, so a refusal is true. */
  readonly declines?: boolean;
  /** The relay to a store awaits this before it cuts the connection. The store has had the step by then, if it gets it at all. */
  readonly beforeCut?: () => Promise<unknown>;
}

type FaultKind = 'kill' | 'lost request' | 'lost reply' | 'error';
export type InterruptionKind = 'concurrent call' | FaultKind;

/** Classifies a fault for reports. An error in place of the reply to a request that took effect is a lost reply too. */
export function kindOfFault({ kills, effect, reply }: Fault): FaultKind {
  if (kills) return 'kill';
  if (effect === 'now') return 'lost reply';
  return effect === 'late' || reply === 'none' ? 'lost request' : 'error';
}

/** Returns the fault for a request of a call, if it gets one. `index` counts the requests of that call from 0. */
export type FaultPlan = (index: number, isWrite: boolean) => Fault | undefined;

/** What a request has done to a hold, payment or refund at the simulated provider. */
export interface Change {
  readonly entry: Entry;
  readonly to: Entry['state'];
  /** The entry belongs to the order of the request. */
  readonly isOwn: boolean;
}

/** One HTTP request that a call has sent to the provider. */
export interface RequestRecord {
  readonly path: string;
  fault: Fault | undefined;
  /** The status of the provider's real reply, which a fault may have kept from the hooks. */
  status?: number;
  /** The request was late, and has arrived by now. */
  hasArrivedLate?: true;
  /** The call has sent the same request just before, as it does while it waits for an operation. */
  isPoll?: true;
  readonly isWrite: boolean;
  readonly changes: Change[];
  /** A call for another order has sent the same path and idempotency key, so the hooks take the two orders for one. */
  readonly isShared: boolean;
  /** The other calls of the same key that were open. Nothing shows which of the calls has sent the request. */
  readonly otherSenders: readonly CallRecord[];
}

/** One call of a hook. It gets the fields of `Heard`, which are the `outcome`, the `reference` and any exception, once it has a response. */
export interface CallRecord extends Partial<HookResponse> {
  readonly hook: HookName;
  readonly order: Order;
  readonly phaseBefore: Order['phase'];
  /** The order was declined already when the call began. */
  readonly wasDeclined: boolean;
  plan: FaultPlan | undefined;
  /** The calls that were open at the same time. */
  readonly overlaps: CallRecord[];
  /** The requests that the call has sent to the provider. */
  readonly sent: RequestRecord[];
  /** Resolves with the response. */
  readonly ended: Promise<unknown>;
  /** When the call began and when its response came, in ms of real time. */
  readonly beganAt: number;
  endedAt?: number;
  /** The call has run into its timeout. */
  hasTimedOut?: true;
  /** The fault that one of its statements, or one of its writes to a store, has met. */
  storeFault?: Fault | undefined;
  /** That write was late, and has arrived by now. */
  hasWriteArrivedLate?: true;
  /** While this is set, each poll of the call meets this fault, and gets the reply to the poll before it. */
  staleFault?: Fault | undefined;
  wasKilled?: true;
  /** What has happened while the call, or its job, was held. */
  met?: 'top-up' | 'killed service';
  /** Minutes have passed while the call was held. */
  wasDelayed?: true;
}

export type CompletedCall = CallRecord & HookResponse;

/** What the vendor's service has done to its stores between a kill and the moment at which it has listened again. */
export interface StartOfService {
  /** The SQL statements that have changed rows, without those that its calls and jobs send too. */
  readonly changes: readonly string[];
  /** False if the service also has a store whose writes the harness cannot read, such as Redis. */
  readonly areAllStoresRead: boolean;
}

/** One step of a report. */
export type HistoryEvent =
  | { readonly type: 'call'; readonly called: CallRecord }
  | { readonly type: 'response'; readonly called: CompletedCall }
  /** What became of a request to the provider. */
  | {
      readonly type: 'request';
      readonly called: CallRecord;
      readonly kind: TimelineEvent['kind'];
      readonly text: string;
      /** The request has met a fault, whatever it has changed. */
      readonly hasFault: boolean;
      /** How many equal requests in a row the event stands for. */
      readonly times: number;
    }
  /** A kill, a wait, or a fault before the hooks. */
  | {
      readonly type: 'note';
      readonly order: Order | undefined;
      /** The kill has hit the vendor's service, and not the hooks. */
      readonly isOfService?: true;
      /** Is set once that service has started again, if it reaches its stores through relays. */
      start?: StartOfService | undefined;
      readonly kind: TimelineEvent['kind'];
      readonly text: string;
    };

export interface History {
  readonly orders: Order[];
  /** All calls of the case, in the order in which they began. */
  readonly calls: CallRecord[];
  /** The current *trace*: the steps since the case last began a new experiment. A report shows only these. */
  readonly events: HistoryEvent[];
  /** When the provider came back after many failures in a row, in ms of real time. */
  outageEndedAt?: number;
  /** When a connection to a store was last lost, in ms of real time. The store may keep the locks of that connection for a while. */
  connectionLostAt?: number;
  /** One account has had more orders than a page of a list has. */
  hasManyOrders?: true;
  /** How often the hooks or their service were killed. */
  kills: number;
  /** The note of the latest kill, which may belong to an earlier trace. */
  lastKill?: HistoryEvent;
}

/**
 * What shows the holds and effects of each key: the built-in test provider, the mock of a real provider, or the user's own `list`. With
 * `answers`, nothing does, and the suite has only the responses of the hooks.
 */
export const RECORDS = ['test provider', 'mock', 'list', 'answers'] as const;
export type Records = (typeof RECORDS)[number];

/** A *probe* is a post of a released key, by which the suite sees whether a hold is left. The kit never makes that call. */
export const isProbe = ({ hook, phaseBefore }: CallRecord): boolean => hook === 'post' && phaseBefore === 'released';

/** True if the relay has kept the operation of this call pending. */
export const hasMetStaleReply = ({ sent }: CallRecord): boolean => sent.some(({ fault }) => fault?.reply === 'stale');

/**
 * Adds the event of a request. If the last request of its call was equal, one event stands for both, unless they have changed the books.
 * Events are replaced and never changed, since snapshots share them.
 */
export function addRequestEvent(
  { events }: History,
  request: Omit<Extract<HistoryEvent, { type: 'request' }>, 'type' | 'times'>,
): void {
  const index = events.findLastIndex((event) => event.type !== 'request' || event.called === request.called);
  const last = events[index];
  if (last?.type === 'request' && last.text === request.text && request.kind !== 'effect')
    events[index] = { ...last, times: last.times + 1 };
  else events.push({ type: 'request', ...request, times: 1 });
}

export const isDefinite = (outcome: Outcome): boolean => outcome !== 'unknown' && outcome !== 'not now';

/** Returns the name of the hook as reports and docs/hooks.md spell it, such as `lookup` or `reverse`. */
export const nameOf = ({ hook, order }: CallRecord): string => hookFor(hook, order.call).toLowerCase();

/** Updates the order by a response, as the kit would: its phase, and the reference of its hold or effect. */
export function applyResponse({ hook, order, outcome, reference }: CompletedCall): void {
  if (hook === 'release' && (outcome === 'done' || outcome === 'absent')) order.phase = 'released';
  if (outcome !== 'done') return;
  if (hook === 'reserve' && order.phase === 'new')
    Object.assign(order, { phase: 'held', call: { ...order.call, reservationReference: reference ?? '' } });
  if (hook === 'post' || hook === 'lookUp')
    Object.assign(order, { phase: 'posted', reference: order.reference ?? reference ?? '' });
}

/** How many holds and effects exist for one order. A number is undefined if the books do not show it. */
export interface Count {
  readonly held: number | undefined;
  readonly posted: number | undefined;
  /** How many holds of the order have ended. */
  readonly endedHolds?: number | undefined;
  /** No books were read, so `posted` only follows from the responses so far. */
  readonly isInferred?: boolean;
  /** A post was done, and the ledger does not show its payment yet. */
  readonly isMissingInLedger?: boolean;
  /** The records that the user's `list` shows for the order. */
  readonly items?: readonly unknown[];
}
