/**
 * The driver is the coordinator of a sink under test. Cases use it to send requests, to kill the sink, and to inject faults. It records all of that in the
 * trace, and checks nothing. Each trial (one attempt at a case) has one driver.
 *
 * `incarnations.ask` calls its last argument in the moment in which the response arrives, and `mustAnswer` throws unless the response is a result. In the
 * trace, the role `engine` is the harness itself.
 */

import type { Decision } from '../../model/names.ts';
import type { Incarnations, RoleCallbacks } from '../harness/process/incarnations.ts';
import { paceOf } from '../harness/process/pace.ts';
import { TrialTime } from '../harness/process/time.ts';
import type { Recorder } from '../harness/runner/recorder.ts';
import type { Act } from '../harness/simulated/acts.ts';
import { expireReservations } from '../harness/simulated/expiry.ts';
import { type CompositeOptions, type IssuedChild, type IssuedComposite, Issuer } from '../harness/simulated/issuer.ts';
import { agreedAlgorithm } from '../harness/simulated/keys.ts';
import type { Presented } from '../harness/simulated/presented.ts';
import { type Behaviour, ScriptedFault } from '../harness/simulated/script.ts';
import { Service } from '../harness/simulated/service.ts';
import { postWebhook } from '../harness/simulated/webhook.ts';
import type { TrialOptions } from '../harness/trial.ts';
import { CouldNotRun, NotReached } from '../io/could-not-run.ts';
import {
  type Capabilities,
  SINK_LOG_PERMISSIONS,
  type SinkAnswer,
  type SinkMethod,
  type SinkMethods,
  type SinkParams,
  type SinkResult,
} from '../kit/contract/sink-methods.ts';
import { Exchanges } from './diagnosis/exchanges.ts';
import { expectedVerification, type PresentedHandle } from './expected-verification.ts';
import { EffectObserver } from './observers/effect-observer.ts';
import { handleIdOf } from './presented-handle.ts';
import type { ResponseMonitor } from './response-monitor.ts';
import { SinkSetup } from './sink-setup.ts';
import { TraceWriter } from './trace-writer.ts';
import type { SinkTrialSettings } from './trial-settings.ts';

/** What the driver needs of its trial. */
export interface DriverContext {
  readonly options: TrialOptions;
  readonly trialSettings: SinkTrialSettings;
  /** The name of the trial. Every id that is issued begins with it. */
  readonly name: string;
  readonly timeoutFactor: number;
  readonly dataDir: string;
  readonly recorder: Recorder;
  /** The driver's `observer` shows this monitor every response, in the moment in which the response arrives. */
  readonly monitor: ResponseMonitor;
  /** Prepares the connection to the sink. `Incarnations` starts and kills the sink's successive processes, and sends requests to them. */
  connect(surroundings: Partial<RoleCallbacks<SinkMethods>>): Incarnations<SinkMethods>;
  warn(what: string): void;
  /** Reports an effect or a reservation for a child that the harness has not issued. */
  readonly reportUnissued: TraceWriter['reportUnissued'];
}

/**
 * Owns the sink's process and all that surrounds it: the clock, the issuer of handles, and the mock log and provider.
 *
 * `start` comes first. A child then usually goes through `issue`, `stage`, `prepare`, `decide`, and `commit` or `abort`, but a case may
 * leave out, repeat or overlap these. `crash` and `startAgain` may come between any two. `prepare`, `commit`, `abort` and `status` end
 * with a look at the effects, so a case can count them as soon as it has the response.
 */
export class SinkDriver {
  readonly incarnations: Incarnations<SinkMethods>;
  readonly time: TrialTime;
  /** The mock log and provider. */
  readonly service: Service;
  readonly traceWriter: TraceWriter;
  /** Observes the sink's effects and reservations. */
  readonly observer: EffectObserver;
  /** Records every call in either direction, so that a failure can be diagnosed. */
  readonly exchanges: Exchanges;
  private readonly context: DriverContext;
  /** What is staged, revoked or switched off at the sink. The expected result of each verification of a handle is computed from this. */
  private readonly setup = new SinkSetup();
  /** The children whose revocation a kill has interrupted. The sink may or may not have stored it. */
  private readonly unconfirmedRevocations = new Set<IssuedChild>();
  /** The issuer is created at the first start, since it needs the sink's id and signature algorithm. */
  private issuer: Issuer | undefined;

