/**
 * Writes the trace of a trial (one attempt at a case): the requests to the sink and its responses, its calls of the log and the provider, and its
 * crashes. The monitors of the properties read this trace, so a missing or extra event can change a verdict. In the trace, `held` means that a child
 * enters HOLD, and `dropped` that a promised reservation ends without a post. `reportUnissued` reports an effect or a reservation for a child that the harness
 * has not issued, and `reportAnomaly` warns of any other call outside the contract.
 */

import type { Decision } from '../../model/names.ts';
import type { ObservationBody } from '../../model/observation.ts';
import type { Recorder } from '../harness/runner/recorder.ts';
import type { IssuedChild } from '../harness/simulated/issuer.ts';
import type { LogAnswer, TraceListener } from '../harness/simulated/service.ts';
import type { SinkResult } from '../kit/contract/sink-methods.ts';
import { Children } from './children.ts';
import { Promises } from './promises.ts';

/** The text of the fault in which the provider has acted, and its reply was lost. */
const REPLY_LOST = 'reply of the provider lost';

/**
 * When a reservation can be observed: at once if the sink calls `world.reserve`, later if a probe or the sink's own report shows it,
 * and never if the sink keeps it in a ledger of its own.
 */
export type ReservationVisibility = 'at once' | 'later' | 'never';

/** What the trace writer needs of the driver. */
export interface TraceWriterContext {
  warn(what: string): void;
  readonly reportUnissued: TraceListener['reportUnissued'];
  /** Returns the time in ms of the trial's clock. */
  now(): number;
  /** Whether the sink runs on the harness's virtual clock. */
  hasVirtualClock(): boolean;
  /** Kills the sink, and returns false if it was down already. */
  kill(): boolean;
  isReservedAtProvider(handleId: string): boolean;
  visibilityOfReservations(): ReservationVisibility;
}

/** What the trace says of a child so far. */
interface RecordedChild {
  /**
   * - `none`: the trace has no reservation, or a crash or a failed prepare has made the monitors forget it.
   * - `observed`: the trace has a reservation that was seen.
   * - `assumed`: the sink promised before its reservation could be seen, so the trace has it ahead of time.
   *
   * `reserved` leads to `observed`, and `inferReservation` from `none` to `observed` or `assumed`. `forgetReservation` leads from
   * `observed` back to `none`.
   */
  reservation: 'none' | 'observed' | 'assumed';
  isInHold: boolean;
  /** The log has given the sink the decision in a call that may have been for a sibling. This stays true, as a decision is final. */
  hasSharedDecision: boolean;
  /** The provider will never accept the child's post. */
  isPostRefused: boolean;
}

interface Alert {
  readonly compositeId: string | undefined;
  readonly reasonCode: string;
}

/**
 * Owns the children, their promises and the alerts. It checks nothing itself.
 *
 * The driver calls `notePresented` before a prepare, and one of the `note…` methods when a response arrives. In between, the mock log and
 * provider call the methods of `TraceListener`. A kill (`killTarget`) or a timer (`fireTimers`) may come at any moment.
 */
export class TraceWriter implements TraceListener {
  readonly recorder: Recorder;
  readonly children = new Children();
  readonly promises = new Promises();
  readonly alerts: Alert[] = [];
  private readonly recorded = new Map<IssuedChild, RecordedChild>();
  private readonly context: TraceWriterContext;

  constructor(recorder: Recorder, context: TraceWriterContext) {
    this.recorder = recorder;
    this.context = context;
  }

  now(): number {
    return this.context.now();
  }

  // ---- requests to the sink, and its responses ----------------------------------------------------------------------

  /**
   * Notes that a prepare is about to present this child to the sink. From then on, the calls of the log and the crashes are recorded for
   * it. A child that gets a new handle is a new *version* with the same ids. The monitors follow one handle of a child at a time, so
   * nothing more is recorded for earlier versions, unless they have a promise.
   */
  notePresented(child: IssuedChild, handleId: string): void {
    const { children, promises } = this;
    for (const earlier of children.earlierVersionsOf(child))
      if (!promises.has(earlier)) children.presented.delete(earlier);
    children.presented.add(child);
    children.byHandleId.set(handleId, child);
  }

