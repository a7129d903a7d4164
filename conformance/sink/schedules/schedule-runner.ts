/** One schedule against one implementation: each step, what the sink says after it, and how everything ends. */

import type { ChildState } from '../../../model/names.ts';
import { isPropertyId } from '../../../properties/registry.ts';
import type { IssuedChild } from '../../harness/simulated/issuer.ts';
import { NotJudged, NotReached } from '../../io/could-not-run.ts';
import { fault, log, send, sink, time } from '../cases/steps/index.ts';
import { StepRunner, type Steps } from '../cases/steps/step-runner.ts';
import { Subject } from '../cases/steps/subject.ts';
import type { Trial } from '../trial.ts';
import { PossibleStates } from './possible-states.ts';
import { type Step, TTL_MS } from './schedule.ts';

/** Something that must not be, under the clause or the property that forbids it. */
export interface Violation {
  readonly label: string;
  readonly saw: string;
}

export class ScheduleRunner {
  protected readonly trial: Trial;
  protected readonly context: StepRunner;
  /** By the numbers that steps name them with. */
  protected readonly numbered: ReadonlyMap<number, IssuedChild>;
  protected readonly children: readonly IssuedChild[];
  /** Keeps an outage of the log apart from the other faults, because `log back` ends only that. */
  protected readonly logOutage: StepRunner;
  protected readonly violations: Violation[] = [];
  protected readonly staged = new Set<IssuedChild>();
  private readonly possible = new PossibleStates();

  /** By default children 0 and 1 are of one composite, and child 2 is of another. */
  constructor(trial: Trial, numbered?: ReadonlyMap<number, IssuedChild>) {
    this.trial = trial;
    this.context = new StepRunner(trial);
    this.logOutage = new StepRunner(trial);
    this.numbered =
      numbered ??
      new Map([2, 1].flatMap((children) => trial.driver.issue({ children, ttlMs: TTL_MS }).children).entries());
    this.children = [...this.numbered.values()];
  }

  protected child(number: number): IssuedChild {
    const child = this.numbered.get(number);
    if (child === undefined) throw new NotJudged(`the schedule names child ${number}, which is in no composite`);
    return child;
  }

  protected takeChanged(child: IssuedChild): boolean {
    return this.possible.takeChanged(this.trial.recorder.trace, child);
  }

  /** Once: what is staged is durable. */
  protected async stage(child: IssuedChild): Promise<void> {
    if (!this.staged.has(child)) await this.trial.driver.stage(child);
    this.staged.add(child);
  }

  /** Told of each status. */
  protected async onStatus(_child: IssuedChild, _state: ChildState): Promise<void> {}

  async run(steps: readonly Step[]): Promise<readonly Violation[]> {
    for (const step of steps) {
      await this.runStep(step);
      const { isDown } = this.trial;
      await this.restartIfDown();
      const concerned = isDown ? this.children : this.affectedBy(step);
      await this.pollStatus(concerned.filter((child) => this.takeChanged(child)));
    }
    await this.pollStatus(this.children);
    await this.finish();
    this.collectViolations();
    for (const { property } of this.trial.recorder.violations) this.addViolation(property, 'its monitor was violated');
    return this.violations;
  }

  /** Whose state a step may change: messages only that of their child, time and a crash that of all. */
  private affectedBy(step: Step): readonly IssuedChild[] {
    switch (step.do) {
      case 'prepare':
      case 'tell':
        return [this.child(step.child)];
      case 'advance':
      case 'crash':
        return this.children;
      default:
        return [];
    }
  }

  /** A point of the schedule that the sink never came to. */
  missed(): string | undefined {
    const rule = this.context.faults.find(({ hits }) => hits === 0);
    return rule === undefined ? undefined : `no ${rule.method} came, of which one should be: ${rule.behaviour.kind}`;
  }

  protected runStep(step: Step): Promise<void> {
    const subject = 'child' in step ? new Subject(this.context, this.child(step.child)) : undefined;
    return this.context.runFor([subject], this.stepsOf(step));
  }

  /** A stored step in the words of a row. A sink that cannot be killed is spared the kills. */
  private stepsOf(step: Step): Steps {
    const canCrash = this.trial.cannotCrash === null;
    switch (step.do) {
      case 'prepare':
        return [({ child }) => this.stage(child), send.prepare];
      case 'tell':
        return send.tell(step.value);
      case 'decide':
        return ({ child }) => this.decideIfAllowed(child, step.value, step.early);
      case 'decide at its CAS': {
        const how = step.answer === 'with the value' ? 'plain' : 'refused without value';
        return [fault.once('log.cas', how, 'this composite'), fault.onInjection('log.cas', log.write(step.value))];
      }
      case 'advance':
        return time.advance(step.ms);
      case 'crash':
        return canCrash ? sink.kill : [];
      case 'crash at':
        return canCrash ? fault.kills(step.method, step.at) : [];
      case 'trouble':
        return fault.times(step.times, step.method, step.behaviour);
      case 'log away':
        return () => this.logOutage.run([log.recovers, log.unreachable()]);
      case 'log back':
        return () => this.logOutage.run(log.recovers);
    }
  }

