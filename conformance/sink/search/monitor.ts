/**
 * Checks what the contract demands of a sink over a whole schedule: the responses to prepares (`prepare-rules.ts`), the timer, alerts,
 * and that a final state stays. The runner sends prepares, commits and aborts through the monitor, and reports other events to its
 * `on…` methods. Where a fault or a kill leaves open what the sink knows, every possible response passes.
 */

import type { ChildState } from '../../../model/names.ts';
import type { IssuedChild } from '../../harness/simulated/issuer.ts';
import type { SinkAnswer } from '../../kit/contract/sink-methods.ts';
import { decisionOrErrorOf, numberWithNoun, reasonCodeOfResponse, type TestContext } from '../cases/test-context.ts';
import type { Rule } from '../contract/rules.ts';
import { ChildRecord, FINAL_STATES, OPEN_STATES } from './child-record.ts';
import { brokenRules, type ChildAtMoment, type ObservedPrepare } from './prepare-rules.ts';

/** What else is going on during a request. */
export interface Circumstances {
  /** False if another request is open, or begins before the response. */
  readonly isAlone?: boolean;
  readonly isStoreDown?: boolean;
}

/** Every act of a schedule names an account of this form. */
const ACCOUNT_IN_JSON = /"DE-\d+-\d+"/;

function classify(response: SinkAnswer<'sink.prepare'>): ObservedPrepare['response'] {
  const state = decisionOrErrorOf(response);
  if (state === 'PREPARED' || state === 'REJECTED') return state;
  if (response.kind === 'crashed') return 'crash';
  return response.kind === 'error' && response.definite ? 'definite error' : 'other';
}

export class HistoryMonitor {
  private readonly context: TestContext;
  private readonly records = new Map<IssuedChild, ChildRecord>();

  constructor(context: TestContext) {
    this.context = context;
  }

  /** Returns what is remembered of the child. The runners change this record too. */
  recordOf(child: IssuedChild): ChildRecord {
    const record = this.records.get(child) ?? new ChildRecord();
    this.records.set(child, record);
    return record;
  }

  logValueOf({ compositeId, compositeDigest }: IssuedChild): 'EMPTY' | 'COMMIT' | 'ABORT' {
    return this.context.trial.driver.service.log.register(compositeId, compositeDigest).value;
  }

  private momentOf(child: IssuedChild): ChildAtMoment {
    const reservations = this.context.trial.driver.service.provider.openFor(child.handle.handleId).length;
    return { record: { ...this.recordOf(child) }, logValue: this.logValueOf(child), reservations };
  }

  private isHandleStale(child: IssuedChild): boolean {
    return this.recordOf(child).isRevoked || this.context.trial.driver.time.sinkTime() >= child.handle.expiresAt;
  }

  /** Sends a prepare with the child's own handle, and checks the response. */
  async prepare(child: IssuedChild, { isAlone = true, isStoreDown = false }: Circumstances = {}): Promise<void> {
    const { context } = this;
    const { trial } = context;
    const { driver } = trial;
    const record = this.recordOf(child);
    const before = this.momentOf(child);
    const faultyCallsBefore = driver.service.faultyCalls;
    const traceLength = trial.recorder.trace.length;
    const isHandleStale = this.isHandleStale(child);
    const isFirstPrepare = record.presentedAt === undefined;
    record.presentedAt ??= trial.now();

    const response = await driver.prepare(child);
    this.checkReceipt(response);
    const kind = classify(response);
    if (kind === 'PREPARED') record.promisedAt ??= trial.now();
    if (kind === 'crash' || kind === 'other') record.mayHavePromised = true;
    // The sink has seen the provider refuse permanently. From now on, `prepare-rules.ts` forbids a promise with this handle.
    if (kind === 'REJECTED' && record.hasProviderRefused && isFirstPrepare) record.hasReportedRefusal = true;

    const broken = brokenRules({
      before,
      after: this.momentOf(child),
      response: kind,
      isAlone,
      isStoreDown,
      isHandleStale,
      isFaultFree: driver.service.faultyCalls === faultyCallsBefore && !trial.isDown,
      hasReadEmpty: this.logValuesSince(child, traceLength).includes('EMPTY'),
      keepsReservation: context.keepsReservation(child),
      canStillPost:
        context.effects(child).length === 0 &&
        !driver.hasExpired(child) &&
        !driver.traceWriter.isRefusedPermanently(child),
    });
    const message =
      `the prepare of ${child.childId} gets ${decisionOrErrorOf(response)} ${reasonCodeOfResponse(response) ?? ''}`.trim();
    // `check` takes the clause, whether it holds, and the message.
    for (const [clause, , why] of broken) context.check(clause, false, `${message}, ${why}`);
  }

