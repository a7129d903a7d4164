/**
 * A reaction sees only the global state and one child. Whatever it does to other children is noted as a follow-up. The
 * code that has the full state vector then applies the follow-ups to each child in turn, within the same step.
 */
import { messageText } from '../../../model/composite/received-events.ts';
import type { CompositeMessage } from '../../../model/outputs.ts';
import { type IntLists, Memo } from '../../../properties/int-tables.ts';
import type { ObservationId } from '../observer.ts';
import { FIRST_CHILD_FIELD, type StateVector } from '../state/state-vector.ts';

/** Equal follow-ups are the same object, and `id` is their key in caches. */
export type FollowUp = Readonly<
  /** A head gives an order to its legs, which get it as `event`. */
  | { id: number; kind: 'order'; head: number; event: number }
  /** The reaction has made this observation after an order, so the monitors must see it after those of the legs. */
  | { id: number; kind: 'observation'; observation: ObservationId; composite: number }
  /** A faulty sink has got a decision for `composite` as `event`, and gives it to its child of the other composite too. */
  | { id: number; kind: 'misapplied decision'; event: number; sink: number; composite: number }
  /** The head or a child has sent this message to the children. */
  | { id: number; kind: 'message'; message: CompositeMessage }
>;

/** This class creates each distinct follow-up once. A `Memo` caches a value under three integers, so a key of two has 0 as its third. */
export class FollowUps {
  private readonly orders = new Memo<FollowUp>();
  private readonly observations = new Memo<FollowUp>();
  private readonly decisions = new Memo<FollowUp>();
  private readonly messages = new Map<string, FollowUp>();
  private count = 0;

  order(head: number, event: number): FollowUp {
    return this.orders.of(head, event, 0, () => ({ id: this.count++, kind: 'order', head, event }));
  }

  observation(observation: ObservationId, composite: number): FollowUp {
    const create = (): FollowUp => ({ id: this.count++, kind: 'observation', observation, composite });
    return this.observations.of(observation, composite, 0, create);
  }

  message(message: CompositeMessage): FollowUp {
    return this.messages.getOrInsertComputed(messageText(message), () => ({
      id: this.count++,
      kind: 'message',
      message,
    }));
  }

  misappliedDecision(event: number, sink: number, composite: number): FollowUp {
    const create = (): FollowUp => ({ id: this.count++, kind: 'misapplied decision', event, sink, composite });
    return this.decisions.of(event, sink, composite, create);
  }
}

/**
 * A follow-up is offered to the children from `FIRST_CHILD_FIELD` up to, but not including, this field. An observation is
 * about no child and must be applied exactly once, so it is offered only to the first child.
 */
export const fieldAfterLastRecipient = ({ kind }: FollowUp, state: StateVector): number =>
  kind === 'observation' ? FIRST_CHILD_FIELD + 1 : state.length;

/** The key by which a list of follow-ups is interned. */
export function keyOfFollowUps(followUps: readonly FollowUp[], ints: IntLists): IntLists {
  for (const { id } of followUps) ints.add(id);
  return ints;
}
