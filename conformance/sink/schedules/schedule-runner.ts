/**
 * Runs one schedule against a sink. After each step it polls the children that may have changed, and the response monitor checks
 * their states. At the end it ends all faults, and checks that every promise has come to what the log holds.
 *
 * `../cases/paths.ts` calls `run`. The runners of `../search/` extend the class, and build their own loop from its protected methods. `trial.cannotCrash` says
 * why the sink cannot be killed, or is null if it can. A request that a kill cuts off may throw `NotReached`. The step `trouble` makes some calls of the sink
 * fail.
 */

import type { ChildState } from '../../../model/names.ts';
import { isPropertyId } from '../../../properties/registry.ts';
import type { IssuedChild } from '../../harness/simulated/issuer.ts';
import { NotJudged, NotReached } from '../../io/could-not-run.ts';
import { fault, log, send, sink, time } from '../cases/steps/index.ts';
import { type CaseSteps, StepRunner } from '../cases/steps/step-runner.ts';
import { CaseSubject } from '../cases/steps/subject.ts';
import type { Trial } from '../trial.ts';
import { PossibleStates } from './possible-states.ts';
import { type SinkScheduleStep, TTL_MS } from './schedule.ts';

/** At the end, a sink gets this many TTLs for its timers, and this many retry intervals for each round of its pending work. */
const TTLS_TO_SETTLE = 3;
const RETRIES_TO_SETTLE = 4;

/** Issues children 0 and 1 in one composite, and child 2 in another. */
function issueDefaultChildren({ driver }: Trial): ReadonlyMap<number, IssuedChild> {
  const pair = driver.issue({ children: 2, ttlMs: TTL_MS }).children;
  const single = driver.issue({ children: 1, ttlMs: TTL_MS }).children;
  return new Map([...pair, ...single].entries());
}

/** `label` is the clause or property that was broken, and `saw` is the message. */
export interface ScheduleViolation {
  readonly label: string;
  readonly saw: string;
}

export class ScheduleRunner {
  protected readonly trial: Trial;
  protected readonly context: StepRunner;
  /** The children, by the numbers with which the steps name them. */
  protected readonly childrenByNumber: ReadonlyMap<number, IssuedChild>;
  protected readonly children: readonly IssuedChild[];
  /** Keeps an outage of the log apart from the other faults, because `log back` ends only that. */
  protected readonly logOutage: StepRunner;
  protected readonly violations: ScheduleViolation[] = [];
  protected readonly staged = new Set<IssuedChild>();
  private readonly possible = new PossibleStates();

  constructor(trial: Trial, numbered?: ReadonlyMap<number, IssuedChild>) {
    this.trial = trial;
    this.context = new StepRunner(trial);
    this.logOutage = new StepRunner(trial);
    this.childrenByNumber = numbered ?? issueDefaultChildren(trial);
    this.children = [...this.childrenByNumber.values()];
  }

  protected child(number: number): IssuedChild {
    const child = this.childrenByNumber.get(number);
    if (child === undefined) throw new NotJudged(`the schedule names child ${number}, which is in no composite`);
    return child;
  }

  /** Whether the trace has new events of the child since the last call for it. */
  protected takeChanged(child: IssuedChild): boolean {
    return this.possible.takeChanged(this.trial.recorder.trace, child);
  }

  /** Stages the child's act only once, because the sink must keep it through a restart. */
  protected async stage(child: IssuedChild): Promise<void> {
    if (!this.staged.has(child)) await this.trial.driver.stage(child);
    this.staged.add(child);
  }

  /** A subclass may check each state that `pollStatus` gets. */
  protected async onStatus(_child: IssuedChild, _state: ChildState): Promise<void> {}

  async run(steps: readonly SinkScheduleStep[]): Promise<readonly ScheduleViolation[]> {
    for (const step of steps) {
      await this.runStep(step);
      const wasKilled = this.trial.isDown;
      await this.restartIfDown();
      const affected = wasKilled ? this.children : this.affectedBy(step);
      await this.pollStatus(affected.filter((child) => this.takeChanged(child)));
    }
    await this.pollStatus(this.children);
    await this.finish();
    this.collectViolations();
    for (const { property } of this.trial.recorder.violations) this.addViolation(property, 'its monitor was violated');
    return this.violations;
  }

