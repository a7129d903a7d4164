/** One case against a delegator. The driver and the mock agents write the trace, and the trial makes a check of its first violation. */

import { AdapterTrial } from '../../../conformance/harness/adapter-trial.ts';
import { ProbeProcess } from '../../../conformance/harness/process/probe-process.ts';
import type { Identity, TrialCheck, TrialOptions } from '../../../conformance/harness/trial.ts';
import type { ResultOf } from '../../../conformance/kit/contract/contract.ts';
import type { Observation, ObservationBody } from '../../../model/observation.ts';
import type { PropertyId } from '../../../properties/property.ts';
import { TESTED_PROPERTIES } from '../../../properties/registry.ts';
import type { Reason } from '../../../properties/results/reasons/index.ts';
import { BUDGET_PROBE, type DelegatorMethods } from './contract/methods.ts';
import { type Delegation, Delegations, type DelegationsHost } from './delegations.ts';
import { DelegatorDriver } from './driver.ts';
import { type Assertion, judgeViolation, mayBeLate } from './judge.ts';
import type { InjectedFault } from './mock-agent.ts';
import type { MockTask } from './mock-task.ts';
import { reasonsOf } from './reasons.ts';
import { Session } from './session.ts';
import { DELEGATOR_TRACE_FORMAT } from './trace-format.ts';
import type { DelegationParty } from './witness.ts';

/** The delegator gets this many rounds of work before something must have happened. */
const MAX_ROUNDS = 40;
/** In the last rounds, this many, it also gets real time. */
const ROUNDS_IN_REAL_TIME = 10;

/** Only a running trial records and injects faults, so a trace ends with its first violation. */
type Phase =
  | { readonly name: 'running'; readonly assertion?: Assertion }
  | { readonly name: 'failed'; readonly reasons: readonly Reason[] }
  | { readonly name: 'ended' };

/**
 * Owns the session, the delegations, the driver and the phase.
 *
 * The runner calls `start`, runs a case, and calls `end`. The case acts through `delegations` and `driver`. Meanwhile the mock agents call the methods of
 * `MockAgentHost`. Everything that is observed passes through `record` to the monitors of the properties, and `judge.ts` names the clause of what they find.
 * `options.reuse` hands a running session from one trial to the next.
 */
export class DelegatorTrial extends AdapterTrial<DelegatorMethods> implements DelegationsHost {
  readonly incarnations: Session['incarnations'];
  readonly delegations: Delegations;
  readonly driver: DelegatorDriver;
  /** The signed receipts that the mock agents have sent, by key. An agent may offer one of them for another task. */
  readonly statements = new Map<string, string>();
  /** How many calls have reached the agents. */
  callsToAgents = 0;
  private readonly session: Session;
  private phase: Phase = { name: 'running' };

  constructor(options: TrialOptions) {
    /** A session that an earlier schedule has left has its folder already, so the base class is to make none. */
    const spare = options.reuse?.take(Session);
    super(spare === undefined ? options : { ...options, dataDir: () => '' }, {
      properties: TESTED_PROPERTIES.delegator.map(({ id }) => id),
      judgement: { isComplete: true },
      mayBeLate,
      traceFormat: DELEGATOR_TRACE_FORMAT,
    });
    this.session = spare ?? new Session(this, this.dataDir);
    this.session.trial = this;
    this.incarnations = this.session.incarnations;
    this.delegations = new Delegations(this, this.session);
    this.driver = new DelegatorDriver(this.session, this.delegations, options);
    options.transcript?.follow(this.recorder.trace);
  }

  get identity(): Identity {
    const { name, version } = this.incarnations.introduction.delegator;
    return { name, version };
  }

  now(): number {
    return this.driver.clock.now();
  }

  override get hasVirtualClock(): boolean {
    return this.driver.clock.isVirtual;
  }

  override get isFreeOfRealTime(): boolean {
    return this.driver.clock.isExact;
  }

  override async start(): Promise<ResultOf<DelegatorMethods, 'initialize'>> {
    if (this.incarnations.wasStarted) return this.incarnations.introduction;
    const { probe: command, responseTimeoutMs } = this.options;
    if (command !== undefined)
      this.session.probe = await ProbeProcess.start(BUDGET_PROBE, command, this.dataDir, responseTimeoutMs);
    return super.start();
  }

