/**
 * Runs the steps of a scenario (`scenario.ts`) against a sink. Steps are drawn at random and are dropped by shrinking, so a step may
 * not fit: the sink lacks a capability, or the child is in the wrong phase. Such a step is skipped.
 *
 * `ScheduleRunner` (`../schedules/`) provides the children, the basic steps, `pollStatus` and `checkFinalState`.
 * `FaultInjectingRunner` adds the faults, the `monitor` and `ignoringErrorOfKill`. After any `await`, the sink may be down. `trial.cannotCrash` says why the
 * sink cannot be killed, or is null if it can. The fault `held back` pauses a call before its effect, and `reply held back` after it.
 */

import { actDigest } from '../../../model/composite/digest.ts';
import type { ChildState, Decision } from '../../../model/names.ts';
import type { IssuedChild } from '../../harness/simulated/issuer.ts';
import { fault } from '../cases/steps/index.ts';
import { whyNeedsAreNotMet } from '../cases/steps/needs.ts';
import { decisionOrErrorOf } from '../cases/test-context.ts';
import { actWithOtherDestination, stageActOfWrongHandle, WRONG_HANDLES } from '../cases/wrong-handles.ts';
import { isRule } from '../contract/rules.ts';
import { OPEN_STATES } from './child-record.ts';
import { FaultInjectingRunner } from './fault-injecting-runner.ts';
import type { Circumstances } from './monitor.ts';
import { type CoordinatorRequest, MAX_ADVANCE_MS, type ScenarioStep, type WEBHOOK_EVENT_TYPES } from './scenario.ts';
import { type Overlap, type Overtake, runWhileCallIsPaused } from './while-held.ts';

const DAY_MS = 24 * 3_600_000;

type OverlapStep = ScenarioStep & { readonly do: 'overlap' };

export class ScenarioRunner extends FaultInjectingRunner {
  /** Runs each step, and then polls the children that it may have changed. Stops at the first failure, which would only cause more. */
  async runScenario(steps: readonly ScenarioStep[]): Promise<void> {
    const { trial } = this;
    for (const step of [...steps, { do: 'settle' } as const]) {
      await this.ignoringErrorOfKill(() => this.step(step));
      for (const delayed of this.delayedCalls.splice(0)) delayed.end();
      const isRestart = trial.isDown || step.do === 'stop';
      await this.restartIfDown();
      await this.pollStatus(this.children.filter((child) => this.takeChanged(child) || isRestart));
      this.wasKilled = false;
      if (trial.failures.length > 0) return;
    }
    this.context.check('CONTRACT-STATES', true, 'after every step it was where it may be');
  }

  protected override async onStatus(child: IssuedChild, state: ChildState): Promise<void> {
    await this.monitor.onStatus(
      child,
      state,
      this.wasKilled,
      this.children.some((each) => each !== child && each.compositeId === child.compositeId),
    );
  }

  private async step(step: ScenarioStep): Promise<void> {
    const { trial } = this;
    switch (step.do) {
      case 'prepare':
      case 'tell':
        return this.send(step);
      case 'advance':
        return this.advance(step.ms);
      case 'store down':
        if (trial.capabilities.faults?.includes('consumeStore') !== true) return;
        await this.stage(this.child(step.during.child));
        await trial.driver.setConsumeStore('down');
        await this.send(step.during, { isStoreDown: true });
        return trial.isDown ? undefined : trial.driver.setConsumeStore('up');
      case 'stop':
        return this.stop(step.how, step.forMs);
      case 'outage':
        return this.context.run(fault.lasting(step.of, step.how));
      case 'outage ends':
        return this.endFaults();
      case 'overlap':
        return this.overlap(step);
      case 'post without the log':
        return this.checkPostsDespiteOutage();
      case 'post beside':
        return this.checkPostsDespiteOutage(this.child(step.child));
      case 'settle':
        return this.settle();
      case 'wrong handle':
        return this.presentWrong(this.child(step.child), step.wrong);
      case 'refused handle':
        return this.presentRefused(this.child(step.child));
      case 'foreign handle':
        return this.commitWithForeignHandle(this.child(step.child), this.child(step.to));
      case 'prepare and meanwhile':
        return this.prepareAndMeanwhile(this.child(step.child), step.what);
      case 'ask for its effects':
        return this.askForReports();
      case 'revoke':
        return this.revoke(this.child(step.child));
      case 'stage another act':
        return this.afterPromise(step.child, (child) => trial.driver.stage(child, actWithOtherDestination(child)));
      case 'tell of another list':
        return this.afterPromise(step.child, (child) => this.sendDecisionOfOtherDigest(child, step.value));
      case 'second handle':
        return this.afterPromise(step.child, (child) => this.presentSecondHandle(child));
      case 'event':
        return this.afterPromise(step.child, (child) => this.sendWebhook(child, step.type));
      case 'to its timer':
        return this.afterPromise(step.child, (child, promisedAt) =>
          this.passTimeUntil(promisedAt + child.ttlMs - step.beforeMs),
        );
      default:
        return this.runStep(step);
    }
  }

