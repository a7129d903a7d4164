/**
 * What can go wrong with one request to a provider, or with one statement or write to a store. Cases plan such faults, and the relays inject them. For
 * example, `{ effect: 'now', reply: 'none' }` is a lost reply: the server does the work, and the connection breaks. `CallFault` adds `kills`, which
 * kills the hooks, and `delay`.
 */
import type { CallFault, ProviderFault } from '../../harness/search/faults.ts';

/**
 * What happens to one request or statement. `effect` says whether the server carries it out: `now`, `late` or `never`. `reply` says what
 * the hooks get: the `true` reply, `none` (a broken connection), a `cut` one, an HTTP status, `silence` for seconds, the `stale` reply
 * to an earlier poll, or one of three errors of a store.
 */
export interface HookFault extends CallFault<'silence' | 'stale' | 'conflict' | 'lock timeout' | 'I/O error'> {
  /** A fault that only some providers have, such as a capture that stays pending. The mock carries it out. */
  readonly providerFault?: ProviderFault;
  /** The request fails permanently, so a refusal is true. */
  readonly declines?: boolean;
  /** The relay to a store awaits this before it cuts the connection. The store has had the statement by then, if it gets it at all. */
  readonly beforeCut?: () => Promise<unknown>;
}

type FaultKind = 'kill' | 'lost request' | 'lost reply' | 'error';
export type InterruptionKind = 'concurrent call' | FaultKind;

/** Classifies a fault for reports. An error in place of the reply to a request that took effect is a lost reply too. */
export function kindOfFault({ kills, effect, reply }: HookFault): FaultKind {
  if (kills) return 'kill';
  if (effect === 'now') return 'lost reply';
  return effect === 'late' || reply === 'none' ? 'lost request' : 'error';
}

/** Returns the fault for a request of a call, if it gets one. `index` counts the requests of that call from 0. */
export type FaultPlan = (index: number, isWrite: boolean) => HookFault | undefined;
