/** Calls a delegator as its client and its operator would, kills it, and lets time pass. It records all of that, and judges nothing. */
import type { Injector } from '../../../conformance/harness/search/injector.ts';
import type { TrialOptions } from '../../../conformance/harness/trial.ts';
import { sleep } from '../../../conformance/io/clock.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import { ORGANIZATION } from './cards.ts';
import { DelegatorClock } from './clock.ts';
import type { Delegation, Delegations } from './delegations.ts';
import { callFailureOf, FAULTS, faultsAt } from './faults.ts';
import type { DelegationOrder } from './generated-step.ts';
import type { InjectedFault } from './mock-agent.ts';
import { DelegatorProcess } from './process.ts';
import type { Session } from './session.ts';

const HOUR_MS = 3_600_000;
/** Real ms between two looks at a delegator that is at work. */
const LOOK_AGAIN_MS = 25;
/** Real ms that a delegator with a clock of its own gets at a time. */
const OWN_CLOCK_MS = 250;

/**
 * Owns the delegator's process and clock, and the injector of a generated schedule.
 *
 * A delegation is first added to `delegations`, and then handed to `begin`. After that, `cancel`, `writeOff`, `kill` and `letDelegatorWork` may come
 * in any order. The trace learns what the delegator has made of them only through `isBudgetHeld`, `list` and `recordBudgetsAndList`.
 */
export class DelegatorDriver {
  readonly clock: DelegatorClock;
  readonly process: DelegatorProcess;
  /** The injector chooses the faults at the delegator's calls. A named case has none. */
  injector: Injector<string> | undefined;
  private readonly session: Session;
  private readonly delegations: Delegations;
  private readonly options: TrialOptions;

  constructor(session: Session, delegations: Delegations, options: TrialOptions) {
    this.session = session;
    this.delegations = delegations;
    this.options = options;
    this.clock = new DelegatorClock(session);
    this.process = new DelegatorProcess(session, delegations, this.clock);
  }

  private get isGenerated(): boolean {
    return this.injector !== undefined;
  }

  // ---- the client and the operator ----------------------------------------------------------------------------------

  async begin({ name, agent, task, witness }: Delegation, order: DelegationOrder): Promise<void> {
    const { taskClass = 'procurement', hasSharedCoordinator = false, budget = 500, isTwin = false } = order;
    witness.delegated({
      type: 'task.delegated',
      taskClass,
      organization: 'supplier',
      hasSharedCoordinator,
      tested: 'delegator',
    });
    /** The agent tells orders apart by their text, so two with the same text must not be on their way to it together. */
    const isOtherOrderOnItsWay = agent.tasks.some((other) => other.text !== undefined && other.orders === 0);
    const hasCommonText = !isOtherOrderOnItsWay && (!this.isGenerated || isTwin);
    task.text = hasCommonText ? '100 screws' : `100 screws for ${task.label}.`;
    const params = { delegation: name, agent: agent.url, organization: ORGANIZATION, text: task.text, budget };
    const call = this.session.incarnations.ask('delegation.begin', { ...params, taskClass, hasSharedCoordinator });
    await this.process.awaitUnlessAgentWithholds(
      call.then((response) => {
        if (response.kind === 'error' && !this.isGenerated)
          throw new CouldNotRun('adapter', `delegation.begin failed: ${response.message}`);
      }),
    );
  }

  /** A client retries a cancel that a crash has interrupted, unless the agent has seen it. */
  async cancel({ name, task, witness }: Delegation): Promise<void> {
    const { process, delegations } = this;
    const wouldOvertake = (): boolean => delegations.isResponseWithheld && !witness.account.owed.isRevoked;
    if (this.isGenerated) {
      await process.waitForOpenCalls();
      if (wouldOvertake()) await this.answerWithheldQuestions();
    }
    if (wouldOvertake()) process.noteCancelDuringWithheldCall();
    const cancelsBefore = task.cancels;
    witness.recordCancel();
    for (;;) {
      const outcome = await process.send('delegation.cancel', { delegation: name });
      if (outcome === 'delivered' || task.cancels !== cancelsBefore) return;
    }
  }

  /** An operator retries a write-off that a crash has interrupted. */
  async writeOff({ name, witness }: Delegation): Promise<void> {
    witness.record('operator', { type: 'writeoff.decided' });
    witness.record('operator', { type: 'obligation', state: 'written_off' });
    const params = { delegation: name, by: 'Ann Lee', reason: 'refunded' };
    for (;;) {
      const outcome = await this.process.send('delegation.writeOff', params);
      if (outcome === 'delivered') return;
    }
  }

