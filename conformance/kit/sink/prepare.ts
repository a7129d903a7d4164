/**
 * Serves `sink.prepare`. `kit.ts` calls `receive` under the child's lock. Each step either responds, or calls the next one. The steps are:
 *
 * 1. `receive`: may this journal promise at all, and may anything be reserved now?
 * 2. `ruleOutLoss`: might the child have a promise that the journal has lost?
 * 3. `verify`: is the handle valid, and is the request a duplicate?
 * 4. `admit`: record the intent, as an entry in the state RESERVING.
 * 5. `reserve`: call the hook, and then read the log.
 * 6. `promise`: record PREPARED, and vote yes.
 *
 * Three other parts can stop a prepare at step 1, by throwing its error response: `claim` if another journal has claimed this sink's id, `admission` if recent
 * reservations were in vain, and `durability` if a store has an unsafe setting. `handles.liveAct` is the act that is staged for the child.
 */
import type { Verification } from '../../../model/names.ts';
import type { Admission } from './admission.ts';
import {
  ACT_DIGEST_MISMATCH,
  INVALID_HANDLE,
  rejected,
  retryableError,
  STALE_HANDLE,
  type StateResponse,
  withReceipt,
} from './answers.ts';
import type { CommonParts } from './common-parts.ts';
import type { Durability } from './durability.ts';
import { fieldsOfHandle, handleIdOf, type RequestWithHandle } from './handles.ts';
import { type Child, type ChildEntry, isReserved } from './journal.ts';
import type { JournalClaim } from './journal-claim.ts';
import { KitPart } from './part.ts';
import type { HookResult } from './provider.ts';
import { providerKeyOfChild } from './provider-key.ts';
import type { Reservations } from './reservations.ts';

export interface PrepareRequest extends RequestWithHandle {
  readonly ttlMs: number;
}

/** Builds the journal's entry for a child that has not promised yet. `holdMs` is how long the provider must keep the reservation. */
export function newEntry(request: PrepareRequest, act: object, reservationId: string, holdMs: number): ChildEntry {
  const { compositeId, compositeDigest, childId, handle, ttlMs } = request;
  const bound = { compositeId, compositeDigest, childId, handleId: handleIdOf(request), reservationId };
  const fresh = { reservationReference: '', deadline: 0, retryAt: null, alerted: false, attempts: 0, effectId: null };
  return {
    ...bound,
    act,
    actDigest: String(fieldsOfHandle(handle).actDigest),
    state: 'RESERVING',
    ttlMs,
    holdMs,
    ...fresh,
  };
}

/** Whether the child has promised, or is about to. A duplicate prepare gets its response from such an entry, and promises nothing new. */
const isPromised = (entry: ChildEntry | undefined): boolean =>
  entry !== undefined && entry.state !== 'RELEASED' && entry.state !== 'REJECTED';

type Guards = { readonly admission: Admission; readonly claim: JournalClaim; readonly durability: Durability };

export class Prepare extends KitPart<CommonParts & Guards & { readonly reservations: Reservations }> {
  async receive(request: PrepareRequest): Promise<StateResponse> {
    const { claim, admission, durability, journal, handles } = this.sink;
    const needsClaim = !claim.isOwn && journal.get(request) === undefined && handles.isSignedForChild(request);
    if (needsClaim) await claim.require(request);
    if (admission.applies(request)) await admission.check(request);
    const wouldPromise = durability.isWatched && !isPromised(journal.get(request));
    // An error is definite only if no unconfirmed release may have left something reserved for the child.
    if (wouldPromise) await durability.require(journal.unconfirmedReleasesOf(request).length === 0);
    return this.ruleOutLoss(request);
  }

  private ruleOutLoss(request: PrepareRequest): Promise<StateResponse> {
    const { losses, journal, handles, log } = this.sink;
    const mayBeLost = losses.areSuspected && journal.get(request) === undefined && handles.isSignedForChild(request);
    if (!mayBeLost) return this.verify(request);
    return log
      .read(request)
      .then((logValue) => (logValue === 'COMMIT' ? losses.throwInDoubt(request) : this.verify(request)));
  }

  verify(request: PrepareRequest): Promise<StateResponse> {
    const code = this.sink.handles.verify(request);
    return this.isRepeat(request, code) ? this.repeat(request) : this.admit(request, code);
  }

  /**
   * Whether the child's entry has this handle. A promise holds even if another act was staged since, or the handle is
   * stale.
   */
  isRepeat(request: PrepareRequest, code: Verification): boolean {
    return (
      this.sink.journal.get(request)?.handleId === handleIdOf(request) &&
      ['ok', ACT_DIGEST_MISMATCH, STALE_HANDLE].includes(code)
    );
  }

  /** A duplicate reserves nothing and renews nothing (CEF-PRE-07). */
  async repeat(request: PrepareRequest): Promise<StateResponse> {
    const entry = this.sink.journal.get(request);
    if (entry === undefined || !isReserved(entry)) return rejected(INVALID_HANDLE);
    return this.prepared(entry);
  }