  /** Records the response to a prepare. A repeated promise does not renew the deadline. */
  noteVote(child: IssuedChild, vote: SinkResult<'sink.prepare'>, handleId: string, deadline: number): void {
    if (vote.decision !== 'PREPARED') {
      // A prepare that came after the decision, or whose act the provider has refused, may not be repeated with this handle.
      const usesUpHandle = vote.reasonCode === 'LATE_PREPARE' || vote.reasonCode === 'ACT_REFUSED';
      this.record(child, { type: 'rejected', code: vote.reasonCode ?? 'none', handleUsable: !usesUpHandle });
    } else if (this.promises.has(child)) {
      this.record(child, { type: 'prepared', repeat: true });
    } else {
      if (this.recordedOf(child).reservation === 'none') this.inferReservation(child);
      this.record(child, { type: 'prepared' });
      this.promises.make(child, handleId, deadline);
    }
  }

  /** The sink promises although the trace has no reservation. This adds one, unless a real reservation would have been seen by now. */
  private inferReservation(child: IssuedChild): void {
    if (this.context.isReservedAtProvider(child.handle.handleId)) {
      /** The sink had stored its promise and was killed before it could respond. */
      this.reserved(child);
    } else if (this.context.visibilityOfReservations() !== 'at once') {
      this.reserved(child);
      this.recordedOf(child).reservation = 'assumed';
    }
  }

  /** A prepare has ended in an error, so a reservation that it may have made belongs to no promise. */
  noteFailedPrepare(child: IssuedChild, reasonCode: string | undefined): void {
    forgetReservation(this.recordedOf(child));
    this.record(child, { type: 'prepare.failed', reason: reasonCode ?? 'error' });
  }

  /** Records the state in the response to a commit, an abort or a status request. */
  noteState(child: IssuedChild, state: string, code: string | undefined): void {
    const recorded = this.recordedOf(child);
    // A sink may act on a decision that it has read for a sibling, even if it still reports HOLD for this child. The trace then has
    // no HOLD, or the property I4 (no post or release in HOLD) would fail a correct sink.
    const isInHold = state === 'HOLD' && !recorded.hasSharedDecision;
    if (isInHold !== recorded.isInHold) {
      recorded.isInHold = isInHold;
      this.record(child, { type: isInHold ? 'held' : 'hold.left' });
    }
    // In the trace, `child.receipt` is any state that the sink reports, with or without a receipt.
    this.record(child, { type: 'child.receipt', state, ...(code === undefined ? {} : { code }) });
    if (state !== 'RELEASED') return;
    this.record(child, { type: 'released' });
    /** The harness cannot see into the sink's own ledger, so a reservation there ends when the sink says so. */
    if (this.context.visibilityOfReservations() === 'never') this.dropped(child);
  }

  // ---- calls of the log ---------------------------------------------------------------------------------------------

  logInvoked(compositeId: string, digest: string, operation: 'read' | 'cas', value?: Decision): void {
    for (const child of this.children.sharingRegister(compositeId, digest))
      this.record(child, { type: 'log.invoked', operation, ...(value === undefined ? {} : { value }) });
  }

  logAnswered(
    compositeId: string,
    digest: string,
    operation: 'read' | 'cas',
    outcome: LogAnswer,
    value?: 'EMPTY' | Decision,
  ): void {
    const siblings = this.children.sharingRegister(compositeId, digest);
    const isSharedDecision = siblings.length > 1 && (value === 'COMMIT' || value === 'ABORT');
    for (const child of siblings) {
      if (isSharedDecision) this.recordedOf(child).hasSharedDecision = true;
      this.record(child, { type: 'log.answered', operation, outcome, ...(value === undefined ? {} : { value }) });
    }
  }

  /** Records that the log holds the decision from now on. */
  logEffective(compositeId: string, value: Decision): void {
    this.recorder.record(this.now(), 'log', { compositeId }, { type: 'log.effective', value });
  }

  // ---- calls of the provider ----------------------------------------------------------------------------------------

  childOf(compositeId: string, childId?: string, handleId?: string): IssuedChild | undefined {
    return this.children.find(compositeId, childId, handleId);
  }

  /** Records that the provider has acted for the child, and that the sink has not got the reply. */
  unconfirmed(child: IssuedChild): void {
    this.record(child, { type: 'fault', fault: REPLY_LOST });
  }