  constructor(context: DriverContext) {
    const { options, recorder } = context;
    this.context = context;
    this.time = new TrialTime(options.clockStartMs ?? 0, paceOf(context.timeoutFactor), () => this.afterTimePassed());
    if (options.isInRealTime === true) this.time.switchToWallClock();
    this.exchanges = new Exchanges(recorder, () => this.time.now());
    this.traceWriter = new TraceWriter(recorder, {
      warn: (what) => context.warn(what),
      reportUnissued: context.reportUnissued,
      now: () => this.time.now(),
      hasVirtualClock: () => this.time.hasVirtualClock,
      // `killAtOnce` kills the sink at once, also while requests are open.
      kill: () => this.incarnations.killAtOnce(),
      isReservedAtProvider: (handleId) => this.service.provider.openFor(handleId).length > 0,
      visibilityOfReservations: () => this.observer.reservationVisibility,
    });
    this.service = new Service(this.traceWriter, SINK_LOG_PERMISSIONS);
    this.incarnations = context.connect({
      serve: (method, params) => {
        this.time.noteCall();
        return this.exchanges.served(method, params, () => this.service.serve(method, params));
      },
      asked: (method, params) => this.exchanges.asked(method, params),
      answered: (method, params, result) => this.observer.onResponse(method, params, result),
    });
    const virtualTime = (): number | null => (this.time.hasVirtualClock ? this.time.sinkTime() : null);
    this.observer = new EffectObserver(
      this.incarnations,
      this.service.provider,
      this.traceWriter,
      virtualTime,
      context.monitor,
    );
  }

  private get capabilities(): Capabilities {
    return this.incarnations.introduction.capabilities;
  }

  // ---- the process --------------------------------------------------------------------------------------------------

  /** Starts the sink, and returns its response to `initialize`. A sink without a virtual clock is restarted on the wall clock. */
  async start(): Promise<SinkResult<'initialize'>> {
    const { incarnations, time } = this;
    const { options, name, trialSettings: variant, dataDir } = this.context;
    let sink = await incarnations.start(time.sinkTime());
    /** A scripted crash may hit a call that the sink makes while it starts. Each such crash happens only once. */
    while (sink === undefined) {
      this.traceWriter.restarted();
      sink = await incarnations.start(time.sinkTime());
    }
    if (sink.capabilities.virtualClock !== true && time.hasVirtualClock) {
      // The sink was given a virtual time, which it does not follow.
      time.switchToWallClock();
      await incarnations.stopForRestart();
      return this.start();
    }
    const { signatures } = sink.capabilities;
    const algorithm = agreedAlgorithm(signatures);
    if (algorithm === undefined) {
      const why = `it verifies handles with ${signatures?.join(', ')}; the contract has Ed25519 and HS256`;
      throw new CouldNotRun('adapter', why);
    }
    this.issuer ??= new Issuer(sink.sinkId, name, algorithm, options.compositeCache, variant.firstEdgeCaseIndex);
    // `open` returns how many ms an effect takes to become visible, and the trial's waits grow by that time.
    time.allowForSettling(await this.observer.open({ ...options, dataDir }));
    return sink;
  }

  /** Kills the sink with SIGKILL, or by the closest means that the target has, and waits until it is dead. */
  async crash(): Promise<void> {
    this.traceWriter.killTarget();
    await this.incarnations.waitUntilDead();
  }

  /**
   * Starts the sink after a crash, and repeats the revocations that it has not confirmed, as an issuer would. An injected failure of its
   * consume store does not outlive the process.
   */
  async startAgain(): Promise<SinkResult<'initialize'>> {
    this.traceWriter.restarted();
    this.setup.setStore('up');
    const sink = await this.start();
    for (const child of this.unconfirmedRevocations) {
      await this.revoke(child);
      if (this.incarnations.isDown) return this.startAgain();
    }
    return sink;
  }

