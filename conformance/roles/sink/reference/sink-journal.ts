/** What a built-in sink must not forget, one entry per child, and how it is kept over a crash. */
import type { ChildState } from '../../../../model/names.ts';
import type { Habits } from '../mutants/habits.ts';

export interface Entry {
  readonly compositeId: string;
  readonly compositeDigest: string;
  readonly childId: string;
  readonly handleId: string;
  /** The act as it was verified; what is staged later changes nothing. */
  readonly act: object;
  readonly actDigest: string;
  readonly reservationId: string;
  /** `RESERVING`: not promised yet. */
  readonly state: ChildState | 'RESERVING';
  /** Virtual ms at which the reservation timer fires. */
  readonly deadline: number;
  readonly ttlMs: number;
  /** When the log, or the provider, is asked again; null: no need. */
  readonly retryAt: number | null;
  readonly heldSince: number | null;
  readonly alerted: boolean;
  readonly attempts: number;
  readonly effectId: string | null;
}

/** A reservation that must end, whatever becomes of its child meanwhile; the provider has not confirmed it yet. */
export interface OwedRelease {
  readonly reservationId: string;
  readonly handleId: string;
  readonly compositeId: string;
  readonly childId: string;
  readonly retryAt: number;
  readonly attempts: number;
}

type Pairs<T> = readonly (readonly [string, T])[];

interface Stored {
  readonly staged: Pairs<object>;
  readonly entries: Pairs<Entry>;
  readonly burned: Pairs<true>;
  readonly revoked: Pairs<true>;
  readonly generation: number;
  readonly owed: Pairs<OwedRelease>;
  readonly registers: Pairs<string>;
  readonly reservations: number;
}

/** What stands under names. Its pairs are written as often as anything is, and made anew only where it has changed. */
class Named<T> extends Map<string, T> {
  private made: Pairs<T> | undefined;

  override set(name: string, value: T): this {
    this.made = undefined;
    return super.set(name, value);
  }

  override delete(name: string): boolean {
    this.made = undefined;
    return super.delete(name);
  }

  pairs(): Pairs<T> {
    this.made ??= [...this];
    return this.made;
  }
}

const MOST_KEPT = 200;

export const keyOf = ({ compositeId, childId }: { readonly compositeId: string; readonly childId: string }): string =>
  `${compositeId}\n${childId}`;

export class Journal {
  readonly staged: Named<object>;
  readonly entries: Named<Entry>;
  readonly burned: Named<true>;
  readonly revoked: Named<true>;
  generation: number;
  /** By reservation. */
  readonly owed: Named<OwedRelease>;
  /** By composite and digest: the register that answered first. */
  readonly registers: Named<string>;
  /** Made so far: no two have one name. */
  reservations: number;
  /** There was a life before this one. */
  readonly isOld: boolean;
  private readonly disk: Map<string, unknown>;
  private readonly habits: Habits;

  constructor(disk: Map<string, unknown>, habits: Habits) {
    this.disk = disk;
    this.habits = habits;
    const stored = (disk.get('journal') ?? {}) as Partial<Stored>;
    this.isOld = disk.has('journal');
    this.staged = new Named(stored.staged);
    this.entries = new Named(stored.entries);
    this.burned = new Named(stored.burned);
    this.revoked = new Named(stored.revoked);
    this.generation = stored.generation ?? 1;
    this.owed = new Named(stored.owed);
    this.registers = new Named(stored.registers);
    this.reservations = stored.reservations ?? 0;
  }

  nameOf(about: { readonly compositeId: string; readonly childId: string }): string {
    const { keysByChildOnly, joinsNames, ignoresCase, normalisesIds } = this.habits;
    if (keysByChildOnly) return about.childId;
    if (joinsNames) return `${about.compositeId}-${about.childId}`;
    if (normalisesIds) return keyOf(about).normalize();
    return ignoresCase ? keyOf(about).toLowerCase() : keyOf(about);
  }

  /**
   * What others write meanwhile stays, but for a sink that writes back all that it had read before it began to wait.
   */
  async keeping<T>(
    about: { readonly compositeId: string; readonly childId: string },
    work: () => Promise<T>,
  ): Promise<T> {
    if (!this.habits.writesBackWhatItHadRead) return work();
    const name = this.nameOf(about);
    const before = new Map(this.entries);
    const done = await work();
    const own = this.entries.get(name);
    this.entries.clear();
    for (const [each, entry] of before) if (each !== name) this.entries.set(each, entry);
    if (own !== undefined) this.entries.set(name, own);
    this.save();
    return done;
  }

  put(entry: Entry): Entry {
    this.change(entry);
    this.save();
    return entry;
  }

  /** It is on disk with the next `save`, together with what else changes until then. */
  change(entry: Entry): Entry {
    this.entries.set(this.nameOf(entry), entry);
    this.forgetTheOldest();
    return entry;
  }

  isHolding(): boolean {
    return [...this.entries.values()].some(({ state }) => state === 'HOLD');
  }

  /** For a sink whose tables have a size. */
  private forgetTheOldest(): void {
    const { keepsTwoHundredPromises, keepsTwoHundredUsedHandles } = this.habits;
    if (!keepsTwoHundredPromises && !keepsTwoHundredUsedHandles) return;
    const isPromise = ({ state }: Entry) => state === 'PREPARED' || state === 'HOLD' || state === 'RESERVING';
    const kept = [...this.entries].filter(([, entry]) => isPromise(entry) === keepsTwoHundredPromises);
    for (const [name] of kept.slice(0, -MOST_KEPT)) this.entries.delete(name);
    if (keepsTwoHundredUsedHandles)
      for (const handleId of [...this.burned.keys()].slice(0, -MOST_KEPT)) this.burned.delete(handleId);
  }

  /** For a sink that has such a habit. */
  forgetReserving(about: { readonly compositeId: string; readonly childId: string }): void {
    const name = this.nameOf(about);
    if (this.entries.get(name)?.state === 'RESERVING') this.entries.delete(name);
  }

  /** Acts and entries never change, so they may stand on the disk as they are. */
  save(): void {
    const { habits } = this;
    const entries = this.entries.pairs();
    const stored: Stored = {
      staged: habits.forgetsWhatIsStaged ? [] : this.staged.pairs(),
      /** M-09: what was only promised is lost. */
      entries: habits.keepsPromisesInMemory ? entries.filter(([, { state }]) => state !== 'PREPARED') : entries,
      burned: this.burned.pairs(),
      revoked: habits.forgetsRevocations ? [] : this.revoked.pairs(),
      generation: this.generation,
      owed: this.owed.pairs(),
      registers: habits.forgetsRegisters ? [] : this.registers.pairs(),
      reservations: this.reservations,
    };
    this.disk.set('journal', stored);
  }
}