  /** Runs `action` for the child with this number, or skips it if that child has not promised. */
  private async afterPromise(
    number: number,
    action: (child: IssuedChild, promisedAt: number) => Promise<unknown>,
  ): Promise<void> {
    const child = this.child(number);
    const { promisedAt } = this.monitor.recordOf(child);
    if (promisedAt !== undefined) await action(child, promisedAt);
  }

  private async revoke(child: IssuedChild): Promise<void> {
    if (this.trial.capabilities.revocation !== true) return;
    await this.trial.driver.revoke(child);
    this.monitor.recordOf(child).isRevoked = true;
  }

  /** Decides for a composite with the child's composite id and another digest, and sends the child a message that names this digest. */
  private async sendDecisionOfOtherDigest(child: IssuedChild, value: Decision): Promise<void> {
    const { driver } = this.trial;
    const compositeDigest = actDigest({ list: value });
    driver.service.decide(driver.service.log.register(child.compositeId, compositeDigest), value);
    this.monitor.recordOf(child).mayAbortEarly ||= value === 'ABORT';
    await driver[value === 'COMMIT' ? 'commit' : 'abort'](child, { compositeDigest });
  }

  /** Unless ABORT has freed the child, a second handle must neither prepare nor commit. */
  private async presentSecondHandle(child: IssuedChild): Promise<void> {
    const { trial, context, monitor } = this;
    if (monitor.recordOf(child).state === 'RELEASED' || monitor.logValueOf(child) === 'ABORT') return;
    const second = context.anotherHandle(child);
    const toPrepare = decisionOrErrorOf(await trial.driver.prepare(second));
    context.check('CEF-DIG-15', toPrepare !== 'PREPARED', `a second handle for ${child.childId} gets ${toPrepare}`);
    if (trial.isDown) return;
    const toCommit = decisionOrErrorOf(await trial.driver.commit(child, { handle: second.handle }));
    const isAccepted = [...OPEN_STATES, 'EFFECTUATED'].includes(toCommit);
    context.check('CEF-DIG-15', !isAccepted, `a commit with a second handle for ${child.childId} gets ${toCommit}`);
  }

  /** A time that is too long for a running sink passes while the sink is down, except for its last ms. */
  private async passTimeUntil(time: number): Promise<void> {
    const { trial } = this;
    const ms = time - trial.now();
    if (ms > MAX_ADVANCE_MS) {
      await this.stop('kill', ms - 1);
      // The sink may have asked the log at its start, and be in HOLD before its timer. The monitor has to know that.
      if (!trial.isDown) await this.pollStatus(this.children);
    }
    if (ms > 0 && !trial.isDown) await this.advance(ms > MAX_ADVANCE_MS ? 1 : ms);
  }

  /** The webhook names the child's last reservation or post. If there is none, the id of the handle stands in for its key. */
  private async sendWebhook(child: IssuedChild, type: (typeof WEBHOOK_EVENT_TYPES)[number]): Promise<void> {
    const { trial } = this;
    if (!trial.capabilities.webhooks) return;
    const { provider } = trial.driver.service;
    const { handleId } = child.handle;
    const reservation = [...provider.reservations.values()].findLast((each) => each.handleId === handleId);
    const { reservationId, idempotencyKey = handleId } = reservation ?? {};
    const about =
      type === 'reservation.expired'
        ? { idempotencyKey, ...(reservationId && { reservationId }) }
        : { idempotencyKey: provider.keyOf(child) ?? handleId };
    await trial.driver.sendWebhook({ eventId: `event-${trial.recorder.trace.length}`, type, ...about });
  }

  private async send(message: CoordinatorRequest, how: Circumstances = {}): Promise<void> {
    const child = this.child(message.child);
    if (message.do === 'tell') return this.monitor.tell(child, message.value, how);
    await this.stage(child);
    return this.monitor.prepare(child, how);
  }

