/**
 * Runs the work on a child under its lock, and afterwards sets the child's one timer. The timer is due at the entry's next retry at the log or the
 * provider, or without one at the deadline of the promise. The retry of an unconfirmed release (`journal.owed`) may make it due earlier. All these
 * times are read from the journal, so a crash loses no timer and restarts none.
 *
 * `clock.source` is the real clock, and is undefined if the clock is virtual. `clock.dueTime` and `clock.endOfWait` return the planned time, unless a real
 * clock was set back. On a real clock, `arm` sets a timer of the clock. On a virtual clock nothing is armed, and `advanceTo` fires what is due.
 */

import { retryableError } from './answers.ts';
import type { CommonParts } from './common-parts.ts';
import type { Decisions } from './decisions.ts';
import type { EffectPoster } from './effects.ts';
import type { Child, ChildEntry, WorkIds } from './journal.ts';
import { KitPart } from './part.ts';
import type { Reservations } from './reservations.ts';
import type { Retries } from './retries.ts';
import type { ChildLocks } from './turns.ts';

interface Timer {
  readonly child: Child;
  readonly at: number;
}

/** Returns when the entry needs a retry, or its promise reaches its deadline. Returns Infinity if it waits for neither. */
function dueAt({ state, deadline, ttlMs, retryAt }: ChildEntry, clock: CommonParts['clock']): number {
  if (retryAt !== null) return clock.dueTime(retryAt);
  return state === 'PREPARED' ? clock.endOfWait(deadline, ttlMs) : Infinity;
}

interface TimedParts {
  readonly decisions: Decisions;
  readonly effects: EffectPoster;
  readonly reservations: Reservations;
  readonly retries: Retries;
  readonly turns: ChildLocks;
}

export class Timers extends KitPart<CommonParts & TimedParts> {
  /** For each child, the function that cancels its timer on a real clock. */
  private readonly armed = new Map<string, () => void>();
  private isStopped = false;

  /** Runs `work` under the child's lock and with its rows in memory, and sets the child's timer afterwards. */
  serve<T>(ids: WorkIds, work: () => Promise<T>): Promise<T> {
    const { turns, journal } = this.sink;
    return turns.inTurn(ids, () => journal.using(ids, work).finally(() => this.arm(ids)));
  }

  /** Serves a message. If the child is busy, messages with equal `textOf` share one turn. A shutdown refuses a turn that has not begun. */
  serveMessage<T>(ids: WorkIds, textOf: () => string, work: () => Promise<T>): Promise<T> {
    const { turns } = this.sink;
    if (!turns.isBusy(ids)) return this.serve(ids, work);
    return turns.share(ids, textOf(), (onBegin) =>
      this.serve(ids, () => {
        onBegin();
        if (this.isStopped) throw retryableError('CLOSED', 'the sink is shutting down', { isDefinite: false });
        return work();
      }),
    );
  }

  /** Serves work that no caller waits for. An error stops the sink, because the child may have lost its timer. */
  serveInBackground({ compositeId, childId }: Child, work: () => Promise<void>): Promise<void> {
    return this.serve({ compositeId, childId }, work).catch((error) => {
      this.sink.journal.rows.fail(error);
      void this.stop();
    });
  }

  /** Replaces the child's timer by the one that its records call for now. */
  arm(child: Child): void {
    const { journal, clock } = this.sink;
    if (clock.source === undefined) return;
    const [key, entry] = [journal.keyOf(child), journal.get(child)];
    const at = Math.min(
      entry ? dueAt(entry, clock) : Infinity,
      ...journal.unconfirmedReleasesOf(child).map(({ retryAt }) => clock.dueTime(retryAt)),
    );
    this.armed.get(key)?.();
    this.armed.delete(key);
    if (at === Infinity || this.isStopped) return;
    const fire = () => void this.fire(child);
    this.armed.set(key, clock.source.at(at, fire));
  }

  /** Stops all timers. Resolves once all work is over, with or without a child's lock. */
  async stop(): Promise<void> {
    this.isStopped = true;
    this.sink.reminders.stop();
    this.sink.retries.stop();
    for (const cancel of this.armed.values()) cancel();
    await this.sink.turns.idle();
    await this.sink.journal.rows.idle();
  }

  /**
   * Moves a virtual clock, and fires every timer up to `until` in order. The timers of one instant do not wait for each
   * other.
   */
  async advanceTo(until: number): Promise<void> {
    const { clock } = this.sink;
    for (let due = this.earliest(until); due[0] !== undefined && !this.isStopped; due = this.earliest(until)) {
      clock.set(due[0].at);
      await Promise.all(due.map(({ child }) => this.fire(child)));
    }
    clock.set(until);
  }

  /** Returns the timers that are due first, if that is no later than `until`. */
  earliest(until: number): readonly Timer[] {
    const { journal, clock } = this.sink;
    const due = [
      ...journal.all().map((child) => ({ child, at: dueAt(child, clock) })),
      ...[...journal.owed.values()].map((child) => ({ child, at: child.retryAt })),
    ].filter(({ at }) => at <= until);
    const first = Math.max(clock.now(), Math.min(...due.map(({ at }) => at)));
    return due.filter(({ at }) => at <= first).map(({ child }) => ({ child, at: first }));
  }

  /** Does what is due for the child: first its unconfirmed releases, then its post or its read of the log. */
  fire(child: Child): Promise<void> {
    const { journal, clock, reservations, effects, decisions } = this.sink;
    return this.serveInBackground(child, async () => {
      if (this.isStopped) return;
      await reservations.retryDue(child);
      const entry = journal.get(child);
      if (entry === undefined) return;
      const at = dueAt(entry, clock);
      // `at` is before the deadline only if more than the whole TTL seems left, so the clock was set back. The timer is trusted then.
      const wasClockSetBack = entry.state === 'PREPARED' && entry.retryAt === null && at < entry.deadline;
      if (at > clock.now() && !wasClockSetBack) return;
      await (entry.state === 'POSTING' ? effects.post(entry) : decisions.timerFires(entry));
    });
  }
}
