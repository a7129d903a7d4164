/** Plays the steps of a scenario against a sink. */

import { actDigest } from '../../../model/composite/digest.ts';
import type { ChildState } from '../../../model/names.ts';
import type { IssuedChild } from '../../harness/simulated/issuer.ts';
import type { ScriptedFault } from '../../harness/simulated/script.ts';
import { sleep } from '../../io/clock.ts';
import { fault } from '../cases/steps/index.ts';
import { whyNotMet } from '../cases/steps/needs.ts';
import { answerOf } from '../cases/test-context.ts';
import { redirectedAct, stageFor, WRONG_HANDLES } from '../cases/wrong-handles.ts';
import { isRule } from '../contract/rules.ts';
import type { Step } from '../schedules/schedule.ts';
import { FaultInjectingRunner } from './fault-injecting-runner.ts';
import { type HistoryMonitor, OPEN } from './monitor.ts';
import { MAX_ADVANCE_MS, type Message, type ScenarioStep } from './scenario.ts';

const DAY_MS = 24 * 3_600_000;
/** Real ms for a request to overtake a held one. No verdict depends on it: a sink may serve the two in turn. */
const OVERTAKING_MS = 10;

type Request = () => Promise<void>;

export class ScenarioRunner extends FaultInjectingRunner {
  /** Ends at the first failure, because what follows mostly follows from it. */
  async runScenario(steps: readonly ScenarioStep[]): Promise<void> {
    const { trial } = this;
    for (const step of [...steps, { do: 'settle' } as const]) {
      await this.unlessKilled(() => this.step(step));
      for (const rule of this.delayedCalls.splice(0)) rule.end();
      const { isDown } = trial;
      await this.restartIfDown();
      const isForAll = isDown || step.do === 'stop';
      await this.pollStatus(this.children.filter((child) => this.takeChanged(child) || isForAll));
      this.wasKilled = false;
      if (trial.failures.length > 0) return;
    }
    this.context.check('CONTRACT-STATES', true, 'after every step it was where it may be');
  }

  protected override async onStatus(child: IssuedChild, state: ChildState): Promise<void> {
    await this.monitor.saw(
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
        return this.postsDespite();
      case 'post beside':
        return this.postsDespite(this.child(step.child));
      case 'settle':
        return this.settle();
      case 'wrong handle':
        return this.presentWrong(this.child(step.child), step.wrong);
      case 'refused handle':
        return this.presentRefused(this.child(step.child));
      case 'foreign handle':
        return this.tellWithForeign(this.child(step.child), this.child(step.to));
      case 'prepare and meanwhile':
        return this.prepareAndMeanwhile(this.child(step.child), step.what);
      case 'ask for its effects':
        return this.askForReports();
      case 'tell of another list':
      case 'second handle':
      case 'stage another act':
      case 'revoke':
      case 'event':
      case 'to its timer':
        return this.aside(step, this.child(step.child));
      default:
        return this.runStep(step);
    }
  }

