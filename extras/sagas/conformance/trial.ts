/**
 * The state of one case on one orchestrator: its sagas, its kills and restarts, and the violations so far. The base class starts the process, and has
 * the `recorder` of the trace and the list of checks. `incarnations` are the orchestrator's successive processes. `case-run.ts` drives the trial, and
 * the simulated services use it as their `SagaRunContext`. Violations come from two sources: the monitors, which read the trace, and `findings`, which
 * the harness's own checks report.
 */

import { AdapterTrial } from '../../../conformance/harness/adapter-trial.ts';
import type { Incarnations } from '../../../conformance/harness/process/incarnations.ts';
import type { PropertyViolation } from '../../../conformance/harness/runner/recorder.ts';
import { trialTimeline } from '../../../conformance/harness/runner/trial-timeline.ts';
import type { Identity, TrialCheck, TrialOptions } from '../../../conformance/harness/trial.ts';
import { preciseTime, sleep } from '../../../conformance/io/clock.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import type { ResultOf } from '../../../conformance/kit/contract/contract.ts';
import type { ClauseId } from '../../../model/registry/index.ts';
import { SAGA_PROPERTY_NAMES } from '../../../model/saga/property-names.ts';
import { isPropertyId } from '../../../properties/registry.ts';
import { type Reason, reason } from '../../../properties/results/reasons/index.ts';
import type { Timeline } from '../../../properties/results/timeline.ts';
import { clauseBroken } from './clauses.ts';
import type { SagaMethods } from './contract/methods.ts';
import { type Workflow, withContractDefaults } from './contract/workflow.ts';
import { OrchestratorHost } from './host.ts';
import { diagnoseFirstViolation } from './reasons/first.ts';
import type { SagaRunContext } from './run-context.ts';
import type { Saga } from './saga.ts';
import { SAGA_TRACE_FORMAT } from './trace-format.ts';

const MONITORS = {
  properties: SAGA_PROPERTY_NAMES,
  /** The trace is complete, since the services show every effect and every call. */
  judgement: { isComplete: true },
  traceFormat: SAGA_TRACE_FORMAT,
};

/** In real time, a call that was sent in time may arrive this much later. */
const GRACE_MS = 100;
/** In real time, a kill in a pause comes after a third of the pause, and at the latest after this long. */
const INTO_A_PAUSE_MS = 30;
/** A process serves further schedules only until it has had this many sagas, since it may read them all at each restart. */
const MOST_SAGAS_IN_A_HOST = 60;
/** The kills are limited, since each kill of 30 open sagas leads to 30 more calls, at which the search would kill again. */
const MAX_KILLS = 6;
const MOST_FINDINGS = 20;
const MAX_SAGAS_IN_TIMELINE = 3;
const ABOUT_SEVERAL_SAGAS: readonly string[] = [
  'saga/key-of-another-saga',
  'saga/inverse-key-of-another-saga',
  'saga/not-resumed-among-others',
  'saga/starved',
  'saga/ended-with-tries-left',
];

export interface SagaFinding {
  readonly clause: string;
  readonly saw: string;
  /** The length of the trace when the violation was found. */
  readonly after?: number;
  readonly reason?: Reason | undefined;
  /** The label of the saga that the finding is about, if that is known. */
  readonly saga?: string | undefined;
}

export class SagaTrial extends AdapterTrial<SagaMethods> implements SagaRunContext {
  readonly host: OrchestratorHost;
  /** Unlike `options`, these give a new data folder. */
  readonly givenOptions: TrialOptions;
  readonly incarnations: Incarnations<SagaMethods>;
  readonly sagas: Saga[] = [];
  readonly keys: SagaRunContext['keys'] = new Map();
  /** `verdict.ts` turns these into checks when the case ends. */
  readonly findings: SagaFinding[] = [];
  sawCallAfterKeyExpiry = false;
  killCount = 0;
  /** The calls to services that have no response yet. */
  readonly openCalls = new Set<object>();
  /** When a call last arrived or was answered. */
  lastCall = 0;
  restartedAt: number | undefined;
  /** The real time from which a kill in a pause is due. */
  killDueAt: number | undefined;
  /** How long the orchestrator stays down after the next kill. */
  downMs = 0;
  /** Is called after every call to a service, once that is served. */
  onCallServed: (saga: Saga) => void = () => {};
  /** True if every saga has ended without a violation, so that the process may serve another schedule. */
  hasEndedCleanly = false;
  /** True if the case has failed, and each of its sagas has then passed by itself. */
  passesAlone = false;
  /** While this is true, no fault is injected. */
  areFaultsSuspended = false;
  private readonly violationsWithClause: SagaTrial['violations'][number][] = [];
  private startTime: number | undefined;

