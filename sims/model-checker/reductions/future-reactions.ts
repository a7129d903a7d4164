/**
 * This file looks ahead in the table of one machine, for the removal of dead messages. It answers one question: what can an event still cause,
 * in the current state or in any state that the machine may reach later?
 *
 * States and events are given by their numbers in the table.
 */
import type { EventObject } from '../../../model/machine/setup.ts';
import type { MachineTable } from '../../../model/machine/table.ts';

/** Describes all future reactions to an event. Two events with the same signature are interchangeable from now on. */
export type Signature = string;

/** The machine ignores the event now, and will always ignore it. */
export const NO_REACTION: Signature = '';

export class FutureReactions {
  private readonly table: MachineTable;
  private readonly possibleEvents: readonly number[];
  private readonly observedOnDelivery: (event: number) => string;
  private readonly reachableByState = new Map<number, readonly number[]>();
  private readonly signatures = new Map<number, Signature>();
  private readonly notedAsDropped = new Set<number>();

  /**
   * `mayHappen` must be true for every event that the machine could ever get. If it is true for more, fewer messages count
   * as dead, which is safe. `observedOnDelivery` describes what the monitors see of a delivery besides the machine's outputs.
   */
  constructor(
    table: MachineTable,
    mayHappen: (event: EventObject) => boolean,
    observedOnDelivery: (event: number) => string = () => '',
  ) {
    this.table = table;
    this.possibleEvents = table.events.flatMap((eventObject, event) => (mayHappen(eventObject) ? [event] : []));
    this.observedOnDelivery = observedOnDelivery;
  }

  /** The signature lists the target and the outputs of the event's transition in each reachable state. */
  signatureOf(state: number, event: number): Signature {
    const { table } = this;
    return this.signatures.getOrInsertComputed(this.keyOf(state, event), () => {
      const reactions = this.reachableFrom(state).map((source) => {
        const row = table.row(source, event);
        if (table.ignored[row] === 1) return NO_REACTION;
        return `${source}>${table.next[row]} ${JSON.stringify(table.outputs[row])}`;
      });
      const isAlwaysIgnored = reactions.every((reaction) => reaction === NO_REACTION);
      return isAlwaysIgnored ? NO_REACTION : `${reactions.join()} ${this.observedOnDelivery(event)}`;
    });
  }

  /**
   * Tells the table that a message with these events was removed. Without the reduction, the events would have come up in
   * every later state, so a report must not claim that the search never tried them there.
   */
  noteDropped(state: number, events: readonly number[]): void {
    for (const event of events) {
      const key = this.keyOf(state, event);
      if (this.notedAsDropped.has(key)) continue;
      this.notedAsDropped.add(key);
      for (const reachable of this.reachableFrom(state)) this.table.noteDropped(reachable, event);
    }
  }

  private reachableFrom(state: number): readonly number[] {
    const { table } = this;
    return this.reachableByState.getOrInsertComputed(state, () => {
      const reachable = new Set([state]);
      for (const source of reachable) {
        for (const event of this.possibleEvents) reachable.add(table.next[table.row(source, event)] as number);
      }
      return [...reachable];
    });
  }

  private keyOf(state: number, event: number): number {
    return state * this.table.events.length + event;
  }
}
