/**
 * The tables of all that the sink must remember through a crash. They are a stored format (docs/extras/production/journal-format.md), so the names of
 * tables and fields must not change. A change takes effect in memory at once, and `rows.ts` makes it durable.
 *
 * Only live rows, those of unfinished work, are always in memory. Any other row seems absent until it is pinned. So
 * read a child's records, and `claim` a handle, only inside `using` for that child.
 *
 * An entry goes RESERVING → PREPARED (→ HOLD), and then → POSTING → EFFECTUATED or CANNOT_POST, or else → RELEASED.
 */
import type { ChildState, Decision } from '../../../model/names.ts';
import type { Register } from '../contract/decision-log.ts';
import type { HookCall } from './hooks.ts';
import type { Alert, JournalStore } from './options.ts';
import { KitPart } from './part.ts';
import { type RowId, Rows } from './rows.ts';

export interface Child {
  readonly compositeId: string;
  readonly childId: string;
}

/** What the hooks are told about a child. `act` is the act that was verified, and an act that is staged later changes nothing. */
export interface Reservation extends Omit<HookCall, 'idempotencyKey' | 'act'> {
  readonly act: object;
}

export interface ChildEntry extends Reservation {
  readonly compositeDigest: string;
  readonly actDigest: string;
  /** The state is `RESERVING` before the promise. */
  readonly state: ChildState | 'RESERVING';
  readonly ttlMs: number;
  /** When the reservation timer fires; it is set with the promise. */
  readonly deadline: number;
  /** When the log or the provider is asked again, or null if no retry is planned. */
  readonly retryAt: number | null;
  /** Whether the alert about the child's HOLD has been raised. */
  readonly alerted: boolean;
  /** How many posts have begun. */
  readonly attempts: number;
  /** When the first post began. An earlier version of the package did not keep it. */
  readonly postingSince?: number;
  /** The provider's reference for the effect, once that exists. */
  readonly effectId: string | null;
  /** The id of the handle of the compensation that has reversed the child's effect, or still may. */
  readonly reversedBy?: string;
}

/** A release that the provider has not confirmed yet. It is *owed*, and so retried, whatever becomes of its child. */
export interface OwedRelease extends Reservation {
  readonly retryAt: number;
  readonly attempts: number;
  /** When the first failed attempt began. */
  readonly failingSince?: number;
}

/** The ids by which an alert names a child and its reservation. */
export type NamedReservation = Pick<
  Reservation,
  'compositeId' | 'childId' | 'handleId' | 'reservationId' | 'reservationReference'
>;

/** A decision that the sink has read in the log of this `registerId`. `number` is its running number in this journal. */
export interface ObeyedDecision extends NamedReservation, Register {
  readonly number: number;
  readonly decision: Decision;
  readonly registerId: string;
}

/** An alert about a child that only an operator can settle. */
export type ChildAlert = Alert & Child;

/** The ids of what a message or a timer is about. They say which rows the work needs. */
export type WorkIds = Child & { readonly compositeDigest?: string; readonly handleId?: string };

/** How far a journal has come with its claim in one log, once it has won a ticket there (`claim-protocol.ts`). */
type ClaimProgress = { readonly phase: 'closing'; readonly ticket: number } | { readonly phase: 'confirmed' };
export type SinkIdClaim = { readonly phase: 'new' } | { readonly phase: 'begun' } | ClaimProgress;

/** The journal's one row about itself. */
interface About {
  readonly version: number;
  readonly sinkId: string;
  /** True once the table `claims` names the owner of each handle. It is absent in a journal from before that table. */
  readonly hasClaims?: true;
  /** The identities of the logs in which this journal has claimed its sink's id, or has begun to. */
  readonly claimedLogs?: readonly string[];
  /** The progress of each claim, by the identity of the log. */
  readonly claimProgress?: Readonly<Record<string, ClaimProgress>>;
}

const FORMAT = { format: 'composite-finality/sink-journal', version: 1 } as const;

