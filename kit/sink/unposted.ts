/** Tells an operator of a post that stays open. Its timers do not wait for the turn of a child, whose hook may hang. */
import { raise } from './alerts.ts';
import { type Child, type Entry, isPosting } from './journal.ts';
import { Part } from './part.ts';
import type { Ports } from './ports.ts';

const LONGEST_PATIENCE_MS = 60_000;

export class Unposted extends Part<Ports> {
  /** By child: what cancels its timer. It stays after the alert, so there is one in a life. */
  private readonly watched = new Map<string, () => void>();
  private isStopped = false;

  /** A hold outlasts its promise by the grace, of which three quarters are left to the operator. */
  watch(entry: Entry): void {
    const { journal, clock, outside } = this.sink;
    if (this.watched.has(journal.keyOf(entry))) return;
    const graceMs = entry.holdMs - entry.ttlMs || outside.graceMs;
    const since = Math.min(clock.now(), entry.postingSince ?? Infinity, entry.deadline || Infinity);
    const patience = Math.min(graceMs / 4, LONGEST_PATIENCE_MS);
    /** A post that begins late gets a moment for its first attempt. */
    const earliest = entry.attempts > 1 ? 0 : clock.now() + Math.min(clock.retryMs, patience);
    this.tellAt(Math.max(since + patience, earliest), entry);
  }

  forget(child: Child): void {
    const key = this.sink.journal.keyOf(child);
    this.watched.get(key)?.();
    this.watched.delete(key);
  }

  stop(): void {
    this.isStopped = true;
    for (const cancel of this.watched.values()) cancel();
  }

  private tellAt(time: number, child: Child): void {
    const { journal, clock, outside } = this.sink;
    const entry = journal.get(child);
    if (this.isStopped || clock.source === undefined || entry === undefined || !isPosting(entry)) return;
    const message = `the provider has not confirmed the post of the child ${child.childId}`;
    const tell = async () => {
      const isTold = await raise(outside, { compositeId: child.compositeId, reasonCode: 'UNPOSTED', message });
      if (!isTold) this.tellAt(clock.nextRetry(), child);
    };
    this.watched.set(journal.keyOf(child), clock.source.at(time, tell));
  }
}
