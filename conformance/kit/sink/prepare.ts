/** `sink.prepare`: verify, record the intent, reserve, read the log, and only then promise. */
import type { Verification } from '../../../model/names.ts';
import { type Answer, notNow, rejected, withReceipt } from './answers.ts';
import { handleIdOf, type Presented } from './handles.ts';
import { type Child, type Entry, isReserved } from './journal.ts';
import type { JournalClaim } from './journal-claim.ts';
import { Part } from './part.ts';
import type { Ports } from './ports.ts';
import type { Told } from './provider.ts';
import { keyOfChild } from './provider-key.ts';
import type { Reservations } from './reservations.ts';
import type { Restraint } from './restraint.ts';

export interface PrepareRequest extends Presented {
  readonly ttlMs: number;
}

export function newEntry(request: PrepareRequest, act: object, reservationId: string, holdMs: number): Entry {
  const { compositeId, compositeDigest, childId, handle, ttlMs } = request;
  const bound = { compositeId, compositeDigest, childId, handleId: handleIdOf(request), reservationId };
  const fresh = { reservationReference: '', deadline: 0, retryAt: null, alerted: false, attempts: 0, effectId: null };
  return { ...bound, act, actDigest: String(Object(handle).actDigest), state: 'RESERVING', ttlMs, holdMs, ...fresh };
}

type Guards = { readonly restraint: Restraint; readonly claim: JournalClaim };

export class Prepare extends Part<Ports & Guards & { readonly reservations: Reservations }> {
  async receive(request: PrepareRequest): Promise<Answer> {
    const { claim, restraint, journal, handles } = this.sink;
    if (!claim.isOwn && journal.get(request) === undefined && handles.isGenuine(request)) await claim.require(request);
    if (restraint.applies(request)) await restraint.check(request);
    return this.ruleOutLoss(request);
  }

  private ruleOutLoss(request: PrepareRequest): Promise<Answer> {
    const { losses, journal, handles, log } = this.sink;
    const mayBeLost = losses.areSuspected && journal.get(request) === undefined && handles.isGenuine(request);
    if (!mayBeLost) return this.verify(request);
    return log.read(request).then((heard) => (heard === 'COMMIT' ? losses.doubt(request) : this.verify(request)));
  }

  verify(request: PrepareRequest): Promise<Answer> {
    const code = this.sink.handles.verify(request);
    return this.isRepeat(request, code) ? this.repeat(request) : this.admit(request, code);
  }

  /** A promise stands even if another act was staged since (EF-023), or its handle has expired (EF-041). */
  isRepeat(request: PrepareRequest, code: Verification): boolean {
    return (
      this.sink.journal.get(request)?.handleId === handleIdOf(request) && ['ok', 'EF-023', 'EF-041'].includes(code)
    );
  }

  /** A repeat reserves nothing and renews nothing (CEF-PRE-07). */
  async repeat(request: PrepareRequest): Promise<Answer> {
    const entry = this.sink.journal.get(request);
    if (entry === undefined || !isReserved(entry)) return rejected('EF-040');
    return this.prepared(entry);
  }

  /** A refused handle changes nothing (CEF-PRE-05). The intent is on disk before the provider hears of it. */
  async admit(request: PrepareRequest, code: Verification): Promise<Answer> {
    const { journal, handles, reservations, outside } = this.sink;
    const handleId = handleIdOf(request);
    if (code !== 'ok') return rejected(code);
    if (journal.consumed.has(handleId) || this.isTaken(request) || !journal.claim(handleId, request))
      return rejected('EF-040');
    const reservationId = reservations.newId({ ...request, handleId });
    const entry = newEntry(request, handles.liveAct(request) as object, reservationId, request.ttlMs + outside.graceMs);
    return this.reserve(journal.put(entry), Object(request.handle).expiresAt);
  }

  /** A child has one live handle (CEF-DIG-15). */
  isTaken(child: Child): boolean {
    const state = this.sink.journal.get(child)?.state;
    return state !== undefined && state !== 'RELEASED' && state !== 'REJECTED';
  }

