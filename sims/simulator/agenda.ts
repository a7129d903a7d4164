/** The events that are still to come, by their time, and within one moment in the order in which they were added. */
import { EventQueue } from '../run/clock/event-queue.ts';

/** A model has hundreds of worlds, so none keeps the room that its longest run has needed. */
const MOST_KEPT_SLOTS = 1_024;

/** The heap sorts integers, which is faster than sorting objects, so the events wait in a list beside it. */
export class Agenda<Event> {
  /** The time and the cause of the event that was taken last. */
  dueAt = 0;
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
