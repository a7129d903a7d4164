/**
 * A sink that keeps every clause, in this process. It knows nothing of the harness but the contract. Each habit of
 * `habits.ts` makes it wrong, or odd, in one way.
 */
import type { VerificationKey } from '../../../../model/json/signature.ts';
import { ERROR_CODES } from '../../../contract/errors.ts';
import { type CreateTarget, Refusal, type TargetHost, type TargetObject } from '../../../process/targets/in-process.ts';
import type { SinkParams } from '../contract/methods.ts';
import { type Habits, RIGHT_HABITS } from '../mutants/habits.ts';
import { withHabitsAround } from '../mutants/habits-around.ts';
import { capabilitiesOf } from './sink-capabilities.ts';
import { type Entry, Journal } from './sink-journal.ts';
import { entryFor } from './sink-promises.ts';
import { receiptOf, SINK_ID, type Verdict } from './sink-receipt.ts';
import { effectsIn, reservationsIn } from './sink-reports.ts';
import { actOf, isForThis, type Known, type Presented, refusalOf, type Verified } from './sink-verification.ts';
import { isOpen, loose, refusal, SinkWork } from './sink-work.ts';

/** Of a sink with a clock of its own; and how late one acts that answers before it does. */
const [TICK_MS, LATE_MS] = [10, 5];

export const referenceSink = (habits: Habits = RIGHT_HABITS): CreateTarget => {
  const shared = new Map<string, unknown>();
  const verified: Verified = new Map();
  const create: CreateTarget = (host) =>
    new ReferenceSink(host, habits, habits.livesOutsideItsFolder ? shared : host.disk, verified);
  return withHabitsAround(create, habits);
};

const noMethod = (method: string) => new Refusal({ code: ERROR_CODES.methodNotFound, message: `no method ${method}` });

class ReferenceSink implements TargetObject {
  private readonly habits: Habits;
  private readonly journal: Journal;
  private readonly verified: Verified;
  private readonly work: SinkWork;
  private storeIsDown = false;
  private ticking: NodeJS.Timeout | undefined;
  private readonly firing = new Set<string>();
  private keys: readonly VerificationKey[] = [];
  /** One thing at a time per child, and no lock beyond it (CEF-PRE-19). */
  private readonly turns = new Map<string, Promise<unknown>>();

  constructor(host: TargetHost, habits: Habits, disk: Map<string, unknown>, verified: Verified) {
    this.habits = habits;
    this.verified = verified;
    this.journal = new Journal(disk, habits);
    this.work = new SinkWork(host, habits, this.journal);
  }

  async handle(method: string, given: unknown): Promise<object> {
    const params = given as never;
    switch (method) {
      case 'initialize':
        return this.initialize(params);
      case 'sink.stage':
        return this.stage(params);
      case 'sink.prepare':
        return this.inTurn(params, () => this.journal.keeping(params, () => this.prepare(params)));
      case 'sink.commit':
        return this.inTurn(params, () => this.told(params, 'COMMIT'));
      case 'sink.abort':
        if (this.habits.forgetsWhatItIsReserving) this.journal.forgetReserving(params);
        return this.inTurn(params, () => this.told(params, 'ABORT'));
      case 'sink.status':
        return this.status(params);
      case 'sink.revoke':
        return this.revoke(params);
      case 'world.event':
        return this.work.hears(params);
      case 'sink.effects':
        return effectsIn(this.journal, this.habits);
      case 'sink.reservations':
        return reservationsIn(this.journal);
      case 'fault.set':
        if (this.habits.claimsAFaultSwitch) throw noMethod(method);
        this.storeIsDown = (given as { readonly consumeStore: string }).consumeStore === 'down';
        return {};
      case 'clock.advance':
        return this.advance((given as { readonly ms: number }).ms);
      case 'shutdown':
        return {};
      default:
        throw noMethod(method);
    }
  }

