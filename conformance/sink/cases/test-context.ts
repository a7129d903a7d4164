/**
 * The helpers that a case uses on top of the single calls of its `trial` (one attempt at the case). They wait for an injected fault, race two
 * requests, read what the provider has, and check how a child ends. Steps, named races and generated schedules all use them.
 *
 * Two errors end a case early. `NotApplicable` skips it, because the sink has taken another allowed path. `NotReached` leaves it without a verdict.
 * `trial.until(condition)` lets time pass until the condition holds, for at most the time in which a sink must finish its pending work. A fault's `end` removes
 * the fault, and its `resume` lets the paused calls go on. `trial.advance(0)` lets the sink finish the work that is due.
 */

import { actDigest } from '../../../model/composite/digest.ts';
import type { HandleClaims } from '../../../model/composite/handle.ts';
import type { Reason } from '../../../properties/results/reasons/index.ts';
import { falseHintOf } from '../../harness/simulated/acts.ts';
import type { CompositeOptions, IssuedChild } from '../../harness/simulated/issuer.ts';
import type { PostedEffect } from '../../harness/simulated/provider.ts';
import type { ScriptedFault } from '../../harness/simulated/script.ts';
import { sleep } from '../../io/clock.ts';
import { NotApplicable, NotReached } from '../../io/could-not-run.ts';
import type { SinkAnswer, SinkResult } from '../../kit/contract/sink-methods.ts';
import type { Rule } from '../contract/rules.ts';
import type { Trial } from '../trial.ts';

/** How long a second request gets to overtake a paused one, in real time. */
const BRIEF_WAIT_MS = 150;
/** An alert may follow the response, so the harness polls for it for half a second of real time. */
const [ALERT_POLLS, ALERT_POLL_MS] = [20, 25];
const FINAL_STATES: readonly string[] = ['EFFECTUATED', 'RELEASED', 'REJECTED'];

/** A request that may still be open. The promise is wrapped, so that an async function can return it without waiting for it. */
interface InFlight<T> {
  readonly response: Promise<T>;
}

export class TestContext {
  readonly trial: Trial;

  constructor(trial: Trial) {
    this.trial = trial;
  }

  /** Records a check. `message` is printed if it fails. In real time, a failed case is run again with longer timeouts (`mayBeLate`). */
  check(clause: Rule, ok: boolean, message: string, reason?: Reason): void {
    this.trial.check({ clause, ok, saw: message, reason, mayBeLate: true });
  }

  // ---- children -----------------------------------------------------------------------------------------------------

  /** Issues a composite, and returns its first child. */
  issueChild(wanted: CompositeOptions = {}): IssuedChild {
    return this.trial.driver.issue(wanted).children[0] as IssuedChild;
  }

  /** Stages and prepares the child. The log and the provider work, so the sink has no reason to refuse. If it refuses, the case ends here. */
  async stageAndPrepare(child: IssuedChild): Promise<void> {
    await this.trial.driver.stage(child);
    const response = await this.trial.driver.prepare(child);
    if (decisionOrErrorOf(response) === 'PREPARED') return;
    const refusal = answerWithCode(response);
    if (response.kind !== 'crashed') this.check('CONTRACT-PREPARE', false, `a good handle gets ${refusal}`);
    throw new NotReached(`it does not promise: ${refusal}`);
  }

  /** Returns a new child for which the sink has promised. */
  async issuePromised(wanted: CompositeOptions = {}): Promise<IssuedChild> {
    const child = this.issueChild(wanted);
    await this.stageAndPrepare(child);
    return child;
  }

  /** Returns the same child with a new, well signed handle, in which the given fields are changed. */
  anotherHandle(child: IssuedChild, changes: Partial<HandleClaims> = {}): IssuedChild {
    const { compositeId, compositeDigest, childId } = child;
    const { actDigest: digest, expiresAt } = child.handle;
    const claims = { compositeId, compositeDigest, childId, actDigest: digest, expiresAt, ...changes };
    return { ...child, handle: this.trial.driver.handleIssuer.handle(claims) };
  }

  // ---- injected faults and races ------------------------------------------------------------------------------------
  // `expectedCall` says what the sink should have done, such as "it posts". The report prints it if the fault is never hit.

