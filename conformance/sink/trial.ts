/**
 * A `Trial` is one attempt at a case of the sink suite, with its own process and data folder. `role.ts` creates it. Its driver calls the sink and
 * records the trace, and the trial collects the checks. In a check, `saw` is the message, and `byMonitor` is true if a monitor has made the check, and not the
 * case. The base class `AdapterTrial` provides the data folder, the `recorder` of the trace, the list of checks, and `connect`, which prepares the sink's
 * processes.
 */

import { AdapterTrial } from '../harness/adapter-trial.ts';
import type { Incarnations } from '../harness/process/incarnations.ts';
import { ProcessClock } from '../harness/process/process-clock.ts';
import { RealTimeWatch } from '../harness/process/real-time-watch.ts';
import type { Identity, TrialCheck, TrialOptions } from '../harness/trial.ts';
import { CannotStart, UnansweredCall } from '../io/could-not-run.ts';
import { SINK_CONTRACT, type SinkAnswer, type SinkMethods, type SinkResult } from '../kit/contract/sink-methods.ts';
import { Diagnosis } from './diagnosis/diagnose.ts';
import { SinkDriver } from './driver.ts';
import { ResponseMonitor } from './response-monitor.ts';
import { checkClockAdvance, failureOfRestart } from './restart-and-clock-rules.ts';
import { SINK_TRACE_FORMAT } from './trace-format.ts';
import { propertiesOf, type SinkTrialSettings } from './trial-settings.ts';

/**
 * Owns the driver, the monitor of responses, and the diagnosis that gives each failed check its reason.
 *
 * The runner calls `start`, runs a case, and calls `end`. The case sends its requests through `driver`. It restarts the sink and advances its
 * clock through the trial, because the responses to those two steps are checked here. Other checks come from the case itself, from the monitor of
 * responses, and from the monitors of the properties, which read the trace. The runner makes the verdict of all checks. If every
 * failed one has `mayBeLate`, it first runs the case again with more time.
 */
export class Trial extends AdapterTrial<SinkMethods> {
  readonly driver: SinkDriver;
  readonly incarnations: Incarnations<SinkMethods>;
  readonly diagnosis: Diagnosis;
  /** True if the sink computes a wrong digest for an act with a JSON edge case. Later cases then use plain acts, or all would fail alike. */
  needsPlainActs = false;
  /** Moves the time that the sink's processes get from the system. It exists only in a case with `movesProcessClock`, if the harness starts them. */
  readonly processClock: ProcessClock | undefined;
  /** In such a case, a sink inside the harness's process cannot get `processClock`. This watch notes whether that sink uses the real time. */
  readonly realTimeWatch: RealTimeWatch | undefined;
  /** True once the case has moved `processClock`, or has warned that it cannot. */
  hasTriedProcessClock = false;
  private readonly trialSettings: SinkTrialSettings;
  private readonly monitor = new ResponseMonitor((finding) =>
    this.check({ ...finding, ok: false, mayBeLate: true, byMonitor: true }),
  );

  constructor(options: TrialOptions, trialSettings: SinkTrialSettings = {}) {
    super(options, {
      properties: propertiesOf(trialSettings),
      // No delay excuses a second effect for one handle (the property DUP), or an effect without COMMIT (I1).
      mayBeLate: (id) => id !== 'DUP' && id !== 'I1',
      traceFormat: SINK_TRACE_FORMAT,
    });
    const { name, timeoutFactor, dataDir, recorder, monitor } = this;
    this.trialSettings = trialSettings;
    const { target } = options;
    const skipsWeeks = trialSettings.movesProcessClock === true && target.isBuiltin !== true;
    this.processClock = skipsWeeks && target.takesVariables ? new ProcessClock(dataDir) : undefined;
    this.realTimeWatch = skipsWeeks && target.runsInHarness ? new RealTimeWatch() : undefined;
    const variables = () => this.processClock?.variables;
    this.driver = new SinkDriver({
      options,
      trialSettings,
      name,
      timeoutFactor,
      dataDir,
      recorder,
      monitor,
      connect: (surroundings) => this.connect(SINK_CONTRACT, { ...surroundings, variables, watch: this.realTimeWatch }),
      warn: (what) => this.remark('outside-contract', what),
      reportUnissued: (what, id, seenAt) => this.checkUnissued(what, id, seenAt),
    });
    this.incarnations = this.driver.incarnations;
    this.diagnosis = new Diagnosis(this);
  }

  get identity(): Identity {
    const { sink, sinkId } = this.incarnations.introduction;
    return { name: sink.name, version: sink.version, sinkId };
  }

  /** The name of what observes effects and reservations, or null if nothing does. */
  get effectSourceName(): string | null {
    return this.driver.observer.name;
  }

  override check(check: TrialCheck): void {
    super.check(check.ok ? check : { ...check, reason: this.diagnosis.of(check) });
  }

