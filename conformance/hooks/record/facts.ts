/**
 * A *fact* is one thing that has happened in a case, or that the case has arranged. Facts are only ever appended to the history
 * (`history.ts`). Everything else that is known of an order, a call or a request follows from the facts, by the rules in `fold.ts`.
 *
 * For example, a post whose reply is lost adds these facts:
 *
 *     call              post is called for key-1             the order's phase becomes `posting`
 *     request           the hook sends POST /charges         the call's `sent` gets the request
 *     request fault     the reply will be lost
 *     reply             the provider has made the payment    the request's `changes` get the payment
 *     response          post returns "unknown"               the order's money becomes uncertain
 *     response taken    the kit goes on with that response   the phase stays, since the response is not "done"
 */

import type { SourceLine, TimelineEvent } from '../../../properties/results/timeline.ts';
import type { HookResponse } from '../../kit/hooks/wire.ts';
import type { HookCall, HookName } from '../../kit/sink/hooks.ts';
import type { HookFault, InterruptionKind } from './fault.ts';
import type { ProviderEntry } from './provider-books.ts';

/**
 * What the kit would know of an order. `posting` and `releasing` mean that the call has begun, and was not done yet.
 */
export type Phase = 'new' | 'held' | 'posting' | 'posted' | 'releasing' | 'released';

/** Where the money of an order must be, by all responses so far. */
export interface Money {
  readonly state: 'none' | 'held' | 'paid' | 'released';
  /** The hook whose call has had no definite response, and so may or may not have had its effect. No balance is compared while this is set. */
  readonly uncertainCall?: 'reserve' | 'post' | 'release';
}

/** What follows for one order from the facts so far. */
export interface OrderState {
  /** What a report calls the order in place of its key, such as `key-1`. */
  readonly name: string;
  /** The arguments of its calls: the key, the act (amount, currency and account), and how long the hold must last. */
  readonly call: HookCall;
  /** The id of its account, if a ledger has opened one. */
  readonly accountId?: string;
  readonly phase: Phase;
  readonly money: Money;
  /** A reserve has made a hold, or may have made one. */
  readonly mayHaveHeld?: boolean;
  /** The time of the hold is over, so the hooks may have given its money back. They need not have done so before its release. */
  readonly mayHaveExpired?: true;
  /** The state in which the ledger has last shown the order. */
  readonly booked?: 'held' | 'paid';
  /** The simulated provider refuses each new hold or payment for this order. */
  readonly isDeclined?: true;
  /** One of the order's requests has failed permanently, although a new request might succeed. */
  readonly hasFailedAtProvider?: true;
  /** This hook may refuse the order, as when another order competes for its funds. */
  readonly mayBeRefusedAt?: HookName;
  /** The first sentence of a report on this order, such as where its call was paused and what happened there. */
  readonly preface?: string;
  readonly interruptedJob?: InterruptedJob;
  /** What has come between the reserve and the post, and may have ended the hold. */
  readonly outlived?: 'a kill' | 'a wait';
  /** The hooks' own id of the effect, from the first `post` or `lookUp` that was done. */
  readonly reference?: string;
}

/** Which background job was interrupted while it worked for an order, and by what. */
export interface InterruptedJob {
  readonly job: 'of the call' | 'timed';
  readonly after: InterruptionKind;
  /** The concurrent call was one for the same order, and not the job of another replica. */
  readonly hasRivalOfKey?: boolean;
}

/** One reservation and its payment, under one idempotency key. */
export interface Order extends OrderState {
  /** A *helper* only answers a question of the suite, such as whether the hooks still work. A report shows a helper only if the helper fails. */
  readonly isHelper?: boolean | undefined;
  /** The order is one of more than a page of equal orders on its account. */
  readonly isOneOfMany?: boolean | undefined;
  /** The account of the order in the ledger, if there is a ledger. It serves only to tell accounts apart. */
  readonly account?: object | undefined;
  /** Only a reversal, such as a refund, has this: the order whose payment it undoes. */
  readonly parent?: Order | undefined;
}

/** A call that is still to be made. */
export type CallToMake = readonly [hook: HookName, order: Order];

/** One call of a hook. It has the `outcome`, the `reference` and any exception once it has a response. */
export interface CallRecord extends Partial<HookResponse> {
  readonly hook: HookName;
  readonly order: Order;
  /** The state of the order when the call began. */
  readonly phaseBefore: Phase;
  readonly wasDeclined: boolean;
  /** The calls that were open at the same time. */
  readonly overlaps: readonly CallRecord[];
  /** The requests that the call has sent to the provider. */
  readonly sent: readonly RequestRecord[];
  /** Resolves when the hook has responded. */
  readonly ended: Promise<unknown>;
  /** When the call began and when its response came, in ms of real time. */
  readonly beganAt: number;
  readonly endedAt?: number;
  readonly hasTimedOut?: boolean;
  /** The fault that one of its statements, or one of its writes to a store, has met. */
  readonly storeFault?: HookFault | undefined;
  /** The write that met `storeFault` was late, and has arrived by now. */
  readonly hasWriteArrivedLate?: true;
  readonly wasKilled?: true;
  /** The call was paused at a pause point. */
  readonly wasStopped?: true;
  /** What has happened while the call, or its job, was paused. A top-up adds funds to the account, and a crowd is many concurrent calls. */
  readonly met?: 'top-up' | 'killed service' | 'killed replica' | 'crowd' | 'lagging reads';
  /** Minutes have passed while the call was paused. */
  readonly wasDelayed?: true;
}

