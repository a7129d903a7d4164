/**
 * The messages on their way to one party, as one number. An inbox is a field of the global state beside the party's node, so a
 * send is a look-up by inbox and message, whatever the state of the receiver.
 */
import { ABSENT, IntLists, IntMap } from '../../../properties/int-tables.ts';
import type { Tables } from './tables.ts';

export const EMPTY = 0;

/** What a step does to the inbox of its own party. */
export const [KEEPS, RECEIVES, LOSES, QUEUES_COPY] = [0, 1, 2, 3];
/** The other look-ups by inbox and message. */
const [ADDS, IS_FULL] = [4, 5];

export interface InboxParts {
  /** Sorted; with FIFO order by sender only. */
  readonly messages: readonly number[];
  /** Under `time` or `timely`, or if the network redelivers: messages that have arrived, and may do so again at any moment. */
  readonly echoes: readonly number[];
}

export interface Inbox extends InboxParts {
  /** The messages that may arrive next: each different one, or with FIFO order the oldest of each sender. */
  readonly heads: readonly number[];
}

export class Inboxes {
  /** By party and number. */
  readonly all: readonly Inbox[][];
  /** A message that arrives is remembered as an echo, from which its copies come. */
  readonly hasEchoes: boolean;
  /** Of all parties together. */
  size = 0;
  private readonly tables: Tables;
  /** Equal messages count as one, which is exact where a message may be repeated and need not arrive. */
  private readonly isSet: boolean;
  private readonly isFifo: boolean;
  private readonly capacity: number;
  private readonly lists: readonly IntLists[];
  private readonly known = new IntMap();

  constructor(tables: Tables, isSet: boolean, capacity: number) {
    const { order, repeats, timely, redelivers = false } = tables.model.network;
    this.tables = tables;
    this.isSet = isSet;
    this.isFifo = order === 'fifo';
    this.capacity = capacity;
    /** A message that stayed in flight for its copy would keep every timely timer from firing in between. */
    this.hasEchoes = redelivers || (repeats && (timely || tables.model.time !== undefined));
    this.all = tables.parties.map(() => []);
    this.lists = tables.parties.map(() => new IntLists());
    for (const party of tables.parties.keys()) this.number(party, { messages: [], echoes: [] });
  }

  at(party: number, inbox: number): Inbox {
    return (this.all[party] as Inbox[])[inbox] as Inbox;
  }

  /** The inbox of the receiver once the message is on its way to it. */
  withMessage(inbox: number, message: number): number {
    return this.after(inbox, message, ADDS);
  }

  /** The inbox of the receiver after a change, such as `RECEIVES`, that concerns this message. */
  after(inbox: number, message: number, change: number): number {
    const known = this.known.get(inbox, message, change);
    if (known !== ABSENT) return known;
    const { to } = this.tables.messages.at(message);
    const changed = this.changed(this.at(to, inbox), message, change);
    return this.known.set(inbox, message, change, this.number(to, changed));
  }

  /** Whether a sender must wait. A lossy network without order drops the message instead. */
  isFull(inbox: number, message: number): boolean {
    const known = this.known.get(inbox, message, IS_FULL);
    if (known !== ABSENT) return known === 1;
    const { messages } = this.at(this.tables.messages.at(message).to, inbox);
    const isFull = messages.filter((each) => this.shareQueue(each, message)).length >= this.capacity;
    return this.known.set(inbox, message, IS_FULL, Number(isFull)) === 1;
  }

  number(party: number, parts: InboxParts): number {
    const bySender = (a: number, b: number): number => this.senderOf(a) - this.senderOf(b);
    const messages = parts.messages.toSorted(this.isFifo ? bySender : ascending);
    const echoes = parts.echoes.length < 2 ? parts.echoes : parts.echoes.toSorted(ascending);
    const number = (this.lists[party] as IntLists).addAll(messages).addAll(echoes).number();
    const all = this.all[party] as Inbox[];
    if (number < all.length) return number;
    const isHead = (message: number, place: number): boolean =>
      place === 0 || !this.shareQueue(messages[place - 1] as number, message);
    this.size++;
    all.push({ messages, echoes, heads: this.isSet ? messages : messages.filter(isHead) });
    return number;
  }

  private changed({ messages, echoes }: Inbox, message: number, change: number): InboxParts {
    if (change === ADDS)
      return { messages: this.isSet && messages.includes(message) ? messages : [...messages, message], echoes };
    if (change === QUEUES_COPY) return { messages: [message, ...messages], echoes };
    const others = messages.toSpliced(messages.indexOf(message), 1);
    if (change === LOSES || !this.hasEchoes) return { messages: others, echoes };
    /** Unless the network redelivers, a FIFO link repeats only the newest message that has arrived. */
    const isReplaced = (echo: number): boolean =>
      this.tables.model.network.redelivers === true ? echo === message : this.shareQueue(echo, message);
    return { messages: others, echoes: [...echoes.filter((echo) => !isReplaced(echo)), message] };
  }

  /** A FIFO link is one queue. Without order, only equal messages wait for each other. */
  private shareQueue(first: number, second: number): boolean {
    return this.isFifo ? this.senderOf(first) === this.senderOf(second) : first === second;
  }

  private senderOf(message: number): number {
    return this.tables.messages.at(message).from;
  }
}

const ascending = (a: number, b: number): number => a - b;
