/** What the suite keeps of the calls of hooks, and of the requests that these send to their provider. */

import type { TimelineEvent } from '../../../properties/results/timeline.ts';
import type { CallFault, Quirk } from '../../harness/search/faults.ts';
import type { Heard } from '../../kit/hooks/wire.ts';
import { type HookCall, type HookName, type Hooks, hookFor, type Outcome } from '../../kit/sink/hooks.ts';
import type { Entry } from './provider-books.ts';

/** One reservation and its effect. */
export interface Order {
  readonly name: string;
  call: HookCall;
  /** What the kit would know of it. */
  phase: 'new' | 'held' | 'posting' | 'posted' | 'releasing' | 'released';
  /** The provider refuses whatever is new for it. */
  isDeclined?: true;
  /** One of its requests has failed for good, although a new one might succeed. */
  hasFailedAtProvider?: true;
  /** This hook may refuse the order, as when another order competes for its funds. */
  mayBeRefusedAt?: HookName;
  /** Where a call for it or for its rival was stopped, and what happened there, as a sentence. */
  pauseText?: string;
  /** What came between its reserve and its post. */
  outlived?: 'a kill' | 'a wait';
  /** The one that the kit would keep: of the first `post` or `lookUp` that was done. */
  reference?: string;
  /** The order whose effect it reverses. */
  parent?: Order;
}

export type Call = readonly [hook: HookName, order: Order];

/** To the kit, a reverse is a post with a parent. */
export const kitHookOf = (hook: keyof Hooks): HookName => (hook === 'reverse' ? 'post' : hook);

/** With `silence`, no reply comes for seconds. The other replies are errors of a database. */
export interface Fault extends CallFault<'silence' | 'conflict' | 'lock timeout' | 'I/O error'> {
  /** One of the faults under `has` of an effects file, which the mock carries out. */
  readonly quirk?: Quirk;
  /** The request fails for good, so a refusal is true. */
  readonly declines?: boolean;
}

type FaultKind = 'kill' | 'lost request' | 'lost reply' | 'error';
export type InterruptionKind = 'concurrent call' | FaultKind;

/** An error in the place of the reply to a request that took effect is a lost reply too. */
export function kindOfFault({ kills, effect, reply }: Fault): FaultKind {
  if (kills) return 'kill';
  if (effect === 'now') return 'lost reply';
  return effect === 'late' || reply === 'none' ? 'lost request' : 'error';
}

/** The fault that a call's request with this index meets. */
export type FaultPlan = (index: number, isWrite: boolean) => Fault | undefined;

/** What a request has done to an entry of the provider. */
export interface Change {
  readonly entry: Entry;
  readonly to: Entry['state'];
  /** The entry belongs to the order of the request. */
  readonly isOwn: boolean;
}

export interface RequestRecord {
  readonly path: string;
  fault: Fault | undefined;
  /** Of the provider's true reply. */
  status?: number;
  /** The request was late, and has arrived by now. */
  hasArrivedLate?: true;
  readonly isWrite: boolean;
  readonly changes: Change[];
  /** A call for another order has sent the same path and key. */
  readonly isShared: boolean;
  /** The other calls of the same key that were open. Nothing shows which of the calls has sent the request. */
  readonly otherSenders: readonly CallRecord[];
}

export interface CallRecord extends Partial<Heard> {
  readonly hook: HookName;
  readonly order: Order;
  readonly phaseBefore: Order['phase'];
  /** The order was declined already when the call began. */
  readonly wasDeclined: boolean;
  plan: FaultPlan | undefined;
  /** The calls that were open at the same time. */
  readonly overlaps: CallRecord[];
  readonly sent: RequestRecord[];
  readonly ended: Promise<unknown>;
  /** In real ms. */
  endedAt?: number;
  /** The time for its response was over before one came. */
  hasTimedOut?: true;
  /** The fault that one of its statements, or one of its writes to a store, has met. */
  storeFault?: Fault | undefined;
  wasKilled?: true;
  /** Minutes have passed while the call was held. */
  wasDelayed?: true;
}

export type CompletedCall = CallRecord & Heard;

export type HistoryEvent =
  | { readonly type: 'call'; readonly called: CallRecord }
  | { readonly type: 'response'; readonly called: CompletedCall }
  /** What became of a request to the provider. */
  | {
      readonly type: 'request';
      readonly called: CallRecord;
      readonly kind: TimelineEvent['kind'];
      readonly text: string;
    }
  /** A kill, a wait, or a fault before the hooks. */
  | {
      readonly type: 'note';
      readonly order: Order | undefined;
      readonly kind: TimelineEvent['kind'];
      readonly text: string;
    };

export interface History {
  readonly orders: Order[];
  /** In the order in which they began. */
  readonly calls: CallRecord[];
  /** Only those of the present story. A case has a story for each situation that it brings about. */
  readonly events: HistoryEvent[];
  /** When the provider came back after many failures in a row, in real ms. */
  outageEndedAt?: number;
  /** When a store that may keep the locks of a lost connection has last lost one, in real ms. */
  connectionLostAt?: number;
  /** One account has had more orders than a page of a list has. */
  hasManyOrders?: true;
  kills: number;
}

/** What shows the reservations and the effects of each key. With `answers`, only the responses of the hooks do. */
export const RECORDS = ['test provider', 'mock', 'list', 'answers'] as const;
export type Records = (typeof RECORDS)[number];

/** The test posts a released key to see whether a reservation is left. The kit never makes that call. */
export const isProbe = ({ hook, phaseBefore }: CallRecord): boolean => hook === 'post' && phaseBefore === 'released';

export const isDefinite = (outcome: Outcome): boolean => outcome !== 'unknown' && outcome !== 'not now';

/** The hook that was called, as docs/hooks.md spells it. */
export const nameOf = ({ hook, order }: CallRecord): string => hookFor(hook, order.call).toLowerCase();

/** Keeps of an answer what the kit would. */
export function applyResponse({ hook, order, outcome, reference }: CompletedCall): void {
  if (hook === 'release' && (outcome === 'done' || outcome === 'absent')) order.phase = 'released';
  if (outcome !== 'done') return;
  if (hook === 'reserve' && order.phase === 'new')
    Object.assign(order, { phase: 'held', call: { ...order.call, reservationReference: reference ?? '' } });
  if (hook === 'post' || hook === 'lookUp')
    Object.assign(order, { phase: 'posted', reference: order.reference ?? reference ?? '' });
}

/** The holds and effects that stand for an order. Undefined if they cannot be seen. */
export interface Count {
  readonly held: number | undefined;
  readonly posted: number | undefined;
  /** Holds that have ended. */
  readonly gone?: number | undefined;
  /** No books were read: it follows from the responses so far. */
  readonly isInferred?: boolean;
  /** A post was done, and the ledger does not show its payment yet. */
  readonly isMissingInLedger?: boolean;
  /** What `list` shows of them. */
  readonly items?: readonly unknown[];
}