  constructor(options: TrialOptions) {
    const host = options.reuse?.take(OrchestratorHost) ?? new OrchestratorHost(options);
    super({ ...options, dataDir: () => host.dataDir }, MONITORS);
    this.host = host;
    this.givenOptions = options;
    this.incarnations = host.incarnations;
    host.warn = (what) => this.remark('outside-contract', what);
    host.server.serve = (label, call) => {
      const saga = this.sagas.find((each) => each.label === label);
      if (saga === undefined) return undefined;
      /** A saga that is given up, or outlasts a restart, may poll for months, and must not hide that the others are silent. */
      const note = () => {
        if (!saga.isAbandoned && !(saga.effects.defersLateRequests && this.killCount > 0)) this.lastCall = this.now();
      };
      this.openCalls.add(call);
      note();
      return saga.serve(call).finally(() => {
        this.openCalls.delete(call);
        note();
        this.onCallServed(saga);
      });
    };
  }

  get identity(): Identity {
    const { name, version } = this.incarnations.introduction.orchestrator;
    return { name, version };
  }

  override get hasVirtualClock(): boolean {
    return this.host.hasVirtualClock;
  }

  /** The workflow that the user has given. */
  get given(): Workflow | undefined {
    return this.options.workflow && withContractDefaults(this.options.workflow);
  }

  get mayKill(): boolean {
    return this.cannotCrash === null && this.killCount < MAX_KILLS;
  }

  get graceMs(): number {
    return this.hasVirtualClock ? 0 : GRACE_MS * this.timeoutFactor;
  }

  /** The ms since the trial began. An orchestrator that cannot be started anew has lived through earlier cases, so its own clock goes on. */
  now(): number {
    return this.startTime === undefined ? 0 : this.host.now() - this.startTime;
  }

  override async start(): Promise<ResultOf<SagaMethods, 'initialize'>> {
    await this.host.server.open();
    if (this.isDown) await super.start();
    this.startTime = this.host.now() - (this.hasVirtualClock ? (this.options.clockStartMs ?? 0) : 0);
    return this.incarnations.introduction;
  }

  /** Ignores the monitors' checks of properties, since `verdict.ts` decides at the end of the case what a violation means. */
  override check(check: TrialCheck): void {
    if (check.byMonitor !== true || !isPropertyId(check.clause)) super.check(check);
  }

  reportViolation(clause: string, saw: string, reason?: Reason, saga?: string): void {
    const isKnown = this.findings.some((each) => each.clause === clause && each.saw === saw);
    if (!isKnown && this.findings.length < MOST_FINDINGS)
      this.findings.push({ clause, saw, reason, saga, after: this.recorder.trace.length });
  }

  /**
   * The monitors' violations with their clauses. SAGA-43 is left to the services, which know whether an inverse's failure can have reached the
   * orchestrator.
   */
  get violations(): readonly (PropertyViolation & { readonly broken: ClauseId })[] {
    const { violations, trace } = this.recorder;
    for (const each of violations.slice(this.violationsWithClause.length))
      this.violationsWithClause.push({ ...each, broken: clauseBroken(each.property, trace, each.seq) });
    return this.violationsWithClause.filter(({ broken }) => broken !== 'SAGA-43');
  }

  /** Whether the failure may come from the meeting of sagas, although its diagnosis does not say how. */
  get mayNeedSeveralSagas(): boolean {
    const code = diagnoseFirstViolation(this.findings, this.violations, this.sagas)?.code;
    return this.sagas.length > 1 && !ABOUT_SEVERAL_SAGAS.includes(code ?? '');
  }