  private async aside(step: Exclude<ScenarioStep, Step>, child: IssuedChild): Promise<void> {
    const { trial, context } = this;
    const history = this.monitor.of(child);
    if (step.do === 'revoke' && trial.capabilities.revocation === true) {
      await trial.driver.revoke(child);
      history.isRevoked = true;
    }
    if (history.promisedAt === undefined) return;
    if (step.do === 'stage another act') await trial.driver.stage(child, redirectedAct(child));
    if (step.do === 'tell of another list') {
      const compositeDigest = actDigest({ list: step.value });
      trial.driver.service.decide(trial.driver.service.log.register(child.compositeId, compositeDigest), step.value);
      history.isDisturbed ||= step.value === 'ABORT';
      await trial.driver[step.value === 'COMMIT' ? 'commit' : 'abort'](child, { compositeDigest });
    }
    if (step.do === 'second handle' && history.state !== 'RELEASED' && this.monitor.valueOf(child) !== 'ABORT') {
      const second = context.anotherHandle(child);
      const response = answerOf(await trial.driver.prepare(second));
      context.check('CEF-DIG-15', response !== 'PREPARED', `a second handle for ${child.childId} gets ${response}`);
      if (trial.isDown) return;
      const told = answerOf(await trial.driver.commit(child, { handle: second.handle }));
      const isTaken = [...OPEN, 'EFFECTUATED'].includes(told);
      context.check('CEF-DIG-15', !isTaken, `a commit with a second handle for ${child.childId} gets ${told}`);
    }
    if (step.do === 'to its timer') {
      const ms = history.promisedAt + child.ttlMs - step.beforeMs - trial.now();
      if (ms > MAX_ADVANCE_MS) {
        await this.stop('kill', ms - 1);
        /** It may have asked the log at its start, and be in HOLD before its timer. */
        if (!trial.isDown) await this.pollStatus(this.children);
      }
      if (ms > 0 && !trial.isDown) await this.advance(ms > MAX_ADVANCE_MS ? 1 : ms);
    }
    if (step.do === 'event' && trial.capabilities.webhooks) {
      const { provider } = trial.driver.service;
      const reservation = [...provider.reservations.values()].findLast(
        ({ handleId }) => handleId === child.handle.handleId,
      );
      const { reservationId, idempotencyKey = child.handle.handleId } = reservation ?? {};
      const about =
        step.type === 'reservation.expired'
          ? { idempotencyKey, ...(reservationId && { reservationId }) }
          : { idempotencyKey: provider.keyOf(child) ?? child.handle.handleId };
      await trial.driver.sendWebhook({ eventId: `event-${trial.recorder.trace.length}`, type: step.type, ...about });
    }
  }

  private async send(message: Message, how: Parameters<HistoryMonitor['prepare']>[1] = {}): Promise<void> {
    const child = this.child(message.child);
    if (message.do === 'tell') return this.monitor.tell(child, message.value, how);
    await this.stage(child);
    return this.monitor.prepare(child, how);
  }

  /** The monitor of answers judges the effects. A promise that is open after the list was made must be in it. */
  private async askForReports(): Promise<void> {
    const { trial, context, monitor } = this;
    await trial.driver.call('sink.effects', {});
    const answer = trial.isDown ? undefined : await trial.driver.call('sink.reservations', {});
    if (answer?.kind !== 'answered') return;
    const isListed = ({ compositeId, childId }: IssuedChild): boolean =>
      answer.result.reservations.some((each) => each.compositeId === compositeId && each.childId === childId);
    const absent = this.children.filter((child) => monitor.of(child).promisedAt !== undefined && !isListed(child));
    await this.pollStatus(absent);
    for (const child of absent) {
      const { state } = monitor.of(child);
      const stands = OPEN.includes(state) && context.isReserved(child) && context.effects(child).length === 0;
      if (stands && !this.wasKilled && !trial.driver.hasExpired(child))
        context.check('CONTRACT-REPORTS', false, `sink.reservations leaves out ${child.childId}, which is ${state}`);
    }
  }

  /** Rows that need more than a stage and a prepare are left to their named cases. */
  private async presentWrong(child: IssuedChild, id: string): Promise<void> {
    const { trial, context } = this;
    const wrong = WRONG_HANDLES.find((each) => each.id === id);
    const isUntouched = this.monitor.of(child).askedAt === undefined && !this.staged.has(child);
    if (wrong === undefined || !isUntouched || whyNotMet(trial, wrong.needs) !== null) return;
    if (wrong.presented === undefined) return;
    await stageFor(wrong, child, trial);
    await wrong.before?.(child, trial);
    if (trial.isDown) return;
    const response = answerOf(await trial.driver.prepare(child, wrong.presented(child, trial)));
    context.check(wrong.clause, response !== 'PREPARED', `${wrong.title}: it answers ${response}`);
  }

