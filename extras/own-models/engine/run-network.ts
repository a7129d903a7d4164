/** The messages of a simulated run that have to wait. An entry is a message, which on a FIFO link stands for the oldest one. */
import type { Standings } from './conditions.ts';
import type { Tables } from './tables.ts';

type Waiting = readonly [entry: number, cause: number];

export class RunNetwork {
  /** One bit for each party that is cut off from the first. */
  apart = 0;
  private readonly tables: Tables;
  private readonly standings: Standings;
  private readonly resend: (...waiting: Waiting) => void;
  /** With FIFO order, the messages on each link and their causes. */
  private readonly links = new Map<number, number[]>();
  /** By link, or by message if there is no order: how many are in flight. Only `count` keeps it. */
  private readonly loads = new Map<number, number>();
  /** For a restart or the end of a partition. */
  private held: Waiting[] = [];
  /** For a state that takes them. */
  private deferred: Waiting[] = [];

  constructor(tables: Tables, standings: Standings, resend: RunNetwork['resend']) {
    this.tables = tables;
    this.standings = standings;
    this.resend = resend;
  }

  reset(): void {
    this.apart = 0;
    if (this.links.size > 0) this.links.clear();
    if (this.loads.size > 0) this.loads.clear();
    this.held.length = this.deferred.length = 0;
  }

  linkOf(message: number): number[] | undefined {
    if (this.tables.model.network.order !== 'fifo') return undefined;
    const link = this.laneOf(message);
    if (!this.links.has(link)) this.links.set(link, []);
    return this.links.get(link);
  }

  /** Counts a message in or out, and returns how many of those that share its capacity are then in flight. */
  count(message: number, change: 1 | -1): number {
    const lane = this.laneOf(message);
    const load = (this.loads.get(lane) ?? 0) + change;
    this.loads.set(lane, load);
    return load;
  }

  private laneOf(message: number): number {
    const { from, to } = this.tables.messages.at(message);
    return this.tables.model.network.order === 'fifo' ? from * this.standings.length + to : message;
  }

  /** The receiver is down, or a partition lies between it and the sender. */
  isBlocked(message: number): boolean {
    const { from, to } = this.tables.messages.at(message);
    return ((((this.apart >>> from) ^ (this.apart >>> to)) | (this.standings[to] as number)) & 1) === 1;
  }

  hold(entry: number, cause: number): void {
    this.held.push([entry, cause]);
  }

  release(): void {
    for (const waiting of this.held.splice(0)) this.resend(...waiting);
  }

  /** Keeps the entry if its receiver is down, or lets it wait. */
  defers(entry: number, cause: number): boolean {
    const { to, event } = this.tables.messages.at(this.linkOf(entry)?.[0] ?? entry);
    const standing = this.standings[to] as number;
    const waits = (standing & 1) === 1 || this.tables.defers(to, standing >> 1, event);
    if (waits) this.deferred.push([entry, cause]);
    return waits;
  }

  wake(): void {
    if (this.deferred.length === 0) return;
    for (const waiting of this.deferred.splice(0)) if (!this.defers(...waiting)) this.resend(...waiting);
  }
}
