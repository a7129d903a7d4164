/** A lock for each child, with a first-in, first-out queue. A *turn* is one piece of work that holds the lock. */
import { retryableError } from './answers.ts';
import type { Child, KitJournal } from './journal.ts';
import { KitPart } from './part.ts';

/**
 * Resolves after all promise callbacks that are ready. So the response of one turn leaves before the next turn acts.
 * Otherwise the response would report a state that is over.
 */
const afterResponse = (): Promise<void> => new Promise((resolve) => process.nextTick(resolve));

/** How many different messages may wait for the turn of one child. */
const MAX_WAITING = 64;

export class ChildLocks extends KitPart<{ readonly journal: KitJournal }> {
  /** For each child, the last turn of its queue. */
  private readonly lastTurns = new Map<string, Promise<unknown>>();
  /** For each child, the messages whose turn has not begun, by their text. */
  private readonly waiting = new Map<string, Map<string, Promise<unknown>>>();

  /** Runs `work` once all earlier work on the child is over. No lock reaches beyond one child (CEF-PRE-19). */
  inTurn<T>(child: Child, work: () => Promise<T>): Promise<T> {
    const key = this.sink.journal.keyOf(child);
    const turn = (this.lastTurns.get(key)?.then(afterResponse, afterResponse) ?? Promise.resolve()).then(work);
    // The last turn of a queue removes the queue when it ends.
    const leave = () => this.lastTurns.get(key) === turn && this.lastTurns.delete(key);
    this.lastTurns.set(key, turn);
    turn.then(leave, leave);
    return turn;
  }

  isBusy(child: Child): boolean {
    return this.lastTurns.has(this.sink.journal.keyOf(child));
  }

  /**
   * Lets equal messages share a turn that has not begun, since a sender may retry faster than a silent provider lets a
   * turn end. For the first message with this `text`, `enqueue` asks for a turn, which calls `onBegin` as it begins.
   */
  share<T>(child: Child, text: string, enqueue: (onBegin: () => void) => Promise<T>): Promise<T> {
    const key = this.sink.journal.keyOf(child);
    const queue = this.waiting.get(key) ?? new Map<string, Promise<unknown>>();
    if (queue.has(text)) return queue.get(text) as Promise<T>;
    if (queue.size >= MAX_WAITING)
      throw retryableError('NOT_NOW', 'too many messages wait for this child', { isDefinite: false });
    const turn = enqueue(() => {
      queue.delete(text);
      if (queue.size === 0) this.waiting.delete(key);
    });
    this.waiting.set(key, queue.set(text, turn));
    return turn;
  }

  /** Resolves once no turn runs or waits. */
  async idle(): Promise<void> {
    while (this.lastTurns.size > 0) await Promise.allSettled(this.lastTurns.values());
  }
}