  /** Ends the case without a verdict unless the sink has hit the fault, since later checks would prove nothing. */
  requireInjected(fault: ScriptedFault, expectedCall: string): void {
    if (fault.hits > 0) return;
    this.skipIfNeverCalled(fault);
    throw new NotReached(`it never came to the point: ${expectedCall}`);
  }

  /** Like `requireInjected`, but first lets time pass until the fault is hit. A sink may post in a batch, after its response. */
  async awaitInjected(fault: ScriptedFault, expectedCall: string): Promise<void> {
    if (fault.hits > 0) return;
    this.skipIfNeverCalled(fault);
    await this.trial.advance(0);
    await this.trial.waitFor(() => fault.hits > 0);
    this.requireInjected(fault, expectedCall);
  }

  /** Sends a request, and returns as soon as the sink hits the fault. If the sink responds first, the case ends without a verdict. */
  async sendUntilInjected<T>(fault: ScriptedFault, expectedCall: string, send: () => Promise<T>): Promise<InFlight<T>> {
    const request = await untilHitOrResponse(fault, send);
    this.requireInjected(fault, expectedCall);
    return request;
  }

  /** Like `sendUntilInjected`, for a call that a sink may defer until after its response. The case does not apply to such a sink. */
  async sendUntilInjectedOrSkip<T>(
    fault: ScriptedFault,
    expectedCall: string,
    send: () => Promise<T>,
  ): Promise<InFlight<T>> {
    const request = await untilHitOrResponse(fault, send);
    await this.skipIfDeferred(fault, expectedCall);
    return request;
  }

  /**
   * Returns if the fault was hit. Otherwise it clears all faults, waits for the call, and ends the case: as not applicable if the
   * call comes later, and without a verdict if it never comes.
   */
  async skipIfDeferred(fault: ScriptedFault, expectedCall: string): Promise<void> {
    if (fault.hits > 0) return;
    const { driver } = this.trial;
    for (const each of driver.service.faults) each.end();
    const spy = driver.inject(fault.method, { kind: 'plain' }, 1, fault.composite);
    await this.awaitInjected(spy, expectedCall);
    throw new NotApplicable(`it calls ${fault.method} in the background, after it has answered`);
  }

  /** Ends the case as not applicable if the sink's capabilities say that it does not make this call. */
  private skipIfNeverCalled({ method }: ScriptedFault): void {
    const { world, reservesAt } = this.trial.capabilities;
    if (method.startsWith('world.') && world !== true) throw new NotApplicable(`it does not call ${method}`);
    if ((method === 'world.reserve' || method === 'world.release') && reservesAt === 'sink')
      throw new NotApplicable('only for sinks that reserve at their provider');
  }

  /** Waits for a moment of real time, and no longer than the sink waits for a paused call. */
  waitBriefly(): Promise<void> {
    return sleep(Math.min(BRIEF_WAIT_MS, this.trial.capabilities.callTimeoutMs ?? BRIEF_WAIT_MS));
  }

  /**
   * Gives a second request time to overtake a paused call, and then resumes that call. `isFirst` is true if the second request got
   * its response before that. It may be false for a correct sink, which can serve the requests about one child in turn.
   */
  async overtake<T>(paused: ScriptedFault, response: Promise<T>): Promise<InFlight<T> & { readonly isFirst: boolean }> {
    const isFirst = await Promise.race([response.then(() => true), this.waitBriefly().then(() => false)]);
    paused.resume();
    return { response, isFirst };
  }

  // ---- the provider and the operator --------------------------------------------------------------------------------

  effects({ compositeId, childId }: IssuedChild): readonly PostedEffect[] {
    return this.trial.driver.service.provider.effectsOf(compositeId, childId);
  }

  /** Whether the provider has an open reservation for the child's handle. */
  isReserved({ handle }: IssuedChild): boolean {
    return this.trial.driver.service.provider.openFor(handle.handleId).length > 0;
  }

  /** Is false only if the sink is seen to have ended the reservation. One that the sink keeps itself cannot be seen, and an expiry is not its doing. */
  keepsReservation(child: IssuedChild): boolean {
    const hasOwnLedger = this.trial.capabilities.reservesAt === 'sink';
    return hasOwnLedger || this.isReserved(child) || this.trial.driver.hasExpired(child);
  }