  private inTurn<T>(
    about: { readonly compositeId: string; readonly childId: string },
    work: () => Promise<T>,
  ): Promise<T> {
    const isAlone = this.habits.locksAllComposites || this.habits.servesOneCallAtATime;
    const key = isAlone ? 'all' : this.journal.nameOf(about);
    const turn = (this.turns.get(key) ?? Promise.resolve()).then(work, work);
    this.turns.set(
      key,
      turn.catch(() => undefined),
    );
    return turn;
  }

  private async initialize({
    now,
    keys,
  }: {
    readonly now: number;
    readonly keys: readonly { readonly jwk: VerificationKey }[];
  }): Promise<object> {
    const { habits } = this;
    this.work.setTime(habits.startsWithAClockOfItsOwn && this.journal.isOld ? 0 : now);
    this.keys = keys.map(({ jwk }) => jwk).filter(({ alg }) => !habits.signsWithEd25519 || alg === 'Ed25519');
    if (habits.keepsItsOwnTime) this.ticking = setInterval(() => this.tick(), TICK_MS);
    /** After a crash: what was never promised is undone, everything else goes on. */
    for (const entry of [...this.journal.entries.values()]) {
      if (entry.state === 'RESERVING') await this.undo(entry, 'recovered');
      else await this.work.resume(entry);
    }
    return {
      protocolVersion: '0.1',
      sink: { name: 'reference sink', version: '1' },
      sinkId: SINK_ID,
      capabilities: capabilitiesOf(habits),
      ...(this.habits.addsMembers ? { extensions: { colour: 'blue' } } : {}),
    };
  }

  private stage({
    compositeId,
    childId,
    act,
  }: {
    readonly compositeId: string;
    readonly childId: string;
    readonly act: object;
  }): object {
    const key = this.journal.nameOf({ compositeId, childId });
    this.journal.staged.set(key, act);
    const entry = this.journal.entries.get(key);
    if (entry?.state === 'PREPARED' && this.habits.changesWhatIsPrepared) this.journal.put({ ...entry, act });
    this.journal.save();
    return {};
  }

  // ---- prepare ------------------------------------------------------------------------------------------------------

  private async prepare(params: Presented & { readonly ttlMs: number }): Promise<Verdict> {
    const { habits, journal } = this;
    const handleId = String(Object(params.handle).handleId);
    const known = this.known(params, handleId);
    const first = journal.entries.get(this.journal.nameOf(params));
    const refused = refusalOf(params, known, habits, this.verified);
    const isRepeat = first?.handleId === handleId && !(habits.preparesAgainAfterRelease && first.state === 'RELEASED');
    /** The same handle again: the promise stands as it was, whatever time it is. */
    const isStill =
      refused === undefined || refused === 'EF-023' || (refused === 'EF-041' && !habits.checksExpiryOnRepeats);
    if (isRepeat && isStill) return this.repeat(first, params.ttlMs);
    if (habits.refusesOthersWhileOneIsInHold && journal.isHolding())
      throw refusal('NOT_NOW', 'another composite is in HOLD', true);
    if (refused !== undefined) {
      if (habits.burnsWhatItRefuses) this.burn(handleId);
      if (habits.reservesBeforeItVerifies) await this.work.reservations.reserve(`leaked ${handleId}`, handleId, params);
      return { decision: 'REJECTED', reasonCode: refused };
    }
    if (journal.burned.has(handleId)) return { decision: 'REJECTED', reasonCode: 'EF-040' };
    const isTaken = first !== undefined && first.state !== 'RELEASED' && first.state !== 'REJECTED';
    if (isTaken && !habits.takesASecondHandle) return { decision: 'REJECTED', reasonCode: 'EF-040' };
    return this.reserveAndPromise(params, handleId, actOf(params, known, habits) as object);
  }

  private known({ compositeId, childId }: Presented, handleId: string): Known {
    const staged = this.journal.staged.get(this.journal.nameOf({ compositeId, childId }));
    return {
      staged: this.habits.digestsLooseNumbers && staged !== undefined ? loose(staged) : staged,
      sinkId: SINK_ID,
      now: this.work.now,
      generation: this.journal.generation,
      revoked: this.journal.revoked.has(handleId),
      storeIsDown: this.storeIsDown,
      keys: this.keys,
    };
  }

