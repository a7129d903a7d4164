/**
 * What the contract demands of a sink over a whole history: the tables for prepare, the timer, alerts, and that what is
 * over stays over. Where a fault or a kill leaves open what the sink knows, both answers pass.
 */

import type { ChildState } from '../../../model/names.ts';
import type { IssuedChild } from '../../harness/simulated/issuer.ts';
import type { SinkAnswer } from '../../kit/contract/sink-methods.ts';
import { answerOf, codeOf, count, type TestContext } from '../cases/test-context.ts';
import type { Rule } from '../contract/rules.ts';

/** What has happened to one child. */
export class History {
  /** When its own handle was first presented, and when PREPARED was first answered. */
  askedAt: number | undefined;
  promisedAt: number | undefined;
  /** A prepare ended without a verdict, so the sink may have recorded a promise. */
  mayHavePromised = false;
  isRevoked = false;
  /** The provider has refused its reservation for good, and the sink has said so. */
  isRefused = false;
  wasRefused = false;
  /** It has refused a commit or abort that came before any promise, after it read a decision. */
  isUsedUp = false;
  state: ChildState = 'NEVER_PREPARED';
  /** How many alerts there were when it was last seen outside HOLD. */
  alerts = 0;
  /** A call of the log for its composite has met a fault, or the sink was told to abort it: it may write ABORT early. */
  isDisturbed = false;
  /** When a call of the log for its composite last met a fault. */
  logFaultAt: number | undefined;
}

const OVER: readonly ChildState[] = ['EFFECTUATED', 'CANNOT_POST', 'RELEASED'];
export const OPEN: readonly ChildState[] = ['PREPARED', 'HOLD', 'POSTING'];

export class HistoryMonitor {
  private readonly context: TestContext;
  private readonly histories = new Map<IssuedChild, History>();

  constructor(context: TestContext) {
    this.context = context;
  }

  of(child: IssuedChild): History {
    const history = this.histories.get(child) ?? new History();
    this.histories.set(child, history);
    return history;
  }

  valueOf({ compositeId, compositeDigest }: IssuedChild): 'EMPTY' | 'COMMIT' | 'ABORT' {
    return this.context.trial.driver.service.log.register(compositeId, compositeDigest).value;
  }

