/**
 * The messages that wait at a leg or a child. In a search they stay for ever, since each may come late, again or never; one
 * that can no longer matter is forgotten, which is exact.
 */
import type { ChartState } from '../../../model/machine/chart-states.ts';
import type { EventObject } from '../../../model/machine/setup.ts';
import type { Message } from '../../../model/outputs.ts';

export type Futures = (state: ChartState, event: EventObject) => string;

export class Inbox {
  /** One of each kind that the sender's chart has. */
  readonly messages: readonly Message[];
  /** The events as which a message may arrive; the first is the usual one. */
  readonly hearings: (message: Message, isRevoked: boolean) => readonly EventObject[];
  private readonly kinds: readonly string[];
  private readonly kindOf: (message: Message) => string;
  private readonly known = new Map<Futures, Map<string, readonly number[]>>();

  constructor(sent: readonly Message[], kindOf: Inbox['kindOf'], hearings: Inbox['hearings']) {
    const byKind = new Map(sent.map((message) => [kindOf(message), message]));
    this.kinds = [...byKind.keys()];
    this.messages = [...byKind.values()];
    this.kindOf = kindOf;
    this.hearings = hearings;
  }

  /** -1 for a message that an action computes: the engine's network carries that. */
  numberOf(message: Message): number {
    return this.kinds.indexOf(this.kindOf(message));
  }

  /** Every event that a message can be. */
  get events(): readonly EventObject[] {
    return this.messages.flatMap((message) => this.allHearings(message));
  }

  /** Without the messages that cause nothing any more, or only what an earlier one causes. */
  alive(waiting: readonly number[], state: ChartState, futures: Futures): readonly number[] {
    if (waiting.length === 0) return waiting;
    const known = this.known.get(futures) ?? new Map<string, readonly number[]>();
    const key = `${state.key}${waiting}`;
    const caused = new Set(['']);
    const isAlive = (number: number): boolean => {
      const { size } = caused;
      for (const event of this.allHearings(this.messages[number] as Message)) {
        const future = futures(state, event);
        /** The monitors hear the verdict on a prepare and the value of a decision, also if the chart does not look at them. */
        const { verification, presented, value } = event as Readonly<Record<string, unknown>>;
        caused.add(future && `${future} ${[verification, presented, value]}`);
      }
      return caused.size > size;
    };
    const alive = known.get(key) ?? waiting.filter(isAlive);
    this.known.set(futures, known.set(key, alive));
    return alive;
  }

  private allHearings(message: Message): readonly EventObject[] {
    return [...this.hearings(message, false), ...this.hearings(message, true)];
  }
}