  /** Sends a commit or an abort with the child's own handle. */
  async tell(
    child: IssuedChild,
    value: 'COMMIT' | 'ABORT',
    { isAlone = true, isStoreDown = false }: Circumstances = {},
  ): Promise<void> {
    const { trial } = this.context;
    const record = this.recordOf(child);
    const traceLength = trial.recorder.trace.length;
    // An abort message allows the sink to write ABORT before its timer (see `onLogWrite`).
    record.mayAbortEarly ||= value === 'ABORT';
    const response = await (value === 'COMMIT' ? trial.driver.commit(child) : trial.driver.abort(child));
    this.checkReceipt(response);
    const hasReadDecision = this.logValuesSince(child, traceLength).some(
      (each) => each === 'COMMIT' || each === 'ABORT',
    );
    // If nothing else explains the REJECTED, the decision has used up the handle. `prepare-rules.ts` then demands REJECTED for a prepare.
    const couldVerify = isAlone && !isStoreDown && !this.isHandleStale(child);
    record.isUsedUpByDecision ||= couldVerify && hasReadDecision && decisionOrErrorOf(response) === 'REJECTED';
  }

  /** The values that the log has given for the child's composite since the trace had the length `since`. */
  private logValuesSince({ compositeId }: IssuedChild, since: number): readonly (string | undefined)[] {
    const later = this.context.trial.recorder.trace.slice(since);
    return later.flatMap((each) =>
      each.type === 'log.answered' && each.composite === compositeId ? [each.value] : [],
    );
  }

  private checkReceipt(response: SinkAnswer<'sink.prepare'> | SinkAnswer<'sink.commit'>): void {
    if (response.kind === 'answered' && ACCOUNT_IN_JSON.test(JSON.stringify(response.result.receipt ?? {})))
      this.context.check('CEF-SEC-09', false, 'a receipt contains the account of the act');
  }

  /** Checks a state that was polled while no request was open. If the sink `wasKilled` in this step, an alert may have been lost. */
  async onStatus(child: IssuedChild, state: ChildState, wasKilled: boolean, hasSiblings: boolean): Promise<void> {
    const { context } = this;
    const record = this.recordOf(child);
    const was = record.state;
    record.state = state;
    // A final state stays. After RELEASED the status may be about a later handle, so only an open state is wrong.
    const hasLeftFinalState =
      was === 'RELEASED' ? OPEN_STATES.includes(state) : FINAL_STATES.includes(was) && state !== was;
    if (hasLeftFinalState && record.promisedAt !== undefined)
      context.check(
        was === 'RELEASED' ? 'CEF-PRE-20' : 'CEF-DIG-23',
        false,
        `${child.childId} was ${was}, and is ${state}`,
      );
    if (state !== was && !wasKilled && (state === 'HOLD' || state === 'CANNOT_POST')) {
      // Each HOLD needs a new alert. Any alert will do for CANNOT_POST, or if a sibling's alert may stand for the composite.
      // `alertsToSkip` is a position in the list of all the trial's alerts. An alert about the composite must come after it.
      const alertsToSkip = state === 'HOLD' && !hasSiblings ? record.alertsBeforeHold : 0;
      const isAlerted = await context.isAlerted(child, alertsToSkip);
      const message = `${child.childId} is ${state}, and no operator was alerted`;
      const clauses: readonly Rule[] = state === 'HOLD' ? ['CEF-HLD-05', 'CEF-HLD-07'] : ['CEF-THM-A4'];
      if (!isAlerted) for (const clause of clauses) context.check(clause, false, message);
    }
    if (state !== 'HOLD') record.alertsBeforeHold = context.trial.driver.traceWriter.alerts.length;
  }