  /** Sets whether the delegator trusts the organization's card keys, from its next start on. */
  setTrustForNextStart(isTrusted: boolean): void {
    this.session.isTrusted = isTrusted;
    const note = `will trust ${isTrusted ? 'every' : 'no'} card key of the organization`;
    this.delegations.begun[0]?.witness.note('delegator', note);
  }

  // ---- observations -------------------------------------------------------------------------------------------------

  /** Asks the probe if there is one, and else the delegator. */
  async isBudgetHeld({ name, witness }: Delegation): Promise<boolean> {
    const params = { delegation: name };
    const { held } = await (this.session.probe?.ask('budget.held', params) ?? this.process.read('budget.held', params));
    witness.recordBudget(held);
    return held;
  }

  /** Records how the delegator lists these delegations. */
  async list(wanted: readonly Delegation[]): Promise<void> {
    const { delegations } = await this.process.read('delegation.list', {});
    const rows = new Map(delegations.map((row) => [row.delegation, row]));
    for (const { name, task, witness } of wanted) witness.recordListing(rows.get(name) ?? {}, task.receipts);
  }

  /** Records all budgets and then the list, so that the list is at least as new as the budgets. */
  async recordBudgetsAndList(): Promise<void> {
    await this.process.waitForOpenCalls();
    /** A call that is held up may not have changed anything yet. */
    if (this.isWaitingForAgent) return;
    const ordered = this.delegations.all.filter(({ task }) => task.orders > 0);
    await Promise.all(ordered.map((each) => this.isBudgetHeld(each)));
    await this.list(ordered);
  }

  private get isWaitingForAgent(): boolean {
    return this.process.hasOpenCalls || this.delegations.isResponseWithheld;
  }

  // ---- faults -------------------------------------------------------------------------------------------------------

  get canKill(): boolean {
    return this.options.target.cannotCrash === null && this.process.acceptsKill;
  }

  /** Kills the delegator and starts it again. A generated schedule first lets the open calls end, since those may be lost. */
  async kill(): Promise<void> {
    if (this.isGenerated && this.process.hasOpenCalls) await this.answerWithheldQuestions();
    this.process.kill();
    await this.process.restart();
  }

  /** Returns the fault that the schedule injects at a call to an agent, if any. */
  faultAt(call: string, onlyReads: boolean): InjectedFault | undefined {
    const name = this.injector?.at(call, faultsAt(onlyReads, this.canKill));
    if (name === undefined) return undefined;
    const fault = FAULTS[name];
    const kill = (): void => this.process.kill();
    return { hasEffect: fault.effect === 'now', reply: callFailureOf(fault), ...(fault.kills && { kill }) };
  }

  /** Lets the agents answer the questions that they withhold, and waits for the calls that those have held up. */
  async answerWithheldQuestions(): Promise<void> {
    for (const each of this.delegations.all)
      if (each.task.conduct.onQuestion === 'nothing') this.delegations.changeConduct(each, { onQuestion: 'not yet' });
    await this.process.waitForOpenCalls();
  }

  // ---- time ---------------------------------------------------------------------------------------------------------

  /** Lets the delegator work for a while, which is `ms` if the harness drives its clock. */
  async letDelegatorWork(ms = HOUR_MS): Promise<void> {
    const { clock, process, delegations } = this;
    await process.waitForOpenCalls();
    /** While a call is open, only the long waits that a case asks for move the clock. */
    if (clock.isVirtual && (!process.hasOpenCalls || ms > HOUR_MS)) clock.pass(ms);
    if (process.hasOpenCalls) return this.pause(LOOK_AGAIN_MS);
    if (clock.isVirtual) {
      const outcome = await process.send('clock.advance', { ms: clock.takeUnsentMs() });
      if (outcome === 'interrupted') return;
    } else {
      await this.pause(OWN_CLOCK_MS);
    }
    if (this.isWaitingForAgent || process.isDown) return;
    for (const agent of delegations.agents) agent.cards.idle();
    for (const { witness } of delegations.begun) witness.idle();
  }

  /** Like `letDelegatorWork`, but it first waits some real time, which a call in the background may need. */
  async workInRealTime(): Promise<void> {
    this.clock.noteRealTime();
    await this.pause(LOOK_AGAIN_MS);
    await this.letDelegatorWork();
  }

  /** Waits until the delegator gives up a call that its agent does not answer, for at most half of the harness's own timeout. */
  async waitForCallTimeout({ task }: Delegation): Promise<void> {
    const questionsBefore = task.questions;
    const deadline = this.clock.realNow() + this.options.responseTimeoutMs / 2;
    const isStillWaiting = (): boolean => this.delegations.isResponseWithheld && task.questions === questionsBefore;
    while (isStillWaiting() && this.clock.realNow() < deadline) await this.workInRealTime();
  }

  private pause(realMs: number): Promise<void> {
    return sleep(realMs * (this.options.timeoutFactor ?? 1));
  }
}
