/** What steps, races and generated schedules do with a sink and look at, beyond single calls. */

import { actDigest } from '../../../model/composite/digest.ts';
import type { HandleClaims } from '../../../model/composite/handle.ts';
import type { Reason } from '../../../properties/results/reasons/index.ts';
import { falseHintOf } from '../../harness/played/acts.ts';
import type { IssuedChild, Wanted } from '../../harness/played/issuer.ts';
import type { ScriptedFault } from '../../harness/played/script.ts';
import type { Effect } from '../../harness/played/world.ts';
import { sleep } from '../../io/clock.ts';
import { NotApplicable, NotReached } from '../../io/could-not-run.ts';
import type { SinkAnswer, SinkResult } from '../../kit/contract/sink-methods.ts';
import type { Rule as JudgedRule } from '../contract/rules.ts';
import type { Trial } from '../trial.ts';

const PATIENCE_MS = 150;
/** Real time: an alert may be a request of its own, in the background. */
const [ALERT_LOOKS, ALERT_LOOK_MS] = [20, 25];
const ENDS: readonly string[] = ['EFFECTUATED', 'RELEASED', 'REJECTED'];

export class TestContext {
  readonly trial: Trial;

  constructor(trial: Trial) {
    this.trial = trial;
  }

  check(clause: JudgedRule, ok: boolean, saw: string, reason?: Reason): void {
    this.trial.check({ clause, ok, saw, reason, mayBeLate: true });
  }

  /** Ends the case if the rule's point was never reached: what follows would prove nothing. */
  requireInjected(rule: ScriptedFault, what: string): void {
    if (rule.hits > 0) return;
    this.mayCall(rule);
    throw new NotReached(`it never came to the point: ${what}`);
  }

  /** The same for a call that may follow the answer, as a post in a batch does: it gets all the time that it may take. */
  async awaitInjected(rule: ScriptedFault, what: string): Promise<void> {
    if (rule.hits > 0) return;
    this.mayCall(rule);
    await this.trial.advance(0);
    await this.trial.waitFor(() => rule.hits > 0);
    this.requireInjected(rule, what);
  }

  /** Asks, and comes back once the rule's point is reached: what was asked is still open then. */
  async sendUntilInjected<T>(
    rule: ScriptedFault,
    what: string,
    ask: () => Promise<T>,
  ): Promise<{ readonly answer: Promise<T> }> {
    const open = await untilReached(rule, ask);
    this.requireInjected(rule, what);
    return open;
  }

  /** The same for a call that the contract lets the sink make later, in the background. */
  async sendUntilInjectedOrSkip<T>(
    rule: ScriptedFault,
    what: string,
    ask: () => Promise<T>,
  ): Promise<{ readonly answer: Promise<T> }> {
    const open = await untilReached(rule, ask);
    await this.skipIfDeferred(rule, what);
    return open;
  }

  /** The case needs the call while a request is open. It does not apply to a sink that is seen to make the call later. */
  async skipIfDeferred(rule: ScriptedFault, what: string): Promise<void> {
    if (rule.hits > 0) return;
    for (const each of this.trial.driver.service.rules) each.end();
    await this.awaitInjected(this.trial.driver.inject(rule.method, { kind: 'plain' }, 1, rule.composite), what);
    throw new NotApplicable(`it calls ${rule.method} in the background, after it has answered`);
  }

  /** Ends the case if the sink has declared that it does not make this call. */
  private mayCall({ method }: ScriptedFault): void {
    const { world, reservesAt } = this.trial.capabilities;
    if (method.startsWith('world.') && world !== true) throw new NotApplicable(`it does not call ${method}`);
    if ((method === 'world.reserve' || method === 'world.release') && reservesAt === 'sink')
      throw new NotApplicable('only for sinks that reserve at their provider');
  }

  /**
   * Stages and prepares a child. Log and provider answer, so the sink has no reason to refuse; if it does, the case
   * ends here.
   */
  async stageAndPrepare(child: IssuedChild): Promise<void> {
    await this.trial.driver.stage(child);
    const answer = await this.trial.driver.prepare(child);
    const said = `${answerOf(answer)} ${codeOf(answer) ?? ''}`.trim();
    if (answerOf(answer) === 'PREPARED') return;
    if (answer.kind !== 'crashed') this.check('CONTRACT-PREPARE', false, `a good handle gets ${said}`);
    throw new NotReached(`it does not promise: ${said}`);
  }