  /** A refused handle changes nothing (CEF-PRE-05). The intent is on disk before the provider is called. */
  async admit(request: PrepareRequest, code: Verification): Promise<StateResponse> {
    const { journal, handles, reservations, outside } = this.sink;
    const handleId = handleIdOf(request);
    if (code !== 'ok') return rejected(code);
    if (journal.consumed.has(handleId) || this.isTaken(request)) return rejected(INVALID_HANDLE);
    const ownsHandle = journal.claim(handleId, request);
    if (!ownsHandle) return rejected(INVALID_HANDLE);
    const reservationId = reservations.newId({ ...request, handleId });
    const entry = newEntry(request, handles.liveAct(request) as object, reservationId, request.ttlMs + outside.graceMs);
    const { expiresAt } = fieldsOfHandle(request.handle);
    return this.reserve(journal.put(entry), typeof expiresAt === 'number' ? expiresAt : undefined);
  }

  /** Whether another handle has promised for this child. A child has one such handle at a time (CEF-DIG-15). */
  isTaken(child: Child): boolean {
    return isPromised(this.sink.journal.get(child));
  }

  /**
   * The log is read after the reservation, so that a decision which was made during a slow hook is seen (AMB-04). A decision that is made after the
   * read is found by the commit or abort message, or by the promise's timer.
   */
  async reserve(intent: ChildEntry, expiresAt = Infinity): Promise<StateResponse> {
    const [{ generation }, began] = [this.sink.handles, this.sink.clock.now()];
    const { outcome, reference } = await this.sink.provider.reserve(intent);
    const entry = reference === '' ? intent : { ...intent, reservationReference: reference };
    if (outcome !== 'done') return this.withoutReservation(entry, outcome);
    const logValue = await this.sink.log.read(entry);
    if (logValue === 'unreachable')
      throw retryableError('LOG_UNREACHABLE', 'the log cannot be reached', { isDefinite: await this.undo(entry) });
    if (logValue === 'COMMIT' && this.sink.losses.commitProvesPromise) return this.afterCommit(entry);
    if (logValue !== 'EMPTY') return this.tooLate(entry);
    if (!this.wasRevokedMeanwhile(entry, generation) && !this.hasExpiredSince(began, expiresAt))
      return this.promise(entry);
    await this.undo(entry);
    return rejected(STALE_HANDLE);
  }

  wasRevokedMeanwhile(entry: ChildEntry, generation: number): boolean {
    return this.sink.handles.isRevoked(entry.handleId) || this.sink.handles.generation !== generation;
  }

  /** Whether the handle expired while the hook ran. An expiry before `time` is left to `verify`. */
  hasExpiredSince(time: number, expiresAt: number): boolean {
    return time < expiresAt && expiresAt <= this.sink.clock.now();
  }

  async promise(entry: ChildEntry): Promise<StateResponse> {
    const promised = this.sink.journal.put({ ...entry, state: 'PREPARED', deadline: this.deadline(entry.ttlMs) });
    this.sink.claim.notePromise();
    return this.prepared(promised);
  }

  /**
   * Builds the yes vote. The vote names the sink's log, so that a coordinator with another log does not write COMMIT where this sink never looks.
   */
  prepared(entry: ChildEntry): StateResponse {
    const registerId = this.sink.log.identityOf(entry);
    return {
      ...withReceipt(this.sink, entry, 'PREPARED'),
      key: providerKeyOfChild(entry),
      ...(registerId !== undefined && { registerId }),
    };
  }

  /** The TTL begins with the promise, however long the reservation took. */
  deadline(ttlMs: number): number {
    return this.sink.clock.now() + ttlMs;
  }

  /** The log has decided already, so the handle is consumed and the reservation is undone. */
  async tooLate(entry: ChildEntry): Promise<StateResponse> {
    this.sink.journal.consume(entry.handleId);
    await this.undo(entry);
    return rejected('LATE_PREPARE');
  }

  /**
   * The log holds COMMIT, so this prepare may be the duplicate of one whose promise the journal has lost. The handle is
   * not consumed, since its commit must not be rejected.
   */
  async afterCommit(entry: ChildEntry): Promise<StateResponse> {
    const { losses } = this.sink;
    await losses.alertLostChild(entry);
    await this.undo(entry);
    return losses.areSuspected ? losses.throwInDoubt(entry) : rejected('LATE_PREPARE');
  }

  /** Responds if the hook has not reserved. A reservation whose response was lost may exist, so it is released before the sink says that there is none. */
  async withoutReservation(
    entry: ChildEntry,
    reserved: Exclude<HookResult<'reserve'>['outcome'], 'done'>,
  ): Promise<StateResponse> {
    const { journal, losses } = this.sink;
    const mayHaveReserved = reserved === 'unknown';
    const isDefinite = mayHaveReserved ? await this.undo(entry) : true;
    /** After `undo`, the entry is gone already. */
    journal.remove(entry);
    if (reserved !== 'refused') throw retryableError('NOT_NOW', 'the provider does not reserve now', { isDefinite });
    journal.consume(entry.handleId);
    losses.noteRefused(entry);
    return rejected('ACT_REFUSED');
  }

  /**
   * Recovers an entry in RESERVING from a suspect journal. Its promise may be among the lost records, so the reservation is not released, and an
   * operator is alerted.
   */
  async abandon(entry: ChildEntry): Promise<void> {
    await this.sink.losses.alertLostPromise(entry);
    this.sink.journal.remove(entry);
  }

  /** Deletes the entry of a child that has never promised, and records its pending release, in one write. Returns true if nothing stays reserved. */
  async undo(entry: ChildEntry): Promise<boolean> {
    const { journal, reservations, admission } = this.sink;
    admission.noteUndone(entry);
    const hadEntry = journal.remove(entry);
    return hadEntry ? reservations.end(entry) : true;
  }
}