  /** The log is read after the reservation, so that no decision can fall between the read and the promise (AMB-04). */
  async reserve(intent: Entry, expiresAt = Infinity): Promise<Answer> {
    const [{ generation }, began] = [this.sink.handles, this.sink.clock.now()];
    const { outcome, reference } = await this.sink.provider.reserve(intent);
    const entry = reference === '' ? intent : { ...intent, reservationReference: reference };
    if (outcome !== 'done') return this.withoutReservation(entry, outcome);
    const heard = await this.sink.log.read(entry);
    if (heard === 'unreachable') throw notNow('LOG_UNREACHABLE', 'the log cannot be reached', await this.undo(entry));
    if (heard === 'COMMIT' && this.sink.losses.commitProvesPromise) return this.afterCommit(entry);
    if (heard !== 'EMPTY') return this.tooLate(entry);
    if (!this.wasRevokedMeanwhile(entry, generation) && !this.hasExpiredSince(began, expiresAt))
      return this.promise(entry);
    await this.undo(entry);
    return rejected('EF-041');
  }

  wasRevokedMeanwhile(entry: Entry, generation: number): boolean {
    return this.sink.handles.isRevoked(entry.handleId) || this.sink.handles.generation !== generation;
  }

  hasExpiredSince(time: number, expiresAt: number): boolean {
    return time < expiresAt && expiresAt <= this.sink.clock.now();
  }

  async promise(entry: Entry): Promise<Answer> {
    const promised = this.sink.journal.put({ ...entry, state: 'PREPARED', deadline: this.deadline(entry.ttlMs) });
    this.sink.claim.notePromise();
    return this.prepared(promised);
  }

  /** It names its log, so that a coordinator with another one does not write COMMIT where this sink never looks. */
  prepared(entry: Entry): Answer {
    const registerId = this.sink.log.identityOf(entry);
    return {
      ...withReceipt(this.sink, entry, 'PREPARED'),
      key: keyOfChild(entry),
      ...(registerId !== undefined && { registerId }),
    };
  }

  /** The TTL begins with the promise, however long the reservation took. */
  deadline(ttlMs: number): number {
    return this.sink.clock.now() + ttlMs;
  }

  async tooLate(entry: Entry): Promise<Answer> {
    this.sink.journal.consume(entry.handleId);
    await this.undo(entry);
    return rejected('LATE_PREPARE');
  }

  /** It may repeat a promise that the journal has lost, so the handle is not used up: its commit must not be rejected. */
  async afterCommit(entry: Entry): Promise<Answer> {
    const { losses } = this.sink;
    await losses.tellOf(entry);
    await this.undo(entry);
    return losses.areSuspected ? losses.doubt(entry) : rejected('LATE_PREPARE');
  }

  /** A reservation whose answer was lost may exist, so it is released before the sink says that there is none. */
  async withoutReservation(entry: Entry, reserved: Exclude<Told<'reserve'>['outcome'], 'done'>): Promise<Answer> {
    const { journal, losses } = this.sink;
    const isDefinite = reserved !== 'unknown' || (await this.undo(entry));
    journal.remove(entry);
    if (reserved !== 'refused') throw notNow('NOT_NOW', 'the provider does not reserve now', isDefinite);
    journal.consume(entry.handleId);
    losses.noteRefused(entry);
    return rejected('ACT_REFUSED');
  }

  /** Its promise may be among the lost records, so its reservation is left to an operator. */
  async abandon(entry: Entry): Promise<void> {
    await this.sink.losses.tellOfReservation(entry);
    this.sink.journal.remove(entry);
  }

  /** Forgets a child that was never promised and owes its release, in one write. True if nothing stays reserved. */
  async undo(entry: Entry): Promise<boolean> {
    const { journal, reservations, restraint } = this.sink;
    restraint.noteUndone(entry);
    return !journal.remove(entry) || reservations.end(entry);
  }
}
