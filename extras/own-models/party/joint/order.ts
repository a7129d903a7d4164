/**
 * Merges the histories of all parties into one order in which their steps can have happened: first all parties start, and each message is sent before
 * it is received. This is a topological sort, which the constructor carries out. `causes` gives the send of each received message.
 */
import { type Causes, receivedMessageText, type Send } from './causes.ts';
import type { HistoryEntry, PartyHistory } from './histories.ts';

export class CausalOrder {
  /** The order. It lacks the steps that follow from a message whose send is not known. */
  readonly entries: HistoryEntry[] = [];
  /** The first reason why some steps are left out. */
  whyIncomplete: string | undefined;
  /** A message that was received although its only sends follow from its own arrival. */
  takenTooEarly: HistoryEntry | undefined;
  private readonly causes: Causes;
  /** How many steps of each party are in the order. */
  private readonly done = new Map<PartyHistory, number>();
  private readonly stuck = new Set<PartyHistory>();

  /** The steps of the party `first` come as early as their causes allow. Then all other parties take turns. */
  constructor(histories: readonly PartyHistory[], causes: Causes, first?: PartyHistory) {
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

  private nextOf(history: PartyHistory): HistoryEntry | undefined {
    return history.entries[this.done.get(history) ?? 0];
  }

  private causeOfNext(history: PartyHistory): Send | string | undefined {
    return this.causes.of.get(this.nextOf(history) as HistoryEntry);
  }

  private canGoOn(history: PartyHistory): boolean {
    return !this.stuck.has(history) && this.nextOf(history) !== undefined;
  }

  private append(history: PartyHistory): void {
    this.entries.push(this.nextOf(history) as HistoryEntry);
    this.done.set(history, (this.done.get(history) ?? 0) + 1);
  }

  /** Appends the next step of a party, after all steps that it needs. `waiting` is a stack, in which each party waits for the one above it. */
  private advance(party: PartyHistory): void {
    const waiting = [party];
    for (let last = waiting.at(-1); last !== undefined; last = waiting.at(-1)) {
      const cause = this.causeOfNext(last);
      if (typeof cause === 'string') {
        this.whyIncomplete ??= cause;
        break;
      }
      if (cause === undefined || (this.done.get(cause.sender) ?? 0) > cause.step) {
        this.append(waiting.pop() as PartyHistory);
        continue;
      }
      const isCycle = waiting.includes(cause.sender);
      if (isCycle) this.noteCycle(waiting.slice(waiting.indexOf(cause.sender)));
      if (isCycle || this.stuck.has(cause.sender)) break;
      waiting.push(cause.sender);
    }
    for (const history of waiting) this.stuck.add(history);
  }

  /** A cycle is a violation only if each of its sends is the first of its kind. Otherwise a duplicate of an earlier message would explain it. */
  private noteCycle(parties: readonly PartyHistory[]): void {
    const entry = this.nextOf(parties[0] as PartyHistory) as HistoryEntry;
    this.whyIncomplete ??= `${receivedMessageText(entry)} before that can have been sent`;
    if (parties.every((party) => (this.causeOfNext(party) as Send).isFirst)) this.takenTooEarly ??= entry;
  }
}