  /**
   * Asks for the sink's lists of effects and reservations. `../response-monitor.ts` checks the effects. A promise that is still
   * open after the response was open during it too, so its reservation must be listed.
   */
  private async askForReports(): Promise<void> {
    const { trial, context, monitor } = this;
    await trial.driver.call('sink.effects', {});
    const answer = trial.isDown ? undefined : await trial.driver.call('sink.reservations', {});
    if (answer?.kind !== 'answered') return;
    const isListed = ({ compositeId, childId }: IssuedChild): boolean =>
      answer.result.reservations.some((each) => each.compositeId === compositeId && each.childId === childId);
    const absent = this.children.filter(
      (child) => monitor.recordOf(child).promisedAt !== undefined && !isListed(child),
    );
    await this.pollStatus(absent);
    for (const child of absent) {
      const { state } = monitor.recordOf(child);
      const isStillOpen =
        OPEN_STATES.includes(state) && context.isReserved(child) && context.effects(child).length === 0;
      if (isStillOpen && !this.wasKilled && !trial.driver.hasExpired(child))
        context.check('CONTRACT-REPORTS', false, `sink.reservations leaves out ${child.childId}, which is ${state}`);
    }
  }

  /**
   * Sends a prepare with the defect `id` of `WRONG_HANDLES`, for a child that the sink does not know yet. `wrong.presented` gives the fields that
   * replace the right ones in the prepare. A defect that has no such fields is skipped here, and only its named case tests it.
   */
  private async presentWrong(child: IssuedChild, id: string): Promise<void> {
    const { trial, context } = this;
    const wrong = WRONG_HANDLES.find((each) => each.id === id);
    const isUntouched = this.monitor.recordOf(child).presentedAt === undefined && !this.staged.has(child);
    if (wrong === undefined || !isUntouched || whyNeedsAreNotMet(trial, wrong.needs) !== null) return;
    if (wrong.presented === undefined) return;
    await stageActOfWrongHandle(wrong, child, trial);
    await wrong.before?.(child, trial);
    if (trial.isDown) return;
    const response = decisionOrErrorOf(await trial.driver.prepare(child, wrong.presented(child, trial)));
    context.check(wrong.clause, response !== 'PREPARED', `${wrong.title}: it answers ${response}`);
  }

  /**
   * Before the child's first prepare, presents another handle, for which the provider permanently refuses to reserve. That uses up
   * only the other handle, so the monitor still expects the child's own one to prepare.
   */
  private async presentRefused(child: IssuedChild): Promise<void> {
    const { trial, context } = this;
    const wasPresented = this.monitor.recordOf(child).presentedAt !== undefined;
    const hasOtherFaults = context.faults.length > 0;
    const reservesAtProvider = whyNeedsAreNotMet(trial, ['world.reserve']) === null;
    if (wasPresented || hasOtherFaults || !reservesAtProvider) return;
    await this.stage(child);
    const refusal = trial.driver.inject('world.reserve', { kind: 'refused', final: true }, Infinity, child.compositeId);
    this.isInjectionPaused = true;
    try {
      const response = decisionOrErrorOf(await trial.driver.prepare(context.anotherHandle(child)));
      context.check(
        'CEF-PRE-07',
        response !== 'PREPARED',
        `the provider refuses to reserve, and it answers ${response}`,
      );
    } finally {
      this.isInjectionPaused = false;
      refusal.end();
    }
  }

  /** Sends `to` a commit with the unused handle of `owner`, and one with a forged copy. Neither may use up that handle. */
  private async commitWithForeignHandle(owner: IssuedChild, to: IssuedChild): Promise<void> {
    if (this.monitor.recordOf(owner).presentedAt !== undefined || owner.compositeId === to.compositeId) return;
    const { compositeId, compositeDigest, childId } = to;
    for (const handle of [owner.handle, { ...owner.handle, compositeId, compositeDigest, childId }])
      if (!this.trial.isDown) await this.trial.driver.commit(to, { handle });
  }

  private async advance(ms: number): Promise<void> {
    await this.trial.advance(ms);
    // An advance by 0 ms lets the sink finish the work that its timers have begun.
    if (!this.trial.isDown) await this.trial.advance(0);
    if (ms > 0 && !this.trial.isDown) for (const child of this.children) this.monitor.onTimePassed(child, ms);
  }