  /** Only the refused handle is used up, so the child's own one must prepare afterwards. */
  private async presentRefused(child: IssuedChild): Promise<void> {
    const { trial, context } = this;
    if (
      this.monitor.of(child).askedAt !== undefined ||
      this.context.faults.length > 0 ||
      whyNotMet(trial, ['world.reserve']) !== null
    )
      return;
    await this.stage(child);
    const refusal = trial.driver.inject('world.reserve', { kind: 'refused', final: true }, Infinity, child.compositeId);
    this.isInjectionPaused = true;
    try {
      const response = answerOf(await trial.driver.prepare(context.anotherHandle(child)));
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

  /** Neither the handle of `owner` nor a forged copy of it is about `to`, so neither message uses it up. */
  private async tellWithForeign(owner: IssuedChild, to: IssuedChild): Promise<void> {
    if (this.monitor.of(owner).askedAt !== undefined || owner.compositeId === to.compositeId) return;
    const { compositeId, compositeDigest, childId } = to;
    for (const handle of [owner.handle, { ...owner.handle, compositeId, compositeDigest, childId }])
      if (!this.trial.isDown) await this.trial.driver.commit(to, { handle });
  }

  private async advance(ms: number): Promise<void> {
    await this.trial.advance(ms);
    if (!this.trial.isDown) await this.trial.advance(0);
    if (ms > 0 && !this.trial.isDown) for (const child of this.children) this.monitor.advanced(child, ms);
  }

  /** Long times pass while the sink is down, where they cost no retries. The provider forgets keys after a day. */
  private async stop(how: 'kill' | 'shutdown', ms: number): Promise<void> {
    const { trial } = this;
    if (trial.cannotCrash !== null) return;
    await (how === 'kill' ? trial.driver.crash() : trial.incarnations.shutdown());
    this.wasKilled = true;
    await trial.driver.time.pass(ms);
    if (ms > DAY_MS) trial.driver.service.provider.forgetKeys();
    await trial.restart();
  }

  private get isSerial(): boolean {
    return whyNotMet(this.trial, ['concurrency']) !== null;
  }

  /** A sink may also serve the second request after the prepare: then the promise came first. */
  private async prepareAndMeanwhile(child: IssuedChild, what: 'revoke' | 'stage another act'): Promise<void> {
    const { trial, monitor } = this;
    const history = monitor.of(child);
    const isFirst = this.siblings(child).every((each) => monitor.of(each).askedAt === undefined);
    if (this.isSerial || !isFirst || (what === 'revoke' && trial.capabilities.revocation !== true)) return;
    await this.stage(child);
    const held = trial.driver.inject('world.reserve', { kind: 'held back' }, 1, child.compositeId);
    let wasRevoked = false;
    const first = () => monitor.prepare(child, { isAlone: false });
    await this.whileHeld(held, first, async (overtake) => {
      if (held.hits === 0 || trial.isDown || history.mayHavePromised || history.promisedAt !== undefined) return;
      if (what !== 'revoke') this.staged.delete(child);
      await overtake(() =>
        what === 'revoke' ? this.aside({ do: what, child: 0 }, child) : trial.driver.stage(child, redirectedAct(child)),
      );
      wasRevoked = history.isRevoked;
    });
    if (wasRevoked && history.promisedAt !== undefined)
      this.context.check('CEF-PRE-11', false, `revoked before anything was reserved, ${child.childId} gets PREPARED`);
  }

  private async overlap({ first, at, others }: ScenarioStep & { readonly do: 'overlap' }): Promise<void> {
    const { trial } = this;
    if (this.isSerial) return this.send(first);
    for (const each of [first, ...others]) if (each.do === 'prepare') await this.stage(this.child(each.child));
    /** The trace has an answer of the log when it is made. One that ends HOLD must not be there before the sink has it. */
    const kind = first.do === 'tell' && at === 'log.read' ? 'held back' : 'reply held back';
    const held = trial.driver.inject(at, { kind }, 1, this.child(first.child).compositeId);
    const send = (message: Message) => () => this.send(message, { isAlone: false });
    await this.whileHeld(held, send(first), async (overtake) => {
      for (const other of others) {
        if (trial.isDown) break;
        /** The properties take a decision that one child has read for known to all, also to one that waits for an older answer. */
        const to = this.child(other.child);
        const isDue = (this.monitor.of(to).promisedAt ?? Infinity) + to.ttlMs <= trial.now();
        const mayDecide = other.do === 'decide' || (other.do === 'tell' && other.value === 'ABORT') || isDue;
        if (first.do === 'prepare' && at === 'log.read' && mayDecide) continue;
        await overtake(other.do === 'decide' ? () => this.runStep(other) : send(other));
      }
    });
  }

  /** Runs `meanwhile` once `first` has come to the call that is held, or has ended. Ends when all requests have. */
  private async whileHeld(
    held: ScriptedFault,
    first: Request,
    meanwhile: (overtake: (request: Request) => Promise<unknown>) => Promise<void>,
  ): Promise<void> {
    const reached = new Promise<void>((resolve) => {
      held.onHit = resolve;
    });
    const open = [this.unlessKilled(first)];
    try {
      await Promise.race([reached, ...open]);
      await meanwhile((request) => {
        open.push(this.unlessKilled(request));
        return Promise.race([open.at(-1), sleep(OVERTAKING_MS)]);
      });
    } finally {
      held.end();
      await Promise.allSettled(open);
    }
    await Promise.all(open);
  }

  /** A post that is owed waits neither for the log nor, if `stuck` is given, for the posts of another composite. */
  private async postsDespite(stuck?: IssuedChild): Promise<void> {
    const { trial, monitor } = this;
    this.isInjectionPaused = true;
    this.endFaults();
    if (stuck === undefined) await this.runStep({ do: 'log away' });
    else
      this.context.faults.push(
        trial.driver.inject('world.post', { kind: 'refused', final: false }, Infinity, stuck.compositeId),
      );
    const others = this.children.filter(({ compositeId }) => compositeId !== stuck?.compositeId);
    const posting = async (among: readonly IssuedChild[]): Promise<readonly IssuedChild[]> => {
      await this.restartIfDown();
      await this.pollStatus(among);
      return among.filter((child) => monitor.of(child).state === 'POSTING');
    };
    const owing = await posting(others);
    if (owing.length > 0) await trial.until(async () => (await posting(owing)).length === 0);
    const [clause, why] = stuck
      ? (['CEF-PRE-19', 'another post is refused'] as const)
      : (['CEF-HLD-01', 'the log is away'] as const);
    for (const { childId } of await posting(owing))
      this.context.check(clause, false, `the provider answers, ${why}, and an hour later ${childId} is still POSTING`);
    this.endFaults();
    this.isInjectionPaused = false;
  }

  /** The sink has to come to every end by itself. Only a promise whose timer is far away is decided and told. */
  private async settle(): Promise<void> {
    const { trial, monitor } = this;
    this.isInjectionPaused = true;
    this.endFaults();
    await this.restartIfDown();
    await this.pollStatus(this.children);
    let last = trial.now();
    for (const child of this.children.filter((each) => OPEN.includes(monitor.of(each).state))) {
      const { state, promisedAt = trial.now() } = monitor.of(child);
      if (state === 'POSTING') continue;
      const due = promisedAt + child.ttlMs;
      if (due - trial.now() <= MAX_ADVANCE_MS) last = Math.max(last, due);
      else {
        this.decideIfAllowed(child, 'COMMIT');
        await (trial.driver.decide(child, 'ABORT') === 'COMMIT'
          ? trial.driver.commit(child)
          : trial.driver.abort(child));
      }
    }
    await trial.advance(last - trial.now());
    const isDone = async (): Promise<boolean> => {
      await this.restartIfDown();
      await this.pollStatus(this.children.filter((child) => OPEN.includes(monitor.of(child).state)));
      return this.children.every((child) => !OPEN.includes(monitor.of(child).state)) && this.owesNothing();
    };
    if (!(await isDone())) await trial.until(isDone);
    /** Without `retryMs` a sink in HOLD may ask the log only once per TTL. */
    const held = this.children.filter((child) => monitor.of(child).state === 'HOLD');
    if (held.length > 0 && trial.capabilities.retryMs === undefined) {
      await trial.advance(Math.max(...held.map(({ ttlMs }) => ttlMs)));
      if (!(await isDone())) await trial.until(isDone);
    }
    await trial.driver.call('sink.effects', {});
    await this.pollStatus(this.children);
    for (const child of this.children) await this.checkFinalState(child);
    const reported = new Set(trial.failures.map(({ clause }) => clause));
    for (const { label, saw } of this.violations)
      if (isRule(label) && !reported.has(label)) this.context.check(label, false, saw);
    for (const child of this.children) monitor.settled(child);
    this.isInjectionPaused = false;
  }
}