  /** Sends any request, and adds no event of the protocol to the trace. The case checks the response. */
  call<M extends SinkMethod>(method: M, params: SinkParams<M>): Promise<SinkAnswer<M>> {
    return this.incarnations.ask(method, params);
  }

  // ---- the coordinator ----------------------------------------------------------------------------------------------

  get handleIssuer(): Issuer {
    if (this.issuer === undefined) throw new CouldNotRun('harness', 'nothing can be issued before a start');
    return this.issuer;
  }

  /** Issues a new composite with signed handles, and records it in the trace. The sink is not told of it yet. */
  issue(compositeOptions: CompositeOptions = {}): IssuedComposite {
    const ttlMs = this.time.ttlMs(this.capabilities, compositeOptions.ttlMs);
    const composite = this.handleIssuer.composite(this.time.sinkTime(), { ...compositeOptions, ttlMs });
    this.traceWriter.children.issued.push(...composite.children);
    this.context.recorder.record(this.time.now(), 'engine', composite, {
      type: 'composite.issued',
      children: composite.children.map(({ childId }) => ({ child: childId, required: true })),
      joinRule: 'ALL_REQUIRED',
    });
    return composite;
  }

  async stage(child: IssuedChild, act: Act = child.act): Promise<void> {
    const { compositeId, childId } = child;
    await this.incarnations.mustAnswer('sink.stage', { compositeId, childId, act });
    // A promise is about the act that was staged before it, so a later act does not count.
    if (!this.hasPromised(child)) this.setup.stage(child, act);
  }

  /** Sends a prepare. The fields of `overrides` replace the right ones. The trace gets the result that a correct verification has (`truth`). */
  async prepare(child: IssuedChild, overrides: Presented = {}): Promise<SinkAnswer<'sink.prepare'>> {
    const { traceWriter, time } = this;
    const params = {
      ...identifyingFields(child, overrides),
      hint: 'hint' in overrides ? overrides.hint : this.handleIssuer.hintFor(child),
      ttlMs: overrides.ttlMs ?? child.ttlMs,
    };
    const handleId = handleIdOf(params.handle);
    const knownToSink = this.setup.asKnownTo(this.incarnations.introduction.sinkId, time.sinkTime());
    traceWriter.notePresented(child, handleId);
    this.context.recorder.record(time.now(), 'coordinator', child, { type: 'prepare.sent' });
    traceWriter.record(child, { type: 'prepare.received', truth: expectedVerification(child, params, knownToSink) });
    const sentAt = time.now();
    const response = await this.incarnations.ask('sink.prepare', params, (arrived) => {
      const deadline = time.earliestTtlStart(sentAt) + params.ttlMs;
      if (arrived.kind === 'answered') traceWriter.noteVote(child, arrived.result, handleId, deadline);
      else if (arrived.kind === 'error') traceWriter.noteFailedPrepare(child, arrived.reasonCode);
    });
    await this.observer.observe();
    return response;
  }

  /** Writes a decision to the log, as the coordinator does. Returns what the log holds afterwards, which may be an earlier decision. */
  decide(composite: Pick<IssuedComposite, 'compositeId' | 'compositeDigest'>, value: Decision): Decision {
    const register = this.service.log.register(composite.compositeId, composite.compositeDigest);
    const outcome = this.service.decide(register, value);
    if (outcome === 'won') this.traceWriter.logEffective(composite.compositeId, value);
    return register.value as Decision;
  }

  commit(child: IssuedChild, overrides: Presented = {}): Promise<SinkAnswer<'sink.commit'>> {
    return this.sendDecision(child, 'sink.commit', 'COMMIT', overrides);
  }

  abort(child: IssuedChild, overrides: Presented = {}): Promise<SinkAnswer<'sink.abort'>> {
    return this.sendDecision(child, 'sink.abort', 'ABORT', overrides);
  }

