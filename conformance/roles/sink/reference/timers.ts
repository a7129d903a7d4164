/** When the sink acts. Timers are read from the journal, so a crash loses none and restarts none. */
import type { Decisions } from './decisions.ts';
import type { Effects } from './effects.ts';
import type { Child, Entry } from './journal.ts';
import { Part } from './part.ts';
import type { Ports } from './ports.ts';
import type { Reservations } from './reservations.ts';

interface Timer {
  readonly child: Child;
  readonly at: number;
}

const dueAt = ({ state, deadline, retryAt }: Entry): number => retryAt ?? (state === 'PREPARED' ? deadline : Infinity);

type Phases = { readonly decisions: Decisions; readonly effects: Effects; readonly reservations: Reservations };

export class Timers extends Part<Ports & Phases> {
  private readonly turns = new Map<string, Promise<unknown>>();

  /** One thing at a time for each child, and no lock beyond the child (CEF-PRE-19). */
  inTurn<T>(child: Child, work: () => Promise<T>): Promise<T> {
    const key = this.sink.journal.keyOf(child);
    const turn = (this.turns.get(key) ?? Promise.resolve()).then(work, work);
    this.turns.set(key, turn);
    return turn;
  }

  /** Fires every timer up to `until` in order. Those of one instant do not wait for each other. */
  async advanceTo(until: number): Promise<void> {
    const { clock } = this.sink;
    for (let due = this.earliest(until); due[0] !== undefined; due = this.earliest(until)) {
      clock.set(due[0].at);
      await Promise.all(due.map(({ child }) => this.fire(child)));
    }
    clock.set(until);
  }

  /** The timers that come first, if that is no later than `until`. */
  earliest(until: number): readonly Timer[] {
    const { journal, clock } = this.sink;
    const due = [
      ...journal.all().map((child) => ({ child, at: dueAt(child) })),
      ...[...journal.owed.values()].map((child) => ({ child, at: child.retryAt })),
    ].filter(({ at }) => at <= until);
    const first = Math.max(clock.now(), Math.min(...due.map(({ at }) => at)));
    return due.filter(({ at }) => at <= first).map(({ child }) => ({ child, at: first }));
  }

  fire(child: Child): Promise<void> {
    const { journal, clock, reservations, effects, decisions } = this.sink;
    return this.inTurn(child, async () => {
      await reservations.retryDue(child);
      const entry = journal.get(child);
      if (entry === undefined || dueAt(entry) > clock.now()) return;
      await (entry.state === 'POSTING' ? effects.post(entry) : decisions.timerFires(entry));
    });
  }
}