  /** Stops the sink for `ms`, and restarts it. Long times pass while the sink is down, where they cost no retries. The provider forgets keys after a day. */
  private async stop(how: 'kill' | 'shutdown', ms: number): Promise<void> {
    const { trial } = this;
    if (trial.cannotCrash !== null) return;
    await (how === 'kill' ? trial.driver.crash() : trial.incarnations.shutdown());
    this.wasKilled = true;
    await trial.driver.time.pass(ms);
    if (ms > DAY_MS) trial.driver.service.provider.forgetKeys();
    await trial.restart();
  }

  /** Whether the sink serves only one request at a time. */
  private get isSerial(): boolean {
    return whyNeedsAreNotMet(this.trial, ['concurrency']) !== null;
  }

  /**
   * Holds back the reservation of a composite's first prepare, and meanwhile revokes the handle or stages another act. If the sink
   * confirms the revocation in that time, it must not promise. It may also serve the revocation after the prepare.
   */
  private async prepareAndMeanwhile(child: IssuedChild, what: 'revoke' | 'stage another act'): Promise<void> {
    const { trial, monitor } = this;
    const record = monitor.recordOf(child);
    const isFirst = this.siblings(child).every((each) => monitor.recordOf(each).presentedAt === undefined);
    if (this.isSerial || !isFirst || (what === 'revoke' && trial.capabilities.revocation !== true)) return;
    await this.stage(child);
    const held = trial.driver.inject('world.reserve', { kind: 'held back' }, 1, child.compositeId);
    let wasRevokedWhileHeld = false;
    const first = () => monitor.prepare(child, { isAlone: false });
    const meanwhile = async (overtake: Overtake): Promise<void> => {
      // The monitor sets these two fields when the prepare ends, which may have happened by now.
      const hasPrepareEnded = record.mayHavePromised || record.promisedAt !== undefined;
      if (held.hits === 0 || trial.isDown || hasPrepareEnded) return;
      // The right act has to be staged again before the child's next prepare.
      if (what !== 'revoke') this.staged.delete(child);
      await overtake(() =>
        what === 'revoke' ? this.revoke(child) : trial.driver.stage(child, actWithOtherDestination(child)),
      );
      wasRevokedWhileHeld = record.isRevoked;
    };
    await this.runOverlap({ held, first, meanwhile });
    if (wasRevokedWhileHeld && record.promisedAt !== undefined)
      this.context.check('CEF-PRE-11', false, `revoked before anything was reserved, ${child.childId} gets PREPARED`);
  }

  /** Sends `first`, holds back the reply to its call of the method `at`, and meanwhile runs the `others`. A serial sink gets only `first`. */
  private async overlap({ first, at, others }: OverlapStep): Promise<void> {
    const { trial } = this;
    if (this.isSerial) return this.send(first);
    for (const each of [first, ...others]) if (each.do === 'prepare') await this.stage(this.child(each.child));
    // The trace shows a response of the log as soon as the log has made it. A held reply would seem to end a HOLD before the
    // sink has it, so for the read of a commit or abort the whole call is held.
    const kind = first.do === 'tell' && at === 'log.read' ? 'held back' : 'reply held back';
    const held = trial.driver.inject(at, { kind }, 1, this.child(first.child).compositeId);
    const send = (message: CoordinatorRequest) => () => this.send(message, { isAlone: false });
    // A prepare that gets its EMPTY late promises rightly, even if a sibling has read a decision by then. The trace's monitors would
    // blame that promise, since they assume that a sink knows a decision for all children at once. So no decision may fall meanwhile.
    const mustStayUndecided = first.do === 'prepare' && at === 'log.read';
    const meanwhile = async (overtake: Overtake): Promise<void> => {
      for (const other of others) {
        if (trial.isDown) break;
        if (this.mayLeadToDecision(other) && mustStayUndecided) continue;
        await overtake(other.do === 'decide' ? () => this.runStep(other) : send(other));
      }
    };
    await this.runOverlap({ held, first: send(first), meanwhile });
  }

  /** Whether the step may lead to a decision: the coordinator decides, or the sink may write ABORT because of an abort message or its timer. */
  private mayLeadToDecision(step: OverlapStep['others'][number]): boolean {
    const child = this.child(step.child);
    const isDue = (this.monitor.recordOf(child).promisedAt ?? Infinity) + child.ttlMs <= this.trial.now();
    return step.do === 'decide' || (step.do === 'tell' && step.value === 'ABORT') || isDue;
  }

  private runOverlap(overlap: Overlap): Promise<void> {
    return runWhileCallIsPaused(overlap, (request) => this.ignoringErrorOfKill(request));
  }

