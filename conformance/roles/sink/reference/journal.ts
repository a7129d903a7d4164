/** What the sink must remember over a crash. Each `save` is one atomic write. */
import type { ChildState } from '../../../../model/names.ts';
import type { TargetHost } from '../../../process/targets/in-process.ts';
import { Part } from './part.ts';

export interface Child {
  readonly compositeId: string;
  readonly childId: string;
}

export interface Reservation extends Child {
  readonly reservationId: string;
  readonly handleId: string;
}

export interface Entry extends Reservation {
  readonly compositeDigest: string;
  /** The act as it was verified; what is staged later changes nothing. */
  readonly act: object;
  readonly actDigest: string;
  /** `RESERVING`: not promised yet. */
  readonly state: ChildState | 'RESERVING';
  readonly ttlMs: number;
  /** When the reservation timer fires; it is set with the promise. */
  readonly deadline: number;
  /** When the log or the provider is asked again. */
  readonly retryAt: number | null;
  readonly alerted: boolean;
  readonly attempts: number;
  readonly effectId: string | null;
}

/** A release that the provider has not confirmed yet. It is owed whatever becomes of its child. */
export interface OwedRelease extends Reservation {
  readonly retryAt: number;
  readonly attempts: number;
}

type Pairs<T> = readonly (readonly [string, T])[];

export interface Snapshot {
  readonly staged: Pairs<object>;
  readonly entries: Pairs<Entry>;
  readonly owed: Pairs<OwedRelease>;
  readonly registers: Pairs<string>;
  readonly consumed: readonly string[];
  readonly revoked: readonly string[];
  readonly generation: number;
  readonly reservations: number;
}

/** Promised, and the decision is not known yet. */
export const isOpen = ({ state }: Entry): boolean => state === 'PREPARED' || state === 'HOLD';
export const isPosting = ({ state }: Entry): boolean => state === 'POSTING';
export const isReserved = (entry: Entry): boolean => isOpen(entry) || isPosting(entry);

/** No id contains a line break, so no two children share a key. */
export const childKey = ({ compositeId, childId }: Child): string => `${compositeId}\n${childId}`;

export class Journal extends Part<{ readonly host: TargetHost }> {
  /** By child: the pending act. */
  staged = new Map<string, object>();
  entries = new Map<string, Entry>();
  /** By reservation. */
  owed = new Map<string, OwedRelease>();
  /** By composite and digest: the register that answered first. */
  registers = new Map<string, string>();
  /** Ids of the handles that can never prepare again. */
  consumed = new Set<string>();
  revoked = new Set<string>();
  generation = 1;
  /** How many reservations were made, so that no two get one name. */
  reservations = 0;

  keyOf(child: Child): string {
    return childKey(child);
  }

  get(child: Child): Entry | undefined {
    return this.entries.get(this.keyOf(child));
  }

  all(): readonly Entry[] {
    return [...this.entries.values()];
  }

  /** Reaches the disk with the next `save`, together with everything else that changes until then. */
  change(entry: Entry): Entry {
    this.entries.set(this.keyOf(entry), entry);
    return entry;
  }

  put(entry: Entry): Entry {
    this.change(entry);
    this.save();
    return entry;
  }

  remove(child: Child): void {
    this.entries.delete(this.keyOf(child));
    this.save();
  }

  consume(handleId: string): void {
    this.consumed.add(handleId);
    this.save();
  }

  owe(release: OwedRelease): OwedRelease {
    this.owed.set(release.reservationId, release);
    this.save();
    return release;
  }

  settle({ reservationId }: Reservation): void {
    this.owed.delete(reservationId);
    this.save();
  }

  snapshot(): Snapshot {
    return {
      staged: [...this.staged],
      entries: [...this.entries],
      owed: [...this.owed],
      registers: [...this.registers],
      consumed: [...this.consumed],
      revoked: [...this.revoked],
      generation: this.generation,
      reservations: this.reservations,
    };
  }

  save(): void {
    this.sink.host.disk.set('journal', this.snapshot());
  }

  load(): void {
    const stored = this.sink.host.disk.get('journal') as Snapshot | undefined;
    if (stored === undefined) return;
    this.staged = new Map(stored.staged);
    this.entries = new Map(stored.entries);
    this.owed = new Map(stored.owed);
    this.registers = new Map(stored.registers);
    this.consumed = new Set(stored.consumed);
    this.revoked = new Set(stored.revoked);
    this.generation = stored.generation;
    this.reservations = stored.reservations;
  }
}
