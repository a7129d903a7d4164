/** Turns what happens in a trial into observations: calls of log and world, answers of the sink, crashes. */

import type { IssuedChild } from '../../harness/played/issuer.ts';
import type { LogAnswer, Witness } from '../../harness/played/service.ts';
import type { Recorder } from '../../harness/runner/recorder.ts';
import type { SinkResult } from '../../kit/contract/sink-methods.ts';
import type { Decision } from '../../model/names.ts';
import type { ObservationBody, ObservationOf } from '../../model/observation.ts';
import { Promises } from './promises.ts';

/** The provider has acted, and its reply was lost. */
const REPLY_LOST = 'reply of the provider lost';

export interface Senses {
  warn(what: string): void;
  /** ms of the trial. */
  now(): number;
  /** Whether the harness drives the sink's time. */
  isDriven(): boolean;
  /** False if it was down before. */
  pullPlug(): boolean;
  /** How many reservations of a handle the provider keeps. */
  openFor(handleId: string): number;
  /**
   * Where reservations are seen: at once when the sink calls `world.reserve`, later by a probe or by its own report, or
   * not at all if it keeps them in a ledger of its own.
   */
  reservations(): 'at once' | 'later' | 'never';
}

/** What an effect of a compensation would be. */
export interface Reversal {
  readonly original: IssuedChild;
  readonly through: ObservationOf<'compensation.posted'>['through'];
}

export class TrialWitness implements Witness {
  readonly recorder: Recorder;
  readonly promises = new Promises();
  readonly alerts: { readonly compositeId: string | undefined; readonly reasonCode: string }[] = [];
  readonly issued: IssuedChild[] = [];
  readonly presented = new Set<IssuedChild>();
  /** By id of a handle: the child that it was presented for. */
  readonly handles = new Map<string, IssuedChild>();
  /** By compensation, as it was presented last. */
  readonly reversals = new Map<IssuedChild, Reversal>();
  private readonly toldOfSibling = new Set<IssuedChild>();
  private readonly held = new Set<IssuedChild>();
  /** Children whose reservation the monitors know of. After a crash they forget reservations without a promise. */
  private readonly known = new Set<IssuedChild>();
  /** Children that have promised before their reservation could be seen. */
  private readonly assumed = new Set<IssuedChild>();
  private readonly impossible = new Set<IssuedChild>();
  private readonly senses: Senses;

  constructor(recorder: Recorder, senses: Senses) {
    this.recorder = recorder;
    this.senses = senses;
  }

  now(): number {
    return this.senses.now();
  }

  /** The properties follow one handle of a child at a time, so earlier ones that came to nothing are not spoken of any more. */
  presents(child: IssuedChild): void {
    const isEarlier = (each: IssuedChild) =>
      each !== child && each.compositeId === child.compositeId && each.childId === child.childId;
    for (const each of this.presented) if (isEarlier(each) && !this.promises.has(each)) this.presented.delete(each);
    this.presented.add(child);
  }

  // ---- what the sink answers ----------------------------------------------------------------------------------------

  /** Presented again as before; a repeat of a promise renews nothing. */
  noteVerdict(
    child: IssuedChild,
    { decision, reasonCode }: SinkResult<'sink.prepare'>,
    handleId: string,
    deadline: number,
  ): void {
    if (decision === 'PREPARED') {
      const repeat = this.promises.has(child);
      if (!repeat && !this.known.has(child)) this.reservedBefore(child);
      this.sayOf(child, repeat ? { type: 'prepared', repeat: true } : { type: 'prepared' });
      if (!repeat) this.promises.make(child, handleId, deadline);
      return;
    }
    const burns = reasonCode === 'LATE_PREPARE' || reasonCode === 'ACT_REFUSED';
    this.sayOf(child, { type: 'rejected', code: reasonCode ?? 'none', handleUsable: !burns });
  }

  /** It promises, and the monitors know of no reservation. */
  private reservedBefore(child: IssuedChild): void {
    /** It had recorded the promise and died before it could say so: the provider still keeps the reservation. */
    const stands = this.senses.openFor(child.handle.handleId) > 0;
    if (!stands && this.senses.reservations() === 'at once') return;
    this.reserved(child);
    if (!stands) this.assumed.add(child);
  }

  /** Its prepare failed: a reservation that it may have made belongs to no promise. */
  noteFailure(child: IssuedChild, reasonCode: string | undefined): void {
    this.known.delete(child);
    this.sayOf(child, { type: 'prepare.failed', reason: reasonCode ?? 'error' });
  }

  noteState(child: IssuedChild, state: string, code: string | undefined): void {
    /** What the log has answered for a sibling the sink knows, and may act on in HOLD. */
    const isHeld = state === 'HOLD' && !this.toldOfSibling.has(child);
    if (isHeld !== this.held.has(child)) {
      if (isHeld) this.held.add(child);
      else this.held.delete(child);
      this.sayOf(child, { type: isHeld ? 'held' : 'hold.left' });
    }
    this.sayOf(child, { type: 'child.receipt', state, ...(code === undefined ? {} : { code }) });
    if (state !== 'RELEASED') return;
    this.sayOf(child, { type: 'released' });
    /** What it keeps in a ledger of its own ends when it says so: the harness cannot see it. */
    if (this.senses.reservations() === 'never') this.dropped(child);
  }