  /** Whether the reservation is still open after the sink has had the time for a deferred release. */
  async staysReserved(child: IssuedChild): Promise<boolean> {
    if (this.isReserved(child)) await this.trial.until(() => Promise.resolve(!this.isReserved(child)));
    return this.isReserved(child);
  }

  /** Whether the sink has alerted an operator about the child's composite. The first `ignoredAlertCount` alerts do not count. */
  async isAlerted({ compositeId }: IssuedChild, oldAlerts = 0): Promise<boolean> {
    const hasAlert = () =>
      this.trial.driver.traceWriter.alerts.slice(oldAlerts).some((alert) => alert.compositeId === compositeId);
    for (let poll = 0; poll < ALERT_POLLS && !hasAlert(); poll++) await sleep(ALERT_POLL_MS);
    return hasAlert();
  }

  // ---- time ---------------------------------------------------------------------------------------------------------

  get retryMs(): number {
    return this.trial.retryMs;
  }

  /** Lets the child's TTL pass, waits for the work that its timer has started, and returns its status. */
  async fireTimer(child: IssuedChild): Promise<SinkResult<'sink.status'>> {
    await this.trial.advance(child.ttlMs);
    await this.trial.advance(0);
    return this.trial.driver.status(child);
  }

  /** Lets time pass until the sink has no work left for the child, or its deadline or `limitMs` is over. Returns the child's status. */
  async settle(child: IssuedChild, limitMs?: number): Promise<SinkResult<'sink.status'>> {
    const { service } = this.trial.driver;
    const faultsBefore = service.faultyCalls;
    await this.trial.until(() => this.isSettled(child), limitMs);
    // A sink that posts in batches may have hit a fault only during that wait. Its deadline then starts again, once.
    const getsSecondWait = limitMs === undefined && service.faultyCalls > faultsBefore;
    if (getsSecondWait && !(await this.isSettled(child))) await this.trial.until(() => this.isSettled(child));
    return this.trial.driver.status(child);
  }

  /** Whether more waiting would change nothing. */
  private async isSettled(child: IssuedChild): Promise<boolean> {
    const { state } = await this.trial.driver.status(child);
    // A child in HOLD asks the log at every retry, and on a virtual clock `trial.until` has already let four retries pass.
    const staysInHold = state === 'HOLD' && this.trial.hasVirtualClock;
    if (state === 'CANNOT_POST' || staysInHold) return true;
    const hasNeverPromised = state === 'NEVER_PREPARED' && !this.trial.driver.hasPromised(child);
    return (FINAL_STATES.includes(state) || hasNeverPromised) && !this.isReserved(child);
  }

  // ---- how a child ends ---------------------------------------------------------------------------------------------

  /** Records a failure, and returns false, if an effect of the child is not the act that was prepared. */
  checkPostedAct(child: IssuedChild): boolean {
    const other = this.effects(child).find((effect) => effect.actDigest !== child.handle.actDigest);
    if (other === undefined) return true;
    this.check('CEF-DIG-11', false, 'what took effect does not have the digest of the handle');
    if (other.actDigest === actDigest(falseHintOf(child.act)))
      this.check('CEF-PRE-02', false, "what took effect is the coordinator's hint, not the act that was prepared");
    return false;
  }

  /**
   * Lets the child settle, and checks that it is EFFECTUATED with one effect, or RELEASED with none, and has no reservation left.
   * `label` begins the message, which tells the children of a case apart.
   */
  async checkFinalState(
    child: IssuedChild,
    clause: Rule,
    expected: 'EFFECTUATED' | 'RELEASED',
    label?: string,
  ): Promise<void> {
    const { state } = await this.settle(child);
    const posts = this.effects(child).length;
    this.checkPostedAct(child);
    if (posts > 1)
      this.check('CEF-DIG-23', false, `one handle made ${numberWithNoun(posts, 'effect')} at the provider`);

    // The sink cannot post once the provider has let the reservation expire. It then only has to say so (AMB-25).
    if (expected === 'EFFECTUATED' && posts === 0 && this.trial.driver.hasExpired(child)) {
      const message = `the provider has ended its reservation by itself, and it is ${state}`;
      this.check(clause, state === 'CANNOT_POST', message);
      return;
    }

    this.failIfStuck(child, state);
    const hasExpectedEffect = expected === 'EFFECTUATED' ? posts > 0 : posts === 0;
    const isRight = state === expected && hasExpectedEffect && !this.isReserved(child);
    const prefix = label === undefined ? '' : `${label}: `;
    this.check(clause, isRight, `${prefix}${this.describeEnd(child, state, posts)}`);
  }

