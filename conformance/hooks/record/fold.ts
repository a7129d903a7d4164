/**
 * The rules by which a fact changes what is known. Each function is pure: it takes a state and one fact, and returns the fields that
 * change. `history.ts` applies the result. For example, these facts take an order to its payment:
 *
 * | Fact | `phase` | `money` |
 * | --- | --- | --- |
 * | the response "done" of `reserve` | new | held |
 * | the kit takes that response | held | held |
 * | the call of `post` | posting | held |
 * | the response "unknown" | posting | held, and `post` is uncertain |
 * | the response "done" of `lookUp` | posting | paid |
 * | the kit takes that response | posted | paid |
 *
 * So the phase changes only after the duties have judged the response. `facts.ts` says what each fact and each field means.
 */

import type { HookName, Outcome } from '../../kit/sink/hooks.ts';
import type { CallFact, CallRecord, CaseFact, Fact, Money, OrderState, RequestFact, RequestRecord } from './facts.ts';

/** Returns the money of an order after one more response. An order that is paid or released stays so. */
export function moneyAfter(before: Money, hook: HookName, outcome: Outcome): Money {
  const { state, uncertainCall } = before;
  /** A response of one hook does not settle what an unclear call of another hook has done. */
  const isOtherHookUncertain = uncertainCall !== undefined && uncertainCall !== hook;
  /** The suite posts a released key to see whether a hold is left. If that succeeds, another check fails, and the balance is not compared. */
  if (state === 'released' && hook === 'post' && outcome === 'done') return { state, uncertainCall: hook };
  if (state === 'paid' || state === 'released') return before;
  switch (hook) {
    case 'reserve':
      /** Only of `reserve` does "not now" promise that nothing was done. */
      if (state === 'held' || isOtherHookUncertain || outcome === 'not now') return before;
      if (outcome === 'unknown') return { state, uncertainCall: hook };
      return { state: outcome === 'done' ? 'held' : state };
    case 'post':
      if (outcome === 'refused' && state === 'none' && !isOtherHookUncertain) return { state };
      return outcome === 'done' ? { state: 'paid' } : { state, uncertainCall: hook };
    case 'release':
      return outcome === 'done' || outcome === 'absent' ? { state: 'released' } : { state, uncertainCall: hook };
    case 'lookUp':
      return outcome === 'done' && uncertainCall === 'post' ? { state: 'paid' } : before;
  }
}

function changesByCall({ phase }: OrderState, { hook }: CallRecord): Partial<OrderState> {
  if (hook === 'post' && phase !== 'posted') return { phase: 'posting' };
  return hook === 'release' && phase !== 'released' ? { phase: 'releasing' } : {};
}

function changesByResponse(order: OrderState, hook: HookName, outcome: Outcome): Partial<OrderState> {
  /** The post of an expired hold may be refused, and has then moved nothing. */
  if (hook === 'post' && outcome === 'refused' && order.mayHaveExpired && order.money.state === 'held')
    return { money: { state: 'held' } };
  const mayHaveMadeHold = hook === 'reserve' && outcome !== 'refused' && order.money.state === 'none';
  return { money: moneyAfter(order.money, hook, outcome), mayHaveHeld: order.mayHaveHeld === true || mayHaveMadeHold };
}

/** The kit keeps the reference of a hold for its later calls, and the reference of an effect for a reversal. */
function changesByTakenResponse(order: OrderState, { hook, outcome, reference = '' }: CallRecord): Partial<OrderState> {
  if (hook === 'release') return outcome === 'done' || outcome === 'absent' ? { phase: 'released' } : {};
  if (outcome !== 'done') return {};
  if (hook !== 'reserve') return { phase: 'posted', reference: order.reference ?? reference };
  return order.phase === 'new' ? { phase: 'held', call: { ...order.call, reservationReference: reference } } : {};
}

/**
 * Call this for the order of the fact or of its call. A kill concerns every order. `failed for good` means that a request has failed permanently.
 * `probe refused` means that a post of the released key has found no hold. `outlived` names what may have ended a hold, and `booked` is the state in which the
 * ledger has last shown the order.
 */
export function changesOfOrder(order: OrderState, fact: Fact): Partial<OrderState> {
  const { state } = order.money;
  switch (fact.type) {
    case 'call':
      return changesByCall(order, fact.called);
    case 'response':
      return changesByResponse(order, fact.called.hook, fact.response.outcome);
    case 'response taken':
      return changesByTakenResponse(order, fact.called);
    case 'arguments':
      return {
        call: { ...order.call, ...fact.fields },
        ...(fact.accountId !== undefined && { accountId: fact.accountId }),
      };
    case 'renamed':
      return { name: fact.name };
    case 'declined':
      return { isDeclined: true };
    case 'failed for good':
      return { hasFailedAtProvider: true };
    case 'may lack funds':
      return { mayBeRefusedAt: fact.at };
    case 'hold is over':
      return { mayHaveExpired: true };
    case 'probe refused':
      return { phase: 'released' };
    case 'outlived a wait':
      return { outlived: 'a wait' };
    case 'kill':
      return order.phase === 'held' ? { outlived: 'a kill' } : {};
    case 'preface':
      return { preface: fact.text };
    case 'job interrupted':
      return { interruptedJob: fact.job };
    case 'balance right':
      /** A released order looks the same as one whose reserve and release are both still to be booked. */
      return state === 'held' || state === 'paid' ? { booked: state } : {};
    case 'left out of the balance':
      /** The order counts as one without money and without an uncertain call. */
      return { money: { state: 'none' } };
    default:
      return {};
  }
}

/** Call this for the call of the fact. The fact `call` concerns the calls that are open when the new one begins. */
export function changesOfCall(called: CallRecord, fact: CallFact): Partial<CallRecord> {
  switch (fact.type) {
    case 'call':
      return { overlaps: [...called.overlaps, fact.called] };
    case 'request':
      return { sent: [...called.sent, fact.request] };
    case 'response':
      return { ...fact.response, endedAt: fact.endedAt, hasTimedOut: fact.hasTimedOut };
    case 'response taken':
      return {};
    case 'call killed':
      return { wasKilled: true };
    case 'call stopped':
      return { wasStopped: true };
    case 'call delayed':
      return { wasDelayed: true };
    case 'call met':
      return { met: fact.met };
    case 'store fault':
      return { storeFault: fact.fault };
    case 'late write':
      return { hasWriteArrivedLate: true };
  }
}

export function changesOfRequest(fact: RequestFact): Partial<RequestRecord> {
  switch (fact.type) {
    case 'request fault':
      return { fault: fact.fault };
    case 'reply':
      return { status: fact.status, changes: fact.changes };
    case 'late request':
      return { hasArrivedLate: true };
  }
}

/** What follows for the whole case from the facts so far. All times are in ms of real time. */
export interface CaseState {
  /** How often the hooks or their service were killed. */
  readonly kills: number;
  /** When a connection to a store was last lost. The store may keep the locks of that connection for a while. */
  readonly connectionLostAt?: number;
  readonly outageEndedAt?: number;
  /** The longest lag of a balance. It is undefined while every balance has been right at once. */
  readonly lagMs?: number;
}

export function changesOfCase({ kills, lagMs = 0 }: CaseState, fact: CaseFact): Partial<CaseState> {
  switch (fact.type) {
    case 'kill':
      return { kills: kills + 1 };
    case 'connection lost':
      return { connectionLostAt: fact.at };
    case 'outage ended':
      return { outageEndedAt: fact.at };
    case 'lag':
      return { lagMs: Math.max(lagMs, fact.ms) };
    default:
      return {};
  }
}