/** Whether the child has promised, and does not know the decision yet. */
export const awaitsDecision = ({ state }: ChildEntry): boolean => state === 'PREPARED' || state === 'HOLD';
export const isPosting = ({ state }: ChildEntry): boolean => state === 'POSTING';
export const isReserved = (entry: ChildEntry): boolean => awaitsDecision(entry) || isPosting(entry);

/** Joins two ids to a key. An id may contain any character, so the separator is escaped in the first one. */
const joinIds = (first: string, second: string): string => `${first.replace(/[%/]/g, encodeURIComponent)}/${second}`;
export const childKey = ({ compositeId, childId }: Child): string => joinIds(compositeId, childId);
export const registerKey = ({ compositeId, compositeDigest }: Register): string =>
  joinIds(compositeId, compositeDigest);

/** These predicates say which rows of a table are live, and so stay in memory. */
const allAreLive = () => true;
const noneIsLive = () => false;

export class KitJournal extends KitPart<{
  readonly outside: { readonly store: JournalStore; readonly sinkId: string };
}> {
  readonly rows: Rows = new Rows(this.sink);
  private readonly about = this.rows.table<About>('about', allAreLive);
  /** The staged act of each child. */
  readonly staged = this.rows.table<object>('staged', noneIsLive);
  readonly entries = this.rows.table<ChildEntry>(
    'entries',
    (entry) => entry.state === 'RESERVING' || isReserved(entry),
  );
  /** The unconfirmed releases, by the id of the reservation. */
  readonly owed = this.rows.table<OwedRelease>('owed', allAreLive);
  /** The alerts that an operator has not settled yet, by child. */
  readonly unsettled = this.rows.table<ChildAlert>('unsettled', allAreLive);
  /** The `registerId` of the log that has responded first, by composite and digest. */
  readonly registers = this.rows.table<string>('registers', noneIsLive);
  /** The latest decisions, by the last digits of their numbers (`recent-decisions.ts`). */
  readonly decisions = this.rows.table<ObeyedDecision>('decisions', allAreLive);
  /** The ids of the handles that can never prepare again. */
  readonly consumed = this.rows.table<true>('consumed', noneIsLive);
  readonly revoked = this.rows.table<true>('revoked', noneIsLive);
  /** The child that has used each handle, by the handle's id. That id is the key of a post, so no second child may use it. */
  private readonly handleOwners = this.rows.table<string>('claims', noneIsLive);
  /** `generation` is the current generation of handles. `reservations` counts the reservations, so that no two get the same id. */
  readonly counters = this.rows.table<number>('counters', allAreLive);
  /** An index of `owed`, in memory only. For each child, it has the ids of the reservations whose release may be owed. */
  private readonly owedByChild = new Map<string, Set<string>>();

  /** Loads the live rows. It refuses a journal that is not this sink's, or has another version of the format. */
  async load(): Promise<void> {
    const { sinkId } = this.sink.outside;
    await this.rows.load();
    const about: About = this.about.get('journal') ?? { ...FORMAT, sinkId };
    if (about.version !== FORMAT.version)
      throw new Error(
        `the journal has version ${about.version}, and this release reads version ${FORMAT.version}: upgrade composite-finality`,
      );
    if (about.sinkId !== sinkId)
      throw new Error(`the journal is that of the sink "${about.sinkId}", not of "${sinkId}": give each sink its own`);
    if (about.hasClaims !== true) await this.addHandleOwners(about);
    for (const owed of this.owed.values()) this.noteOwed(owed);
  }

  /** Fills the table of the handles' owners from the entries of an older journal, and marks the journal as having it. */
  private async addHandleOwners(about: About): Promise<void> {
    const isNewJournal = !this.about.has('journal');
    const entries = isNewJournal ? [] : await this.rows.everyValue(this.entries);
    for (const entry of entries) this.handleOwners.set(entry.handleId, this.keyOf(entry));
    this.about.set('journal', { ...about, hasClaims: true });
  }

  /** How far this journal has come with claiming its sink's id in that log (`journal-claim.ts`). */
  claimIn(log: string): SinkIdClaim {
    const { claimedLogs = [], claimProgress = {} } = this.about.get('journal') as About;
    if (!claimedLogs.includes(log)) return { phase: 'new' };
    return claimProgress[log] ?? { phase: 'begun' };
  }

  /** Whether this journal has won the claim in any log. */
  get hasHadClaim(): boolean {
    const { claimProgress = {} } = this.about.get('journal') as About;
    return Object.values(claimProgress).some(({ phase }) => phase === 'confirmed');
  }

  setClaimIn(log: string, claim: SinkIdClaim): void {
    const about = this.about.get('journal') as About;
    const otherLogs = (about.claimedLogs ?? []).filter((other) => other !== log);
    const { [log]: _replaced, ...otherProgress } = about.claimProgress ?? {};
    const hasProgress = claim.phase === 'closing' || claim.phase === 'confirmed';
    this.about.set('journal', {
      ...about,
      claimedLogs: claim.phase === 'new' ? otherLogs : [...otherLogs, log],
      claimProgress: hasProgress ? { ...otherProgress, [log]: claim } : otherProgress,
    });
  }

  /**
   * Runs `work` with the rows of the subject pinned: the child's entry, and the rows of its register and of its handle.
   * If the child has a live entry, whose register or handle may be another, their rows are pinned too.
   */
  using<T>(ids: WorkIds, work: () => T | Promise<T>): Promise<T> {
    const key = this.keyOf(ids);
    const rowIds: RowId[] = [[this.entries.name, key]];
    for (const { compositeId, compositeDigest, handleId } of [ids, this.entries.get(key) ?? ids]) {
      if (compositeDigest !== undefined)
        rowIds.push([this.registers.name, registerKey({ compositeId, compositeDigest })]);
      if (handleId !== undefined)
        rowIds.push([this.staged.name, key], [this.consumed.name, handleId], [this.revoked.name, handleId]);
    }
    const { handleId } = ids;
    const mayClaimHandle = handleId !== undefined && handleId !== this.entries.get(key)?.handleId;
    if (mayClaimHandle) rowIds.push([this.handleOwners.name, handleId]);
    return this.rows.using(rowIds, work);
  }

  keyOf(child: Child): string {
    return childKey(child);
  }

  get(child: Child): ChildEntry | undefined {
    return this.entries.get(this.keyOf(child));
  }

  /** The entries in memory, which include every child that is not finished. */
  all(): readonly ChildEntry[] {
    return [...this.entries.values()];
  }

  put(entry: ChildEntry): ChildEntry {
    this.entries.set(this.keyOf(entry), entry);
    return entry;
  }

  /** Deletes the child's entry, and returns false if there was none. */
  remove(child: Child): boolean {
    return this.entries.delete(this.keyOf(child));
  }

  /** Records the child as the owner of the handle's id. Returns false if another child owns the id already. */
  claim(handleId: string, child: Child): boolean {
    if (!this.handleOwners.has(handleId)) this.handleOwners.set(handleId, this.keyOf(child));
    return this.handleOwners.get(handleId) === this.keyOf(child);
  }

  consume(handleId: string): void {
    this.consumed.set(handleId, true);
  }

  /** Records or updates an owed release. */
  owe(release: OwedRelease): OwedRelease {
    this.owed.set(release.reservationId, release);
    this.noteOwed(release);
    return release;
  }

  /** Forgets an owed release, since the provider has confirmed it. */
  settle(reservation: Reservation): void {
    const names = this.owedByChild.get(this.keyOf(reservation));
    this.owed.delete(reservation.reservationId);
    if (names?.delete(reservation.reservationId) && names.size === 0) this.owedByChild.delete(this.keyOf(reservation));
  }

  unconfirmedReleasesOf(child: Child): readonly OwedRelease[] {
    return [...(this.owedByChild.get(this.keyOf(child)) ?? [])].flatMap((name) => this.owed.get(name) ?? []);
  }

  private noteOwed(release: OwedRelease): void {
    const key = this.keyOf(release);
    this.owedByChild.set(key, (this.owedByChild.get(key) ?? new Set<string>()).add(release.reservationId));
  }
}
