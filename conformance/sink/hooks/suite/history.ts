/** What the suite keeps of the calls of hooks, and of the requests that these send to their provider. */

import type { CallFault } from '../../../../harness/search/faults.ts';
import type { Heard } from '../../../../kit/hooks/wire.ts';
import type { HookCall, HookName, Outcome } from '../../../../kit/sink/hooks.ts';
import type { Entry } from './books.ts';

/** One reservation and its effect. */
export interface Order {
  readonly name: string;
  call: HookCall;
  /** What the kit would know of it. */
  phase: 'new' | 'held' | 'posting' | 'posted' | 'releasing' | 'released';
  /** The provider refuses whatever is new for it. */
  isDeclined?: true;
  /** What came between its reserve and its post. */
  outlived?: 'a kill' | 'a wait';
  /** The `reference` of its effect. */
  effect?: string | undefined;
  /** The one that the kit would keep: of the first `post` or `lookUp` that was done. */
  reference?: string;
  /** The order whose effect it reverses. */
  parent?: Order;
}

/** `silence`: no reply comes for seconds. */
export type Fault = CallFault<'silence'>;

/** The fault that a call's request with this index meets. */
export type Plan = (index: number, isWrite: boolean) => Fault | undefined;

export interface Sent {
  readonly path: string;
  readonly fault: Fault | undefined;
  readonly isWrite: boolean;
  readonly changes: { readonly entry: Entry; readonly to: Entry['state']; readonly isOwn: boolean }[];
  /** A call for another order has sent the same path and key. */
  readonly isShared: boolean;
}

export interface Called {
  readonly hook: HookName;
  readonly order: Order;
  readonly plan: Plan | undefined;
  readonly sent: Sent[];
  /** Indexes of its events in the timeline. */
  readonly events: number[];
  readonly ended: Promise<unknown>;
  outcome?: Outcome;
}

/** Keeps of an answer what the kit would. */
export function noteAnswer({ hook, order, outcome, reference }: Called & Heard): void {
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
  /** What `list` shows of them. */
  readonly items?: readonly unknown[];
}
