/** When the sink acts. Timers are read from the journal, so a crash loses none and restarts none. */

import { notNow } from './answers.ts';
import type { Decisions } from './decisions.ts';
import type { Effects } from './effects.ts';
import type { Child, Entry, Subject } from './journal.ts';
import { Part } from './part.ts';
import type { Ports } from './ports.ts';
import type { Repeats } from './repeats.ts';
import type { Reservations } from './reservations.ts';

interface Timer {
  readonly child: Child;
  readonly at: number;
}

function dueAt({ state, deadline, ttlMs, retryAt }: Entry, clock: Ports['clock']): number {
  if (retryAt !== null) return clock.dueTime(retryAt);
  return state === 'PREPARED' ? clock.endOfWait(deadline, ttlMs) : Infinity;
}

/** The answer of one turn leaves before the next turn acts, or it would tell of a state that is over. */
const answered = (): Promise<void> => new Promise((resolve) => process.nextTick(resolve));

/** Different messages that may wait for the turn of one child. */
const MOST_WAITING = 64;

type Phases = { readonly decisions: Decisions; readonly effects: Effects; readonly reservations: Reservations };

export class Timers extends Part<Ports & Phases & { readonly repeats: Repeats }> {
  private readonly turns = new Map<string, Promise<unknown>>();
  /** By child: what cancels its timer on a clock that runs by itself. */
  private readonly armed = new Map<string, () => void>();
  /** By child, and then by their text: the messages whose turn has not begun. */
  private readonly waiting = new Map<string, Map<string, Promise<unknown>>>();
  private isStopped = false;

  /** One thing at a time for each child, and no lock beyond the child (CEF-PRE-19). */
  inTurn<T>(child: Child, work: () => Promise<T>): Promise<T> {
    const key = this.sink.journal.keyOf(child);
    const turn = (this.turns.get(key)?.then(answered, answered) ?? Promise.resolve()).then(work);
    const leave = () => this.turns.get(key) === turn && this.turns.delete(key);
    this.turns.set(key, turn);
    turn.then(leave, leave);
    return turn;
  }

  /** Runs `work` in the turn of its child and with its records, and sets the child's timer afterwards. */
  serve<T>(subject: Subject, work: () => Promise<T>): Promise<T> {
    return this.inTurn(subject, () => this.sink.journal.using(subject, work).finally(() => this.arm(subject)));
  }

  /**
   * The same for a message, which its sender repeats faster than a silent provider lets a turn end. So equal messages
   * share a turn that has not begun, and a stop drops such a turn.
   */
  serveMessage<T>(subject: Subject, textOf: () => string, work: () => Promise<T>): Promise<T> {
    const key = this.sink.journal.keyOf(subject);
    if (!this.turns.has(key)) return this.serve(subject, work);
    const [text, queue] = [textOf(), this.waiting.get(key) ?? new Map<string, Promise<unknown>>()];
    if (queue.has(text)) return queue.get(text) as Promise<T>;
    if (queue.size >= MOST_WAITING) throw notNow('NOT_NOW', 'too many messages wait for this child', false);
    const turn = this.serve(subject, () => {
      queue.delete(text);
      if (queue.size === 0) this.waiting.delete(key);
      if (this.isStopped) throw notNow('CLOSED', 'the sink is shutting down', false);
      return work();
    });
    this.waiting.set(key, queue.set(text, turn));
    return turn;
  }

  /** The same where no caller would learn of an error. It stops the sink, because the child may have lost its timer. */
  unattended({ compositeId, childId }: Child, work: () => Promise<void>): Promise<void> {
    return this.serve({ compositeId, childId }, work).catch((error) => {
      this.sink.journal.rows.fail(error);
      void this.stop();
    });
  }

  arm(child: Child): void {
    const { journal, clock } = this.sink;
    if (clock.source === undefined) return;
    const [key, entry] = [journal.keyOf(child), journal.get(child)];
    const at = Math.min(
      entry ? dueAt(entry, clock) : Infinity,
      ...journal.owedBy(child).map(({ retryAt }) => clock.dueTime(retryAt)),
    );
    this.armed.get(key)?.();
    this.armed.delete(key);
    if (at === Infinity || this.isStopped) return;
    const fire = () => void this.fire(child);
    this.armed.set(key, clock.source.at(at, fire));
  }

  /** No timer fires any more. Resolves once all work is over, in a turn or outside of one. */
  async stop(): Promise<void> {
    this.isStopped = true;
    this.sink.reminders.stop();
    this.sink.repeats.stop();
    for (const cancel of this.armed.values()) cancel();
    while (this.turns.size > 0) await Promise.allSettled(this.turns.values());
    await this.sink.journal.rows.idle();
  }

  /** On the harness's clock: fires every timer up to `until` in order. Those of one instant do not wait for each other. */
  async advanceTo(until: number): Promise<void> {
    const { clock } = this.sink;
    for (let due = this.earliest(until); due[0] !== undefined && !this.isStopped; due = this.earliest(until)) {
      clock.set(due[0].at);
      await Promise.all(due.map(({ child }) => this.fire(child)));
    }
    clock.set(until);
  }

  /** The timers that come first, if that is no later than `until`. */
  earliest(until: number): readonly Timer[] {
    const { journal, clock } = this.sink;
    const due = [
      ...journal.all().map((child) => ({ child, at: dueAt(child, clock) })),
      ...[...journal.owed.values()].map((child) => ({ child, at: child.retryAt })),
    ].filter(({ at }) => at <= until);
    const first = Math.max(clock.now(), Math.min(...due.map(({ at }) => at)));
    return due.filter(({ at }) => at <= first).map(({ child }) => ({ child, at: first }));
  }

  fire(child: Child): Promise<void> {
    const { journal, clock, reservations, effects, decisions } = this.sink;
    return this.unattended(child, async () => {
      if (this.isStopped) return;
      await reservations.retryDue(child);
      const entry = journal.get(child);
      if (entry === undefined) return;
      const at = dueAt(entry, clock);
      /** Its deadline lies further ahead than it was to wait, so the timer is believed and not the clock. */
      const hasWaited = entry.state === 'PREPARED' && entry.retryAt === null && at < entry.deadline;
      if (at > clock.now() && !hasWaited) return;
      await (entry.state === 'POSTING' ? effects.post(entry) : decisions.timerFires(entry));
    });
  }
}