  private async repeat(entry: Entry, ttlMs: number): Promise<Verdict> {
    if (entry.state === 'PREPARED' || entry.state === 'HOLD' || entry.state === 'POSTING') {
      if (this.habits.restartsTheTtlOnRepeats) this.journal.put({ ...entry, deadline: this.work.now + ttlMs });
      if (this.habits.sleepsInHoldAfterARepeat) this.journal.put({ ...entry, retryAt: null });
      if (this.habits.reservesAgainOnRepeats)
        await this.work.reservations.reserve(`${entry.reservationId} again`, entry.handleId, entry);
      if (this.habits.omitsReceiptsOfRepeats) return { decision: 'PREPARED' };
      return { decision: 'PREPARED', receipt: receiptOf(entry, 'PREPARED', this.work.now, this.habits) };
    }
    return { decision: 'REJECTED', reasonCode: 'EF-040' };
  }

  private async reserveAndPromise(
    params: Presented & { readonly ttlMs: number },
    handleId: string,
    act: object,
  ): Promise<Verdict> {
    const { habits, journal } = this;
    const reservationId = this.work.reservations.nameFor({ ...params, handleId });
    const began = this.work.now;
    const entry = journal.put(entryFor(params, { act, reservationId, now: began }, habits));
    const early = habits.readsBeforeItReserves ? await this.work.read(entry, true) : undefined;
    if (!habits.reservesNothing) {
      const reserved = await this.work.reservations.reserve(entry.reservationId, handleId, entry);
      const isEnough = reserved === 'accepted' || (reserved === 'unknown' && habits.promisesWhatMayBeReserved);
      if (!isEnough) return this.withoutReservation(entry, reserved);
    }
    const heard = habits.preparesWithoutTheLog ? 'EMPTY' : (early ?? (await this.work.read(entry, true)));
    if (heard === 'unreachable') {
      const isConfirmed = await this.undo(entry, 'undone');
      throw refusal('LOG_UNREACHABLE', 'the log cannot be reached', isConfirmed);
    }
    if (heard !== 'EMPTY' && !habits.preparesLate) {
      journal.burned.set(handleId, true);
      if (habits.keepsALateReservation) this.forget(entry);
      else await this.undo(entry, 'undone');
      return { decision: 'REJECTED', reasonCode: 'LATE_PREPARE' };
    }
    /** Meanwhile: it has waited for others since it verified. */
    if (journal.revoked.has(handleId) && !habits.missesRacingRevocations && !habits.checksNoRevocation) {
      await this.undo(entry, 'undone');
      return { decision: 'REJECTED', reasonCode: 'EF-041' };
    }
    const staged = habits.takesTheActAfterItReserved ? journal.staged.get(journal.nameOf(entry)) : undefined;
    /** The TTL begins now, however long it took to reserve. */
    const deadline = entry.deadline + this.work.now - began;
    const retryAt = this.work.nextLook(deadline);
    const promised = journal.put({ ...entry, act: staged ?? act, state: 'PREPARED', deadline, retryAt });
    if (habits.postsAtPrepare) await this.work.post(promised);
    return { decision: 'PREPARED', receipt: receiptOf(promised, 'PREPARED', this.work.now, this.habits) };
  }

  /** The reservation may stand all the same, so it is released before the sink says that nothing is reserved. */
  private async withoutReservation(entry: Entry, reserved: 'refused' | 'not now' | 'unknown'): Promise<Verdict> {
    const isCertain =
      reserved !== 'unknown' || (await this.undo(entry, 'undone')) || this.habits.saysDefiniteWhereTwoAreSilent;
    if (reserved !== 'refused') {
      this.forget(entry);
      if (this.habits.burnsOnNotNow) this.burn(entry.handleId);
      throw refusal('NOT_NOW', 'the provider does not reserve now', isCertain);
    }
    this.journal.burned.set(entry.handleId, true);
    this.forget(entry);
    return { decision: 'REJECTED', reasonCode: 'ACT_REFUSED' };
  }