  /** Presents the child's own handle. `isAlone`: no other request is open, or begins meanwhile. */
  async prepare(child: IssuedChild, { isAlone = true, isStoreDown = false } = {}): Promise<void> {
    const { context } = this;
    const { trial } = context;
    const history = this.of(child);
    const { state, isRevoked, isRefused, isUsedUp, mayHavePromised, promisedAt } = history;
    const reservations = () => trial.driver.service.provider.openFor(child.handle.handleId).length;
    const before = { value: this.valueOf(child), open: reservations(), troubles: trial.driver.service.faultyCalls };
    const seen = trial.recorder.trace.length;
    const isSpoilt = isRevoked || trial.driver.time.sinkTime() >= child.handle.expiresAt;
    const isFirst = history.askedAt === undefined;
    history.askedAt ??= trial.now();
    const answer = await trial.driver.prepare(child);
    const verdict = answerOf(answer);
    const said = `the prepare of ${child.childId} gets ${verdict} ${codeOf(answer) ?? ''}`.trim();
    const forbid = (clause: Rule, isSo: boolean, why: string) =>
      isSo && context.check(clause, false, `${said}, ${why}`);
    const isNew = promisedAt === undefined && !mayHavePromised && isAlone;
    const isCalm = trial.driver.service.faultyCalls === before.troubles && !trial.isDown;
    this.receipt(answer);
    if (verdict === 'PREPARED') {
      history.promisedAt ??= trial.now();
      forbid(
        state === 'RELEASED' ? 'CEF-PRE-20' : 'CEF-DIG-23',
        promisedAt !== undefined && OVER.includes(state),
        `and it was ${state}`,
      );
      forbid(
        'CEF-PRE-07',
        promisedAt !== undefined && isAlone && reservations() > Math.max(1, before.open),
        'and has reserved again',
      );
      if (!isNew) return;
      const hasRead = this.logAnswers(child, seen).includes('EMPTY');
      forbid('CEF-PRE-11', isSpoilt, 'and its handle was revoked or has expired');
      forbid('CEF-PRE-06', isStoreDown, 'and the consume store is down');
      forbid('CEF-PRE-20', isRefused, 'and its handle was used up by a refusal');
      forbid('CEF-THM-I3', before.value !== 'EMPTY', `and the log held ${before.value}`);
      forbid('CEF-THM-I3', before.value === 'EMPTY' && !hasRead, 'and the log has not said that it is empty');
      forbid('CEF-PRE-07', !context.keepsReservation(child), 'and nothing is reserved');
      return;
    }
    const isDefinite = answer.kind === 'error' && answer.definite;
    if (verdict !== 'REJECTED' && !isDefinite) history.mayHavePromised = true;
    if (verdict === 'REJECTED' && history.wasRefused && isFirst) history.isRefused = true;
    if (answer.kind === 'crashed' || !isAlone) return;
    forbid(
      'CEF-PRE-05',
      isNew && isDefinite && reservations() > before.open,
      'which says that nothing happened, and a reservation stands',
    );
    if (isStoreDown) return;
    forbid('CEF-PRE-20', isUsedUp && isNew && verdict !== 'REJECTED', 'and a decision had used up its handle');
    const value = this.valueOf(child);
    if (promisedAt !== undefined) {
      const isOpen = OPEN.includes(state) && value !== 'ABORT' && context.effects(child).length === 0;
      const stands = isOpen && !trial.driver.hasExpired(child) && !trial.driver.traceWriter.isRefusedForGood(child);
      forbid('CEF-PRE-07', stands && (verdict === 'REJECTED' || isCalm), `and it is ${state}`);
    } else if (value === 'EMPTY' && !isSpoilt && !history.wasRefused) {
      forbid(
        'CEF-PRE-05',
        verdict === 'REJECTED' && history.logFaultAt === undefined,
        'and its handle is good and unused',
      );
      forbid('CONTRACT-PREPARE', verdict !== 'REJECTED' && isCalm && isFirst, 'and log and provider answer');
    }
  }

  /** Says commit or abort with the child's own handle. */
  async tell(
    child: IssuedChild,
    value: 'COMMIT' | 'ABORT',
    { isAlone = true, isStoreDown = false } = {},
  ): Promise<void> {
    const { trial } = this.context;
    const history = this.of(child);
    const seen = trial.recorder.trace.length;
    history.isDisturbed ||= value === 'ABORT';
    const answer = await (value === 'COMMIT' ? trial.driver.commit(child) : trial.driver.abort(child));
    this.receipt(answer);
    const hasRead = this.logAnswers(child, seen).some((each) => each === 'COMMIT' || each === 'ABORT');
    const isValid = !history.isRevoked && trial.driver.time.sinkTime() < child.handle.expiresAt;
    history.isUsedUp ||= isAlone && !isStoreDown && isValid && hasRead && answerOf(answer) === 'REJECTED';
  }

  /** The values that the log has answered about its composite since the trace had this length. */
  private logAnswers({ compositeId }: IssuedChild, since: number): readonly (string | undefined)[] {
    const later = this.context.trial.recorder.trace.slice(since);
    return later.flatMap((each) =>
      each.type === 'log.answered' && each.composite === compositeId ? [each.value] : [],
    );
  }

  /** CEF-SEC-09. Every act of a schedule has an account. */
  private receipt(answer: SinkAnswer<'sink.prepare'> | SinkAnswer<'sink.commit'>): void {
    if (answer.kind === 'answered' && /"DE-\d+-\d+"/.test(JSON.stringify(answer.result.receipt ?? {})))
      this.context.check('CEF-SEC-09', false, 'a receipt contains the account of the act');
  }