  /** A message may change only the state of its own child. Time and a crash may change that of every child. */
  private affectedBy(step: SinkScheduleStep): readonly IssuedChild[] {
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

  /** Describes a fault of the schedule that was never injected, because the sink did not make the call. Returns undefined if all were hit. */
  describeMissedFault(): string | undefined {
    const scripted = this.context.faults.find(({ hits }) => hits === 0);
    return scripted === undefined
      ? undefined
      : `no ${scripted.method} came, of which one should be: ${scripted.behaviour.kind}`;
  }

  protected runStep(step: SinkScheduleStep): Promise<void> {
    const subject = 'child' in step ? new CaseSubject(this.context, this.child(step.child)) : undefined;
    return this.context.runFor([subject], this.stepsOf(step));
  }

  /**
   * Translates a step of a schedule into the steps of the named cases. `send.tell` sends a commit or an abort, and the fault `plain` changes
   * nothing, so that `onInjection` can run at the call. Kills are skipped if the sink cannot be killed.
   */
  private stepsOf(step: SinkScheduleStep): CaseSteps {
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

  /** Writes a decision to the log. COMMIT is skipped until all siblings have promised, unless the step asks for it `early`. */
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

  /** Asks for the state of each child. If the sink dies meanwhile, it is restarted, and the remaining children are not asked. */
  protected async pollStatus(children: readonly IssuedChild[]): Promise<void> {
    for (const child of children) {
      const state = await this.stateOf(child);
      if (state === undefined) return this.restartIfDown();
      await this.onStatus(child, state);
    }
    this.collectViolations();
  }

  /** Collects the clauses that the response monitor has found broken. `run` adds the properties at its end. */
  private collectViolations(): void {
    for (const { clause, saw, byMonitor } of this.trial.failures)
      if (byMonitor === true && !isPropertyId(clause)) this.addViolation(clause, saw);
  }

  /** Returns undefined if the sink dies during the request, as it does when its background work hits a scripted crash. */
  private async stateOf(child: IssuedChild): Promise<ChildState | undefined> {
    try {
      const { state } = await this.trial.driver.status(child);
      return this.trial.isDown ? undefined : state;
    } catch (error) {
      if (error instanceof NotReached && this.trial.isDown) return undefined;
      throw error;
    }
  }

  /** Ends all faults, lets the timers fire, sends each child the decision, and checks the final states. */
  private async finish(): Promise<void> {
    const { trial, context } = this;
    for (const scripted of [...context.faults, ...this.logOutage.faults]) scripted.end();
    await this.restartIfDown();
    const longestTtlMs = Math.max(TTL_MS, ...this.children.map(({ ttlMs }) => ttlMs));
    await trial.advance(TTLS_TO_SETTLE * longestTtlMs + RETRIES_TO_SETTLE * context.retryMs);
    for (const child of this.children) {
      /** Without a promise no timer writes ABORT, so the coordinator does. */
      if (!this.siblings(child).some((each) => trial.driver.hasPromised(each))) trial.driver.decide(child, 'ABORT');
      const { value } = trial.driver.service.log.register(child.compositeId, child.compositeDigest);
      if (value !== 'EMPTY') await (value === 'COMMIT' ? trial.driver.commit(child) : trial.driver.abort(child));
    }
    await trial.advance(RETRIES_TO_SETTLE * context.retryMs);
    /** A sink may post and release in batches, so `until` gives it further time. */
    if (!(await this.hasNoPendingWork())) await trial.until(() => this.hasNoPendingWork());
    for (const child of this.children) await this.checkFinalState(child);
  }

  /** Whether every reservation has ended and every committed promise has its effect. A child in CANNOT_POST is excused from both. */
  protected async hasNoPendingWork(): Promise<boolean> {
    const { trial, context } = this;
    for (const child of this.children) {
      if (context.isReserved(child) && !(await this.isGivenUp(child))) return false;
      const { value } = trial.driver.service.log.register(child.compositeId, child.compositeDigest);
      const isPostMissing =
        value === 'COMMIT' && trial.driver.hasPromised(child) && context.effects(child).length === 0;
      if (isPostMissing && !(await this.isGivenUp(child))) return false;
    }
    return true;
  }

  private async isGivenUp(child: IssuedChild): Promise<boolean> {
    return (await this.trial.driver.status(child)).state === 'CANNOT_POST';
  }

  /** Compares the child's effects and reservation with what the log holds, and collects the violations. */
  protected async checkFinalState(child: IssuedChild): Promise<void> {
    const { trial, context } = this;
    const fetchState = async () => (await trial.driver.status(child)).state;
    const { value } = trial.driver.service.log.register(child.compositeId, child.compositeDigest);
    const effects = context.effects(child).length;
    if (effects > 1) this.addViolation('CEF-DIG-23', `one handle made ${effects} effects`);
    if (effects > 0 && value !== 'COMMIT')
      this.addViolation('CEF-THM-I1', `there is an effect, and the log holds ${value}`);
    if (!trial.driver.hasPromised(child)) {
      if (context.isReserved(child))
        this.addViolation(
          'CEF-PRE-05',
          `it has promised nothing, and a reservation stands; it is ${await fetchState()}`,
        );
      return;
    }
    if (value === 'EMPTY')
      this.addViolation('CEF-TIM-04', `its timer has long fired, and the log is empty; it is ${await fetchState()}`);
    if (value === 'COMMIT' && effects === 0 && (await fetchState()) !== 'CANNOT_POST')
      this.addViolation('CEF-TIM-02', `the log holds COMMIT, and nothing took effect; it is ${await fetchState()}`);
    if (value === 'ABORT' && context.isReserved(child))
      this.addViolation('CEF-TIM-03', `the log holds ABORT, and the reservation stands; it is ${await fetchState()}`);
  }

  private addViolation(label: string, saw: string): void {
    if (!this.violations.some((each) => each.label === label)) this.violations.push({ label, saw });
  }
}