  /** Leaves the session to the next generated schedule if nothing of this one can disturb that. */
  override async end(): Promise<void> {
    const { session, driver } = this;
    const { reuse } = this.options;
    const hasPassed = this.checks.length > 0 && !this.hasFailed && driver.process.clockError === undefined;
    if (this.phase.name === 'running') this.phase = { name: 'ended' };
    const isTrustIntact = session.isTrusted && !this.isDistrusted;
    const isIdle = !driver.process.hasOpenCalls && !this.isDown;
    const isReusable = reuse !== undefined && hasPassed && isTrustIntact && isIdle && !session.hasReachedReuseLimit;
    const stillHeld = this.delegations.begun.filter(({ witness }) => witness.account.freedAt === null);
    if (isReusable && (await session.tryToClose(stillHeld.map(({ name }) => name)))) await reuse.leave(session);
    else await session.end();
  }

  // ---- checks -------------------------------------------------------------------------------------------------------

  get hasFailed(): boolean {
    return this.phase.name === 'failed';
  }

  override check(check: TrialCheck): void {
    super.check(check);
    if (!check.ok && !this.hasFailed) this.phase = { name: 'failed', reasons: [] };
  }

  /** The trace ends with the first violation, so all failed checks are about that one. */
  override reasonsFor({ reason }: TrialCheck): readonly Reason[] {
    if (reason !== undefined) return [reason];
    return this.phase.name === 'failed' ? this.phase.reasons : [];
  }

  record(delegation: Delegation, side: DelegationParty, body: ObservationBody): Observation {
    const { phase, recorder } = this;
    if (phase.name !== 'running') return { ...body, at: this.now() } as Observation;
    const party = side === 'organization' ? 'agent' : side;
    recorder.record(this.now(), side, { compositeId: delegation.traceId, party }, body);
    const [violation] = recorder.violations;
    if (violation !== undefined) this.report(violation.property, delegation, phase.assertion);
    return recorder.trace.at(-1) as Observation;
  }

  private report(property: PropertyId, { traceId, witness, agent }: Delegation, assertion?: Assertion): void {
    const { account } = witness;
    const trace = this.recorder.trace.filter(({ composite }) => composite === traceId);
    const tasks = this.delegations.all.length;
    this.check(judgeViolation(property, account, trace, assertion));
    this.phase = { name: 'failed', reasons: reasonsOf({ property, account, trace, tasks, card: agent.cards.card }) };
  }

  /** While the work runs, a violation of the assertion's properties is reported under its clause. */
  async asserting<T>(assertion: Assertion, work: () => Promise<T>): Promise<T> {
    if (this.phase.name === 'running') this.phase = { name: 'running', assertion };
    const result = await work();
    if (this.phase.name === 'running') this.phase = { name: 'running' };
    return result;
  }

  /** Lets the delegator work until the condition holds, for 40 hours at most. `observe` runs after each round. */
  async eventually(holds: () => Promise<boolean>, observe?: () => Promise<void>): Promise<boolean> {
    for (let round = 0; round < MAX_ROUNDS && !this.hasFailed; round++) {
      if (await holds()) return true;
      const getsRealTime = round >= MAX_ROUNDS - ROUNDS_IN_REAL_TIME;
      await (getsRealTime ? this.driver.workInRealTime() : this.driver.letDelegatorWork());
      await observe?.();
    }
    return holds();
  }

  // ---- what the mock agents call ------------------------------------------------------------------------------------

  get isDistrusted(): boolean {
    return this.driver.process.hasStartedWithoutTrust;
  }

  arrived(call: string | null, onlyReads: boolean): InjectedFault | undefined {
    this.callsToAgents++;
    const isFromBackground = this.incarnations.openCalls === 0;
    if (isFromBackground) this.driver.clock.noteRealTime();
    if (call === null || this.phase.name !== 'running') return undefined;
    return this.driver.faultAt(call, onlyReads);
  }

  refuse(what: string, reason?: Reason): void {
    if (this.phase.name === 'running')
      this.check({ clause: 'A2A-REQUEST', ok: false, saw: `it sends ${what}`, reason });
  }

  withheld(): void {
    this.driver.process.noteWithholding();
  }

  isSharedKey(task: MockTask, key: string): boolean {
    return this.delegations.isSharedKey(task, key);
  }
}
