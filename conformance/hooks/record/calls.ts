/** Small functions on the record of one call of a hook (`CallRecord` in `facts.ts`), which the duties, the reports and the cases share. */

import { type HookName, type Hooks, hookFor, type Outcome } from '../../kit/sink/hooks.ts';
import type { CallRecord } from './facts.ts';

/** True for "done", "refused" and "absent", after which the kit does not retry. */
export const isDefinite = (outcome: Outcome): boolean => outcome !== 'unknown' && outcome !== 'not now';

/** The phase of an order after this hook has returned "done". */
export const PHASE_AFTER = { reserve: 'held', post: 'posted', release: 'released', lookUp: 'posted' } as const;

/** A *probe* is a post of a released key, by which the suite sees whether a hold is left. The kit never makes that call. */
export const isPostOfReleasedKey = ({ hook, phaseBefore }: CallRecord): boolean =>
  hook === 'post' && phaseBefore === 'released';

/** True if the relay has kept the operation of this call pending, by repeating the reply to an earlier poll. */
export const hasMetStaleReply = ({ sent }: CallRecord): boolean => sent.some(({ fault }) => fault?.reply === 'stale');

/** Returns the hook by which the kit makes this call. To the kit, a reverse is a post of an order with a parent, which is the payment that it refunds. */
export const kitHookOf = (hook: keyof Hooks): HookName => (hook === 'reverse' ? 'post' : hook);

/** Returns the name of the hook as reports and docs/hooks.md spell it, such as `lookup` or `reverse`. */
export const hookNameOfCall = ({ hook, order }: CallRecord): string => hookFor(hook, order.call).toLowerCase();