  private async sendDecision<M extends 'sink.commit' | 'sink.abort'>(
    child: IssuedChild,
    method: M,
    value: Decision,
    overrides: Presented,
  ): Promise<SinkAnswer<M>> {
    const { traceWriter, time } = this;
    const { compositeId, childId } = child;
    traceWriter.children.presented.add(child);
    this.context.recorder.record(time.now(), 'coordinator', { compositeId, childId }, { type: 'decision.sent', value });
    traceWriter.record(child, { type: 'decision.received', value });
    const evidence = overrides.evidence === undefined ? {} : { decisionEvidence: overrides.evidence };
    const params = { ...identifyingFields(child, overrides), ...evidence };
    const response = await this.incarnations.ask(method, params as SinkParams<M>, (arrived) => {
      if (arrived.kind !== 'answered') return;
      const { decision, reasonCode } = arrived.result as SinkResult<'sink.commit'>;
      traceWriter.noteState(child, decision, reasonCode);
    });
    await this.observer.observe();
    return response;
  }

  async status(child: IssuedChild): Promise<SinkResult<'sink.status'>> {
    const { compositeId, childId } = child;
    const status = await this.incarnations.mustAnswer('sink.status', { compositeId, childId }, (arrived) => {
      if (arrived.kind === 'answered')
        this.traceWriter.noteState(child, arrived.result.state, arrived.result.reasonCode);
    });
    await this.observer.observe();
    return status;
  }

  /** Whether the sink has ever answered PREPARED for the child. */
  hasPromised(child: IssuedChild): boolean {
    return this.traceWriter.promises.has(child);
  }

  // ---- faults, and what the provider does by itself -----------------------------------------------------------------

  /** Injects a fault into the next `times` calls of a method of the log or the provider. `composite` limits it to the calls for that id. */
  inject(method: ScriptedFault['method'], behaviour: Behaviour, times = 1, composite?: string): ScriptedFault {
    const rule = new ScriptedFault(method, behaviour, times, composite);
    this.service.faults.push(rule);
    return rule;
  }

  async revoke(child: IssuedChild): Promise<void> {
    const response = await this.call('sink.revoke', { handleId: child.handle.handleId });
    if (response.kind === 'error')
      throw new NotReached(`it claims revocation, and answers sink.revoke with an error: ${response.message}`);
    if (response.kind === 'crashed') {
      this.unconfirmedRevocations.add(child);
      return;
    }
    this.unconfirmedRevocations.delete(child);
    this.setup.revoke(child);
    this.context.recorder.record(this.time.now(), 'engine', child, { type: 'revoked' });
  }

  async setConsumeStore(state: 'up' | 'down'): Promise<void> {
    const response = await this.call('fault.set', { consumeStore: state });
    if (response.kind === 'error')
      throw new NotReached(`it claims faults, and answers fault.set with an error: ${response.message}`);
    this.setup.setStore(state);
  }

  /** Sends an event of the provider: to the URL that the sink has declared, or else as the request `world.event`. */
  async sendWebhook(event: SinkParams<'world.event'>): Promise<void> {
    const { webhooks } = this.capabilities;
    if (typeof webhooks === 'string') await postWebhook(webhooks, event);
    else await this.incarnations.mustAnswer('world.event', event);
    await this.observer.observe();
  }

  /** Whether the provider has ended the child's reservation by itself, and posts nothing for it any more. */
  hasExpired({ handle }: IssuedChild): boolean {
    return this.service.provider.hasExpired(handle.handleId);
  }

  private afterTimePassed(): void {
    this.traceWriter.fireTimers();
    if (this.time.hasVirtualClock && this.incarnations.wasStarted)
      expireReservations(this.service.provider, this.traceWriter, this.capabilities.providerExpiryMs);
  }
}

/** Returns the fields by which a prepare, a commit or an abort names its child. */
function identifyingFields(child: IssuedChild, overrides: Presented): PresentedHandle {
  return {
    compositeId: overrides.compositeId ?? child.compositeId,
    compositeDigest: overrides.compositeDigest ?? child.compositeDigest,
    childId: overrides.childId ?? child.childId,
    handle: overrides.handle ?? child.handle,
  };
}
