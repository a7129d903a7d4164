/**
 * Keeps the messages of a simulated run that cannot be delivered yet, and the order of FIFO links. `simulator.ts` queues one *entry* for each
 * message, which is the message's number. On a FIFO link an entry only names the link: when it comes up, the link's oldest message is delivered. A
 * `cause` is the index of the trace line that sent a message.
 */
import type { PartyStates } from './conditions.ts';
import type { ModelTables } from './tables.ts';

type Waiting = readonly [entry: number, cause: number];

export class RunNetwork {
  /** The current partition, with one bit for each party that is cut off from the first. */
  cutOffParties = 0;
  private readonly tables: ModelTables;
  private readonly partyStates: PartyStates;
  private readonly resend: (...waiting: Waiting) => void;
  /** With FIFO order, the contents of each link as a flat list: message, cause, message, cause, and so on. */
  private readonly links = new Map<number, number[]>();
  /** The number of messages in flight, by link, or by message if there is no order. Only `count` updates it. */
  private readonly loads = new Map<number, number>();
  /** The entries that wait for a restart, or for the end of a partition. */
  private held: Waiting[] = [];
  /** The entries that wait for their receiver to reach a state that takes them. */
  private deferred: Waiting[] = [];

  /** `partyStates` is the simulator's live array, whose lowest bit says that a party is down. `resend` queues an entry again. */
  constructor(tables: ModelTables, partyStates: PartyStates, resend: RunNetwork['resend']) {
    this.tables = tables;
    this.partyStates = partyStates;
    this.resend = resend;
  }

  reset(): void {
    this.cutOffParties = 0;
    if (this.links.size > 0) this.links.clear();
    if (this.loads.size > 0) this.loads.clear();
    this.held.length = this.deferred.length = 0;
  }

  linkOf(message: number): number[] | undefined {
    if (this.tables.model.network.order !== 'fifo') return undefined;
    const link = this.queueKeyOf(message);
    if (!this.links.has(link)) this.links.set(link, []);
    return this.links.get(link);
  }

  /** Counts a message in or out, and returns how many messages that share its capacity are then in flight. */
  count(message: number, change: 1 | -1): number {
    const key = this.queueKeyOf(message);
    const load = (this.loads.get(key) ?? 0) + change;
    this.loads.set(key, load);
    return load;
  }

  private queueKeyOf(message: number): number {
    const { from, to } = this.tables.messages.at(message);
    return this.tables.model.network.order === 'fifo' ? from * this.partyStates.length + to : message;
  }

  /** Says whether the receiver is down, or a partition lies between receiver and sender. */
  isBlocked(message: number): boolean {
    const { from, to } = this.tables.messages.at(message);
    return (
      ((((this.cutOffParties >>> from) ^ (this.cutOffParties >>> to)) | (this.partyStates[to] as number)) & 1) === 1
    );
  }

  hold(entry: number, cause: number): void {
    this.held.push([entry, cause]);
  }

  release(): void {
    for (const waiting of this.held.splice(0)) this.resend(...waiting);
  }

  /** Keeps the entry and returns true if the receiver is down, or lets the message wait. */
  defers(entry: number, cause: number): boolean {
    const { to, event } = this.tables.messages.at(this.linkOf(entry)?.[0] ?? entry);
    const partyState = this.partyStates[to] as number;
    const waits = (partyState & 1) === 1 || this.tables.defers(to, partyState >> 1, event);
    if (waits) this.deferred.push([entry, cause]);
    return waits;
  }

  /** Queues the deferred entries again that their receivers can take by now. */
  requeueDeferred(): void {
    if (this.deferred.length === 0) return;
    for (const waiting of this.deferred.splice(0)) if (!this.defers(...waiting)) this.resend(...waiting);
  }
}