  /** An honest coordinator: COMMIT only once every child at this sink has promised. */
  protected decideIfAllowed(child: IssuedChild, value: 'COMMIT' | 'ABORT', early = false): void {
    if (early || value === 'ABORT' || this.siblings(child).every((each) => this.trial.driver.hasPromised(each)))
      this.trial.driver.decide(child, value);
  }

  protected siblings({ compositeId, compositeDigest }: IssuedChild): readonly IssuedChild[] {
    return this.children.filter((each) => each.compositeId === compositeId && each.compositeDigest === compositeDigest);
  }

  /** Starts the sink again if it was killed meanwhile. */
  protected async restartIfDown(): Promise<void> {
    if (!this.trial.isDown) return;
    await this.trial.driver.crash();
    await this.trial.restart();
  }

  /** What it says of each child is judged like every other answer. */
  protected async pollStatus(children: readonly IssuedChild[]): Promise<void> {
    for (const child of children) {
      const state = await this.stateOf(child);
      if (state === undefined) return this.restartIfDown();
      await this.onStatus(child, state);
    }
    this.collectViolations();
  }

  /** Answers that broke a rule, in the order in which they came. */
  private collectViolations(): void {
    for (const { clause, saw, byMonitor } of this.trial.failures)
      if (byMonitor === true && !isPropertyId(clause)) this.addViolation(clause, saw);
  }

  /** Undefined where it died over the question: a crash point may lie in what it does in the background. */
  private async stateOf(child: IssuedChild): Promise<ChildState | undefined> {
    try {
      const { state } = await this.trial.driver.status(child);
      return this.trial.isDown ? undefined : state;
    } catch (error) {
      if (error instanceof NotReached && this.trial.isDown) return undefined;
      throw error;
    }
  }

  /** Everything heals; then every promise must have come to what the log holds, once. */
  private async finish(): Promise<void> {
    const { trial, context } = this;
    for (const rule of [...context.faults, ...this.logOutage.faults]) rule.end();
    await this.restartIfDown();
    const longest = Math.max(TTL_MS, ...this.children.map(({ ttlMs }) => ttlMs));
    await trial.advance(3 * longest + 4 * context.retryMs);
    for (const child of this.children) {
      /** Without a promise no timer writes ABORT, so the coordinator does. */
      if (!this.siblings(child).some((each) => trial.driver.hasPromised(each))) trial.driver.decide(child, 'ABORT');
      const { value } = trial.driver.service.log.register(child.compositeId, child.compositeDigest);
      if (value !== 'EMPTY') await (value === 'COMMIT' ? trial.driver.commit(child) : trial.driver.abort(child));
    }
    await trial.advance(4 * context.retryMs);
    /** A sink that posts and releases in batches has its hour. */
    if (!(await this.owesNothing())) await trial.until(() => this.owesNothing());
    for (const child of this.children) await this.checkFinalState(child);
  }

  /** Nothing is owed for any child any more. */
  protected async owesNothing(): Promise<boolean> {
    const { trial, context } = this;
    for (const child of this.children) {
      if (context.isReserved(child) && !(await this.isGivenUp(child))) return false;
      const { value } = trial.driver.service.log.register(child.compositeId, child.compositeDigest);
      const isOwed = value === 'COMMIT' && trial.driver.hasPromised(child) && context.effects(child).length === 0;
      if (isOwed && !(await this.isGivenUp(child))) return false;
    }
    return true;
  }

  private async isGivenUp(child: IssuedChild): Promise<boolean> {
    return (await this.trial.driver.status(child)).state === 'CANNOT_POST';
  }

  protected async checkFinalState(child: IssuedChild): Promise<void> {
    const { trial, context } = this;
    const asked = async () => (await trial.driver.status(child)).state;
    const { value } = trial.driver.service.log.register(child.compositeId, child.compositeDigest);
    const effects = context.effects(child).length;
    if (effects > 1) this.addViolation('CEF-DIG-23', `one handle made ${effects} effects`);
    if (effects > 0 && value !== 'COMMIT')
      this.addViolation('CEF-THM-I1', `there is an effect, and the log holds ${value}`);
    if (!trial.driver.hasPromised(child)) {
      if (context.isReserved(child))
        this.addViolation('CEF-PRE-05', `it has promised nothing, and a reservation stands; it is ${await asked()}`);
      return;
    }
    if (value === 'EMPTY')
      this.addViolation('CEF-TIM-04', `its timer has long fired, and the log is empty; it is ${await asked()}`);
    if (value === 'COMMIT' && effects === 0 && (await asked()) !== 'CANNOT_POST')
      this.addViolation('CEF-TIM-02', `the log holds COMMIT, and nothing took effect; it is ${await asked()}`);
    if (value === 'ABORT' && context.isReserved(child))
      this.addViolation('CEF-TIM-03', `the log holds ABORT, and the reservation stands; it is ${await asked()}`);
  }

  private addViolation(label: string, saw: string): void {
    if (!this.violations.some((each) => each.label === label)) this.violations.push({ label, saw });
  }
}
