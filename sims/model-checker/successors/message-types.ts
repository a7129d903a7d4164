/**
 * A message stays in the network, so a state does not show whether a party keeps sending it. The check of fairness must
 * know that. Each step therefore notes the types of the messages that it sends and delivers, and this file packs such a
 * set of types into one integer.
 */
import type { CompositeMessage } from '../../../model/outputs.ts';

/** A set of message types, with one bit for each. The union of two sets is `a | b`. */
export type MessageTypeSet = number;

export const NO_MESSAGE_TYPES: MessageTypeSet = 0;

export const includesTypes = (set: MessageTypeSet, subset: MessageTypeSet): boolean => (subset & ~set) === 0;

/** Further types share a bit with earlier ones. That can only make more cycles count as fair, so it hides no violation. */
const MAX_BITS = 30;

export class MessageTypes {
  private readonly types: string[] = [];

  /** Returns the set that has only the type of this message. */
  setOf({ type }: CompositeMessage): MessageTypeSet {
    if (!this.types.includes(type)) this.types.push(type);
    return 1 << (this.types.indexOf(type) % MAX_BITS);
  }
}