export type CompletedCall = CallRecord & HookResponse;

/** One HTTP request that a call has sent to the provider. */
export interface RequestRecord {
  readonly path: string;
  readonly isWrite: boolean;
  /** The call has sent the same request just before, as it does while it waits for an operation. */
  readonly isPoll?: boolean;
  /** A call for another order has sent the same path and idempotency key, so the hooks take the two orders for one. */
  readonly isShared: boolean;
  /** The other calls of the same key that were open. Nothing shows which of the calls has sent the request. */
  readonly otherSenders: readonly CallRecord[];
  readonly fault: HookFault | undefined;
  /** The status of the provider's real reply, which a fault may have kept from the hooks. */
  readonly status?: number;
  readonly changes: readonly EntryChange[];
  /** The request was late, and has arrived by now. */
  readonly hasArrivedLate?: true;
}

/** What a request has done to a hold, payment or refund at the simulated provider. */
export interface EntryChange {
  readonly entry: ProviderEntry;
  readonly to: ProviderEntry['state'];
  /** The entry belongs to the order of the request. */
  readonly isOwn: boolean;
}

export type OrderFact = Readonly<
  { order: Order } & (
    | { type: 'new order' }
    /** The order gets other arguments, such as the act for its new account. */
    | { type: 'arguments'; fields: Partial<HookCall>; accountId?: string }
    /** The order of a control run gets the name of the order that it stands for. */
    | { type: 'renamed'; name: string }
    | { type: 'declined' }
    /** One of the order's requests has failed permanently, so a refusal is true. */
    | { type: 'failed for good' }
    | { type: 'may lack funds'; at: HookName }
    | { type: 'hold is over' }
    | { type: 'outlived a wait' }
    | { type: 'preface'; text: string }
    | { type: 'job interrupted'; job: InterruptedJob }
    /** The ledger has shown the right balance for the order's account. */
    | { type: 'balance right' }
    /** The responses do not tell where the money is, as for a hold that may have expired. */
    | { type: 'left out of the balance' }
    /** A probe (a post of a released key) has found no hold, so the order is still released. */
    | { type: 'probe refused' }
  )
>;

export type CallFact = Readonly<
  { called: CallRecord } & (
    | { type: 'call' }
    | { type: 'request'; request: RequestRecord }
    | { type: 'response'; response: HookResponse; endedAt: number; hasTimedOut: boolean }
    /** Each response moves the order's money, but only this fact moves its phase. The kit does not take the response to a duplicate or a probe. */
    | { type: 'response taken' }
    | { type: 'call killed' }
    | { type: 'call stopped' }
    | { type: 'call delayed' }
    | { type: 'call met'; met: NonNullable<CallRecord['met']> }
    | { type: 'store fault'; fault: HookFault | undefined }
    | { type: 'late write' }
  )
>;

export type RequestFact = Readonly<
  { sent: RequestRecord } & (
    | { type: 'request fault'; fault: HookFault | undefined }
    | { type: 'reply'; status: number; changes: readonly EntryChange[] }
    | { type: 'late request' }
  )
>;

/** Tells which code has sent a request. */
export interface RequestOrigin {
  /** Such as `POST /charges`. */
  readonly route?: string | undefined;
  /** The lines of the user's code, the innermost first. They are recorded only while a failure is repeated. */
  readonly frames?: readonly SourceLine[] | undefined;
}

/** All times are in ms of real time. */
export type CaseFact = Readonly<
  /** A report shows only the facts since the latest of these. */
  | { type: 'experiment' }
  | { type: 'kill'; of: 'hooks' | 'service'; text: string }
  | { type: 'connection lost'; at: number }
  /** The provider is back after many failures in a row. */
  | { type: 'outage ended'; at: number }
  /** A balance was right only `ms` after the responses. */
  | { type: 'lag'; ms: number }
  /** These two are lines for a report: something that the case has done, and what became of a request. A note without an order concerns all orders. */
  | {
      type: 'note';
      kind: TimelineEvent['kind'];
      text: string;
      about: Order | undefined;
      /** If the note says that a top-up has ended, this is when it began. */
      topUpBeganAt?: number | undefined;
      skippedMs?: number | undefined;
    }
  | ({
      type: 'note on request';
      kind: TimelineEvent['kind'];
      text: string;
      sender: CallRecord;
      hasFault: boolean;
    } & RequestOrigin)
>;

export type Fact = OrderFact | CallFact | RequestFact | CaseFact;
