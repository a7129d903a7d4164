/**
 * Interns the messages on their way to one party as one number, its inbox. A global state of the search holds that number beside the party's node.
 * Each change of an inbox is cached, so a send is one look-up by inbox and message, whatever the receiver's state.
 */
import { ABSENT, IntLists, IntMap } from '../../properties/int-tables.ts';
import type { ModelTables } from './tables.ts';

/** The number of every party's empty inbox. */
export const EMPTY = 0;

/** What a step does with a message in its party's inbox: nothing, receive it, lose it, or put a duplicate at the head of its link. */
export const [KEEPS_INBOX, RECEIVES, LOSES, QUEUES_COPY] = [0, 1, 2, 3];
/** These two kinds of look-up share the cache with the changes above, so all six numbers must differ. */
const [ADDS, IS_FULL] = [4, 5];

export interface InboxParts {
  /** The messages are sorted by number. With FIFO order they are sorted by sender only, which keeps the order on each link. */
  readonly messages: readonly number[];
  /** Messages that have already arrived, and whose duplicates may arrive at any moment. They are kept only if `hasEchoes` is set. */
  readonly echoes: readonly number[];
}

export interface Inbox extends InboxParts {
  /** The messages that may arrive next: each different one, or with FIFO order the oldest of each sender. */
  readonly deliverable: readonly number[];
}

export class Inboxes {
  /** All inboxes so far, by party and number. */
  readonly all: readonly Inbox[][];
  /** True if a received message is remembered as an echo: if the network redelivers, or repeats under `time` or `timely`. */
  readonly hasEchoes: boolean;
  /** The number of inboxes of all parties together. */
  size = 0;
  private readonly tables: ModelTables;
  /** True if equal messages count as one. That loses no behaviour where a message may be repeated and need not arrive. */
  private readonly isSet: boolean;
  private readonly isFifo: boolean;
  private readonly capacity: number;
  private readonly lists: readonly IntLists[];
  private readonly known = new IntMap();

  constructor(tables: ModelTables, isSet: boolean, capacity: number) {
    const { order, repeats, timely, redelivers = false } = tables.model.network;
    this.tables = tables;
    this.isSet = isSet;
    this.isFifo = order === 'fifo';
    this.capacity = capacity;
    /** Under `timely`, timers fire only when no message can arrive. A message that stayed in flight for its duplicate would hold back every timer. */
    this.hasEchoes = redelivers || (repeats && (timely || tables.model.time !== undefined));
    this.all = tables.parties.map(() => []);
    this.lists = tables.parties.map(() => new IntLists());
    for (const party of tables.parties.keys()) this.number(party, { messages: [], echoes: [] });
  }

  at(party: number, inbox: number): Inbox {
    return (this.all[party] as Inbox[])[inbox] as Inbox;
  }

  /** Returns the receiver's inbox once the message is on its way. */
  withMessage(inbox: number, message: number): number {
    return this.after(inbox, message, ADDS);
  }

  /** Returns the receiver's inbox after a change, such as `RECEIVES`, that concerns this message. */
  after(inbox: number, message: number, change: number): number {
    const known = this.known.get(inbox, message, change);
    if (known !== ABSENT) return known;
    const { to } = this.tables.messages.at(message);
    const changed = this.changed(this.at(to, inbox), message, change);
    return this.known.set(inbox, message, change, this.number(to, changed));
  }

  /** Says whether the message's queue is at the network's capacity. The sender must then wait, except that a lossy unordered network drops the message. */
  isFull(inbox: number, message: number): boolean {
    const known = this.known.get(inbox, message, IS_FULL);
    if (known !== ABSENT) return known === 1;
    const { messages } = this.at(this.tables.messages.at(message).to, inbox);
    const isFull = messages.filter((each) => this.shareQueue(each, message)).length >= this.capacity;
    return this.known.set(inbox, message, IS_FULL, Number(isFull)) === 1;
  }

  /** Returns the number of the inbox with these contents, and adds the inbox if it is new. */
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
    all.push({ messages, echoes, deliverable: this.isSet ? messages : messages.filter(isHead) });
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
