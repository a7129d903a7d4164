/**
 * One trial of a system: it holds the deployment, runs the monitors on the trace, and turns their violations into checks (`turnViolationsIntoChecks`).
 * run-schedule.ts runs the schedule. `finality explain ID` describes each property and clause that is named here.
 *
 * The `recorder` feeds each observation to the monitors, and collects their `violations`. `options.reuse` hands a running deployment from one trial to the
 * next.
 */

import { setTimeout as pause } from 'node:timers/promises';
import type { Target } from '../../../../conformance/harness/process/targets/target.ts';
import { WallClock } from '../../../../conformance/harness/process/trial-clocks.ts';
import { Recorder } from '../../../../conformance/harness/runner/recorder.ts';
import { scheduleLines, type TraceFormat } from '../../../../conformance/harness/runner/schedule-lines.ts';
import { trialTimeline } from '../../../../conformance/harness/runner/trial-timeline.ts';
import { type Identity, Trial, type TrialCheck, type TrialOptions } from '../../../../conformance/harness/trial.ts';
import { wallTime } from '../../../../conformance/io/clock.ts';
import { REFERENCE_SWITCHES } from '../../../../model/composite/switches.ts';
import type { Observation } from '../../../../model/observation.ts';
import { phraseOfObservation } from '../../../../properties/event-words.ts';
import { monitorSettingsFor, type PropertyId } from '../../../../properties/property.ts';
import { property } from '../../../../properties/registry.ts';
import { type Reason, reason } from '../../../../properties/results/reasons/index.ts';
import { Deployment } from './deployment.ts';
import { sinksWithOpenPromise, whyOpen } from './reasons.ts';
import { systemOf } from './target.ts';

/** Maps each checked property to its clause. The gravest comes first, because the first one names a failure. */
const CLAUSE_OF_PROPERTY: ReadonlyMap<PropertyId, string> = new Map([
  ['T1', 'CEF-THM-T1'],
  ['A1', 'CEF-THM-A1'],
  ['DUP', 'CEF-DIG-23'],
  ['NoSplit', 'CEF-CMP-14'],
  ['NO-TIMEOUT-RELEASE', 'CEF-TIM-09'],
  ['I1', 'CEF-THM-I1'],
  ['I2', 'CEF-THM-I2'],
  ['RCPT', 'CEF-COO-02'],
  ['T2', 'CEF-THM-T2'],
  ['CLOSE', 'CEF-COO-10'],
]);
const LIVENESS: readonly PropertyId[] = ['T2', 'CLOSE'];
export const CLAUSES: readonly string[] = [...CLAUSE_OF_PROPERTY.values(), 'SYSTEM-EFFECT'];

const HIDDEN = [
  'composite.issued',
  'prepare.sent',
  'prepare.received',
  'vote.received',
  'decision.sent',
  'log.invoked',
];
const TRACE_FORMAT: TraceFormat = {
  isShown: ({ type }) => !HIDDEN.includes(type),
};

/** Probes list every effect, and a restart reads every composite, so processes are not kept for ever. */
const MAX_SCHEDULES = 50;

export class SystemTrial extends Trial<Target> {
  readonly recorder = new Recorder(
    [...CLAUSE_OF_PROPERTY.keys()].map(property),
    monitorSettingsFor(REFERENCE_SWITCHES, 'harness'),
  );
  readonly identity: Identity = { name: 'system', version: '1' };
  /** The ids of composites begin with this. A store may outlive the run, so without a nonce, as in `finality doctor`, the time makes them unique. */
  readonly prefix = this.options.nonce === undefined ? `${wallTime()}.${this.name}` : this.name;
  /** The schedule came to its end with nothing open, so another one may use the processes. */
  hasEndedCleanly = false;
  private taken: Deployment | undefined;
  private clock = new WallClock();
  private readonly over = new AbortController();
  private readonly directFailures = new Map<string, Pick<TrialCheck, 'saw' | 'reason' | 'mayBeLate' | 'after'>>();

  /** `running` is the deployment of another trial, which also ends it. */
  constructor(options: TrialOptions, running?: Deployment) {
    super(options);
    this.taken = running;
    options.transcript?.keepLog(() => this.taken?.output ?? '');
  }

  get deployment(): Deployment {
    this.taken ??= this.options.reuse?.take(Deployment) ?? new Deployment(this.options);
    return this.taken;
  }

  get ttlMs(): number {
    return this.deployment.file.limits.ttlMs * this.timeoutFactor;
  }

  get closeMs(): number {
    return this.deployment.file.limits.closeMs * this.timeoutFactor;
  }