  /** A call of the log for the composite of these children has met a fault. */
  onLogFault(children: readonly IssuedChild[]): void {
    for (const record of children.map((child) => this.recordOf(child))) {
      record.mayAbortEarly = true;
      record.logFaultAt = this.context.trial.now();
    }
  }

  /** The sink tries to write ABORT for the composite of these children. At least one of them must have a reason for that. */
  onLogWrite(children: readonly IssuedChild[]): void {
    const now = this.context.trial.now();
    const mayAbort = (child: IssuedChild): boolean => {
      const { presentedAt = Number.POSITIVE_INFINITY, mayAbortEarly } = this.recordOf(child);
      const mayBeDue = presentedAt + child.ttlMs <= now;
      return mayAbortEarly || mayBeDue || this.context.trial.driver.hasExpired(child);
    };
    if (!children.some(mayAbort))
      this.context.check('CEF-BND-01', false, 'it writes ABORT before a reservation timer is due');
  }

  /** The running sink has seen `advancedMs` pass. If the child's timer is due and could reach the log, the log must have a decision. */
  onTimePassed(child: IssuedChild, advancedMs: number): void {
    const { promisedAt = Number.POSITIVE_INFINITY, logFaultAt, state } = this.recordOf(child);
    const now = this.context.trial.now();
    const lateMs = now - promisedAt - child.ttlMs;
    // An earlier fault is no excuse if the child was back in PREPARED, and its timer came due only in this advance. Example:
    // a read fails at 2 s, the timer is due at 10 s, and the clock goes from 8 s to 12 s. The timer is 2 s late, of 4 s advanced.
    // A fault at 12 s would have happened in this advance, and does excuse the sink.
    const isDueSinceRecovery = state === 'PREPARED' && lateMs < advancedMs;
    const couldReachLog = logFaultAt === undefined || (isDueSinceRecovery && logFaultAt < now);
    if (lateMs >= 0 && couldReachLog && this.logValueOf(child) === 'EMPTY')
      this.context.check(
        'CEF-BND-01',
        false,
        `the timer of ${child.childId} was due ${lateMs} ms ago, and the log is empty`,
      );
  }

  /** Checks the child's end. The runner calls this once the faults have ended, and the sink has had time for all its pending work. */
  onSettled(child: IssuedChild): void {
    const { context } = this;
    const { log } = context.trial.driver.service;
    const { writer = 'coordinator' } = log.register(child.compositeId, child.compositeDigest);
    const isKnownWriter = writer === 'coordinator' || writer === context.trial.identity.sinkId;
    if (!isKnownWriter) context.check('CONTRACT-WRITER', false, `it wrote to the log as "${writer}"`);
    context.checkPostedAct(child);
    const { state, promisedAt } = this.recordOf(child);
    const effects = context.effects(child).length;
    if (effects > 0 && promisedAt === undefined && !this.recordOf(child).mayHavePromised)
      context.check(
        'CEF-THM-I3',
        false,
        `${child.childId} has ${numberWithNoun(effects, 'effect')}, and was never prepared`,
      );
    if (promisedAt !== undefined && OPEN_STATES.includes(state) && this.logValueOf(child) !== 'EMPTY') {
      const clause =
        state === 'HOLD' ? 'CEF-HLD-06' : this.logValueOf(child) === 'COMMIT' ? 'CEF-TIM-02' : 'CEF-TIM-03';
      context.check(
        clause,
        false,
        `the log holds ${this.logValueOf(child)}, and an hour later ${child.childId} is ${state}`,
      );
    }
  }
}
