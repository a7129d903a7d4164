/**
 * Numbers the kinds of message that can wait at a leg or a child. A party's state keeps a list of these numbers. In a search a message stays in that
 * list for ever, since it may come late, again or never. To keep the states few, `withoutDeadMessages` drops a message that can no longer matter,
 * which loses no behaviour.
 *
 * `kindOf` returns a key that is equal for messages which count as the same. `isRevoked` says that the handle has been revoked.
 */
import type { ChartState } from '../../../model/machine/chart-states.ts';
import type { EventObject } from '../../../model/machine/setup.ts';
import type { CompositeMessage } from '../../../model/outputs.ts';

/** Returns a text for all that an event can still cause from this state on. Equal texts mean equal effects, and the empty text means none. */
export type FutureEffectsKey = (state: ChartState, event: EventObject) => string;

export class Inbox {
  /** One message of each kind that the sender's chart has. A message's number is its index here. */
  readonly messages: readonly CompositeMessage[];
  /** Returns the events as which a message may arrive, such as a prepare that is accepted or refused. The first is the usual one. */
  readonly arrivalEventsOf: (message: CompositeMessage, isRevoked: boolean) => readonly EventObject[];
  private readonly kinds: readonly string[];
  private readonly kindOf: (message: CompositeMessage) => string;
  private readonly known = new Map<FutureEffectsKey, Map<string, readonly number[]>>();

  constructor(sent: readonly CompositeMessage[], kindOf: Inbox['kindOf'], arrivalEventsOf: Inbox['arrivalEventsOf']) {
    const byKind = new Map(sent.map((message) => [kindOf(message), message]));
    this.kinds = [...byKind.keys()];
    this.messages = [...byKind.values()];
    this.kindOf = kindOf;
    this.arrivalEventsOf = arrivalEventsOf;
  }

  /** Returns -1 for a message that an action computes. The engine's own network carries such a message. */
  numberOf(message: CompositeMessage): number {
    return this.kinds.indexOf(this.kindOf(message));
  }

  /** All events as which any message may arrive. */
  get events(): readonly EventObject[] {
    return this.messages.flatMap((message) => this.allArrivalEvents(message));
  }

  /** Returns the waiting messages without those that cause nothing any more, or only what an earlier one causes. */
  withoutDeadMessages(waiting: readonly number[], state: ChartState, futures: FutureEffectsKey): readonly number[] {
    if (waiting.length === 0) return waiting;
    const known = this.known.get(futures) ?? new Map<string, readonly number[]>();
    const key = `${state.key}${waiting}`;
    const caused = new Set(['']);
    const isAlive = (number: number): boolean => {
      const { size } = caused;
      for (const event of this.allArrivalEvents(this.messages[number] as CompositeMessage)) {
        const future = futures(state, event);
        /** The monitors see the verdict on a prepare and the value of a decision, even if the chart ignores them, so those tell messages apart too. */
        const { verification, presented, value } = event as Readonly<Record<string, unknown>>;
        caused.add(future && `${future} ${[verification, presented, value]}`);
      }
      return caused.size > size;
    };
    const alive = known.get(key) ?? waiting.filter(isAlive);
    this.known.set(futures, known.set(key, alive));
    return alive;
  }

  private allArrivalEvents(message: CompositeMessage): readonly EventObject[] {
    return [...this.arrivalEventsOf(message, false), ...this.arrivalEventsOf(message, true)];
  }
}
