/** An order in which the steps of all parties can have happened: all start, and each message is sent before it is taken. */
import { type Causes, receiptText, type Send } from './causes.ts';
import type { Entry, History } from './histories.ts';

export class CausalOrder {
  /** Without the steps that follow from a message whose send is not known. */
  readonly entries: Entry[] = [];
  /** Why some steps are left out: the first reason. */
  lacks: string | undefined;
  /** A message whose only sends follow from its own arrival. */
  takenTooEarly: Entry | undefined;
  private readonly causes: Causes;
  /** How many steps of each party are in the order. */
  private readonly done = new Map<History, number>();
  private readonly stuck = new Set<History>();

  /** The steps of `first` come as early as their causes allow. The others, or all, take turns. */
  constructor(histories: readonly History[], causes: Causes, first?: History) {
    this.causes = causes;
    for (const history of histories) this.append(history);
    while (first !== undefined && this.canGoOn(first)) this.advance(first);
    const busy = new Set(histories);
    while (busy.size > 0)
      for (const history of busy) {
        if (this.canGoOn(history)) this.advance(history);
        else busy.delete(history);
      }
  }

  private nextOf(history: History): Entry | undefined {
    return history.entries[this.done.get(history) ?? 0];
  }

  private causeOfNext(history: History): Send | string | undefined {
    return this.causes.of.get(this.nextOf(history) as Entry);
  }

  private canGoOn(history: History): boolean {
    return !this.stuck.has(history) && this.nextOf(history) !== undefined;
  }

  private append(history: History): void {
    this.entries.push(this.nextOf(history) as Entry);
    this.done.set(history, (this.done.get(history) ?? 0) + 1);
  }

  /** Appends the next step of a party, after all that it needs. Each party in `waiting` waits for the one behind it. */
  private advance(party: History): void {
    const waiting = [party];
    for (let last = waiting.at(-1); last !== undefined; last = waiting.at(-1)) {
      const cause = this.causeOfNext(last);
      if (typeof cause === 'string') {
        this.lacks ??= cause;
        break;
      }
      if (cause === undefined || (this.done.get(cause.sender) ?? 0) > cause.step) {
        this.append(waiting.pop() as History);
        continue;
      }
      const isCycle = waiting.includes(cause.sender);
      if (isCycle) this.noteCycle(waiting.slice(waiting.indexOf(cause.sender)));
      if (isCycle || this.stuck.has(cause.sender)) break;
      waiting.push(cause.sender);
    }
    for (const history of waiting) this.stuck.add(history);
  }

  /** If an equal message was sent earlier, a copy of that one would explain the cycle. */
  private noteCycle(parties: readonly History[]): void {
    const entry = this.nextOf(parties[0] as History) as Entry;
    this.lacks ??= `${receiptText(entry)} before that can have been sent`;
    if (parties.every((party) => (this.causeOfNext(party) as Send).isFirst)) this.takenTooEarly ??= entry;
  }
}