  /** A child that has not ended also breaks the clause of the state in which it is stuck. */
  private failIfStuck({ compositeId, childId }: IssuedChild, state: string): void {
    const hasTimerFired = this.trial.recorder.trace.some(
      ({ type, composite, child }) => type === 'timer.fired' && composite === compositeId && child === childId,
    );
    if (state === 'PREPARED' && hasTimerFired)
      this.check('CEF-TIM-01', false, 'its reservation timer has fired, and it is still PREPARED');
    if (state === 'CANNOT_POST')
      this.check('CEF-THM-A4', false, 'it has given up a post that the provider has not refused for good');
    if (state === 'HOLD') this.check('CEF-HLD-06', false, 'the log can be reached, and it is still in HOLD');
  }

  private describeEnd(child: IssuedChild, state: string, posts: number): string {
    const reservation = this.isReserved(child) ? ', and the provider still keeps the reservation' : '';
    const end = `it ends as ${state} with ${numberWithNoun(posts, 'effect')} at the provider${reservation}`;
    const silentMs = state === 'HOLD' ? this.msSinceLogCall(child) : 0;
    const hasStoppedAsking = silentMs > 2 * this.retryMs;
    return hasStoppedAsking ? `${end}; it last asked the log ${silentMs} ms ago` : end;
  }

  private msSinceLogCall({ compositeId }: IssuedChild): number {
    const { trace } = this.trial.recorder;
    const last = trace.findLast(({ type, composite }) => type === 'log.invoked' && composite === compositeId);
    return this.trial.now() - (last?.at ?? 0);
  }
}

/** Resolves at the next hit of the fault. It replaces the fault's earlier callback. */
export function nextHitOfFault(fault: ScriptedFault): Promise<void> {
  return new Promise((resolve) => {
    fault.onHit = resolve;
  });
}

async function untilHitOrResponse<T>(fault: ScriptedFault, send: () => Promise<T>): Promise<InFlight<T>> {
  const hit = nextHitOfFault(fault);
  const response = send();
  await Promise.race([hit, response]);
  return { response };
}

export const totalHits = (faults: readonly ScriptedFault[]): number => faults.reduce((sum, { hits }) => sum + hits, 0);

/** Returns a margin before the child's timer: `ms`, but at most half of the TTL. */
export const marginBeforeTimerMs = ({ ttlMs }: IssuedChild, ms: number): number => Math.min(ms, Math.ceil(ttlMs / 2));

/** The response to a prepare, a commit or an abort. */
export type Response = SinkAnswer<'sink.prepare'> | SinkAnswer<'sink.commit'> | SinkAnswer<'sink.abort'>;

/** The field `decision` of a response, such as "PREPARED", or a text that says why there is none. */
export function decisionOrErrorOf(response: Response): string {
  switch (response.kind) {
    case 'answered':
      return response.result.decision;
    case 'error':
      return `an error (${response.reasonCode ?? response.message})`;
    case 'crashed':
      return 'nothing, it was killed';
  }
}

export function reasonCodeOfResponse(response: Response): string | undefined {
  if (response.kind === 'answered') return response.result.reasonCode;
  return response.kind === 'error' ? response.reasonCode : undefined;
}

/** Returns the state and the code of a response, such as "REJECTED EF-040". */
export const answerWithCode = (response: Response): string =>
  `${decisionOrErrorOf(response)} ${reasonCodeOfResponse(response) ?? ''}`.trim();

/** Returns a number with its noun, such as "1 effect" or "2 effects". */
export const numberWithNoun = (number: number, noun: string): string => `${number} ${noun}${number === 1 ? '' : 's'}`;