  /**
   * Fails a payment or a reservation that the harness has not issued. Two kinds are excused. An id that begins with the run's nonce belongs to
   * another trial. And a probe of a real system also lists what that system's other clients have made. `remark` adds a warning or a note to the
   * report.
   */
  private checkUnissued(what: string, id: string, seenAt: 'mock provider' | 'real system'): void {
    const isOfThisTrial = id.startsWith(`${this.name}.`);
    const isOfAnotherTrial = !isOfThisTrial && id.startsWith(`${this.options.nonce}.`);
    if (isOfAnotherTrial) {
      if (seenAt === 'mock provider') this.remark('outside-contract', `${what}, which belongs to another case`);
      return;
    }
    const saw = `${what}, which the harness did not issue`;
    if (isOfThisTrial || seenAt === 'mock provider') this.check({ clause: 'CONTRACT-ISSUED', ok: false, saw });
    else this.remark('foreign-effect', `the real system has ${saw}`);
  }

  /**
   * Whether a delay in real time may have caused a failed check. The monitors report what the sink has done or responded, which no delay excuses. Of
   * their checks, only those of the states and of the effects that a probe shows depend on timing.
   */
  override isExplainedByLateness({ byMonitor, clause }: TrialCheck): boolean {
    const dependsOnMoment = byMonitor !== true || clause === 'CONTRACT-STATES' || this.options.probe !== undefined;
    return dependsOnMoment && this.driver.time.mayBeLate;
  }

  // ---- starts -------------------------------------------------------------------------------------------------------

  /**
   * Starts the sink. `processClock` preloads a library, which is in use if FINALITY_FENCE is set. A sink that cannot start with that library, such as
   * one with a sanitizer, is started again without it.
   */
  override async start(): Promise<SinkResult<'initialize'>> {
    const { processClock } = this;
    try {
      return await this.driver.start();
    } catch (error) {
      const isCausedBySink = error instanceof CannotStart || error instanceof UnansweredCall;
      if (!isCausedBySink || processClock?.variables.FINALITY_FENCE === undefined) throw error;
      processClock.giveUp(`it does not start on the harness's clock: ${error.message}`);
      await this.incarnations.stopForRestart();
      return this.driver.start();
    }
  }

  /** Starts the sink after a crash, and asks it nothing yet. */
  async startAgain(): Promise<void> {
    await this.driver.startAgain().catch((error: unknown) => {
      const failure = failureOfRestart(error);
      if (failure !== undefined) this.check(failure);
      throw error;
    });
  }

  /** Starts the sink after a crash, and waits until it has recovered. */
  async restart(): Promise<void> {
    await this.startAgain();
    /** A sink may go on recovering after it has answered `initialize`. An advance by 0 ms waits for that. */
    if (this.hasVirtualClock) await this.advanceWithResponse(0);
    else await this.driver.observer.observe();
  }

  /** Returns a new trial of the same sink, which issues the same ids and has another data folder. */
  inOtherFolder(): Trial {
    return new Trial(this.options, this.trialSettings);
  }

  override async end(): Promise<void> {
    await Promise.all([this.driver.observer.end(), super.end()]).finally(() => {
      this.processClock?.close();
      this.realTimeWatch?.close();
    });
  }

  // ---- time ---------------------------------------------------------------------------------------------------------

  now(): number {
    return this.driver.time.now();
  }

  override get hasVirtualClock(): boolean {
    return this.driver.time.hasVirtualClock;
  }

  override get isFreeOfRealTime(): boolean {
    return this.hasVirtualClock && !this.incarnations.callsByUrl;
  }

  /** How long the sink may wait before it retries a call. */
  get retryMs(): number {
    return this.driver.time.retryMs(this.capabilities);
  }

  /** Lets time pass. On a virtual clock, it returns when the sink has acted on every timer that was due. */
  async advance(ms: number): Promise<void> {
    await this.advanceWithResponse(ms);
  }

  /** Like `advance`, but returns the response to `clock.advance`. In real time no such call is made, so the response is made up. */
  async advanceWithResponse(ms: number): Promise<SinkAnswer<'clock.advance'>> {
    const { time, observer } = this.driver;
    await time.pass(ms);
    if (this.hasVirtualClock) {
      const expected = time.sinkTime();
      const response = await this.driver.call('clock.advance', { ms });
      this.monitor.reportOnce(checkClockAdvance(ms, expected, response));
      await observer.observe();
      return response;
    }
    if (ms === 0) await time.waitUntilQuiet(() => this.isDown);
    await observer.observe();
    return this.isDown ? { kind: 'crashed' } : { kind: 'answered', result: { now: time.sinkTime() } };
  }

  /**
   * Lets time pass until `isDone`, for at most `limitMs` or the time in which a sink must finish its pending work. On a virtual clock, four retry
   * intervals pass in any case.
   */
  until(isDone: () => Promise<boolean>, limitMs = Number.POSITIVE_INFINITY): Promise<void> {
    return this.driver.time.until(isDone, this.retryMs, limitMs, (ms) => this.advance(ms));
  }

  /** Like `until`, but no time passes once the condition holds. */
  async waitFor(isDone: () => boolean): Promise<void> {
    if (isDone()) return;
    const advanceUnlessDone = async (ms: number): Promise<void> => (isDone() ? undefined : this.advance(ms));
    await this.driver.time.until(async () => isDone(), this.retryMs, Number.POSITIVE_INFINITY, advanceUnlessDone);
  }
}