  // ---- what log and world see ---------------------------------------------------------------------------------------

  childOf(compositeId: string, childId?: string, handleId?: string): IssuedChild | undefined {
    if (handleId !== undefined) return this.handles.get(handleId);
    return this.issued.find((child) => child.compositeId === compositeId && child.childId === childId);
  }

  logInvoked(compositeId: string, digest: string, operation: 'read' | 'cas', value?: Decision): void {
    for (const child of this.askingFor(compositeId, digest))
      this.sayOf(child, { type: 'log.invoked', operation, ...(value === undefined ? {} : { value }) });
  }

  logAnswered(
    compositeId: string,
    digest: string,
    operation: 'read' | 'cas',
    outcome: LogAnswer,
    value?: 'EMPTY' | Decision,
  ): void {
    const asking = this.askingFor(compositeId, digest);
    if (asking.length > 1 && (value === 'COMMIT' || value === 'ABORT'))
      for (const child of asking) this.toldOfSibling.add(child);
    for (const child of asking)
      this.sayOf(child, { type: 'log.answered', operation, outcome, ...(value === undefined ? {} : { value }) });
  }

  /** The log does not learn for which child a sink asks: what it answers, all of them at this sink have learned. */
  private askingFor(compositeId: string, digest: string): readonly IssuedChild[] {
    return [...this.presented].filter((child) => child.compositeId === compositeId && child.compositeDigest === digest);
  }

  logEffective(compositeId: string, value: Decision): void {
    this.recorder.say(this.now(), 'log', { compositeId }, { type: 'log.effective', value });
  }

  unconfirmed(child: IssuedChild): void {
    this.sayOf(child, { type: 'fault', fault: REPLY_LOST });
  }

  /** `handleId`: what is reserved for another handle than the promised one concerns no promise. */
  reserved(child: IssuedChild, handleId = child.handle.handleId): void {
    if (this.promises.isWithAnother(child, handleId)) return;
    /** Seen now, and told to the monitors when it promised. */
    if (this.assumed.delete(child)) return;
    this.known.add(child);
    this.sayOf(child, { type: 'reserved' });
  }

  dropped(child: IssuedChild, handleId?: string): void {
    if (handleId !== undefined && this.promises.isWithAnother(child, handleId)) return;
    /** A promise that the provider has made impossible is over: keeping the reservation or not is the same (AMB-17). */
    if (!this.promises.isOpen(child) || this.impossible.has(child)) return;
    this.timersFirst();
    this.promises.end(child);
    this.sayOf(child, { type: 'dropped' });
  }

  posted(child: IssuedChild, effectId: string, actDigest: string): void {
    const reversal = this.reversals.get(child);
    if (reversal !== undefined) {
      this.sayOf(reversal.original, { type: 'compensation.posted', attempt: 1, through: reversal.through });
      return;
    }
    this.timersFirst();
    this.promises.end(child);
    const changed = actDigest === child.handle.actDigest ? {} : { changed: true };
    this.sayOf(child, { type: 'posted', effect: effectId, ...changed });
  }

  refusedForGood(compositeId: string, childId: string): void {
    const child = this.childOf(compositeId, childId);
    if (child !== undefined) this.impossible.add(child);
  }

  /** Whether the provider has refused its post for good. */
  isRefusedForGood(child: IssuedChild): boolean {
    return this.impossible.has(child);
  }

  alerted(compositeId: string | undefined, reasonCode: string): void {
    this.alerts.push({ compositeId, reasonCode });
    const child = [...this.presented].find((each) => each.compositeId === compositeId);
    if (child !== undefined) this.sayOf(child, { type: 'alert', code: reasonCode });
  }

  oddity(what: string): void {
    this.senses.warn(what);
  }

  pullPlug(): void {
    if (!this.senses.pullPlug()) return;
    for (const child of this.presented) this.sayOf(child, { type: 'crashed' });
    this.known.clear();
  }

  /** Reports the timers that are due by now. */
  fireTimers(): void {
    for (const child of this.promises.due(this.now()))
      this.sayNow(child, { type: 'timer.fired', timer: 'reservation' });
  }

  /** In real time nothing of the sink's is told, and no promise ended, before the timers that were due by then. */
  private timersFirst(): void {
    if (!this.senses.isDriven()) this.fireTimers();
  }

  sayOf(child: IssuedChild, body: ObservationBody): void {
    this.timersFirst();
    this.sayNow(child, body);
  }

  private sayNow(child: IssuedChild, body: ObservationBody): void {
    const { compositeId, childId, handle } = child;
    this.recorder.say(this.now(), 'child', { compositeId, childId, handleId: handle.handleId }, body);
  }
}
