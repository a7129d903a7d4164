/** Hooks that fail in every way, but do not lie. A repeated post pays again, so only the kit prevents a double. */
import { isDeepStrictEqual } from 'node:util';
import type { HookCall, Outcome, SinkHooks } from '../../../sink/index.ts';
import type { Mishap } from './stories.ts';
import type { Trip } from './trip.ts';

export const never = (): Promise<never> => new Promise(() => {});

export class Bank {
  mishaps: readonly Mishap[] = [];
  readonly holds = new Map<string, Trip>();
  private readonly ended = new Set<string>();
  private readonly declined = new Set<string>();
  /** By key. */
  private readonly effects = new Map<string, Trip>();
  private calls = 0;

  async answer(hook: keyof SinkHooks, call: HookCall, trip: Trip): Promise<unknown> {
    const mishap = this.mishaps[this.calls++ % this.mishaps.length];
    if (mishap === 'not now') return mishap;
    if (mishap === 'throws') throw new Error('no connection');
    const outcome = this[hook === 'reverse' ? 'post' : hook](call, trip, mishap === 'refused');
    if (mishap === 'slow') await new Promise((resolve) => setTimeout(resolve, 400));
    if (mishap === 'silent') return never();
    return mishap === 'nonsense' ? { ok: true } : mishap === 'reply lost' ? 'unknown' : outcome;
  }

  private reserve({ reservationId }: HookCall, trip: Trip, declines: boolean): Outcome {
    if (this.ended.has(reservationId) || (declines && !this.holds.has(reservationId))) return 'refused';
    this.holds.set(reservationId, trip);
    return 'done';
  }

  private post({ idempotencyKey: key, reservationId, act, parent }: HookCall, trip: Trip, declines: boolean): Outcome {
    if ((this.effects.get(key) ?? trip) !== trip) return 'done';
    if (!this.effects.has(key) && (declines || this.declined.has(key) || this.ended.has(reservationId))) {
      this.declined.add(key);
      if (parent === undefined) trip.say({ type: 'cannot.post' });
      return 'refused';
    }
    this.effects.set(key, trip);
    if (this.holds.delete(reservationId)) this.ended.add(reservationId);
    if (parent === undefined) trip.say({ type: 'posted', changed: !isDeepStrictEqual(act, trip.message.act) });
    else
      trip.say({ type: 'compensation.posted', attempt: 1, through: trip.seen.has('posted') ? 'fresh' : 'unverified' });
    return 'done';
  }

  private release({ reservationId }: HookCall, trip: Trip): Outcome {
    this.ended.add(reservationId);
    if (!this.holds.delete(reservationId)) return 'absent';
    if (reservationId === trip.hold) trip.say({ type: 'dropped' });
    return 'done';
  }

  private lookup({ idempotencyKey }: HookCall): Outcome {
    return this.effects.has(idempotencyKey) ? 'done' : 'absent';
  }
}