  /** A reservation for another handle than the promised one concerns no promise, and is not recorded. */
  reserved(child: IssuedChild, handleId = child.handle.handleId): void {
    if (this.promises.isWithAnother(child, handleId)) return;
    const recorded = this.recordedOf(child);
    const isInTrace = recorded.reservation === 'assumed';
    recorded.reservation = 'observed';
    if (!isInTrace) this.record(child, { type: 'reserved' });
  }

  /** The reservation has ended without a post. That is recorded only while the sink is bound by an open promise. */
  dropped(child: IssuedChild, handleId?: string): void {
    if (handleId !== undefined && this.promises.isWithAnother(child, handleId)) return;
    // Once the provider has refused the post permanently, it makes no difference whether the reservation is kept (AMB-17).
    if (!this.promises.isOpen(child) || this.isRefusedPermanently(child)) return;
    this.endPromise(child);
    this.record(child, { type: 'dropped' });
  }

  /** Records an effect. The effect of a compensation is recorded for the original child, with the kind of handle that caused it (`through`). */
  posted(child: IssuedChild, effectId: string, actDigest: string): void {
    const reversal = this.children.reversals.get(child);
    if (reversal !== undefined) {
      this.record(reversal.original, { type: 'compensation.posted', attempt: 1, through: reversal.through });
      return;
    }
    this.endPromise(child);
    const changed = actDigest === child.handle.actDigest ? {} : { changed: true };
    this.record(child, { type: 'posted', effect: effectId, ...changed });
  }

  refusedPermanently(compositeId: string, childId: string): void {
    const child = this.childOf(compositeId, childId);
    if (child !== undefined) this.recordedOf(child).isPostRefused = true;
  }

  /** Whether the provider has permanently refused the child's post. */
  isRefusedPermanently(child: IssuedChild): boolean {
    return this.recordedOf(child).isPostRefused;
  }

  // ---- alerts, crashes and timers -----------------------------------------------------------------------------------

  alerted(compositeId: string | undefined, reasonCode: string): void {
    this.alerts.push({ compositeId, reasonCode });
    const child = this.children.firstPresentedOf(compositeId);
    if (child !== undefined) this.record(child, { type: 'alert', code: reasonCode });
  }

  reportAnomaly(what: string): void {
    this.context.warn(what);
  }

  reportUnissued(...report: Parameters<TraceListener['reportUnissued']>): void {
    this.context.reportUnissued(...report);
  }

  /** Kills the sink. The monitors then forget every reservation that has no promise. */
  killTarget(): void {
    if (!this.context.kill()) return;
    for (const child of this.children.presented) this.record(child, { type: 'crashed' });
    for (const recorded of this.recorded.values()) forgetReservation(recorded);
  }

  restarted(): void {
    for (const child of this.children.presented) this.record(child, { type: 'restarted' });
  }

  /** Records the timers that are due by now. */
  fireTimers(): void {
    for (const child of this.promises.takeDue(this.now()))
      this.write(child, { type: 'timer.fired', timer: 'reservation' });
  }

  /** Adds an observation of a child to the trace. */
  record(child: IssuedChild, body: ObservationBody): void {
    this.catchUpWithRealTime();
    this.write(child, body);
  }

  private endPromise(child: IssuedChild): void {
    this.catchUpWithRealTime();
    this.promises.end(child);
  }

  /** In real time nothing announces a deadline, so the timers that are due are recorded before whatever the sink does next. */
  private catchUpWithRealTime(): void {
    if (!this.context.hasVirtualClock()) this.fireTimers();
  }

  private write({ compositeId, childId, handle }: IssuedChild, body: ObservationBody): void {
    this.recorder.record(this.now(), 'child', { compositeId, childId, handleId: handle.handleId }, body);
  }

  private recordedOf(child: IssuedChild): RecordedChild {
    const recorded = this.recorded.get(child) ?? nothingRecorded();
    this.recorded.set(child, recorded);
    return recorded;
  }
}

const nothingRecorded = (): RecordedChild => ({
  reservation: 'none',
  isInHold: false,
  hasSharedDecision: false,
  isPostRefused: false,
});

/** An assumed reservation belongs to a promise, so it is kept. */
function forgetReservation(recorded: RecordedChild): void {
  if (recorded.reservation === 'observed') recorded.reservation = 'none';
}