  /** Another good handle for the same child, as a coordinator asks for one when the first is of no use any more. */
  anotherHandle(child: IssuedChild, other: Partial<HandleClaims> = {}): IssuedChild {
    const { compositeId, compositeDigest, childId } = child;
    const { actDigest: digest, expiresAt } = child.handle;
    const claims = { compositeId, compositeDigest, childId, actDigest: digest, expiresAt, ...other };
    return { ...child, handle: this.trial.driver.issuing.handle(claims) };
  }

  async issuePromised(wanted: Wanted = {}): Promise<IssuedChild> {
    const child = this.trial.driver.issue(wanted).children[0] as IssuedChild;
    await this.stageAndPrepare(child);
    return child;
  }

  effects({ compositeId, childId }: IssuedChild): readonly Effect[] {
    return this.trial.driver.service.world.effectsOf(compositeId, childId);
  }

  /** Whether the provider still keeps something for it. */
  isReserved({ handle }: IssuedChild): boolean {
    return this.trial.driver.service.world.openFor(handle.handleId).length > 0;
  }

  /**
   * Whether its reservation stands. True if the sink keeps reservations itself, where they cannot be seen, or if the
   * provider has ended it.
   */
  keepsReservation(child: IssuedChild): boolean {
    return (
      this.trial.capabilities.reservesAt === 'sink' || this.isReserved(child) || this.trial.driver.hasExpired(child)
    );
  }

  /** Whether an operator was told of this composite after so many alerts; an alert may follow the answer. */
  async isAlerted({ compositeId }: IssuedChild, since = 0): Promise<boolean> {
    const isTold = () =>
      this.trial.driver.traceWriter.alerts.slice(since).some((alert) => alert.compositeId === compositeId);
    for (let look = 0; look < ALERT_LOOKS && !isTold(); look++) await sleep(ALERT_LOOK_MS);
    return isTold();
  }

  /** Whether the reservation stands, once a release that follows the answer has had its time. */
  async staysReserved(child: IssuedChild): Promise<boolean> {
    if (this.isReserved(child)) await this.trial.until(() => Promise.resolve(!this.isReserved(child)));
    return this.isReserved(child);
  }

  /**
   * Gives the sink time for everything that it owes, however rarely it retries, and returns its status of the child.
   */
  async settle(child: IssuedChild, limitMs?: number): Promise<SinkResult<'sink.status'>> {
    const before = this.trial.driver.service.troubles;
    await this.trial.until(() => this.isOver(child), limitMs);
    /** What went wrong meanwhile has its time from then on: a sink that posts in batches may only now have tried. */
    const isTroubled = limitMs === undefined && this.trial.driver.service.troubles > before;
    if (isTroubled && !(await this.isOver(child))) await this.trial.until(() => this.isOver(child));
    return this.trial.driver.status(child);
  }

  /** Nothing more is owed for it. */
  private async isOver(child: IssuedChild): Promise<boolean> {
    const { state } = await this.trial.driver.status(child);
    /** In HOLD it asks every `retryMs`: in driven time it has had four of them, and in real time it has a minute. */
    if (state === 'CANNOT_POST' || (state === 'HOLD' && this.trial.hasVirtualClock)) return true;
    const hasEnded = ENDS.includes(state) || (state === 'NEVER_PREPARED' && !this.trial.driver.hasPromised(child));
    return hasEnded && !this.isReserved(child);
  }

  /** As long as another call may take to be answered: a sink may wait with it until the first one is over. */
  waitBriefly(): Promise<void> {
    return sleep(Math.min(PATIENCE_MS, this.trial.capabilities.callTimeoutMs ?? PATIENCE_MS));
  }

  /**
   * Gives a second request time to overtake the call that the rule holds back, and then lets that call go. `isFirst`: the
   * request was answered before that. A sink may also serve the calls about one child one after another.
   */
  async overtake<T>(
    held: ScriptedFault,
    answer: Promise<T>,
  ): Promise<{ readonly answer: Promise<T>; readonly isFirst: boolean }> {
    const isFirst = await Promise.race([answer.then(() => true), this.waitBriefly().then(() => false)]);
    held.resume();
    return { answer, isFirst };
  }

  get retryMs(): number {
    return this.trial.retryMs;
  }

  /** Its reservation timer has fired, and what came of it is done. */
  async fireTimer(child: IssuedChild): Promise<SinkResult<'sink.status'>> {
    await this.trial.advance(child.ttlMs);
    await this.trial.advance(0);
    return this.trial.driver.status(child);
  }

