/** The agenda holds the future events of a simulated run. They come out by their time, and within one moment in the order in which they were added. */
import { EventQueue } from '../run/clock/event-queue.ts';

/**
 * An event takes one *slot*, which is its index in the queue's arrays. Fault plans keep one world, with its agenda, for each combination of
 * settings. That makes hundreds of agendas, so none keeps more than so many slots after a run.
 */
const MOST_KEPT_SLOTS = 1_024;

/** The heap sorts integers, which is faster than sorting objects, so the events wait in a list beside it. */
export class Agenda<Event> {
  /** This is the time of the event that was taken last. */
  dueAt = 0;
  /** The *cause* of that event is the observation that has led to it, as an index into the trace, or -1 for none. */
  cause = 0;
  private readonly usualDelay: number;
  private heap: EventQueue;
  private events: Event[] = [];

  /** `usualDelay` is the most common time from one event to the next. It changes only the speed. */
  constructor(usualDelay: number) {
    this.usualDelay = usualDelay;
    this.heap = new EventQueue(usualDelay);
  }

  clear(): void {
    if (this.events.length > MOST_KEPT_SLOTS) this.heap = new EventQueue(this.usualDelay);
    else this.heap.clear();
    this.events = [];
  }

  add(dueAt: number, event: Event, cause: number): void {
    this.events[this.heap.reserve(dueAt, cause)] = event;
  }

  takeNext(): Event | undefined {
    const slot = this.heap.pop();
    if (slot < 0) return undefined;
    this.dueAt = this.heap.time;
    this.cause = this.heap.cause[slot] as number;
    return this.events[slot];
  }
}