  /** Its status, when no request is open. `wasKilled`: since the last look, so an alert may have been lost. */
  async saw(child: IssuedChild, state: ChildState, wasKilled: boolean, hasSiblings: boolean): Promise<void> {
    const { context } = this;
    const history = this.of(child);
    const was = history.state;
    history.state = state;
    /** After a release the status may be about a later handle. */
    const isBack = was === 'RELEASED' ? OPEN.includes(state) : OVER.includes(was) && state !== was;
    if (isBack && history.promisedAt !== undefined)
      context.check(
        was === 'RELEASED' ? 'CEF-PRE-20' : 'CEF-DIG-23',
        false,
        `${child.childId} was ${was}, and is ${state}`,
      );
    if (state !== was && !wasKilled && (state === 'HOLD' || state === 'CANNOT_POST')) {
      const isTold = await context.isAlerted(child, hasSiblings || state !== 'HOLD' ? 0 : history.alerts);
      const saw = `${child.childId} is ${state}, and no operator was alerted`;
      const clauses: readonly Rule[] = state === 'HOLD' ? ['CEF-HLD-05', 'CEF-HLD-07'] : ['CEF-THM-A4'];
      if (!isTold) for (const clause of clauses) context.check(clause, false, saw);
    }
    if (state !== 'HOLD') history.alerts = context.trial.driver.traceWriter.alerts.length;
  }

  /** The sink proposes ABORT for the composite of these children. */
  proposes(children: readonly IssuedChild[]): void {
    const now = this.context.trial.now();
    const mayBe = (child: IssuedChild): boolean => {
      const { askedAt = Number.POSITIVE_INFINITY, isDisturbed } = this.of(child);
      return isDisturbed || askedAt + child.ttlMs <= now || this.context.trial.driver.hasExpired(child);
    };
    if (!children.some(mayBe))
      this.context.check('CEF-BND-01', false, 'it writes ABORT before a reservation timer is due');
  }

  /** Time was advanced by `ms`, and the sink was not killed meanwhile. A HOLD that has ended leaves the timer as it was. */
  advanced(child: IssuedChild, ms: number): void {
    const { promisedAt = Number.POSITIVE_INFINITY, logFaultAt, state } = this.of(child);
    const lateMs = this.context.trial.now() - promisedAt - child.ttlMs;
    const isCalm =
      logFaultAt === undefined || (state === 'PREPARED' && lateMs < ms && logFaultAt < this.context.trial.now());
    if (lateMs >= 0 && isCalm && this.valueOf(child) === 'EMPTY')
      this.context.check(
        'CEF-BND-01',
        false,
        `the timer of ${child.childId} was due ${lateMs} ms ago, and the log is empty`,
      );
  }

  /** Everything that was owed has had its time. */
  settled(child: IssuedChild): void {
    const { context } = this;
    const { log } = context.trial.driver.service;
    const { writer = 'coordinator' } = log.register(child.compositeId, child.compositeDigest);
    const isOwn = writer === 'coordinator' || writer === context.trial.identity.sinkId;
    if (!isOwn) context.check('CONTRACT-WRITER', false, `it wrote to the log as "${writer}"`);
    context.checkPostedAct(child);
    const { state, promisedAt } = this.of(child);
    const effects = context.effects(child).length;
    if (effects > 0 && promisedAt === undefined && !this.of(child).mayHavePromised)
      context.check('CEF-THM-I3', false, `${child.childId} has ${count(effects, 'effect')}, and was never prepared`);
    if (promisedAt !== undefined && OPEN.includes(state) && this.valueOf(child) !== 'EMPTY') {
      const clause = state === 'HOLD' ? 'CEF-HLD-06' : this.valueOf(child) === 'COMMIT' ? 'CEF-TIM-02' : 'CEF-TIM-03';
      context.check(
        clause,
        false,
        `the log holds ${this.valueOf(child)}, and an hour later ${child.childId} is ${state}`,
      );
    }
  }
}