  /** Checks that pending posts are made while the log is unreachable or, if `stuck` is given, while that child's composite cannot post. */
  private async checkPostsDespiteOutage(stuck?: IssuedChild): Promise<void> {
    const { trial, monitor } = this;
    this.isInjectionPaused = true;
    this.endFaults();
    if (stuck === undefined) await this.runStep({ do: 'log away' });
    else
      this.context.faults.push(
        trial.driver.inject('world.post', { kind: 'refused', final: false }, Infinity, stuck.compositeId),
      );
    const others = this.children.filter(({ compositeId }) => compositeId !== stuck?.compositeId);
    const pollPosting = async (among: readonly IssuedChild[]): Promise<readonly IssuedChild[]> => {
      await this.restartIfDown();
      await this.pollStatus(among);
      return among.filter((child) => monitor.recordOf(child).state === 'POSTING');
    };
    const stillPosting = await pollPosting(others);
    if (stillPosting.length > 0) await trial.until(async () => (await pollPosting(stillPosting)).length === 0);
    const [clause, why] = stuck
      ? (['CEF-PRE-19', 'another post is refused'] as const)
      : (['CEF-HLD-01', 'the log is away'] as const);
    for (const { childId } of await pollPosting(stillPosting))
      this.context.check(clause, false, `the provider answers, ${why}, and an hour later ${childId} is still POSTING`);
    this.endFaults();
    this.isInjectionPaused = false;
  }

  /** Ends all faults, lets every child come to its end, and checks those ends. */
  private async settle(): Promise<void> {
    this.isInjectionPaused = true;
    this.endFaults();
    await this.restartIfDown();
    await this.pollStatus(this.children);
    await this.bringAboutDecisions();
    await this.waitUntilSettled();
    await this.checkSettled();
    this.isInjectionPaused = false;
  }

  private childrenIn(states: readonly ChildState[]): readonly IssuedChild[] {
    return this.children.filter((child) => states.includes(this.monitor.recordOf(child).state));
  }

  /** Lets the timers of the waiting children fire. Only if a timer is too far away does the coordinator decide, and send the decision. */
  private async bringAboutDecisions(): Promise<void> {
    const { trial, monitor } = this;
    let lastDueAt = trial.now();
    for (const child of this.childrenIn(['PREPARED', 'HOLD'])) {
      const dueAt = (monitor.recordOf(child).promisedAt ?? trial.now()) + child.ttlMs;
      if (dueAt - trial.now() <= MAX_ADVANCE_MS) lastDueAt = Math.max(lastDueAt, dueAt);
      else await this.decideAndTell(child);
    }
    await trial.advance(lastDueAt - trial.now());
  }

  /** The first write to the log wins, so the ABORT counts only if COMMIT is not allowed, and nothing was decided before. */
  private async decideAndTell(child: IssuedChild): Promise<void> {
    const { driver } = this.trial;
    this.decideIfAllowed(child, 'COMMIT');
    const decision = driver.decide(child, 'ABORT');
    await (decision === 'COMMIT' ? driver.commit(child) : driver.abort(child));
  }

  private async waitUntilSettled(): Promise<void> {
    const { trial } = this;
    const isSettled = async (): Promise<boolean> => {
      await this.restartIfDown();
      await this.pollStatus(this.childrenIn(OPEN_STATES));
      return this.childrenIn(OPEN_STATES).length === 0 && this.hasNoPendingWork();
    };
    if (!(await isSettled())) await trial.until(isSettled);
    // A sink that declares no `retryMs` may ask the log only once per TTL while it is in HOLD.
    const inHold = this.childrenIn(['HOLD']);
    if (inHold.length > 0 && trial.capabilities.retryMs === undefined) {
      await trial.advance(Math.max(...inHold.map(({ ttlMs }) => ttlMs)));
      if (!(await isSettled())) await trial.until(isSettled);
    }
  }

  private async checkSettled(): Promise<void> {
    const { trial } = this;
    await trial.driver.call('sink.effects', {});
    await this.pollStatus(this.children);
    for (const child of this.children) await this.checkFinalState(child);
    // `checkFinalState` only collects violations. Each one that the trial does not have yet becomes a failed check, with `saw` as its message.
    const reported = new Set(trial.failures.map(({ clause }) => clause));
    for (const { label, saw } of this.violations)
      if (isRule(label) && !reported.has(label)) this.context.check(label, false, saw);
    for (const child of this.children) this.monitor.onSettled(child);
  }
}