  /** Nothing was promised: forgets the child, and retries the release until the provider has confirmed it. */
  private undo(entry: Entry, reason: 'undone' | 'recovered'): Promise<boolean> {
    const isKnown = this.journal.entries.delete(this.journal.nameOf(entry));
    return isKnown ? this.work.reservations.end(entry, reason) : Promise.resolve(true);
  }

  private forget(entry: Entry): void {
    this.journal.entries.delete(this.journal.nameOf(entry));
    this.journal.save();
  }

  private burn(handleId: string): void {
    this.journal.burned.set(handleId, true);
    this.journal.save();
  }

  // ---- decisions ----------------------------------------------------------------------------------------------------

  private async told(params: Presented, said: 'COMMIT' | 'ABORT'): Promise<Verdict> {
    const { habits, journal } = this;
    const entry = journal.entries.get(this.journal.nameOf(params));
    const handleId = String(Object(params.handle).handleId);
    if (entry === undefined) return this.toldUnprepared(params, handleId, said);
    if (entry.handleId !== handleId) return { decision: 'REJECTED', reasonCode: 'EF-040' };
    if (habits.refusesForeignLists && entry.compositeDigest !== params.compositeDigest)
      return { decision: 'REJECTED', reasonCode: 'EF-040' };
    if (habits.checksExpiryAtCommit && isOpen(entry) && this.work.now >= Number(Object(params.handle).expiresAt))
      return { decision: 'REJECTED', reasonCode: 'EF-041' };
    if (habits.obeysMessages && isOpen(entry))
      await (said === 'COMMIT' ? this.work.post(entry) : this.work.drop(entry));
    else await this.toldOf(entry, said, params.compositeDigest);
    if (habits.endsWhateverIsPending) {
      for (const other of [...journal.entries.values()])
        if (other !== entry && isOpen(other)) await (said === 'COMMIT' ? this.work.post(other) : this.work.drop(other));
    }
    return this.answer(params);
  }

  private async toldOf(entry: Entry, said: 'COMMIT' | 'ABORT', told: string): Promise<void> {
    const { habits } = this;
    if (this.storeIsDown && habits.dropsWhereItsStoreIsDown && isOpen(entry)) return this.work.drop(entry);
    switch (entry.state) {
      case 'PREPARED':
      case 'HOLD': {
        if (habits.asksNowAndThen || (entry.state === 'HOLD' && habits.answersHoldToMessages)) return;
        const heard = await this.work.read(habits.readsTheListItIsTold ? { ...entry, compositeDigest: told } : entry);
        const isEarly = heard === 'EMPTY' && said === 'ABORT';
        if (isEarly && (habits.writesAbortWhenToldAndEmpty || habits.releasesWhateverItsEarlyCasSays))
          await this.work.writeAbort(entry, habits.releasesWhateverItsEarlyCasSays);
        else if (heard === 'unreachable') await this.work.toldWithoutTheLog(entry, said);
        else await this.work.obey(entry, heard);
        return;
      }
      case 'POSTING':
        await (said === 'ABORT' && habits.releasesOnAbortsWhilePosting ? this.work.drop(entry) : this.work.post(entry));
        return;
      case 'EFFECTUATED':
        if (said === 'COMMIT' && habits.postsAgainOnRepeats)
          await this.work.post({ ...entry, attempts: entry.attempts + 1 }, true);
        return;
      case 'CANNOT_POST':
        if (said === 'COMMIT' && habits.postsAfterItCannot)
          await this.work.post({ ...entry, attempts: entry.attempts + 1 }, true);
        return;
      default:
        return;
    }
  }