  /** Returns as much of `ms` as every sink is willing to promise. */
  grantedTtl(ms: number): number {
    return Math.min(ms, ...this.deployment.sinks.map(({ maxTtlMs }) => maxTtlMs));
  }

  observationsOf(compositeId: string): readonly Observation[] {
    return this.recorder.trace.filter(({ composite }) => composite === compositeId);
  }

  get lastRequest(): string | undefined {
    return this.taken?.failedStep ?? this.taken?.lastAsked;
  }

  get isOver(): boolean {
    return this.over.signal.aborted;
  }

  /** Whether the schedule has failed already. */
  get hasViolation(): boolean {
    return this.recorder.violations.length > 0 || this.directFailures.size > 0;
  }

  async start(): Promise<void> {
    for (const each of systemOf(this.options.target).warnings) this.remark('system-file', each);
    if (this.deployment.schedulesRun === 0) await this.restartClockAfter(this.deployment.start());
  }

  /** Awaits a preparation, and then restarts the trial's clock. */
  async restartClockAfter<T>(preparation: Promise<T>): Promise<T> {
    const result = await preparation;
    this.clock = new WallClock();
    return result;
  }

  now(): number {
    return this.clock.now();
  }

  /** Sleeps, but no longer than the trial lasts. */
  pause(ms: number): Promise<void> {
    return pause(ms, undefined, { signal: this.over.signal }).catch(() => {});
  }

  /** Reports a failure that no monitor can see, such as the wrong content of an effect. */
  fail(clause: string, saw: string, why: Reason, mayBeLate = false): void {
    if (!this.directFailures.has(clause))
      this.directFailures.set(clause, { saw, reason: why, mayBeLate, after: this.recorder.trace.length });
  }

  /** Turns what was found into checks. `crowd` is the number of composites that had ended before. */
  turnViolationsIntoChecks(crowd: number): void {
    const { violations, trace } = this.recorder;
    const order = [...CLAUSE_OF_PROPERTY.keys()];
    violations.sort((one, other) => order.indexOf(one.property) - order.indexOf(other.property));
    for (const [id, clause] of CLAUSE_OF_PROPERTY) {
      const violation = violations.find((each) => each.property === id);
      const step = trace[violation?.seq ?? -1];
      const mayBeLate = LIVENESS.includes(id);
      const { rule } = property(id);
      if (step === undefined) {
        if ((this.hasEndedCleanly || !mayBeLate) && !this.directFailures.has(clause))
          this.check({ clause, ok: true, saw: rule });
        continue;
      }
      const saw = mayBeLate
        ? 'the composite is not closed after limits.closeMs'
        : `${step.party} ${phraseOfObservation(step)}`;
      const steps = this.observationsOf(step.composite);
      const why = mayBeLate ? whyOpen(steps, crowd) : violation?.reason;
      const waiting = mayBeLate
        ? sinksWithOpenPromise(steps).map((sink) => `; ${sink} still holds its reservation`)
        : [];
      this.check({ clause, ok: false, saw: `${saw}, against ${id}${waiting.join('')}`, reason: why, mayBeLate });
      this.check({ clause: id, ok: false, saw: rule, reason: why, mayBeLate, byMonitor: true });
    }
    for (const [clause, failure] of this.directFailures) this.check({ clause, ok: false, ...failure });
    if (!this.directFailures.has('SYSTEM-EFFECT'))
      this.check({ clause: 'SYSTEM-EFFECT', ok: true, saw: 'no other effect' });
  }

  override reasonsFor(check: TrialCheck): readonly Reason[] {
    const open = this.recorder.violations.find((each) => each.property === 'CLOSE')?.composite ?? '';
    const isAborted = this.observationsOf(open).some((each) => each.type === 'log.effective' && each.value === 'ABORT');
    const damage = check.clause === 'CEF-COO-10' && isAborted ? [reason('system/aborted-and-open', {})] : [];
    return [...super.reasonsFor(check), ...damage];
  }

  schedule() {
    return scheduleLines(this.recorder.trace, TRACE_FORMAT);
  }

  timeline() {
    return trialTimeline(this.recorder, TRACE_FORMAT, this.failures);
  }

  async end(): Promise<void> {
    const { taken, options } = this;
    this.over.abort();
    if (taken === undefined) return;
    const isReusable = this.hasEndedCleanly && this.failures.length === 0 && taken.schedulesRun < MAX_SCHEDULES;
    await (options.reuse !== undefined && isReusable ? options.reuse.leave(taken) : taken.end());
  }
}
