/**
 * The kinds of messages in one direction as bits, in the order in which they were first sent. A link never forgets a
 * message.
 */

import { MachineRefused } from '../../../model/machine/table.ts';
import type { Message } from '../../../model/outputs.ts';

const MOST_KINDS = 31;

export class Channel {
  private readonly numbers = new Map<string, number>();
  /** By object, because a table returns the same message for a row every time. */
  private readonly bits = new WeakMap<Message, number>();
  private readonly messages: Message[] = [];
  private readonly kindOf: (message: Message) => string;

  constructor(kindOf: (message: Message) => string) {
    this.kindOf = kindOf;
  }

  bitOf(message: Message): number {
    const bit = this.bits.get(message) ?? this.bitOfKind(message);
    this.bits.set(message, bit);
    return bit;
  }

  private bitOfKind(message: Message): number {
    const key = this.kindOf(message);
    const known = this.numbers.get(key);
    if (known !== undefined) return 1 << known;
    if (this.messages.length >= MOST_KINDS)
      throw new MachineRefused(`more than ${MOST_KINDS} kinds of messages on a link`);
    const number = this.messages.push(message) - 1;
    this.numbers.set(key, number);
    return 1 << number;
  }

  /** How many kinds have been sent so far. */
  get size(): number {
    return this.messages.length;
  }

  messageOf(number: number): Message {
    const message = this.messages[number];
    if (message === undefined) throw new RangeError(`no message has the number ${number}`);
    return message;
  }

  numbersOf(bits: number): readonly number[] {
    const numbers: number[] = [];
    for (let rest = bits; rest !== 0; rest &= rest - 1) numbers.push(31 - Math.clz32(rest & -rest));
    return numbers;
  }

  /** The first of each kind that these bits stand for. */
  messagesOf(bits: number): readonly Message[] {
    return this.numbersOf(bits).map((number) => this.messageOf(number));
  }
}