  /** AMB-06: a handle that never prepared is used up once the log has decided. */
  private async toldUnprepared(params: Presented, handleId: string, said: 'COMMIT' | 'ABORT'): Promise<Verdict> {
    /** A forged handle, or one of another child, uses up nothing. */
    if (this.journal.burned.has(handleId) || !isForThis(params, this.keys))
      return { decision: 'REJECTED', reasonCode: 'EF-040' };
    const heard = await this.work.read(params);
    if (heard === 'COMMIT' && said === 'COMMIT' && this.habits.postsWithoutAPrepare) {
      const act = this.journal.staged.get(this.journal.nameOf(params)) ?? {};
      const { now } = this.work;
      await this.work.post(entryFor({ ...params, ttlMs: 0 }, { act, reservationId: handleId, now }, this.habits));
      return this.answer(params);
    }
    if (heard === 'COMMIT' || heard === 'ABORT' || this.habits.burnsByHearsay) {
      if (!this.habits.forgetsTombstones) this.burn(handleId);
      return { decision: 'REJECTED', reasonCode: 'LATE_PREPARE' };
    }
    return { decision: 'NEVER_PREPARED' };
  }

  private answer(params: Presented): Verdict {
    const entry = this.journal.entries.get(this.journal.nameOf(params));
    if (entry === undefined) return { decision: 'NEVER_PREPARED' };
    const { state } = entry;
    if (this.habits.saysEffectuatedTooSoon && state === 'POSTING')
      return { decision: 'EFFECTUATED', receipt: receiptOf(entry, 'EFFECTUATED', this.work.now, this.habits) };
    return { decision: state, ...this.codeOf(entry), receipt: receiptOf(entry, state, this.work.now, this.habits) };
  }

  private status({ compositeId, childId }: { readonly compositeId: string; readonly childId: string }): object {
    const entry = this.journal.entries.get(this.journal.nameOf({ compositeId, childId }));
    if (entry === undefined || entry.state === 'RESERVING') return { state: 'NEVER_PREPARED' };
    return { state: entry.state, ...this.codeOf(entry), handleId: entry.handleId };
  }

  private codeOf({ state }: Entry): { readonly reasonCode?: string } {
    return state === 'HOLD' && !this.habits.hasNoCodeInHold ? { reasonCode: 'EF-048' } : {};
  }

  /** Its own time: whatever is due is acted on, and what is under way already is not begun again. */
  private tick(): void {
    for (const { about } of this.work.due(this.work.now)) {
      const key = this.journal.nameOf(about);
      if (this.firing.has(key)) continue;
      this.firing.add(key);
      void this.inTurn(about, () => this.work.fires(key)).finally(() => this.firing.delete(key));
    }
  }

  close(): void {
    clearInterval(this.ticking);
  }

  /** Every timer that is due is acted on, in due order, one child not waiting for another. */
  private async advance(ms: number): Promise<object> {
    if (this.habits.keepsItsOwnTime) throw noMethod('clock.advance');
    if (this.habits.stopsShortOfTheTime && ms > 0) return { now: this.work.now };
    const until = this.work.now + ms;
    for (;;) {
      const due = this.work.due(until);
      if (due.length === 0) break;
      this.work.setTime(Math.max(this.work.now, due[0]?.at ?? until));
      const acting = () =>
        Promise.all(due.map(({ about }) => this.inTurn(about, () => this.work.fires(this.journal.nameOf(about)))));
      if (this.habits.answersTheClockTooSoon) {
        setTimeout(acting, LATE_MS);
        break;
      }
      await acting();
    }
    this.work.setTime(until);
    return { now: until };
  }

  private async revoke({ handleId, generation }: SinkParams<'sink.revoke'>): Promise<object> {
    if (this.habits.claimsRevocation) throw noMethod('sink.revoke');
    if (handleId !== undefined) this.journal.revoked.set(handleId, true);
    if (generation !== undefined) this.journal.generation = generation;
    this.journal.save();
    const entry = [...this.journal.entries.values()].find((each) => each.handleId === handleId);
    if (this.habits.releasesOnRevocation && entry !== undefined && isOpen(entry)) await this.work.drop(entry);
    return {};
  }
}
