/**
 * Sends the driver's calls to the delegator under test, and kills and restarts it. It tracks which calls are open, since a delegator may not respond while a
 * mock agent withholds a response from it. `incarnations` is the session's handle on the process, and `killAtOnce` kills that. `agent.fallSilent` stops a mock
 * agent from responding until `agent.restarted`.
 */
import { sleep } from '../../../conformance/io/clock.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import type { ParamsOf, ResultOf } from '../../../conformance/kit/contract/contract.ts';
import type { DelegatorClock } from './clock.ts';
import type { DelegatorMethods } from './contract/methods.ts';
import type { Delegations } from './delegations.ts';
import type { Session } from './session.ts';

/** A restart costs as much as a hundred calls, so no call of a schedule is offered a kill after so many. */
const MAX_KILLS = 3;
/** Real ms between two looks at whether the open calls have ended. */
const POLL_MS = 2;

/**
 * Owns the open calls and the restart that is under way.
 *
 * `kill` may come at any moment, also from an agent that is serving a call. `read`, `send` and `waitForOpenCalls` start the delegator again
 * if it is down, so their callers need not. A call that an agent holds up stays open after `send` has returned.
 */
export class DelegatorProcess {
  /** It was once started without trust in the organization. Obligations that it escalated then stay escalated, whatever is trusted later. */
  hasStartedWithoutTrust = false;
  /** The first error with which it has responded to `clock.advance`. Time that the trace shows may then not have passed for it. */
  clockError: string | undefined;
  private readonly session: Session;
  private readonly delegations: Delegations;
  private readonly clock: DelegatorClock;
  private restarting: Promise<void> | undefined;
  private kills = 0;
  /** The calls that `awaitUnlessAgentWithholds` has waited for, and that have no response yet. */
  private openCalls = 0;
  /** A first cancel has overtaken a call that is held up, and has no response yet. A kill could make it get lost. */
  private mayLoseCancel = false;
  private wakeCaller: () => void = () => {};

  constructor(session: Session, delegations: Delegations, clock: DelegatorClock) {
    this.session = session;
    this.delegations = delegations;
    this.clock = clock;
  }

  get isDown(): boolean {
    return this.session.incarnations.isDown;
  }

  get hasOpenCalls(): boolean {
    return this.openCalls > 0;
  }

  /** Whether a schedule may inject one more kill now. */
  get acceptsKill(): boolean {
    return this.kills < MAX_KILLS && !this.mayLoseCancel;
  }

  // ---- calls --------------------------------------------------------------------------------------------------------

  /** Makes a call that changes nothing, and repeats it if a kill interrupts it. */
  async read<K extends 'budget.held' | 'delegation.list'>(
    method: K,
    params: ParamsOf<DelegatorMethods, K>,
  ): Promise<ResultOf<DelegatorMethods, K>> {
    for (;;) {
      await this.ensureRunning();
      const response = await this.session.incarnations.ask(method, params);
      if (response.kind === 'answered') return response.result;
      if (response.kind === 'error') throw new CouldNotRun('adapter', `${method} failed: ${response.message}`);
    }
  }

  /**
   * Makes a call that may change something. It is `interrupted` if the delegator was killed before it responded. Otherwise it is
   * `delivered`, even if the response is an error or is still held up: only what the delegator then does is judged.
   */
  async send<K extends keyof DelegatorMethods>(
    method: K,
    params: ParamsOf<DelegatorMethods, K>,
  ): Promise<'delivered' | 'interrupted'> {
    await this.ensureRunning();
    const call = this.session.incarnations.ask(method, params, (arrived) => {
      if (method === 'clock.advance' && arrived.kind === 'error') this.clockError ??= arrived.message;
    });
    const response = await this.awaitUnlessAgentWithholds(call);
    return response?.kind === 'crashed' ? 'interrupted' : 'delivered';
  }

  /**
   * Waits for a call, but only until an agent withholds a response, since the delegator may wait for that before it responds itself.
   * The result is then undefined, and what became of the call shows in what the delegator does later.
   */
  async awaitUnlessAgentWithholds<T>(call: Promise<T>): Promise<T | undefined> {
    let hasEnded = false;
    this.openCalls++;
    const ended = call.finally(() => {
      hasEnded = true;
      this.openCalls--;
    });
    /** A call that is left open may fail when nobody waits for it any more. */
    ended.catch(() => {});
    while (!hasEnded && !this.delegations.isResponseWithheld) await Promise.race([ended, this.nextWithholding()]);
    if (!hasEnded) this.clock.noteRealTime();
    const result = hasEnded ? await ended : undefined;
    await this.ensureRunning();
    return result;
  }

  /** An agent has begun to withhold a response. */
  noteWithholding(): void {
    this.wakeCaller();
  }

  /** A first cancel is about to be sent while a call is held up. */
  noteCancelDuringWithheldCall(): void {
    this.mayLoseCancel = true;
  }

  /** Waits for the open calls, unless an agent still holds them up. */
  async waitForOpenCalls(): Promise<void> {
    while (this.hasOpenCalls && !this.delegations.isResponseWithheld) await sleep(POLL_MS);
    if (!this.hasOpenCalls) this.mayLoseCancel = false;
    await this.ensureRunning();
  }

  private nextWithholding(): Promise<void> {
    return new Promise((resolve) => {
      this.wakeCaller = resolve;
    });
  }

  // ---- kills and restarts -------------------------------------------------------------------------------------------

  kill(): void {
    if (!this.session.incarnations.killAtOnce()) return;
    this.kills++;
    for (const { witness } of this.delegations.begun) witness.record('delegator', { type: 'crashed' });
    for (const agent of this.delegations.agents) agent.stopResponding();
  }

  /** Starts the delegator until it runs, since it may be killed again while it starts. */
  async restart(): Promise<void> {
    const { session, delegations } = this;
    while (this.isDown) {
      await session.incarnations.waitUntilDead();
      for (const agent of delegations.agents) agent.restarted();
      this.clock.restarted();
      this.hasStartedWithoutTrust ||= !session.isTrusted;
      for (const { witness } of delegations.begun) witness.restarted(this.hasStartedWithoutTrust);
      await session.incarnations.start(0);
    }
  }

  /** Concurrent callers share one restart. */
  private async ensureRunning(): Promise<void> {
    if (this.isDown)
      this.restarting ??= this.restart().finally(() => {
        this.restarting = undefined;
      });
    await this.restarting;
  }
}