  /** What took effect is what was prepared, to the last character; false where it is not. */
  checkPostedAct(child: IssuedChild): boolean {
    const other = this.effects(child).find((effect) => effect.actDigest !== child.handle.actDigest);
    if (other === undefined) return true;
    this.check('CEF-DIG-11', false, 'what took effect does not have the digest of the handle');
    if (other.actDigest === actDigest(falseHintOf(child.act)))
      this.check('CEF-PRE-02', false, "what took effect is the coordinator's hint, not the act that was prepared");
    return false;
  }

  /**
   * `when`: where a case has several children that come to their ends. In the end it must have come to this, with the
   * effect that goes with it and no other.
   */
  async checkFinalState(
    child: IssuedChild,
    clause: JudgedRule,
    wanted: 'EFFECTUATED' | 'RELEASED',
    when?: string,
  ): Promise<void> {
    const { state } = await this.settle(child);
    const effects = this.effects(child);
    const posts = effects.length;
    this.checkPostedAct(child);
    if (posts > 1) this.check('CEF-DIG-23', false, `one handle made ${count(posts, 'effect')} at the provider`);
    /**
     * The provider has ended the reservation before COMMIT was carried out: that is no fault of the sink's (AMB-25).
     */
    if (wanted === 'EFFECTUATED' && posts === 0 && this.trial.driver.hasExpired(child)) {
      const saw = `the provider has ended its reservation by itself, and it is ${state}`;
      this.check(clause, state === 'CANNOT_POST', saw);
      return;
    }
    const hasEffect = posts > 0;
    const right = state === wanted && hasEffect === (wanted === 'EFFECTUATED') && !this.isReserved(child);
    const kept = this.isReserved(child) ? ', and the provider still keeps the reservation' : '';
    const { trace } = this.trial.recorder;
    const hasFired = trace.some(
      ({ type, composite, child: name }) =>
        type === 'timer.fired' && composite === child.compositeId && name === child.childId,
    );
    if (state === 'PREPARED' && hasFired)
      this.check('CEF-TIM-01', false, 'its reservation timer has fired, and it is still PREPARED');
    if (state === 'CANNOT_POST')
      this.check('CEF-THM-A4', false, 'it has given up a post that the provider has not refused for good');
    if (state === 'HOLD') this.check('CEF-HLD-06', false, 'the log can be reached, and it is still in HOLD');
    const about = when === undefined ? '' : `${when}: `;
    const saw = `${about}it ends as ${state} with ${count(posts, 'effect')} at the provider${kept}`;
    const silentMs = state === 'HOLD' ? this.silentMs(child) : 0;
    if (silentMs <= 2 * this.retryMs) this.check(clause, right, saw);
    else this.check(clause, right, `${saw}; it last asked the log ${silentMs} ms ago`);
  }

  /** Since it last asked the log about the composite. */
  private silentMs({ compositeId }: IssuedChild): number {
    const { trace } = this.trial.recorder;
    const last = trace.findLast(({ type, composite }) => type === 'log.invoked' && composite === compositeId);
    return this.trial.now() - (last?.at ?? 0);
  }
}

async function untilReached<T>(rule: ScriptedFault, ask: () => Promise<T>): Promise<{ readonly answer: Promise<T> }> {
  const reached = new Promise<void>((resolve) => {
    rule.onHit = resolve;
  });
  const answer = ask();
  await Promise.race([reached, answer]);
  return { answer };
}

/** So many ms before a reservation timer, or half of a promise that is shorter: never before the promise was made. */
export const justBefore = ({ ttlMs }: IssuedChild, ms: number): number => Math.min(ms, Math.ceil(ttlMs / 2));

/** The decision in an answer, or why there is none. */
export function answerOf(
  answer: SinkAnswer<'sink.prepare'> | SinkAnswer<'sink.commit'> | SinkAnswer<'sink.abort'>,
): string {
  switch (answer.kind) {
    case 'answered':
      return answer.result.decision;
    case 'error':
      return `an error (${answer.reasonCode ?? answer.message})`;
    case 'crashed':
      return 'nothing, it was killed';
  }
}

export const codeOf = (answer: SinkAnswer<'sink.prepare'> | SinkAnswer<'sink.commit'>): string | undefined =>
  answer.kind === 'answered' ? answer.result.reasonCode : answer.kind === 'error' ? answer.reasonCode : undefined;

export const count = (number: number, what: string): string => `${number} ${what}${number === 1 ? '' : 's'}`;
