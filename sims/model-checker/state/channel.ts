/**
 * The network between a child and its leg is a set of messages in each direction. A message that was sent stays in the
 * set, so it may arrive at any later moment, in any order, many times, or never. This file packs such a set into one
 * integer, with one bit for each distinct message.
 */
import { MachineRefused } from '../../../model/machine/table.ts';
import type { CompositeMessage } from '../../../model/outputs.ts';
import { indexOfBit } from './int-arrays.ts';

/** A set of messages. Only the `Channel` that has made it knows which messages the bits stand for. */
export type MessageSet = number;

export const NO_MESSAGES: MessageSet = 0;

export const withoutMessages = (set: MessageSet, removed: MessageSet): MessageSet => set & ~removed;

/** A set must stay a positive 32-bit integer. */
const MAX_MESSAGES = 31;

/** A channel numbers the messages of one direction, for all children, in the order in which they are first sent. */
export class Channel {
  private readonly messages: CompositeMessage[] = [];
  private readonly indexesByKey = new Map<string, number>();
  /** A transition sends the same object every time, so this cache saves computing its key. */
  private readonly bitsByObject = new WeakMap<CompositeMessage, number>();
  private readonly keyOf: (message: CompositeMessage) => string;

  /** Messages with the same key count as one message, for which the first of them stands. */
  constructor(keyOf: (message: CompositeMessage) => string) {
    this.keyOf = keyOf;
  }

  with(set: MessageSet, message: CompositeMessage): MessageSet {
    return set | this.bitOf(message);
  }

  without(set: MessageSet, message: CompositeMessage): MessageSet {
    return set & ~this.bitOf(message);
  }

  messagesOf(set: MessageSet): readonly CompositeMessage[] {
    const messages: CompositeMessage[] = [];
    for (let rest = set; rest !== 0; rest &= rest - 1) {
      const lowestBit = rest & -rest;
      messages.push(this.messages[indexOfBit(lowestBit)] as CompositeMessage);
    }
    return messages;
  }

  private bitOf(message: CompositeMessage): number {
    const known = this.bitsByObject.get(message);
    if (known !== undefined) return known;
    const bit = 1 << this.indexOf(message);
    this.bitsByObject.set(message, bit);
    return bit;
  }

  private indexOf(message: CompositeMessage): number {
    const key = this.keyOf(message);
    const known = this.indexesByKey.get(key);
    if (known !== undefined) return known;
    if (this.messages.length >= MAX_MESSAGES)
      throw new MachineRefused(`more than ${MAX_MESSAGES} kinds of messages on a link`);
    const index = this.messages.push(message) - 1;
    this.indexesByKey.set(key, index);
    return index;
  }
}