  override reasonsFor(check: TrialCheck): readonly Reason[] {
    const first = this.passesAlone
      ? reason('saga/passes-alone', { sagas: this.sagas.length })
      : diagnoseFirstViolation(this.findings, this.violations, this.sagas);
    return [...super.reasonsFor(check), ...(first === undefined ? [] : [first])];
  }

  /** Among many sagas, only the one that has failed is shown, since the others would hide its steps. */
  override timeline(): Timeline {
    const { trace, violations, properties, judgement } = this.recorder;
    const label =
      this.sagas.length > MAX_SAGAS_IN_TIMELINE && violations.length === 0 ? this.findings[0]?.saga : undefined;
    const about = label === undefined ? trace : trace.filter(({ composite }) => composite === label);
    return trialTimeline({ trace: about, violations, properties, judgement }, SAGA_TRACE_FORMAT, this.failures);
  }

  get hasFailed(): boolean {
    return this.findings.length > 0 || this.violations.length > 0;
  }

  kill(): void {
    this.killDueAt = undefined;
    if (this.cannotCrash !== null || !this.incarnations.killAtOnce()) return;
    this.killCount++;
    this.openCalls.clear();
    for (const saga of this.sagas) {
      saga.witness.crashed();
      saga.services.killed();
      saga.isInterruptedByKill ||= saga.effects.defersLateRequests && saga.ledger.pending.size > 0;
      if (saga.outcome !== undefined && saga.clauseIfEndChanges === 'CONTRACT-END') saga.clauseIfEndChanges = 'SAGA-26';
    }
  }

  /** In a test with power cuts, the base class asks this at each sync to disk. It returns the function that kills, or undefined if no kill may come now. */
  override interruption = () =>
    this.areFaultsSuspended || this.isDown || !this.mayKill ? undefined : () => this.kill();

  killInPause(ms: number): void {
    this.killDueAt ??= preciseTime() + (this.hasVirtualClock ? 0 : Math.min(ms / 3, INTO_A_PAUSE_MS));
  }

  /** Restarts the orchestrator if it is down, as often as it is killed meanwhile, and repeats every `saga.start` that it has not confirmed. */
  async ensureUp(): Promise<void> {
    while (this.isDown) {
      await this.incarnations.waitUntilDead();
      await this.host.server.drain();
      if (this.hasVirtualClock) this.host.virtualNow += this.downMs;
      else {
        if (this.downMs > 0) await sleep(this.downMs * this.timeoutFactor);
        this.downMs = 0;
      }
      for (const { witness } of this.sagas) witness.restarted();
      if ((await this.incarnations.start(0)) === undefined) continue;
      this.lastCall = this.now();
      this.restartedAt = this.now();
      for (const saga of this.sagas) if (saga.confirmedAt === undefined) await this.startSaga(saga);
    }
  }

  /** Sends `saga.start`, for the first time or again. The orchestrator may be killed meanwhile, at a call that a saga makes. */
  async startSaga(saga: Saga): Promise<void> {
    if (this.isDown) return;
    const { id, workflow, label, plan } = saga;
    const { businessKey = `object-${plan.name}`, input = {} } = plan;
    if (saga.confirmedAt !== undefined) saga.witness.startedAgain();
    const url = this.host.server.urlOf(label);
    const answer = await this.incarnations.ask('saga.start', { saga: id, workflow, url, businessKey, input });
    if (answer.kind === 'answered') saga.confirmedAt ??= this.now();
    if (answer.kind !== 'error') return;
    if (saga.confirmedAt !== undefined)
      return this.reportViolation('CONTRACT-START', `a repeated start fails: ${answer.message}`);
    const failed = `saga.start failed: ${answer.message}`;
    /** Once the orchestrator has started other sagas, or if the id is unusual, an error is a violation and not only a problem of the adapter. */
    if (this.killCount > 0 || this.sagas.length > 1 || id !== label) this.reportViolation('CONTRACT-START', failed);
    throw new CouldNotRun('adapter', failed);
  }

  override async end(): Promise<void> {
    const { host, options } = this;
    host.sagas += this.sagas.length;
    host.server.serve = () => undefined;
    const isReusable = this.hasEndedCleanly && !this.isDown && host.sagas < MOST_SAGAS_IN_A_HOST;
    await (isReusable && options.reuse !== undefined ? options.reuse.leave(host) : host.end());
  }
}
